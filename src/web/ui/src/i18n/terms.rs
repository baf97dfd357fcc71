//! What the field's terms mean: one sentence each, for who meets them the first time.

use crate::terms::FieldTerm;

macro_rules! sentences {
    ($($term:ident: $en:expr, $zh:expr;)+) => {
        const fn says_en(term: FieldTerm) -> &'static str {
            match term { $(FieldTerm::$term => $en,)+ }
        }

        const fn says_zh(term: FieldTerm) -> &'static str {
            match term { $(FieldTerm::$term => $zh,)+ }
        }
    };
}

texts! {
    /// Texts about the field's terms.
    pub struct Terms;

    /// What a term means.
    says: fn(FieldTerm) -> &'static str = says_en, says_zh;

    /// The way to the lesson about it: its title.
    lesson: fn(&str) -> String = |title| format!("Lesson: {title}"), |title| format!("课程：{title}");
}

sentences! {
    Leader:
        "The member that every write goes through; the others copy its log.",
        "所有写入都要经过的成员；其他成员复制它的日志。";
    Follower:
        "A member that copies the leader's log and passes writes on to the leader.",
        "复制 Leader 日志的成员；收到写入时转交给 Leader。";
    PreCandidate:
        "A member that hears no leader and first asks whether it could win an election.",
        "收不到 Leader 消息的成员；它先问其他成员，自己能不能当选。";
    Candidate:
        "A member that asks the others for their votes, to lead a new term.",
        "正在请求其他成员投票的成员，想在新任期里成为 Leader。";
    Learner:
        "A member that copies the log but has no vote yet.",
        "只复制日志、还没有投票权的成员。";
    Term:
        "Every election begins a new term, and a term has one leader at most.",
        "每次选举开始一个新任期，一个任期里最多有一个 Leader。";
    ElectionTimer:
        "It counts the time without a word from the leader; once full, an election begins.",
        "它数着有多久没收到 Leader 的消息；数满后，该成员就发起选举。";
    Heartbeat:
        "The leader's regular sign of life: while it comes, nobody calls an election.",
        "Leader 定期报平安的消息：只要收得到，就没有成员发起选举。";
    Quorum:
        "More than half of the voting members; without them nothing can be written.",
        "超过半数的投票成员；凑不齐就什么也写不了。";
    Log:
        "The list of all changes in their order; each member keeps a copy.",
        "按顺序记下所有变更的列表；每个成员都保存一份。";
    Index:
        "An entry's place in the log, the same on every member.",
        "条目在日志中的位置，在每个成员上都一样。";
    Committed:
        "A quorum has the entry on disk: it can no longer be lost.",
        "多数派已把条目写入磁盘，它不会再丢失。";
    Applied:
        "The member has carried out the entry: reading its keys shows the change.",
        "成员已执行该条目，读它的 key 就能看到这次变更。";
    Match:
        "The last entry that the leader knows this member has.",
        "Leader 确知该成员已有的最后一个条目。";
    Next:
        "The entry that the leader sends this member next.",
        "Leader 接下来要发给该成员的条目。";
    Probe:
        "The leader isn't sure what the member has: it sends a message and waits for the answer.",
        "Leader 还不确定该成员有哪些条目：发一条消息，等到响应再发下一条。";
    Replicate:
        "The member keeps up: the leader sends new entries without waiting for answers.",
        "该成员跟得上：Leader 有新条目就发，不必等它响应。";
    SendsSnapshot:
        "The leader's log no longer has what this member lacks, so a snapshot is sent instead.",
        "该成员缺少的条目已不在 Leader 的日志里，所以改发快照。";
    Snapshot:
        "The whole store as it was at one entry; it replaces the log up to there.",
        "整个存储在某个条目处的样子，代替到那里为止的日志。";
    Revision:
        "The store's one counter: every change to any key makes the next revision.",
        "整个存储共用的计数：任何 key 有变更，它就加一。";
    SubRevision:
        "Tells apart the changes that one transaction made in the same revision.",
        "区分同一个事务在同一个 revision 中做的多次变更。";
    CreateRevision:
        "The revision that created the key; after a deletion, the next put sets it anew.",
        "创建这个 key 的 revision；删除后再次 put 会重新设定。";
    ModRevision:
        "The revision that changed the key last.",
        "最近一次修改这个 key 的 revision。";
    Version:
        "How often the key was written since it was created; a deletion starts it over.",
        "这个 key 自创建以来写过几次；删除后重新数起。";
    Tombstone:
        "What a deletion leaves in the store: from this revision on the key is gone.",
        "删除在存储中留下的标记：从这个 revision 起，key 就没有了。";
    Generation:
        "One life of a key, from its first put to its deletion.",
        "key 的一次生命：从第一次 put 到删除。";
    Compaction:
        "Makes the store forget old revisions; what each key holds now stays.",
        "让存储丢弃旧的 revision；每个 key 现在的值都保留。";
    Lease:
        "A time limit that keys can hang on: when it runs out, they are deleted.",
        "可以关联 key 的期限：到期时，这些 key 会被删除。";
    Ttl:
        "Time to live: how long a lease lasts unless it is renewed.",
        "Time to live：没有人续租时，租约能维持多久。";
    Wal:
        "The write-ahead log: a member answers for an entry only once it is on disk here.",
        "write-ahead log：条目在这里写入磁盘之后，成员才确认它。";
    Database:
        "The file in which bbolt keeps all keys; it is written in batches, just behind the log.",
        "bbolt 保存所有 key 的文件；它成批写入，比日志稍晚一点。";
    ConsistentIndex:
        "The last entry that the file contains: a restart takes the later ones from the log.",
        "文件已包含的最后一个条目；重启时，后面的从日志中取。";
    Page:
        "bbolt reads and writes its file in whole pages.",
        "bbolt 以整页为单位读写它的文件。";
    FreePage:
        "Nothing uses the page any more; the file keeps it for later writes.",
        "已经没有内容使用的页；文件留着它，供以后写入。";
    Defragmentation:
        "Writes the file anew without its free pages.",
        "去掉空闲页，把文件重写一遍。";
    TreeIndex:
        "Finds the revisions of a key; a member builds it anew at each start.",
        "用来查找 key 的各个 revision；成员每次启动时重新建立。";
    Synced:
        "The watcher has caught up: new events go to it at once.",
        "监听已经跟上：新事件会立刻发给它。";
    Unsynced:
        "The watcher is behind: its member reads the events that it missed from the store.",
        "监听落后了：成员正从存储中读出它错过的事件。";
    Victim:
        "The client is too slow for its events: the member keeps them and tries again.",
        "客户端来不及接收：成员先留着事件，稍后再发。";
    Progress:
        "A message without events: up to this revision the watcher has missed nothing.",
        "不带事件的消息：到这个 revision 为止，监听没有遗漏。";
    Slowing:
        "Until a command has its answer, time slows to 1/20, so you can watch. Press to change.",
        "命令返回结果之前，时间放慢到 1/20，方便观察。按一下可更改。";
    MsgApp:
        "The leader sends its newest log entries, and says how far the log is committed.",
        "Leader 发来最新的日志条目，并告知日志已提交到哪里。";
    MsgAppResp:
        "The member has those entries on disk, or says that its log doesn't fit them.",
        "成员已把这些条目写入磁盘；或者告知它的日志与之接不上。";
    MsgHeartbeat:
        "The leader says that it is still there; each member answers.",
        "Leader 告知自己仍在；每个成员都会响应。";
    MsgHeartbeatResp:
        "The member still follows this leader; a read may wait for a quorum that says so.",
        "成员仍跟随这个 Leader；读请求可能要等多数派都这样响应。";
    MsgPreVote:
        "A member asks whether it could win, before it begins a new term that disturbs the others.",
        "成员先问自己能否当选，再决定是否开始新任期，以免打扰其他成员。";
    MsgPreVoteResp:
        "Yes only if no leader is heard any more, and the other log is not behind.",
        "只有收不到 Leader 的消息、且对方的日志不落后时，才回答可以。";
    MsgVote:
        "A candidate asks for a member's vote in its new term.",
        "Candidate 请求成员在新任期里投它一票。";
    MsgVoteResp:
        "Yes or no: a member has one vote in a term, and none for a log that is behind its own.",
        "同意或拒绝：每个成员在一个任期里只有一票，且不投给日志落后于自己的成员。";
    MsgSnap:
        "The whole store in one piece, as the leader's log no longer has what this member lacks.",
        "一次发来整个存储：该成员缺少的条目已不在 Leader 的日志里。";
    MsgProp:
        "A member passes a write on to the leader: only the leader adds to the log.",
        "成员把写请求转给 Leader：只有 Leader 能向日志追加条目。";
    MsgReadIndex:
        "Before it answers a read, a member asks the leader how far the log is committed.",
        "响应读请求之前，成员先问 Leader：日志已提交到哪里。";
    MsgReadIndexResp:
        "How far the log is committed: once the member has applied that much, it may answer.",
        "日志已提交到的位置：成员应用到那里之后，就可以响应读请求。";
    MsgTransferLeader:
        "The leader is asked to hand over to another member.",
        "请求 Leader 把领导权交给另一个成员。";
    MsgTimeoutNow:
        "The leader hands over: this member is to call an election at once.",
        "Leader 交出领导权：请该成员立即发起选举。";
    LeaseOverHttp:
        "Only the leader counts a lease's time, so the other members ask it, over HTTP.",
        "只有 Leader 计算租约的剩余时间，所以其他成员经 HTTP 去问它。";
    ClusterId:
        "The cluster's number: members refuse whoever comes from another cluster.",
        "集群的编号：成员会拒绝来自其他集群的成员。";
    MemberId:
        "A member's number: it gets it when it joins, and keeps it.",
        "成员的编号：加入集群时得到，此后不变。";
    Endpoint:
        "A member's address for clients; a client may ask any member.",
        "成员供客户端访问的地址；客户端可以访问任何一个成员。";
    Addresses:
        "Where clients reach the member; after peer, where the other members reach it.",
        "客户端访问该成员的地址；peer 之后是其他成员访问它的端口。";
    Watcher:
        "It tells its client every change of the keys that it watches, in their order.",
        "它按顺序把所监听 key 的每次变更告诉客户端。";
    Bucket:
        "A table in the file; the one named key holds the revisions of all keys.",
        "文件里的一张表；名为 key 的那张保存所有 key 的各个 revision。";
    ConfChange:
        "An entry that adds, changes or removes a member.",
        "添加、修改或移除成员的日志条目。";
    EmptyEntry:
        "Each new leader begins its term with an empty entry; once it is committed, all before is.",
        "新 Leader 以一个空条目开始任期；它一提交，之前的条目也都提交了。";
    Publish:
        "A member that started tells the others its name and its address for clients.",
        "刚启动的成员把名字和客户端地址告诉其他成员。";
    ClusterVersion:
        "The version that all members can speak; the leader sets it.",
        "所有成员都支持的版本，由 Leader 设定。";
}
