//! The lectures that ship with the app, and their slides. Teachers' links refer to slides by name, so a
//! name must never be removed.

/// Each lecture's name and parts. The first part is its title slide.
pub const LECTURES: [(&str, &str); 3] = [
    (
        "intro",
        "slide.2.intro_lesson.3.core-keys.1.1_lesson.5.core-revisions.1.2_\
         lesson.7.core-leases.1.3_lesson.6.core-watches.1.4_\
         lesson.8.core-elections.1.3_lesson.8.core-partitions.1.3_puzzle.7.dethrone_slide.2.summary_\
         homework.2.core-transactions",
    ),
    (
        "developers",
        "slide.5.developers_lesson.7.core-keys.1.3_lesson.7.core-revisions.1.3_slide.3.deletes_\
         slide.3.snapshot_lesson.7.core-transactions.1.3_slide.3.counter_lesson.10.core-leases_slide.3.ttl_\
         slide.5.break_lesson.9.core-watches_slide.3.compacted_lesson.8.core-elections.1.3_slide.2.four_\
         slide.2.try-reads_playground.8_homework.3.discovery_homework.2.lock",
    ),
    (
        "raft",
        "slide.8.raft_lesson.9.paper-election_slide.3.disk_lesson.7.paper-split_slide.3.timeouts_\
         lesson.12.partition.1.4_slide.3.timed-out_slide.5.break_lesson.18.paper-commit_slide.4.figure-8_\
         lesson.10.paper-read-without_slide.3.replaced_homework.3.election_slide.2.lab",
    ),
];

/// A screen of text, in English and Chinese.
#[derive(Debug, PartialEq, Eq)]
pub struct Slide {
    pub name: &'static str,
    pub title: [&'static str; 2],
    /// One paragraph per line.
    pub body: [&'static str; 2],
    /// What the next press reveals. Empty if the slide asks nothing.
    pub answer: [&'static str; 2],
}

pub const SLIDES: &[Slide] = &[
    Slide {
        name: "intro",
        title: ["An introduction to etcd", "etcd 入门"],
        body: [
            "A hundred web servers need the address of their database. It changes tonight, and any machine may fail. Where do you keep it?\netcd is a **key-value store** for such facts.\nThree or five servers, called **members**, each keep a copy. Kubernetes stores all its objects there.",
            "一百台 Web 服务器都需要数据库的地址。地址今晚就要变，而且任何机器都可能宕机。该把它存在哪里？\netcd 就是保存这类信息的**键值存储**。\n三台或五台服务器（称为**成员**）各存一份。Kubernetes 的所有对象都存在 etcd 里。",
        ],
        answer: ["", ""],
    },
    Slide {
        name: "developers",
        title: ["etcd for developers", "面向开发者的 etcd"],
        body: [
            "Where does your system keep the address of its database? What happens when that address changes?",
            "你的系统把数据库地址存在哪里？地址变了会怎样？",
        ],
        answer: [
            "A file needs a redeploy, and a single configuration server can fail. etcd keeps such values on several **members**, and notifies clients of each change.",
            "存在文件里就得重新部署，单台配置服务器又可能宕机。etcd 把这类数据存在多个**成员**上，每次变更都会通知客户端。",
        ],
    },
    Slide {
        name: "raft",
        title: ["Raft", "Raft 共识算法"],
        body: [
            "Each member applies the same **log** of commands. One leader per **term** appends to it. Elections and commits both need a **majority**.\nWhy do any two majorities overlap?",
            "每个成员按同一份**日志**执行命令。每个**任期**最多有一个 Leader 追加日志。选举和提交都需要**多数派**。\n为什么任意两个多数派必有交集？",
        ],
        answer: [
            "Each has more than half of the members. Without an overlap, there would be more members than the cluster has.",
            "每个多数派都超过半数。如果没有交集，两者加起来就超过了成员总数。",
        ],
    },
    Slide {
        name: "break",
        title: ["Break", "休息"],
        body: ["", ""],
        answer: ["", ""],
    },
    Slide {
        name: "summary",
        title: ["What to remember", "要点回顾"],
        body: [
            "Every change gets a **revision**.\nA **lease** deletes its keys unless it is kept alive.\nA **watch** delivers changes in order, and can resume from a revision.\nA write needs a **majority**, and a timeout does not mean that it failed.",
            "每次变更都有一个 **revision**。\n**租约**不续期，它的 key 就会被删除。\n**监听**按顺序推送变更，还能从某个 revision 继续。\n写入需要**多数派**；超时不等于失败。",
        ],
        answer: ["", ""],
    },
    Slide {
        name: "deletes",
        title: [
            "Why does a delete create a revision too?",
            "为什么删除也会产生 revision？",
        ],
        body: ["", ""],
        answer: [
            "A deletion is a change like any other. Watchers must receive it in order, and earlier revisions must still show the key.",
            "删除和其他变更一样：监听者必须按顺序收到它，而更早的 revision 里仍然要能读到这个 key。",
        ],
    },
    Slide {
        name: "snapshot",
        title: [
            "How could you read ten keys as they were at one moment?",
            "怎样读到十个 key 在同一时刻的值？",
        ],
        body: ["", ""],
        answer: [
            "Read them in one range request or transaction. Or take the revision of the first response, and pass it to the other reads with `--rev`.",
            "用一次范围读取或一个事务；或者记下第一次响应的 revision，后续读取都带上 `--rev`。",
        ],
    },
    Slide {
        name: "counter",
        title: [
            "Two clients increment a counter with get and put. What goes wrong?",
            "两个客户端用 get 和 put 给计数器加一，会出什么问题？",
        ],
        body: ["", ""],
        answer: [
            "Both can read 5 and write 6. Write in a transaction that compares the key’s `mod_revision`, and read again if the comparison fails.",
            "两者可能都读到 5、都写入 6。应在事务里比较 key 的 `mod_revision` 再写入，比较失败就重新读取。",
        ],
    },
    Slide {
        name: "ttl",
        title: [
            "What do you gain and risk with a TTL of 2 seconds instead of 60?",
            "TTL 从 60 秒改为 2 秒，有什么得失？",
        ],
        body: ["", ""],
        answer: [
            "A crashed service disappears sooner. But a short pause or network fault now removes a healthy one, and keep-alives are 30 times as frequent.",
            "崩溃的服务消失得更快。但短暂的停顿或网络故障也会让健康的服务被摘除，续期请求也变成 30 倍。",
        ],
    },
    Slide {
        name: "compacted",
        title: [
            "What must a client do when the revision it needs has been compacted?",
            "需要的 revision 已被压缩，客户端该怎么办？",
        ],
        body: ["", ""],
        answer: [
            "Read all its keys again, replace its cache, and watch from the revision after that response.",
            "重新读取全部 key，替换缓存，再从这次响应的下一个 revision 开始监听。",
        ],
    },
    Slide {
        name: "four",
        title: [
            "Why are four members no safer than three?",
            "为什么四个成员并不比三个更可靠？",
        ],
        body: ["", ""],
        answer: [
            "A majority of four is three, so both clusters survive one failure. It takes five members to survive two.",
            "四个成员的多数派是三个，所以两者都只能承受一个故障。要承受两个故障，需要五个成员。",
        ],
    },
    Slide {
        name: "try-reads",
        title: [
            "Kill servers until writes fail. Can you still read?",
            "停掉服务器，直到写入失败。还能读吗？",
        ],
        body: [
            "Make a prediction. We will try it in the playground.",
            "先预测一下，再到“自由练习”里验证。",
        ],
        answer: [
            "An ordinary read needs a majority too. With `--consistency=s`, a running member returns its own copy, which may be stale.",
            "普通读取同样需要多数派。加上 `--consistency=s`，还在运行的成员会返回自己的副本，但可能已经过时。",
        ],
    },
    Slide {
        name: "disk",
        title: [
            "What else must a member write to disk before it replies?",
            "成员在回复之前，还必须把什么写入磁盘？",
        ],
        body: ["", ""],
        answer: [
            "Besides its vote: its current term, and every log entry that it acknowledges.",
            "除了投票，还有当前任期，以及它确认收到的每一条日志。",
        ],
    },
    Slide {
        name: "timeouts",
        title: [
            "What would happen if all election timeouts were equal?",
            "如果所有选举超时都相同，会怎样？",
        ],
        body: ["", ""],
        answer: [
            "Members could become candidates together and split the vote, again and again. No data would be lost, but nothing could be written.",
            "成员可能同时成为 Candidate，一次又一次地瓜分选票。数据不会丢，但也无法写入。",
        ],
    },
    Slide {
        name: "timed-out",
        title: [
            "The write timed out. What does the client know about it?",
            "写入超时了，客户端能确定什么？",
        ],
        body: ["", ""],
        answer: [
            "Nothing. The write may be committed, lost, or still pending. Retry it only in a form that is safe to apply twice.",
            "什么都确定不了：它可能已提交、已丢失，也可能仍悬而未决。只有执行两次也安全的写入才能重试。",
        ],
    },
    Slide {
        name: "figure-8",
        title: [
            "In Figure 8 (c), `x = 2` is on a majority. Who can still erase it?",
            "图 8 (c) 中，`x = 2` 已在多数派上。谁还能抹掉它？",
        ],
        body: ["", ""],
        answer: [
            "infra5. Its last entry has a later term than `x = 2`, so it can win an election. That is why a leader commits by counting copies only for entries of its own term.",
            "infra5。它最后一条日志的任期比 `x = 2` 更新，所以能当选。因此 Leader 只对本任期的条目按副本数提交。",
        ],
    },
    Slide {
        name: "replaced",
        title: [
            "How could the old leader have found out that it was replaced?",
            "旧 Leader 怎样才能发现自己已被取代？",
        ],
        body: ["", ""],
        answer: [
            "By sending a heartbeat before each read, and waiting for a majority to reply. This is called **ReadIndex**.",
            "每次读取前发送心跳，并等待多数派回复。这叫作 **ReadIndex**。",
        ],
    },
    Slide {
        name: "lab",
        title: [
            "Lab: how long is a cluster without a leader?",
            "实验：集群有多久没有 Leader？",
        ],
        body: [
            "Open the lab sheet “No leader” in the Lessons tab. Predict the time, measure it, and hand in the sheet.",
            "在“课程”页打开关于没有 Leader 的实验单。先预测，再测量，然后提交。",
        ],
        answer: ["", ""],
    },
];
