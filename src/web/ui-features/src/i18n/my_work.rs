//! The text of the page that lists the user's saved work.

ui_base::texts! {
    pub struct MyWork;

    title: &'static str = "My work", "我的作品";
    about: &'static str =
        "What you write is saved in this browser as you type. Export it to keep a copy, or to move it to another browser.",
        "你写的内容会随时保存在本浏览器中。要备份，或带到别的浏览器，请导出。";
    sessions: &'static str = "Sessions", "会话";
    no_sessions: &'static str = "Every session in which you run a command appears here.", "运行过命令的会话都会出现在这里。";
    lab_sheet: &'static str = "Lab sheet", "实验单";
    challenge: &'static str = "Challenge", "挑战";
    /// Marks the session that this tab has open.
    is_open: &'static str = "Current", "当前";
    /// The headings of exercises, lectures, Go programs and the clusters that lectures show.
    kinds: [&'static str; 4] =
        ["Exercises", "Lectures", "Go programs", "Demonstrations"],
        ["题目", "讲座", "Go 程序", "演示"];
    /// What the first three of those sections show while they are empty.
    empty: [&'static str; 3] = [
        "Lessons, tasks and puzzles that you write appear here.",
        "A lecture appears here when you change its plan.",
        "A program appears here when you edit it.",
    ], [
        "你写的课程、任务和谜题会出现在这里。",
        "修改过计划的讲座会出现在这里。",
        "编辑过的程序会出现在这里。",
    ];
    new_exercise: &'static str = "New exercise", "新建题目";
    new_lecture: &'static str = "New lecture", "新建讲座";
    untitled: &'static str = "Untitled", "未命名";
    /// Takes the numbers of members and commands.
    cluster: fn(usize, usize) -> String =
        |members, commands| format!("{members} member{}, {commands} command{}", if members == 1 { "" } else { "s" }, if commands == 1 { "" } else { "s" }),
        |members, commands| format!("{members} 台服务器，{commands} 条命令");
    /// Takes the numbers of parts and minutes.
    lecture: fn(usize, u32) -> String =
        |parts, minutes| format!("{parts} part{}, {minutes} min", if parts == 1 { "" } else { "s" }),
        |parts, minutes| format!("{parts} 个部分，{minutes} 分钟");
    lines: fn(usize) -> String =
        |count| format!("{count} line{}", if count == 1 { "" } else { "s" }),
        |count| format!("{count} 行");
    rename: &'static str = "Rename", "重命名";
    delete: &'static str = "Delete", "删除";
    deleted: fn(&str) -> String = |title| format!("Deleted “{title}”."), |title| format!("已删除“{title}”。");
    in_lecture: &'static str = "In a lecture", "已用于讲座";
    needed: fn(&str) -> String =
        |title| format!("“{title}” was not deleted, because a lecture uses it. Remove it from the lecture's plan first."),
        |title| format!("没有删除“{title}”，因为有讲座在使用它。请先把它从讲座计划中移除。");
    export: &'static str = "Export everything", "全部导出";
    export_about: &'static str =
        "The file also has your progress, homework and grade book. Importing adds to what is here, and replaces nothing.",
        "文件里还有学习进度、作业和成绩册。导入只会添加内容，不会覆盖。";
    import: &'static str = "Import…", "导入…";
    imported: fn(usize) -> String =
        |count| format!("Imported {count} new item{}.", if count == 1 { "" } else { "s" }),
        |count| format!("已导入 {count} 项新内容。");
    damaged_file: &'static str =
        "This export is cut off or damaged, or comes from a newer version of etcdscope. Nothing was imported.",
        "这个导出文件不完整、已损坏，或者来自更新版本的 etcdscope。没有导入任何内容。";
    conflicting_file: &'static str =
        "This browser has another student's work, or other answers to the same assignment. Nothing was imported. Use Next student first, and then open the file again.",
        "此浏览器中有其他学生的内容，或同一份作业的另一份作答，因此没有导入。请先点“下一位学生”，再重新打开文件。";
    cannot_open: &'static str = "Couldn't open this session. It may have been deleted, or need a file that isn't loaded.", "无法打开这个会话，它可能已被删除，或需要一个尚未载入的文件。";
    cannot_export: &'static str = "Couldn't read all of your sessions. Reload the page, and try again.", "无法读取全部会话。请刷新页面后重试。";
    shared_computer: &'static str = "Shared computer", "公用电脑";
    shared_computer_about: &'static str =
        "Next student downloads your sessions, homework, puzzles, lab sheets, Go programs and progress, and then clears them here. Exercises, lectures and the grade book stay.",
        "“下一位学生”会下载你的会话、作业、谜题、实验单、Go 程序和学习进度，再把它们从这里清除。题目、讲座和成绩册会保留。";
    next_student: &'static str = "Next student…", "下一位学生…";
    continue_from_file: &'static str = "Continue from my file…", "从我的文件继续…";
    /// Takes the name of the downloaded file.
    confirm_file: fn(&str) -> String =
        |file| format!("Your work was downloaded as {file}. Take that file with you, and leave no copy on this computer. You need it to continue, because all sessions, answers and progress will be cleared here."),
        |file| format!("你的内容已下载为 {file}。请带走这个文件，不要在这台电脑上留下副本。这里的会话、作答和进度都将被清除，以后要靠它继续。");
    clear_student: &'static str = "I have the file. Clear my work", "文件已拿到，清除我的内容";
    keep_working: &'static str = "Keep working", "继续做";
    cannot_clear: &'static str = "Couldn't save and clear your work. Reload the page, and try again.", "无法保存并清除你的内容。请刷新页面后重试。";
    set_aside: &'static str =
        "An earlier version of etcdscope kept answers in this browser under this name. Download them, and continue from that file.",
        "旧版 etcdscope 在此浏览器中保存过这个姓名下的作答。请下载后，从该文件继续。";
    download_set_aside: &'static str = "Download earlier answers", "下载之前的作答";
    reset_progress: &'static str = "Reset progress", "重置学习进度";
    progress_was_reset: &'static str = "Your progress in lessons and puzzles was reset. Nothing else changed.", "课程和谜题的进度已重置，其他内容不受影响。";
}
