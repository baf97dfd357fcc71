//! Strings for the lesson player in the Learn view.

use session::play::Awaited;

texts! {
    pub struct Player;

    steps: &'static str = "Steps", "步骤";
    /// The label of a lesson step. Takes its number and title.
    step: fn(usize, &str) -> String =
        |number, title| format!("Step {number}: {title}"),
        |number, title| format!("第 {number} 步：{title}");
    copy_link: &'static str = "Copy link", "复制链接";
    read_article: &'static str = "Read as an article", "阅读文章版";
    commands: &'static str = "Commands", "命令";
    in_shell: fn(&str) -> String = |shell| format!("In the shell “{shell}”"), |shell| format!("在终端“{shell}”中");
    show_as: &'static str = "Show commands as", "命令的显示方式";
    run_all: fn(usize) -> String = |count| format!("Run all {count}"), |count| format!("运行全部 {count} 条");
    in_own_shell: &'static str = "In your shell", "在你的终端中";
    resume: &'static str = "Continue", "继续";
    skip_ahead: &'static str = "Skip ahead", "快进";
    lesson_done: &'static str = "Lesson complete!", "本课已完成！";
    /// Comes before the next lesson's title.
    next: &'static str = "Next: ", "下一课：";
    next_lesson: &'static str = "Next lesson", "下一课";
    waiting: fn(Awaited) -> &'static str =
        |awaited| match awaited {
            Awaited::Expiry => "Waiting for the lease to expire…",
            Awaited::Election => "Waiting for a new leader…",
            Awaited::Sleep => "Waiting for the sleep command…",
            Awaited::Command => "Waiting for the command to finish…",
            Awaited::Kubelet => "Waiting for the kubelet to replace the Pod…",
            Awaited::Hop => "Waiting for the write to advance…",
            Awaited::Output => "Waiting for output in the terminal…",
            Awaited::Cluster => "Waiting for the cluster to react…",
        },
        |awaited| match awaited {
            Awaited::Expiry => "等待租约到期……",
            Awaited::Election => "等待选出新的 Leader……",
            Awaited::Sleep => "等待 sleep 命令结束……",
            Awaited::Command => "等待命令执行完……",
            Awaited::Kubelet => "等待 kubelet 替换 Pod……",
            Awaited::Hop => "等待写入进入下一阶段……",
            Awaited::Output => "等待终端输出……",
            Awaited::Cluster => "等待集群做出反应……",
        };
}
