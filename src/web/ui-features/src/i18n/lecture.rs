//! The text of lectures, and of the page on which teachers edit and print them.

ui_base::texts! {
    pub struct Lecture;

    lectures: &'static str = "Lectures", "讲座";
    for_teachers: &'static str = "Teaching a class", "课堂教学";
    teaching_about: &'static str =
        "Present a lecture with a clicker, assign any lesson or puzzle as a link, and grade what comes back. Nobody needs an account.",
        "用翻页笔演示讲座，把任意课程或谜题用链接布置为作业，再批改交回的结果。所有人都不需要账号。";
    /// Describes My work, the lesson editor and the grade book.
    tools_about: [&'static str; 3] =
        ["Your exercises, lectures and demonstrations", "Write a lesson, task or puzzle, and assign it", "Score the homework that students hand in"],
        ["你的题目、讲座和演示", "编写课程、任务或谜题，并布置下去", "给学生交回的作业计分"];
    own_exercise: &'static str = "Create an exercise", "自己出题";
    plan: &'static str = "Lecture plan", "讲座计划";
    about: &'static str =
        "A clicker plays these parts from start to end. Your changes are saved in My work. The link is for students or another computer, and leaves out your notes.",
        "只用翻页笔就能从头讲到尾。修改会保存到“我的作品”。链接可以发给学生或在别的电脑上打开，其中不含你的备注。";
    edit: &'static str = "Plan and notes", "计划与讲义";
    present: &'static str = "Present", "开始演示";
    present_from: &'static str = "Present from here", "从这里开始演示";
    copy_link: &'static str = "Copy lecture link", "复制讲座链接";
    link_has_slides: &'static str =
        "The link has every slide with its answer, but not your private notes.",
        "链接包含每张幻灯片及其答案，但不含你的私人备注。";
    link_has_exercise: fn(&str) -> String =
        |title| format!("It has the exercise “{title}”, with its solution."),
        |title| format!("包含题目“{title}”及其解法。");
    link_has_homework: fn(&str) -> String =
        |title| format!("It has the link to the homework “{title}”."),
        |title| format!("包含作业“{title}”的链接。");
    link_has_demo: fn(&str) -> String =
        |title| format!("It has the demonstration “{title}”, with stand-ins for any hidden passwords."),
        |title| format!("包含演示“{title}”，其中隐藏输入的密码会被替换。");
    print: &'static str = "Print notes", "打印讲义";
    notes: &'static str = "Speaker notes", "讲义";
    parts: &'static str = "Parts of the lecture", "讲座的各个部分";
    minutes: &'static str = "Minutes", "分钟";
    first_step: &'static str = "First step", "起始步骤";
    last_step: &'static str = "Last step", "结束步骤";
    move_up: &'static str = "Move up", "上移";
    move_down: &'static str = "Move down", "下移";
    add: &'static str = "Add a part…", "添加一个部分…";
    add_search: &'static str = "Add a part here: search for a lesson, puzzle, slide or homework", "在这里添加：搜索课程、谜题、幻灯片或作业";
    add_after: &'static str = "Add a part after this", "在这之后添加";
    nothing_found: &'static str = "Nothing matches. Try a topic, such as “lease”.", "没有匹配的内容。请试试“租约”这样的主题词。";
    lesson: &'static str = "Lesson", "课程";
    slide: &'static str = "Slide", "幻灯片";
    slides: &'static str = "Slides", "幻灯片";
    own_slide: &'static str = "Your own text", "自己的文字";
    empty_playground: &'static str = "Playground, empty", "自由练习（空集群）";
    current_playground: &'static str = "Playground, as it is now", "自由练习（当前的样子）";
    demo: &'static str = "Demonstration", "演示";
    /// Takes the first command, and the number of commands.
    demo_title: fn(&str, usize) -> String =
        |first, count| if count > 1 { format!("{first} and {} more", count - 1) } else { first.to_owned() },
        |first, count| if count > 1 { format!("{first} 等 {count} 条命令") } else { first.to_owned() };
    continue_own: fn(&str) -> String = |title| format!("Continue your “{title}”"), |title| format!("继续编辑你的“{title}”");
    scan_homework: &'static str = "Scan the code to open your homework.", "扫码打开作业。";
    demo_help: &'static str =
        "To prepare a demonstration, run its commands in the playground, with a comment such as “# The leader dies now” for each caption. Then add “Playground, as it is now”.",
        "要准备演示，先在“自由练习”里运行这些命令，用“# 现在杀掉 Leader”这样的注释写解说，再添加“自由练习（当前的样子）”。";
    own_notes: &'static str = "Your notes", "你的备注";
    add_notes: &'static str = "Add private notes", "添加私人备注";
    own_notes_help: &'static str = "Private notes: printed with the speaker notes, and never projected or shared", "私人备注：随讲义打印，不会出现在投影或链接里";
    missing_part: &'static str = "Missing part", "缺失的部分";
    missing_help: &'static str =
        "This part was deleted, has an error, or is in another browser's My work. There, use “Copy lecture link”, which includes it.",
        "这个部分已被删除、有错误，或者保存在另一个浏览器的“我的作品”里。请在那里点“复制讲座链接”，链接会带上它。";
    no_link: &'static str =
        "This lecture is too large for a link. To move it to another computer, export My work.",
        "这个讲座太大，无法生成链接。要带到别的电脑上，请导出“我的作品”。";
    puzzle: &'static str = "Puzzle", "谜题";
    answer: &'static str = "Answer: ", "答案：";
    solution: &'static str = "Solution: ", "解法：";
    show_answer: &'static str = "Show the answer", "显示答案";
    next_part: &'static str = "Next part", "下一部分";
    end: &'static str = "End of the lecture", "讲座结束";
    resume: &'static str = "Back to the lecture", "回到讲座";
    what_if: &'static str = "What if?", "如果……会怎样？";
    undid_what_if: &'static str = "The commands typed in class were undone.", "课堂上输入的命令已撤销。";
    restore: &'static str = "Restore the what-if", "恢复刚才的尝试";
    edit_slide: &'static str = "Edit the text", "编辑文字";
    slide_syntax: &'static str =
        "The first line is the title. The rest is Markdown, with lists, tables and code blocks. A line that starts with > appears on the next press. A bare URL gets a QR code, and [text](URL) doesn't.",
        "第一行是标题，其余是 Markdown，支持列表、表格和代码块。以 > 开头的行在下一次按键时才显示。直接写的网址会显示为二维码，[文字](网址) 则不会。";
    other_version: &'static str =
        "My work has another version of this lecture. Your changes here go to a separate, numbered copy.",
        "“我的作品”里有这个讲座的另一个版本。在这里做的修改会保存到另一份带编号的副本。";
    what_if_help: &'static str =
        "Page Down undoes this, and returns to the script. Page Up undoes one command.",
        "按 Page Down 撤销这些命令并回到脚本，按 Page Up 撤销一条。";
    improvise: &'static str =
        "To answer a “what if?”, type any command, or click a member or a link. Time passes only during a command, so press “Skip 5 s” to see an election. Page Down returns to the script, also from the playground. There, Scenes has an empty cluster of 5 servers, and the list at the prompt chooses the member that gets your commands. To split five members, type: sim partition 1 2 / 3 4 5.",
        "要回答“如果……会怎样”，可以输入任何命令，或点击成员和连线。时间只在命令运行时流逝，想看选举请点“快进 5 秒”。按 Page Down 回到脚本；从“自由练习”也能这样返回。在“自由练习”里，“场景”中有 5 台服务器的空集群，命令行旁的列表可以选择把命令发给哪个成员。要把五个成员分成两组，输入：sim partition 1 2 / 3 4 5。";
    puzzle_notes: &'static str =
        "Ask the class for moves, and click them. Page Up undoes a move. Page Down shows the hints, and then the solution.",
        "让学生说出操作，由你点击。Page Up 撤销一步；Page Down 先显示提示，再逐步给出解法。";
    /// Takes the number of members that the URL asks for, and the number that the lesson has.
    own_members: fn(usize, usize) -> String =
        |asked, own| format!("This lesson always has {own} members. members={asked} applies to the playground."),
        |asked, own| format!("这一课固定使用 {own} 个成员，members={asked} 只对“自由练习”生效。");
}
