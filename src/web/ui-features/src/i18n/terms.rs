//! Short definitions of etcd and Raft terms, shown in popovers.

use ui_base::drawing::glossary::FieldTerm;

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

ui_base::texts! {
    /// Glossary strings.
    pub struct Terms;

    /// The definition of a term.
    definition: fn(FieldTerm) -> &'static str = says_en, says_zh;

    /// Link to the lesson about a term. Takes the lesson's title.
    lesson: fn(&str) -> String = |title| format!("Lesson: {title}"), |title| format!("课程：{title}");
}

sentences! {
    Leader:
        "The member that handles all writes and replicates its log to the other members.",
        "处理所有写入的成员，负责把日志复制给其他成员。";
    Follower:
        "A member that replicates the leader's log and forwards writes to the leader.",
        "复制 Leader 日志的成员；收到写请求时会转发给 Leader。";
    PreCandidate:
        "A member that has not heard from a leader and is checking whether it could win an \
         election.",
        "收不到 Leader 消息的成员，正在通过预投票确认自己能否当选。";
    Candidate:
        "A member that is requesting votes to become the leader of a new term.",
        "正在请求投票、竞选新任期 Leader 的成员。";
    Learner:
        "A member that replicates the log but can't vote until it is promoted.",
        "只复制日志的成员，提升为正式成员之前没有投票权。";
    Term:
        "A numbered period that begins with an election. Each term has at most one leader.",
        "每次选举开始一个新任期，一个任期里最多有一个 Leader。";
    ElectionTimer:
        "Measures the time since a member last heard from the leader. When the timer expires, the \
         member starts an election.",
        "记录距上次收到 Leader 消息的时间；超时后，该成员发起选举。";
    Heartbeat:
        "A periodic message from the leader that keeps followers from starting an election.",
        "Leader 定期发送的消息；Follower 只要能收到，就不会发起选举。";
    Quorum:
        "A majority of the voting members. Without a quorum, the cluster can't commit writes.",
        "超过半数的投票成员。达不到多数派，集群就无法提交写入。";
    Log:
        "The ordered list of all changes. Each member keeps a copy.",
        "按顺序记下所有变更的列表；每个成员都保存一份。";
    Index:
        "An entry's position in the log. A committed entry has the same index on every member.",
        "条目在日志中的位置。已提交的条目在每个成员上的索引都相同。";
    Committed:
        "A committed entry has been written to disk by a quorum and can no longer be lost.",
        "已提交的条目已由多数成员写入磁盘，不会再丢失。";
    Applied:
        "A member applies a committed entry by updating its key-value store. Reads on that member \
         then see the change.",
        "应用是指成员按已提交的条目更新自己的键值存储。此后从该成员读取即可看到这次变更。";
    Match:
        "The index of the last entry that this member has replicated, as far as the leader knows.",
        "Leader 确认已复制到该成员的最大日志索引。";
    Next:
        "The index of the next entry that the leader will send to this member.",
        "Leader 接下来要发给该成员的条目的索引。";
    Probe:
        "The leader doesn't know which entries this member has, so it sends one message at a time \
         and waits for the response.",
        "Leader 还不确定该成员有哪些条目：发一条消息，等到响应再发下一条。";
    Replicate:
        "The member is keeping up, so the leader sends new entries without waiting for responses.",
        "该成员复制正常，Leader 无需等待响应即可连续发送新条目。";
    SendsSnapshot:
        "The member needs entries that are no longer in the leader's log, so the leader sends a \
         snapshot instead.",
        "该成员缺少的条目已不在 Leader 的日志里，所以改发快照。";
    Snapshot:
        "A copy of the entire store at one log index. It replaces the log up to that index.",
        "整个存储在某个日志索引处的副本，可代替该索引及之前的日志。";
    Revision:
        "A store-wide counter that increases with every write that changes a key.",
        "整个存储共用的计数器，每次修改 key 的写入都会使它加一。";
    SubRevision:
        "A sequence number for changes that share a revision, such as two puts in one transaction.",
        "同一个 revision 内各次变更的序号，例如一个事务中的两次 put。";
    CreateRevision:
        "The revision at which the key was created. If the key is deleted, the next put sets a \
         new create revision.",
        "创建这个 key 的 revision；删除后再次 put 会重新设定。";
    ModRevision:
        "The revision at which the key was last modified.",
        "最近一次修改这个 key 的 revision。";
    Version:
        "The number of times the key has been written since it was created. Deleting the key \
         resets it.",
        "key 自创建以来的写入次数；删除后重新计数。";
    Tombstone:
        "A marker in the store that records the revision at which a key was deleted.",
        "存储中的删除标记，记录 key 在哪个 revision 被删除。";
    Generation:
        "One lifetime of a key, from creation to deletion.",
        "key 的一个生命周期：从创建到删除。";
    Compaction:
        "Discards old revisions from the store. The current value of every key is kept.",
        "丢弃存储中的旧 revision，保留每个 key 的当前值。";
    Lease:
        "A timer that keys can be attached to. When the lease expires, its keys are deleted.",
        "可关联 key 的计时器。租约到期时，关联的 key 会被删除。";
    Ttl:
        "Time to live: how long a lease lasts unless it is renewed.",
        "存活时间（Time to live）：不续约时，租约能维持多久。";
    Wal:
        "The write-ahead log. A member acknowledges an entry only after writing it to this log on \
         disk.",
        "预写日志（write-ahead log）。成员把条目写入磁盘上的 WAL 后才会确认。";
    Database:
        "The bbolt file that stores all keys. It is written in batches, so it lags slightly \
         behind the log.",
        "保存所有 key 的 bbolt 文件。它按批写入，因此略微落后于日志。";
    ConsistentIndex:
        "The index of the last entry saved in the database file. After a restart, later entries \
         are replayed from the log.",
        "已保存到数据库文件的最后一个条目的索引。重启后，之后的条目从日志重放。";
    Page:
        "A fixed-size block of the database file. bbolt reads and writes whole pages.",
        "数据库文件中固定大小的块。bbolt 以页为单位读写。";
    FreePage:
        "An unused page. It stays in the database file and is reused by later writes.",
        "未使用的页。它仍留在数据库文件中，供之后的写入复用。";
    Defragmentation:
        "Rewrites the database file without its free pages to reclaim disk space.",
        "重写数据库文件并去掉空闲页，以回收磁盘空间。";
    TreeIndex:
        "An in-memory index that maps each key to its revisions. It is rebuilt when the member \
         starts.",
        "记录每个 key 有哪些 revision 的内存索引，成员每次启动时重建。";
    Synced:
        "The watcher is up to date and receives new events immediately.",
        "监听已追上最新进度，会立即收到新事件。";
    Unsynced:
        "The watcher has fallen behind and is catching up on past events from the store.",
        "监听落后了：成员正从存储中读出它错过的事件。";
    Victim:
        "The client is receiving events too slowly. The member buffers them and retries later.",
        "客户端接收事件太慢，成员先缓存事件，稍后重试。";
    Progress:
        "A watch response with no events. It confirms that the watcher has received every event up \
         to the reported revision.",
        "不带事件的监听响应，确认监听已收到所报告的 revision 及之前的所有事件。";
    MsgApp:
        "The leader sends new log entries and its commit index.",
        "Leader 发送新的日志条目和提交索引。";
    MsgAppResp:
        "A member confirms that it has written new entries to disk, or rejects them because its \
         log doesn't match the leader's.",
        "成员确认新条目已写入磁盘，或因日志与 Leader 不一致而拒绝。";
    MsgHeartbeat:
        "The leader signals that it is still alive. Each member responds.",
        "Leader 表明自己仍在运行，每个成员都会响应。";
    MsgHeartbeatResp:
        "The member confirms that it still follows this leader. Linearizable reads wait for a \
         quorum of these responses.",
        "成员确认仍跟随这个 Leader。线性一致读需要等到多数成员确认。";
    MsgPreVote:
        "Before starting an election, a member checks whether it could win. This avoids disrupting \
         the cluster with an unnecessary new term.",
        "成员在开始新任期之前先确认自己能否当选，以免干扰集群。";
    MsgPreVoteResp:
        "A member grants a pre-vote only if it hasn't heard from a leader recently and the \
         requester's log is at least as up to date as its own.",
        "只有近期没收到 Leader 的消息、且请求方的日志不落后于自己时，成员才同意预投票。";
    MsgVote:
        "A candidate requests a member's vote for a new term.",
        "Candidate 请求成员在新任期中为自己投票。";
    MsgVoteResp:
        "The member grants or rejects the vote. A member votes once per term, and never for a \
         candidate whose log is behind its own.",
        "成员同意或拒绝投票。每个任期只能投一票，且不会投给日志落后于自己的 Candidate。";
    MsgSnap:
        "The leader sends a snapshot of the entire store, because its log no longer has the \
         entries this member needs.",
        "Leader 发送整个存储的快照，因为该成员缺少的条目已不在 Leader 的日志里。";
    MsgProp:
        "A member forwards a write to the leader, because only the leader can add new log entries.",
        "成员把写请求转给 Leader：只有 Leader 能向日志追加条目。";
    MsgReadIndex:
        "Before serving a linearizable read, a member asks the leader for a read index.",
        "处理线性一致读之前，成员先向 Leader 获取读索引。";
    MsgReadIndexResp:
        "The leader returns its commit index as the read index. The member serves the read after \
         applying the log up to that index.",
        "Leader 返回提交索引作为读索引。成员把日志应用到该索引后，即可响应读请求。";
    MsgTransferLeader:
        "A request for the leader to transfer leadership to another member.",
        "请求 Leader 把领导权转移给另一个成员。";
    MsgTimeoutNow:
        "The leader transfers leadership by telling this member to start an election immediately.",
        "Leader 通知该成员立即发起选举，以转移领导权。";
    LeaseOverHttp:
        "Only the leader tracks lease expiry, so other members forward lease renewals and TTL \
         queries to it over HTTP.",
        "只有 Leader 跟踪租约的到期时间，因此其他成员通过 HTTP 把续约和 TTL 查询转发给它。";
    ClusterId:
        "The cluster's unique ID. Members reject messages from peers with a different cluster ID.",
        "集群的唯一 ID。成员会拒绝集群 ID 不同的成员发来的消息。";
    MemberId:
        "A member's unique ID. It is assigned when the member joins and never changes.",
        "成员的唯一 ID，加入集群时分配，此后不变。";
    Endpoint:
        "The address where a member accepts client requests. A client can connect to any member.",
        "成员接收客户端请求的地址。客户端可以连接任意成员。";
    Watcher:
        "A subscription to a key or a range of keys. The client receives every change, in order.",
        "对一个 key 或一段 key 范围的订阅。客户端会按顺序收到每次变更。";
    Bucket:
        "A table in the bbolt database file. The “key” bucket holds the revisions of all keys.",
        "bbolt 数据库文件中的一张表。名为 key 的 bucket 保存所有 key 的各个 revision。";
    ConfChange:
        "A log entry that adds, updates or removes a member.",
        "添加、修改或移除成员的日志条目。";
    EmptyEntry:
        "A new leader starts its term with an empty entry. Committing it also commits all earlier \
         entries.",
        "新 Leader 在任期开始时追加一个空条目。提交它时，之前的所有条目也随之提交。";
    Publish:
        "After starting, a member announces its name and client URLs to the cluster.",
        "成员启动后，向集群公布自己的名称和客户端 URL。";
    ClusterVersion:
        "The etcd version that all members support. The leader sets it.",
        "所有成员都支持的版本，由 Leader 设定。";
}
