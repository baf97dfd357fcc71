//! How a word is used.

use units::sentences;

sentences! {
    /// How a word is used: what one types, with words between.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Usage;

    /// Commands and nothing else.
    Line(line: &'static str) "{line}";
    /// A fault was wanted.
    Fault "a fault: sim kill infra1", "一个故障，例如 sim kill infra1";
    Etcd
        "sim boot DIR starts a restored folder, sim start infra4 an added member, sim restart \
         infra1 one that is down",
        "sim boot DIR 启动恢复出的目录，sim start infra4 启动新加入的成员，sim restart infra1 启动停掉的成员";
    Start
        "sim start infra4, or sim start infra4 PEER-URL CLIENT-URL",
        "sim start infra4，或 sim start infra4 PEER-URL CLIENT-URL";
    Boot
        "sim boot DIR, one for each member: what etcdutl snapshot restore made",
        "sim boot DIR，每个成员写一个 etcdutl snapshot restore 生成的目录";
    Kill
        "sim kill infra1, or with all its machine: sim kill infra1 --power",
        "sim kill infra1；整台机器断电：sim kill infra1 --power";
    Stop
        "sim stop infra1, or to start it again then: sim stop infra1 --restart",
        "sim stop infra1；停止后再启动：sim stop infra1 --restart";
    Restart
        "sim restart infra1, or without the others: sim restart infra1 --force-new-cluster",
        "sim restart infra1；不要其他成员：sim restart infra1 --force-new-cluster";
    Skew "sim skew infra1 +2s, or -500ms; at most 24h", "sim skew infra1 +2s，或 -500ms；最多 24h";
    Drift
        "sim drift infra1 +10%, or -0.02%; from -50% to +100%",
        "sim drift infra1 +10%，或 -0.02%；从 -50% 到 +100%";
    Disk
        "sim disk infra1 slow 50ms, or full, free, tear, damage, wipe",
        "sim disk infra1 slow 50ms，或 full、free、tear、damage、wipe";
    Cut
        "sim cut infra1 infra2, or one way: sim cut infra1 > infra2",
        "sim cut infra1 infra2；单向：sim cut infra1 > infra2";
    Heal
        "sim heal, or one link: sim heal infra1 infra2, or one machine: sim heal infra1",
        "sim heal；一条链路：sim heal infra1 infra2；一台机器：sim heal infra1";
    Delay
        "sim delay infra1 > infra2 200ms, or one message: sim delay m12 200ms; at most 1h",
        "sim delay infra1 > infra2 200ms；一条消息：sim delay m12 200ms；最多 1h";
    Duplicate
        "sim duplicate infra1 > infra2 5%, or one message: sim duplicate m12",
        "sim duplicate infra1 > infra2 5%；一条消息：sim duplicate m12";
    /// A command for one message.
    Message(line: &'static str)
        "{line}; sim messages lists them",
        "{line}；输入 sim messages 查看在路上的消息";
    Rule
        "sim rule check-log-match off; sim rules lists them",
        "sim rule check-log-match off；输入 sim rules 查看全部";
}

impl Usage {
    /// That of a word of `sim`.
    pub(super) fn of(word: &str) -> Option<Self> {
        Some(match word {
            "kill" => Self::Kill,
            "stop" => Self::Stop,
            "timeout" => Self::Line("sim timeout infra2"),
            "elect" => Self::Line("sim elect infra2"),
            "skew" => Self::Skew,
            "drift" => Self::Drift,
            "disk" => Self::Disk,
            "fill" => Self::Line("sim fill 1000 keys 10000 revisions seed 7"),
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
