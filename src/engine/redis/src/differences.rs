//! What the model leaves out of Redis or does otherwise, for the page to show.

/// One difference, in the page's languages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Difference {
    pub id: &'static str,
    pub en: &'static str,
    pub zh: &'static str,
}

const fn differs(id: &'static str, en: &'static str, zh: &'static str) -> Difference {
    Difference { id, en, zh }
}

/// All of them.
pub const DIFFERENCES: &[Difference] = &[
    differs(
        "scope",
        "A model of Redis' replication, held to what Redis 7.0.15 printed; it is not Redis.",
        "这是 Redis 复制机制的模型，以 Redis 7.0.15 的实际输出为准；它不是 Redis 本身。",
    ),
    differs(
        "commands",
        "It has some forty commands; it knows no others, and no transactions or scripts.",
        "模型只有约四十条命令；其余命令一概不认识，也没有事务和脚本。",
    ),
    differs(
        "databases",
        "There is one database, number 0.",
        "只有一个数据库，即 0 号。",
    ),
    differs(
        "order",
        "KEYS and SMEMBERS answer in order; Redis answers in an order of chance.",
        "KEYS 和 SMEMBERS 按顺序回答；Redis 的顺序是随机的。",
    ),
    differs(
        "scores",
        "Scores are exact decimals of at most 15 digits; Redis has binary floats, and 7.0 shows \
         0.1 as 0.10000000000000001.",
        "有序集合的分数是最多 15 位的精确小数；Redis 用二进制浮点数，7.0 把 0.1 显示为 \
         0.10000000000000001。",
    ),
    differs(
        "info",
        "INFO has the lines that mean something here; unsaved changes are counted by command.",
        "INFO 只有在这里有意义的行；未保存的修改按命令计数。",
    ),
    differs(
        "full-sync",
        "A full resynchronisation starts at once; Redis waits up to 5 seconds for more replicas.",
        "全量同步立即开始；Redis 最多会等五秒，看是否还有别的副本要同步。",
    ),
    differs(
        "connections",
        "Processes exchange messages, not bytes: what got lost of the stream is sent again after a \
         second, where TCP decides when.",
        "进程之间交换的是消息而不是字节：复制流中丢失的部分一秒后重发；真实情况下由 TCP 决定何时重发。",
    ),
    differs(
        "snapshots",
        "Snapshots are made when somebody asks, and by full resynchronisation; not by themselves \
         after so many changes, nor when a process is asked to end.",
        "只有收到命令或全量同步时才生成快照；不会在修改达到一定次数后自动生成，进程正常退出时也不会。",
    ),
    differs(
        "append-only",
        "The append-only file is rewritten at once when it is switched on, and never because of \
         its size.",
        "打开 AOF 时立即重写文件，之后不会因文件变大而重写。",
    ),
    differs(
        "sentinel",
        "A sentinel watches one primary, does not ping the other sentinels, and never stands back \
         because of its own clock (TILT); what it publishes is not in the replication stream.",
        "每个哨兵只监视一个主节点，不会 ping 其他哨兵，也没有 TILT 模式；它发布的消息不计入复制流。",
    ),
    differs(
        "prompt",
        "The prompt has no help, no connect and no hints; of an UNSUBSCRIBE from several channels \
         it shows every answer, where redis-cli 7.0 shows the first.",
        "命令提示符没有 help、connect 和提示功能；一次退订多个频道时会显示每条回答，redis-cli 7.0 只显示第一条。",
    ),
];

#[test]
fn each_difference_is_told_once_in_both_languages() {
    for (at, difference) in DIFFERENCES.iter().enumerate() {
        let earlier = &DIFFERENCES[..at];
        assert!(
            earlier.iter().all(|other| other.id != difference.id),
            "{}",
            difference.id
        );
        assert!(
            difference.en.is_ascii() && difference.en.ends_with('.'),
            "{}",
            difference.id
        );
        assert!(
            difference.zh.ends_with('。') && !difference.zh.is_ascii(),
            "{}",
            difference.id
        );
    }
}
