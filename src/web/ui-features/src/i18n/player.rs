//! Strings for the lesson player in the Learn view.

use session::play::{Awaited, Difference};

ui_base::texts! {
    pub struct Player;

    steps: &'static str = "Steps", "步骤";
    /// The label of a lesson step. Takes its number and title.
    step: fn(usize, &str) -> String =
        |number, title| format!("Step {number}: {title}"),
        |number, title| format!("第 {number} 步：{title}");
    copy_link: &'static str = "Copy a link to this step only", "只复制这一步的链接";
    read_article: &'static str = "Read as an article", "阅读文章版";
    commands: &'static str = "Commands", "命令";
    run_all: fn(usize) -> String = |count| format!("Run all {count}"), |count| format!("运行剩余 {count} 条");
    resume: &'static str = "Continue", "继续";
    skip_ahead: &'static str = "Skip ahead", "快进";
    lesson_done: &'static str = "Lesson complete!", "本课已完成！";
    steps_left: &'static str = "Earlier steps are still open.", "前面还有步骤未完成。";
    /// Comes before the next lesson's title.
    next: &'static str = "Next: ", "下一课：";
    next_lesson: &'static str = "Next lesson", "下一课";
    back_to_script: &'static str = "Back to the script", "撤销，回到主线";
    kept_as_branch: &'static str = "Your experiment is kept in Menu → Look inside → Timeline.", "你的实验保留在“菜单 → 查看内部 → 时间线”里。";
    returned: &'static str = "You are back on the script.", "已回到主线。";
    /// Takes the cause, and the number of the step that cannot work.
    off_script: fn(&Difference, usize) -> String =
        |difference, step| {
            let cause = match difference {
                Difference::Key(key) => &format!("The key `{key}` has changed"),
                Difference::Members => "The members or their network have changed",
                Difference::Leader => "There has been another election",
                Difference::Compaction => "Old revisions have been compacted",
                _ => "Your experiment changed what happens next",
            };
            format!("{cause}, so step {step} can’t work as written.")
        },
        |difference, step| {
            let cause = match difference {
                Difference::Key(key) => &format!("`{key}` 这个 key 被改动了"),
                Difference::Members => "服务器或网络的状态变了",
                Difference::Leader => "集群又进行了一次选举",
                Difference::Compaction => "旧的 revision 已被压缩",
                _ => "你的实验改变了后续的结果",
            };
            format!("{cause}，第 {step} 步无法照常进行。")
        };
    drifted: &'static str =
        "Keep exploring. This part depends on the exact order of events, so continuing rewinds, and repeats your writes after it.",
        "可以接着试。这一段依赖确切的先后顺序，继续时会先退回去，过后再重做你的写入。";
    moved_on: &'static str = "Time passed while your command ran, so the picture is now ahead of this text.", "你的命令让时间往前走了，图中已经是这段文字之后的状态。";
    own_way: &'static str = "You got there yourself. Well done!", "你自己做到了，很好！";
    goal_reached: &'static str = "You reached the goal. The explanation refers to these commands, so run them too.", "你已经达成目标。后面的讲解要用到这些命令，请再运行一遍。";
    still_running: &'static str = "Your command is still running.", "你的命令还在运行。";
    stop_command: &'static str = "Stop it", "停止";
    paused: &'static str = "Time waits while you read.", "你阅读时，时间会等你。";
    recap: &'static str = "In short", "本课回顾";

    time_states: [&'static str; 4] = ["Running", "Paused", "Stepping", "Rewound"], ["运行中", "已暂停", "单步中", "已回退"];
    /// These three follow *Paused*, in place of the time.
    looking_ahead: &'static str = "to look ahead", "正在看未来";
    paused_for_typing: &'static str = "as you type", "正在输入";
    paused_until_command: &'static str = "until your first command", "第一条命令起计时";
    elected: fn(&str) -> String = |member| format!("{member} elected"), |member| format!("{member} 当选");
    now: &'static str = "Now", "现在";
    ago: fn(&str) -> String = |seconds| format!("{seconds} s ago"), |seconds| format!("{seconds} 秒前");
    continue_from_here: &'static str = "Continue from here", "从这里继续";
    later_is_kept: &'static str = "Continuing from the past starts a new timeline. The old one is kept.", "从过去继续会产生一条新的时间线，原来的那条仍然保留。";
    timeline_choice: &'static str = "Timeline to show", "要显示的时间线";
    first_timeline: &'static str = "Original timeline", "原来的时间线";
    back_to_now: &'static str = "Back to now", "回到现在";
    redo: &'static str = "Redo", "重做";
    undid_command: fn(&str) -> String =
        |command| format!("Undid “{command}”. This rewinds the simulation; real etcd has no undo."),
        |command| format!("已撤销“{command}”。这是让模拟回退，真实的 etcd 不能撤销。");
    undid_commands: fn(&str) -> String =
        |command| format!("Undid “{command}” and all that followed. This rewinds the simulation; real etcd has no undo."),
        |command| format!("已撤销“{command}”及之后的全部操作。这是让模拟回退，真实的 etcd 不能撤销。");
    undid_action: &'static str =
        "Undid your last action. This rewinds the simulation; real etcd has no undo.",
        "已撤销上一步操作。这是让模拟回退，真实的 etcd 不能撤销。";
    no_undo_with_clients: &'static str = "Undo is off while external clients can connect.", "外部客户端可以连接时，不能撤销。";

    waiting: fn(Awaited) -> &'static str =
        |awaited| match awaited {
            Awaited::Expiry => "Waiting for the lease to expire…",
            Awaited::Election => "Waiting for a new leader…",
            Awaited::Sleep => "Waiting for the sleep command…",
            Awaited::Command => "Waiting for the command to finish…",
            Awaited::Kubelet => "Waiting for the kubelet to replace the Pod…",
            Awaited::Hop => "Waiting for the write to advance…",
            Awaited::Output => "Waiting for output in the console…",
            Awaited::Cluster => "Waiting for the cluster to react…",
        },
        |awaited| match awaited {
            Awaited::Expiry => "等待租约到期……",
            Awaited::Election => "等待选出新的 Leader……",
            Awaited::Sleep => "等待 sleep 命令结束……",
            Awaited::Command => "等待命令执行完……",
            Awaited::Kubelet => "等待 kubelet 替换 Pod……",
            Awaited::Hop => "等待写入进入下一阶段……",
            Awaited::Output => "等待控制台输出……",
            Awaited::Cluster => "等待集群做出反应……",
        };
}
