//! The text of the lesson panel. Each lesson's own text is in its `.story` file.

use ui_base::i18n::labels::{self, Labels};

ui_base::texts! {
    pub struct Lesson;

    /// The labels that lessons share with the panels.
    labels: &'static Labels = &labels::EN, &labels::ZH;

    /// Announced when the last step is done.
    complete: &'static str = "Lesson complete.", "本课已完成。";

    /// The button that switches to presentation mode.
    presentation_mode: &'static str = "Presentation mode", "演示模式";

    own_lesson: &'static str = "Write your own lesson", "编写自己的课程";

    /// The label of the lesson editor's text field.
    own_text: &'static str = "Lesson text", "课程文本";

    /// The initial text in the lesson editor.
    template: &'static str =
        "format 10\ntitle The history of a key\nstep\ntitle Write twice\nsay The store keeps both values.\n\
         ask What does `get tea --rev={r2}` print afterward?\nchoice The first value\n\
         holds printed \"tea\" \"green\"\nchoice The last one\n$ put tea green\n\
         $ put tea black\n$ get tea --rev={r2}\nexpect put tea = black \
         and printed \"tea\" \"green\"\n",
        "format 10\ntitle key 的历史\nstep\ntitle 写两次\nsay 两个值都会保留。\n\
         ask 之后 `get tea --rev={r2}` 输出什么？\nchoice 第一个值\n\
         holds printed \"tea\" \"green\"\nchoice 最后一个值\n$ put tea green\n\
         $ put tea black\n$ get tea --rev={r2}\nexpect put tea = black \
         and printed \"tea\" \"green\"\n";

    /// The button that validates the user's lesson and opens it.
    validate: &'static str = "Check and open", "检查并打开";

    validating: &'static str =
        "Running the lesson's commands to check it…",
        "正在运行课程中的命令进行检查……";

    /// Formats an error in the user's lesson. Takes the line number and the message in both
    /// languages.
    line_error: fn(usize, &[String; 2]) -> String =
        |line, says| format!("Line {line}: {}", says[0]),
        |line, says| format!("第 {line} 行：{}", says[1]);

    open_unvalidated: &'static str = "Open anyway", "仍然打开";

    save_own: &'static str = "Save as a file", "保存为文件";

    edit_own: &'static str = "Edit this lesson", "编辑这一课";

    /// The button that opens the lesson catalog.
    lessons: &'static str = "Lessons", "课程";

    /// The title of the lesson catalog.
    all: &'static str = "All lessons", "全部课程";

    /// A lesson's progress label. Takes the numbers of finished steps and of all steps.
    progress: fn(usize, usize) -> String =
        |done, steps| format!("{done} of {steps} steps done"),
        |done, steps| format!("已完成 {done} / {steps} 步");

    loading: &'static str = "Loading the lesson…", "正在加载课程……";

    load_failed: &'static str =
        "Couldn't load the lesson. Try again, or reload the page.",
        "无法加载课程。请重试，或重新加载页面。";

    open_file: &'static str = "Open a file…", "打开文件…";

    /// The placeholder of the field for pasting a lesson.
    paste: &'static str = "…or paste a lesson's text here", "……或把课程文本粘贴到这里";

    save_progress: &'static str = "Save progress", "保存进度";

    /// Lists the kinds of files that can be opened.
    files: &'static str =
        "Open your own lesson, a saved script or a progress file. You can also open an article \
         about etcd to check its commands.",
        "可以打开自己的课程、保存的脚本或进度文件，也可以打开一篇 etcd 文章来检查其中的命令。";

    too_large: fn(usize) -> String =
        |limit| format!("This file is too large. The limit for its kind is {limit} MiB."),
        |limit| format!("文件太大：这类文件的上限是 {limit} MiB。");
    empty: &'static str =
        "This file is empty. Check that you saved it.",
        "文件是空的，请确认是否已保存。";

    /// Shown after the user has answered a question, before the commands run.
    try_it: &'static str = "Now run this step to find out.", "现在运行这一步，看看结果。";
    ran_without_guess: &'static str = "The step has started, so guessing is closed. The answer comes at its end.", "这一步已经开始，不能再选了。答案会在这一步结束时揭晓。";

    /// Feedback on a quiz question whose answer doesn't depend on running a command: first for a
    /// wrong answer, then for a right one.
    quiz_feedback: [&'static str; 2] =
        ["Not quite. The right answer is marked.", "Correct."],
        ["不对：请看标出的答案。", "正确。"];

    /// Precedes the correct answer if the user chose it.
    correct_prefix: &'static str = "Correct: ", "答对了：";

    /// Precedes the correct answer if the user chose a wrong one.
    incorrect_prefix: &'static str = "Not quite. The answer is: ", "不对。正确答案是：";

    /// Precedes the correct answer if the user did not answer.
    unanswered_prefix: &'static str = "The answer is: ", "答案是：";

    /// The accessible name of the mark on the correct answer.
    right: &'static str = "right answer", "正确答案";

    hint: &'static str = "Hint", "提示";

    show_lines: &'static str = "Show the commands", "显示命令";

    leave: &'static str = "Leave the lesson", "离开这一课";

    /// The accessible name of a finished step's check mark.
    done: &'static str = "done", "已完成";

    /// Announced to screen readers when a step is done. Takes its title.
    step_done_announcement: fn(&str) -> String =
        |title| format!("Step done: {title}"),
        |title| format!("已完成这一步：{title}");

    /// The title of the index of lessons about the Raft paper.
    figures: &'static str = "The Raft paper, figure by figure", "Raft 论文，逐图演示";

    figures_about: &'static str =
        "Each lesson recreates a figure from the Raft paper, with the same term numbers and log \
         entries. You can then disable a Raft rule to see what goes wrong without it.",
        "每一课重现 Raft 论文中的一张图，任期和日志条目与论文一致。还可以禁用对应的规则，\
         看看会出什么问题。";

    /// The link to the static version of the index of Raft paper lessons.
    printable: &'static str = "Printable version", "打印版";

    /// The button that replays a figure from the Raft paper with its safety rule disabled.
    without_rule: &'static str = "Run without this rule", "禁用规则后运行";

    with_the_rule: &'static str = "Re-enable the rule", "重新启用规则";

    /// Comes before the text of a disabled rule.
    disabled_rule: &'static str = "Disabled rule: ", "已禁用的规则：";

    /// Heads the list of etcd source files that implement the rule.
    in_etcd: &'static str = "In etcd", "在 etcd 中";

    etcd_differs: &'static str = "How etcd differs: ", "etcd 的不同之处：";

    /// Reports when a client saw the failure that the disabled rule prevents. Takes the time.
    failure_time: fn(&str) -> String =
        |at| format!("A client saw a wrong result at {at} s."),
        |at| format!("客户端在第 {at} 秒读到了错误的结果。");

    /// The button that opens the same lesson with its safety rule disabled.
    see_failure: &'static str = "See what fails without the rule", "看看禁用规则会出什么问题";

    /// The accessible name of the list of demos.
    demos: &'static str = "Classroom demos", "课堂演示";

    /// The button that returns from the list of demos to the open lesson, in presentation mode.
    to_lesson: &'static str = "Back to the lesson", "回到这一课";

    /// The button that rewinds to the start of a step.
    repeat_step: &'static str = "Repeat this step", "重做这一步";
}
