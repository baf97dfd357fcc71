//! The text of the lesson catalog.

use lesson::Track;

ui_base::texts! {
    pub struct Catalog;

    about: fn(usize) -> String =
        |count| format!("{count} more lessons, in any order."),
        |count| format!("另有 {count} 节课，按需选学。");
    search: &'static str = "Search, or paste an error", "搜索，或粘贴报错信息";
    clear: &'static str = "Clear the search", "清空搜索";
    results: fn(usize) -> String =
        |count| match count {
            0 => "Nothing found. Try other words, or paste only the error message.".to_owned(),
            1 => "1 result".to_owned(),
            _ => format!("{count} results"),
        },
        |count| match count {
            0 => "没有找到。请换个说法，或者只粘贴报错的那一句。".to_owned(),
            _ => format!("{count} 条结果"),
        };
    /// Takes the number of results.
    unknown_error: fn(usize) -> String =
        |count| match count {
            0 => "This error is not in the catalog.".to_owned(),
            _ => "This error is not in the catalog. These results only share words with it.".to_owned(),
        },
        |count| match count {
            0 => "没有收录这条报错。".to_owned(),
            _ => "没有收录这条报错。以下结果只是用词相近。".to_owned(),
        };
    unavailable: &'static str =
        "Couldn't load the search index. Check your connection, then retype your search.",
        "无法加载搜索索引。请检查网络，然后重新输入。";
    lesson: &'static str = "Lesson", "课程";
    answer: &'static str = "Short answer", "简答";
    error: &'static str = "Error message", "报错信息";
    sources: &'static str = "Sources", "来源";

    /// The label for resuming a lesson. Takes the next step's number and the number of steps.
    resume: fn(usize, usize) -> String =
        |step, all| format!("Continue at step {step} of {all}"),
        |step, all| format!("从第 {step} 步继续，共 {all} 步");
    open_snapshot: &'static str = "Open an etcd snapshot…", "打开 etcd 快照……";
    stays_local: &'static str = "The file stays on your computer", "文件不会离开你的电脑";

    track: fn(Track) -> &'static str = |track| track.titles().0, |track| track.titles().1;
    /// Formats the progress label for a group of lessons on one topic. Takes the number of finished
    /// lessons and the total.
    track_progress: fn(usize, usize) -> String =
        |done, all| if done == 0 { format!("{all} lessons") } else { format!("{done} of {all} done") },
        |done, all| if done == 0 { format!("{all} 课") } else { format!("已完成 {done} 课，共 {all} 课") };
    challenges: &'static str = "Challenges", "挑战";
    challenges_about: &'static str =
        "Fix a broken cluster against the clock.",
        "限时修好一个出故障的集群。";
    demos: &'static str = "Lectures and classroom demos", "讲座与课堂演示";
    demos_about: &'static str =
        "Each demo starts before its fault. Any lesson can be presented, or assigned as homework.",
        "每个演示都从故障发生之前开始。任何一课都可以演示，也可以布置为作业。";
    own_files: &'static str = "Your own files", "你自己的文件";
}
