//! The words of a request in five forms: why one of them is silent, and what each field of an
//! answer means. Names of fields are etcd's and never translated.

use session::view::NoForm;

texts! {
    /// Texts of the requests.
    pub struct Requests;

    /// The instrument.
    request: &'static str = "Request", "请求";

    /// Nothing was asked yet.
    none: &'static str =
        "Run a command: here stands what it asks, as etcdctl, as Go, as gRPC and for curl, and \
               what each field of the answer means.",
        "运行一条命令：这里会列出它的请求，分别写成 etcdctl、Go、gRPC 和 curl，并说明响应中每个字段的含义。";

    /// What is followed asked nothing that is still known.
    unknown: &'static str =
        "What is followed asked nothing that is still known.",
        "所追踪的内容已没有可查的请求。";

    /// Before the command that asked last.
    last: &'static str = "the last command", "最近一条命令";

    calls: &'static str = "Requests of this command", "此命令的请求";

    /// Go's client.
    go: &'static str = "Go, clientv3", "Go，clientv3";

    message: &'static str = "gRPC", "gRPC";

    curl: &'static str = "curl, the JSON gateway", "curl，JSON 网关";

    /// The fields of the message that were set.
    fields: &'static str = "Fields", "字段";

    /// Before one of them is lit.
    field_way: &'static str =
        "Point at a field: it lights in every form, down to the store.",
        "指向一个字段：它会在各种写法中一起亮起，直到存储。";

    /// The pair that a put left.
    stored: &'static str = "In the store: KeyValue", "存储中的 KeyValue";

    answer: &'static str = "The answer, field by field", "响应，逐字段";

    /// There is none yet, or no longer.
    no_answer: &'static str = "No answer is kept.", "没有保留响应。";

    /// Copies a text in this form.
    copy: fn(&str) -> String = |form| format!("Copy: {form}"), |form| format!("复制：{form}");

    /// Why a form has no text.
    unsaid: fn(NoForm) -> &'static str =
        |why| match why {
            NoForm::Bounds => "Only since 3.6 etcdctl has flags for bounds: --min-mod-rev…",
            NoForm::Order => {
                "Ascending by key cannot be asked for: the client sends it as no order."
            }
            NoForm::Nul => "An argument of a program cannot hold a NUL byte.",
            NoForm::RangedCompare => "etcdctl compares single keys, not ranges.",
            NoForm::LeaseCompare => "etcdctl breaks at a comparison of a lease.",
            NoForm::Nested => "etcdctl has no transactions inside transactions.",
            NoForm::ChosenId => "The client leaves the lease's id to the server.",
            NoForm::Filters => "etcdctl's watch has no filters, fragments or chosen ids.",
            NoForm::NoPath => "The gateway of 3.5 has no path to it.",
            NoForm::Other => "There are no words for this request here.",
        },
        |why| match why {
            NoForm::Bounds => "etcdctl 从 3.6 起才有限定 revision 上下界的选项，如 --min-mod-rev。",
            NoForm::Order => "无法指定按 key 升序：客户端会把它当作不排序发出。",
            NoForm::Nul => "程序的参数中不能有 NUL 字节。",
            NoForm::RangedCompare => "etcdctl 只比较单个 key，不比较范围。",
            NoForm::LeaseCompare => "etcdctl 遇到租约比较会出错。",
            NoForm::Nested => "etcdctl 不支持事务中的事务。",
            NoForm::ChosenId => "租约 ID 由服务器决定，客户端不指定。",
            NoForm::Filters => "etcdctl 的 watch 没有过滤、分片和自选 ID。",
            NoForm::NoPath => "3.5 的网关没有对应的路径。",
            NoForm::Other => "这里没有对应的写法。",
        };

    /// What a field means: the field around it, and its name.
    field: fn(&str, &str) -> &'static str =
        |within, name| meaning(within, name).1,
        |within, name| meaning(within, name).2;
}

/// A field, with the field around it where its name alone does not tell, in both languages.
type Meaning = (&'static str, &'static str, &'static str);

fn meaning(within: &str, name: &str) -> Meaning {
    let whole = format!("{within}.{name}");
    let find = |key: &str| MEANINGS.iter().find(|row| row.0 == key).copied();
    find(&whole).or_else(|| find(name)).unwrap_or_default()
}

/// What the fields of etcd's answers mean.
const MEANINGS: &[Meaning] = &[
    (
        "header",
        "who answered, and when in the store's life",
        "谁响应的、当时存储的 revision",
    ),
    ("cluster_id", "the cluster", "集群 ID"),
    ("member_id", "the member that answered", "响应的成员"),
    (
        "header.revision",
        "the store's revision then",
        "当时存储的 revision",
    ),
    ("raft_term", "the member's Raft term", "该成员的 Raft 任期"),
    ("kvs", "a key that was found", "找到的一个 key"),
    ("kv", "the key as the event left it", "事件之后的 key"),
    ("prev_kv", "the key as it was before", "之前的 key"),
    (
        "prev_kvs",
        "a key as it was before its delete",
        "删除之前的 key",
    ),
    ("key", "the key", "key"),
    ("value", "the value", "值"),
    (
        "create_revision",
        "the revision that created it",
        "创建时的 revision",
    ),
    (
        "mod_revision",
        "the revision that changed it last",
        "最后修改时的 revision",
    ),
    (
        "version",
        "puts since it was created",
        "创建以来 put 的次数",
    ),
    (
        "lease",
        "the lease it hangs on; 0: none",
        "关联的租约；0 为没有",
    ),
    (
        "more",
        "whether the limit left keys out",
        "是否因 limit 省略了 key",
    ),
    (
        "count",
        "keys in the range, limit or not",
        "范围内 key 的总数，不受 limit 影响",
    ),
    ("deleted", "keys deleted", "删除的 key 数"),
    (
        "succeeded",
        "whether all comparisons held",
        "比较是否全部成立",
    ),
    ("responses", "the answer to one operation", "一个操作的响应"),
    ("response_range", "of a get", "get 的响应"),
    ("response_put", "of a put", "put 的响应"),
    ("response_delete_range", "of a delete", "delete 的响应"),
    ("response_txn", "of a transaction inside", "内层事务的响应"),
    ("leases", "a lease", "一个租约"),
    ("ID", "its id", "其 ID"),
    (
        "TTL",
        "seconds it lives; -1: it is gone",
        "剩余秒数；-1 为已不存在",
    ),
    ("grantedTTL", "seconds it was granted", "创建时给的秒数"),
    ("keys", "a key that hangs on it", "与它关联的 key"),
    ("error", "always empty", "总是为空"),
    ("watch_id", "the watcher on its stream", "流中 watch 的编号"),
    (
        "created",
        "whether this says that it is registered",
        "是否表示 watch 已建立",
    ),
    ("canceled", "whether it is over", "是否已取消"),
    (
        "compact_revision",
        "the compacted revision, if that ended it",
        "若因压缩而结束，压缩到的 revision",
    ),
    ("cancel_reason", "why it is over", "取消的原因"),
    (
        "fragment",
        "whether more of the same revision follows",
        "同一 revision 是否还有后续分片",
    ),
    ("events", "one change", "一个变动"),
    ("type", "PUT or DELETE", "PUT 或 DELETE"),
    ("members", "a member", "一个成员"),
    ("member", "the new member", "新成员"),
    (
        "name",
        "its name; empty until it starts",
        "名字；启动之前为空",
    ),
    ("peerURLs", "where members reach it", "其他成员访问它的地址"),
    ("clientURLs", "where clients reach it", "客户端访问它的地址"),
    (
        "isLearner",
        "whether it has no vote yet",
        "是否还没有投票权",
    ),
    (".version", "the server's version", "服务器版本"),
    (
        "storageVersion",
        "whose layout its file has",
        "数据文件格式的版本",
    ),
    ("dbSizeQuota", "bytes it may have", "数据文件的字节上限"),
    ("downgradeInfo", "about a downgrade", "关于降级"),
    (
        "downgradeInfo.enabled",
        "whether one is under way",
        "是否正在降级",
    ),
    ("targetVersion", "where it leads", "降级的目标版本"),
    (
        "hash_revision",
        "up to where it was hashed",
        "校验到哪个 revision",
    ),
    ("dbSize", "bytes of its file", "数据文件的字节数"),
    ("dbSizeInUse", "bytes of them in use", "其中在用的字节数"),
    ("leader", "the leader it knows", "它所知的 Leader"),
    (
        "raftIndex",
        "the last committed entry",
        "最后提交的日志条目",
    ),
    ("raftTerm", "its Raft term", "它的 Raft 任期"),
    (
        "raftAppliedIndex",
        "the last applied entry",
        "最后应用的日志条目",
    ),
    ("errors", "what is wrong with it", "它的问题"),
    ("hash", "checksum of its keys", "key 的校验和"),
    ("alarms", "an alarm", "一个告警"),
    ("alarm", "which", "哪一种"),
    ("memberID", "whose", "哪个成员"),
    ("enabled", "whether authentication is on", "是否已开启认证"),
    (
        "authRevision",
        "changes of users and roles",
        "用户与角色的变更次数",
    ),
    (
        "token",
        "goes with every further request",
        "之后每个请求都带上它",
    ),
    ("roles", "a role", "一个角色"),
    ("users", "a user", "一个用户"),
    ("perm", "a permission", "一项权限"),
    (
        "permType",
        "READ, WRITE or READWRITE",
        "READ、WRITE 或 READWRITE",
    ),
    (
        "range_end",
        "end of the range, not in it",
        "范围的终点，不含",
    ),
    ("remaining_bytes", "bytes still to come", "还剩的字节数"),
    (
        "blob",
        "bytes of the file (left out here)",
        "文件内容（此处省略）",
    ),
];

#[cfg(test)]
mod tests {
    use super::*;
    use etcd::api::schema::{FieldKind, Message, Method};
    use etcd::api::{METHODS, Request, Rpc};

    fn check(table: &Message, within: &str, depth: u32) {
        for field in table.fields {
            for meaning in [EN.field, ZH.field] {
                assert_ne!(meaning(within, field.name), "", "{within}.{}", field.name);
            }
            if let FieldKind::Message(inner) = field.kind
                && depth > 0
            {
                check(inner, field.name, depth - 1);
            }
        }
    }

    #[test]
    fn every_field_of_every_answer_has_its_word() {
        let shown = |method: &&Method| {
            method.rpc == Rpc::Watch || Request::decode(method.rpc, &[]).is_some()
        };
        for method in METHODS.iter().filter(shown) {
            check(method.response, "", 4);
        }
        let version = |within| (EN.field)(within, "version");
        assert_ne!(version(""), version("kvs"), "the server's is not the key's");
    }
}
