//! Strings for the core course, for tasks, and for the picture of majorities.

ui_base::texts! {
    pub struct Course;

    heading: &'static str = "Learn etcd in one hour", "一小时学会 etcd";
    about: &'static str = "Ten short lessons. Each ends with a task that you solve yourself.", "十节短课，每节一道动手题。";
    start: &'static str = "Start the course", "开始学习";
    your_progress: &'static str = "Your progress", "学习进度";
    lesson_number: fn(usize) -> String = |number| format!("Lesson {number}"), |number| format!("第 {number} 课");
    finish: &'static str = "Finish", "完成";
    electives: &'static str = "Electives", "选修课";
    completed: &'static str = "You finished the course", "核心课程学完了";
    abilities: &'static str = "Here is what you can now do.", "现在，下面这些你都会了。";
    /// The title and text of each way to go on: the puzzles, the electives and a real etcd.
    next_steps: [[&'static str; 2]; 3] = [
        ["Test yourself", "Solve the puzzles: break real Go clients, and then Raft itself."],
        ["Go deeper", "Pick an elective by what you want to do."],
        ["Run a real etcd", "Unpack a release, start `./etcd`, and run `./etcdctl put hello world` in a second terminal. Only `sim` and the automatic `$LEASE` belong to this simulator."],
    ], [
        ["检验一下", "去闯关：先攻破真实的 Go 客户端，再挑战 Raft。"],
        ["继续深入", "按你想做的事挑一门选修课。"],
        ["跑一个真的 etcd", "下载解压后启动 `./etcd`，另开终端执行 `./etcdctl put hello world`。只有 `sim` 和自动赋值的 `$LEASE` 是模拟器特有的。"],
    ];

    your_turn: &'static str = "Your turn", "轮到你了";
    goals: &'static str = "Goals", "目标";
    start_task: &'static str = "Start the task", "开始做题";
    type_here: &'static str = "This is a new cluster. Type your commands in the console.", "这是一个新集群，请在控制台里输入命令。";
    /// Takes the next hint's number and the number of hints.
    hint: fn(usize, usize) -> String = |number, all| format!("Hint {number}/{all}"), |number, all| format!("提示 {number}/{all}");
    show_solution: &'static str = "Solution", "看答案";
    solution_restarts: &'static str = "One solution. Running it starts the task over.", "参考答案。点“运行”会从头执行。";
    examples: &'static str = "Commands from this lesson (select one to edit it)", "本课用过的命令（点一下即可修改）";
    editing_lines: &'static str = "Enter adds a line. After `EOF`, it runs the command.", "在中间按回车是换行，在 `EOF` 后面按回车才会执行。";
    must_undo: &'static str = " Undo, and try again.", "请撤销后再试。";
    /// Comes before the feedback on a choice, and takes the choice's text.
    picked: fn(&str) -> String = |choice| format!("You picked “{choice}”. "), |choice| format!("你选了“{choice}”。");
    undo: &'static str = "Undo", "撤销";
    start_over: &'static str = "Start over", "重来";
    skip: &'static str = "Skip 5 s", "快进 5 秒";
    skip_to_expiry: &'static str = "Skip to expiry", "跳到到期";
    run_program: &'static str = "Run program", "运行程序";
    solved: &'static str = "Solved!", "做对了！";
    solution_ran: &'static str = "That is one solution.", "这是参考答案的结果。";
    try_yourself: &'static str = "Try it yourself", "自己再做一遍";

    members: fn(usize) -> String = |count| format!("{count} members"), |count| format!("{count} 个成员");
    groups: [&'static str; 2] = ["Stored the write", "Voted"], ["有这条数据", "投了票"];
    /// For each group, what it means that it is not a majority.
    too_few: [&'static str; 2] =
        ["Too few copies: the write is not committed.", "Too few votes: nobody is elected."],
        ["副本没过半，写入不算提交。", "票数没过半，选不出 Leader。"];
    /// Takes the sizes of the two groups, and the number of members.
    overlap: fn(usize, usize, usize) -> String =
        |stored, voted, all| format!("{stored} + {voted} is more than {all}, so some voter has the write."),
        |stored, voted, all| format!("{stored} + {voted} 大于 {all}，两组必然重叠，这条数据丢不了。");
}
