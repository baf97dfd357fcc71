//! Usage messages for the `sim` commands.

use units::sentences;

sentences! {
    /// The text after "usage:": example commands with short explanations.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Usage;

    /// An example command that needs no translation.
    Line(line: &'static str) "{line}";
    /// A fault command was expected.
    Fault "a fault command, such as sim kill infra1", "一条故障命令，例如 sim kill infra1";
    Etcd
        "sim boot DIR (start from a restored data directory), sim start infra4 (start a newly \
         added member), or sim restart infra1 (start a stopped member)",
        "sim boot DIR 启动恢复出的目录，sim start infra4 启动新加入的成员，sim restart infra1 启动停掉的成员";
    Start
        "sim start infra4, or sim start infra4 PEER-URL CLIENT-URL",
        "sim start infra4，或 sim start infra4 PEER-URL CLIENT-URL";
    Boot
        "sim boot DIR, with one data directory per member (created by etcdutl snapshot restore)",
        "sim boot DIR，每个成员写一个 etcdutl snapshot restore 生成的目录";
    Kill
        "sim kill infra1, or to simulate a power failure: sim kill infra1 --power",
        "sim kill infra1；整台机器断电：sim kill infra1 --power";
    Stop
        "sim stop infra1, or to stop and start again: sim stop infra1 --restart",
        "sim stop infra1；停止后再启动：sim stop infra1 --restart";
    Restart
        "sim restart infra1, or as a single-member cluster: sim restart infra1 --force-new-cluster",
        "sim restart infra1；作为单成员集群启动：sim restart infra1 --force-new-cluster";
    Skew
        "sim skew infra1 +2s (clock ahead) or -500ms (clock behind); at most 24h",
        "sim skew infra1 +2s（拨快时钟）或 -500ms（拨慢时钟）；最多 24h";
    Drift
        "sim drift infra1 +10% (fast clock) or -0.02% (slow clock); the range is -50% to +100%",
        "sim drift infra1 +10%（时钟变快）或 -0.02%（时钟变慢）；范围是 -50% 到 +100%";
    Disk
        "sim disk infra1 slow 50ms, or sim disk infra1 ACTION (full, free, tear, damage or wipe)",
        "sim disk infra1 slow 50ms，或 sim disk infra1 ACTION（full、free、tear、damage 或 wipe）";
    Cut
        "sim cut infra1 infra2, or for one direction: sim cut infra1 > infra2",
        "sim cut infra1 infra2；单向：sim cut infra1 > infra2";
    Heal
        "sim heal (everything), sim heal infra1 infra2 (one link), or sim heal infra1 (one \
         member's clocks and disk)",
        "sim heal（全部）、sim heal infra1 infra2（一条链路）或 sim heal \
         infra1（一个成员的时钟和磁盘）";
    Delay
        "sim delay infra1 > infra2 200ms, or for one message: sim delay m12 200ms; at most 1h",
        "sim delay infra1 > infra2 200ms；一条消息：sim delay m12 200ms；最多 1h";
    Duplicate
        "sim duplicate infra1 > infra2 5%, or for one message: sim duplicate m12",
        "sim duplicate infra1 > infra2 5%；一条消息：sim duplicate m12";
    /// An example of a command that acts on one in-flight message.
    Message(line: &'static str)
        "{line}; sim messages lists the message IDs",
        "{line}；输入 sim messages 查看消息编号";
    Rule
        "sim rule check-log-match off; sim rules lists all rules",
        "sim rule check-log-match off；输入 sim rules 查看全部";
}

impl Usage {
    /// Returns the usage message for a `sim` subcommand, if it has one.
    pub(super) fn for_subcommand(subcommand: &str) -> Option<Self> {
        Some(match subcommand {
            "kill" => Self::Kill,
            "stop" => Self::Stop,
            "timeout" => Self::Line("sim timeout infra2"),
            "elect" => Self::Line("sim elect infra2"),
            "skew" => Self::Skew,
            "drift" => Self::Drift,
            "disk" => Self::Disk,
            "fill" => Self::Line(
                "sim fill 1000 keys 10000 revisions seed 7 (keys <= revisions <= 200000)",
            ),
            "boot" => Self::Boot,
            "restore" => Self::Line("sim restore backup.db"),
            "restart" => Self::Restart,
            "start" => Self::Start,
            "freeze" => Self::Line("sim freeze infra1"),
            "thaw" => Self::Line("sim thaw infra1"),
            "isolate" => Self::Line("sim isolate infra1"),
            "cut" => Self::Cut,
            "heal" => Self::Heal,
            "loss" => Self::Line("sim loss infra1 > infra2 20%"),
            "delay" => Self::Delay,
            "drop" => Self::Message("sim drop m12"),
            "duplicate" => Self::Duplicate,
            "reorder" => Self::Line("sim reorder infra1 > infra2 5%"),
            "deliver" => Self::Message("sim deliver m12"),
            "hold" => Self::Message("sim hold m12"),
            "release" => Self::Message("sim release m12"),
            "messages" => Self::Line("sim messages"),
            "rule" => Self::Rule,
            "rules" => Self::Line("sim rules"),
            "status" => Self::Line("sim status"),
            _ => return None,
        })
    }
}
