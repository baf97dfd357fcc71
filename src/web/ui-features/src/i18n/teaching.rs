//! The text of presentation mode, of homework, and of the teacher's table of submissions.

ui_base::texts! {
    pub struct Teaching;

    present: &'static str = "Present", "演示";
    stop_presenting: &'static str = "Exit presentation", "退出演示";
    step_back: &'static str = "Step back", "后退一步";
    all_demos: &'static str = "Demos", "演示列表";
    clicker_help: &'static str =
        "Use a clicker, or Page Down and Page Up, to step forward and back. F11 fills the screen.",
        "用翻页笔或 Page Down、Page Up 前进和后退。按 F11 全屏。";
    collect: &'static str = "Grade book", "成绩册";

    assign: &'static str = "Assign as homework", "布置为作业";
    assign_about: &'static str =
        "Send this link to your students. Each of them does the work, and sends you a file or a link. \
         Open those in the grade book, under “Teaching a class”.",
        "把这个链接发给学生。学生完成这一课后，会把文件或链接交给你。请在“课堂教学”的成绩册里打开它们。";
    built_in_is_public: &'static str =
        "Built-in lessons and puzzles are public, so a student can look up their answers and solutions. Use them for practice, not for exams.",
        "内置的课程和谜题是公开的，学生可以查到答案和解法。适合练习，不适合考试。";
    own_is_readable: &'static str =
        "The link contains your text without its solutions and comments. A student who decodes it can read the hints, checks and explanations.",
        "链接里有你的题目文本，但不含解法和注释。学生解码链接后，能看到提示、检查条件和讲解。";
    own_has_answers: &'static str =
        "The link contains your text without its solutions and comments. It does contain the right answers, because students are shown them.",
        "链接里有你的题目文本，不含解法和注释。因为要向学生显示正确答案，所以链接里含有答案。";
    own_lacks_answers: &'static str =
        "The link contains no solutions or comments, and does not mark the right choices. It has your hints and expect lines. This browser's grade book keeps the answers. To grade elsewhere, add your lesson's file to the submissions.",
        "链接里不含解法和注释，也不标出正确选项，但含有提示和 expect 行。答案保存在本浏览器的成绩册里。要在别处批改，请把你的课程文件和学生的提交一起添加。";
    link_identifies: &'static str =
        "Each new link is a new assignment, with its own column in the grade book. Send the whole class the same link.",
        "每个新链接都是一份新作业，在成绩册里单独占一列。请给全班发同一个链接。";
    answer_key_not_saved: &'static str =
        "Couldn't create a link, because this browser can't store the right answers in its grade book. Free some storage in My work, or use another browser.",
        "无法生成链接：本浏览器无法把正确答案存入成绩册。请在“我的作品”里腾出空间，或换一个浏览器。";
    mark_answers: &'static str = "Show students the right answer after each question", "每道题作答后向学生显示正确答案";
    answer_saved: &'static str = "Your answer is saved. Your teacher will mark it.", "答案已保存，将由老师批改。";
    student_id: &'static str = "Student ID (optional)", "学号（可不填）";
    student_id_column: &'static str = "Student ID", "学号";
    broken_lesson_link: &'static str =
        "This lesson link is incomplete or invalid. Copy the whole link, or ask for it again.",
        "课程链接不完整或无效。请复制完整的链接，或重新索取。";
    offline_assignment: &'static str =
        "This copy of the app is a file on your disk, so send this code instead of a link. Students paste it into the search box of their copy's Lessons tab.",
        "这个应用是你磁盘上的文件，所以请发送这段代码而不是链接。学生把它粘贴到自己那份应用“课程”页的搜索框里即可。";
    what_to_assign: &'static str = "What to assign", "布置内容";
    whole_lesson: &'static str = "The whole lesson", "整节课";
    only_task: &'static str = "Only the task: ", "只布置任务：";
    assignment_link: &'static str = "Assignment link", "作业链接";
    copy_by_hand: &'static str = "Couldn't copy the link. Select it and copy it yourself.", "无法复制链接，请手动选中并复制。";
    no_assignment_link: &'static str =
        "Couldn't create a link. Either the lesson is too long, or this copy of the app has no public URL.",
        "无法生成链接：课程太长，或者这个应用没有公开的网址。";
    no_link_on_slide: &'static str =
        "This exercise has no homework link. Open it in the editor, and choose “Assign as homework” to see why.",
        "这份练习无法生成作业链接。请在编辑器里打开它，点“布置为作业”查看原因。";
    retired_answers: &'static str =
        "You also have answers to an earlier lesson that this one has replaced. Hand them in too.",
        "你还有一份旧课的答案，那一课已被本课取代。请一并提交。";
    save_retired_answers: &'static str = "Save the earlier lesson’s file", "保存旧课的作业文件";
    broken_assignment: &'static str =
        "This homework link is incomplete or invalid. Copy the whole link, or ask your teacher for it again.",
        "作业链接不完整或无效。请复制完整的链接，或向老师重新索取。";

    homework: &'static str = "Homework", "作业";
    answer_first: &'static str = "Choose an answer first", "请先选择答案";
    hand_in: &'static str = "Hand in…", "交作业…";
    hand_in_title: &'static str = "Hand in your homework", "提交作业";
    /// Takes the numbers of finished steps, steps, answered questions and questions.
    hand_in_progress: fn(usize, usize, usize, usize) -> String =
        |done, steps, answered, questions| if questions == 0 { format!("Steps done: {done} of {steps}.") } else { format!("Steps done: {done} of {steps}. Questions answered: {answered} of {questions}.") },
        |done, steps, answered, questions| if questions == 0 { format!("已完成 {done} / {steps} 步。") } else { format!("已完成 {done} / {steps} 步，已回答 {answered} / {questions} 题。") };
    /// Takes the numbers of solved tasks and of tasks.
    hand_in_tasks: fn(usize, usize) -> String =
        |solved, tasks| format!(" Tasks solved: {solved} of {tasks}."),
        |solved, tasks| format!("已解决 {solved} / {tasks} 个任务。");
    checking_work: &'static str = "Checking your work…", "正在检查你的作业…";
    cannot_check_work: &'static str =
        "Couldn't load what is needed to check your work. Nothing is lost. Check your connection, and open this dialog again.",
        "无法加载检查作业所需的文件。你的作业没有丢失。请检查网络，然后重新打开此对话框。";
    skip_task: &'static str = "Skip to the next task", "先做下一个任务";
    hand_in_about: &'static str =
        "Nothing is uploaded. Send the file or the link to your teacher. Both contain your name, your answers and \
         the commands that you ran.",
        "不会上传任何内容。请把文件或链接发给老师，其中包含你的名字、答案和运行过的命令。";
    name_needed: &'static str = "Enter your name first.", "请先填写名字。";
    too_long: &'static str =
        "Your last command was undone, because a homework session can't exceed 12 simulated hours or 1 MB. Your earlier work is kept.",
        "上一条命令已被撤销：作业的会话不能超过 12 个模拟小时或 1 MB。之前的作答都还在。";
    save_file: &'static str = "Save file", "保存文件";
    copy_text: &'static str = "Copy as text", "复制为文本";
    text_copied: &'static str = "Copied. Paste it into a message to your teacher.", "已复制，请粘贴到消息里发给老师。";
    select_and_copy: &'static str = "Couldn't copy it. Select this text, and copy it yourself.", "无法复制，请手动选中下面的文本并复制。";
    downloads_may_fail: &'static str =
        "Files often can't be saved in this app's browser, so send the link or the text.",
        "这个应用的内置浏览器常常无法保存文件，请发送链接或文本。";
    discard: &'static str = "Discard my answers…", "放弃我的答案…";
    discard_about: &'static str = "Discarded answers can't be restored.", "放弃的答案无法恢复。";
    confirm_discard: &'static str = "Yes, discard this homework", "确认放弃这份作业";
    keep_answers: &'static str = "Keep my answers", "保留我的答案";

    add_links: &'static str = "Add", "添加";
    remove: &'static str = "Remove", "移除";
    confirm_remove: &'static str = "Yes, remove it", "确认移除";
    remove_all: &'static str = "Remove all…", "全部移除…";
    confirm_remove_all: &'static str = "Yes, remove all submissions", "确认移除全部";
    review: &'static str = "Commands and replay", "命令与回放";
    open_session: &'static str = "Open session in a new tab", "在新标签页中打开会话";
    no_commands: &'static str = "This student ran no commands.", "这名学生没有运行任何命令。";
    went_back: &'static str = "The student went back here.", "学生在这里回退过。";
    tasks_solved: &'static str = "Tasks solved", "完成任务数";
    /// Takes the other students' names.
    same_attempt: fn(&str) -> String =
        |names| format!("same attempt as {names} (a copy, a shared computer or a corrected name)"),
        |names| format!("与 {names} 是同一次作答（可能是副本、共用电脑或更正了名字）");
    actions: &'static str = "Actions", "操作";
    not_saved: &'static str =
        "The browser has no room for these submissions, so they will not survive a reload. Save the grades.",
        "浏览器没有空间保存这些提交，重新加载后会丢失。请保存成绩。";
    /// Takes the number of inputs that were not added, and the limit.
    over_limit: fn(usize, usize) -> String =
        |count, limit| format!("The table holds {limit} submissions. Not added: {count}."),
        |count, limit| format!("此表最多容纳 {limit} 份，有 {count} 份未添加。");
    attention: &'static str = "Problems", "有问题";
    attention_columns: [&'static str; 4] = ["File or link", "Name inside", "Assignment", "Problem"], ["文件或链接", "其中的名字", "作业", "问题"];
    assignment: &'static str = "Assignment", "作业";
    source: &'static str = "File or link", "文件或链接";
    /// The label of a pasted link or line. Takes its row number in the order of import.
    pasted: fn(usize) -> String = |number| format!("pasted #{number}"), |number| format!("粘贴 #{number}");
    /// Takes the file name or label of the first copy.
    duplicate_of: fn(&str) -> String = |first| format!("duplicate of {first}"), |first| format!("与 {first} 重复");
    same_name: fn(usize) -> String =
        |count| format!("{count} different submissions have this name"),
        |count| format!("有 {count} 份不同的提交使用这个名字");
    check: &'static str = "Check", "检查";
    verified: &'static str = "verified", "已验证";
    edited: &'static str = "edited after it was saved", "保存后被修改过";
    too_large: &'static str = "the file is unreadable, or too large to be a submission", "文件无法读取，或者太大，不可能是作业";
    skipped_file: &'static str = "skipped: not a .homework, .sheet or .txt file", "已跳过：不是 .homework、.sheet 或 .txt 文件";
    broken_link: &'static str = "the link is cut off or damaged: ask for it again, or for the file", "链接不完整或已损坏：请让学生重发，或改交文件";
    session_link: &'static str =
        "a link to a shared session, without a name or answers: ask the student to use “Hand in…”",
        "这是分享会话的链接，不含名字和答案：请让学生使用“交作业…”";
    other_link: &'static str =
        "not a link to a submission: ask the student to use “Hand in…”",
        "不是提交作业的链接：请让学生使用“交作业…”";
    no_link: &'static str = "this line has no link", "这一行没有链接";
    not_a_submission: &'static str = "neither homework nor a lab sheet", "既不是作业，也不是实验单";
    check_failed: &'static str = "Couldn't check this submission. Reload the page to try again.", "无法检查这份提交。请重新加载页面后重试。";
    steps_done: &'static str = "Steps done", "完成步数";
    steps: &'static str = "Steps", "总步数";
    correct_answers: &'static str = "Correct answers", "答对题数";
    questions: &'static str = "Questions", "总题数";
    /// A column's heading. Takes the question's number.
    question: fn(usize) -> String = |number| format!("Q{number}"), |number| format!("第 {number} 题");
    correct: &'static str = "correct", "正确";
    wrong: &'static str = "wrong", "错误";
    no_answer: &'static str = "No answer", "未作答";
    /// Distinguishes custom lessons that have the same title. Takes a short hash of the text.
    version: fn(&str) -> String = |hash| format!(" (version {hash})"), |hash| format!("（版本 {hash}）");
    other_answer_key: fn(usize) -> String =
        |number| format!("another version of this exercise has a different right answer to Q{number}"),
        |number| format!("这份练习的另一个版本中，第 {number} 题的正确答案不同");
    by_question: &'static str = "Results by question", "按题统计";
}
