//! The text of the page that lists the user's saved work.

ui_base::texts! {
    pub struct MyWork;

    title: &'static str = "My work", "我的作品";
    about: &'static str =
        "What you write is saved in this browser as you type. Export it to keep a copy, or to move it to another browser.",
        "你写的内容会随时保存在本浏览器中。要备份，或带到别的浏览器，请导出。";
    /// The headings of exercises, lectures, Go programs and clusters.
    kinds: [&'static str; 4] =
        ["Exercises", "Lectures", "Go programs", "Earlier clusters"],
        ["题目", "讲座", "Go 程序", "之前的集群"];
    /// What each of those sections shows while it is empty.
    empty: [&'static str; 4] = [
        "Lessons, tasks and puzzles that you write appear here.",
        "A lecture appears here when you change its plan.",
        "A program appears here when you edit it.",
        "When you start over in the playground, the cluster that you leave appears here.",
    ], [
        "你写的课程、任务和谜题会出现在这里。",
        "修改过计划的讲座会出现在这里。",
        "编辑过的程序会出现在这里。",
        "在“自由练习”里重新开始时，原来的集群会出现在这里。",
    ];
    new_exercise: &'static str = "New exercise", "新建题目";
    new_lecture: &'static str = "New lecture", "新建讲座";
    untitled: &'static str = "Untitled", "未命名";
    /// Takes the numbers of members and commands.
    cluster: fn(usize, usize) -> String =
        |members, commands| format!("{members} server{}, {commands} command{}", if members == 1 { "" } else { "s" }, if commands == 1 { "" } else { "s" }),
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
        "The file also has your current playground, your progress and your grade book. Importing adds to what is here, and replaces nothing.",
        "文件里还有当前的自由练习、学习进度和成绩册。导入只会添加内容，不会覆盖。";
    import: &'static str = "Import…", "导入…";
    imported: fn(usize) -> String =
        |count| format!("Imported {count} new item{}.", if count == 1 { "" } else { "s" }),
        |count| format!("已导入 {count} 项新内容。");
    damaged_file: &'static str =
        "This export is cut off or damaged, or comes from a newer version of etcdscope. Nothing was imported.",
        "这个导出文件不完整、已损坏，或者来自更新版本的 etcdscope。没有导入任何内容。";
    cannot_open: &'static str = "Couldn't open this cluster. It may need a file that isn't loaded.", "无法打开这个集群，它可能需要一个尚未载入的文件。";
    reset_progress: &'static str = "Reset progress", "重置学习进度";
    progress_was_reset: &'static str = "Your progress in lessons and puzzles was reset. Nothing else changed.", "课程和谜题的进度已重置，其他内容不受影响。";
}
