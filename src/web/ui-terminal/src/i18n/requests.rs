//! Strings for the part of an explanation that shows a request in several formats and explains each
//! response field. Field names come from etcd and are never translated.

use session::view::Unrepresentable;

ui_base::texts! {
    pub struct Requests;

    notations: &'static str = "The request as Go, gRPC and curl", "这个请求的 Go、gRPC 和 curl 写法";

    unknown: &'static str = "This request is too old to be shown.", "这个请求太早，已无法显示。";

    /// Heading of the Go format.
    go: &'static str = "Go (clientv3)", "Go（clientv3）";

    message: &'static str = "gRPC", "gRPC";

    curl: &'static str = "curl (JSON gateway)", "curl（JSON 网关）";

    /// Heading of the list of request fields that were set.
    fields: &'static str = "Fields", "字段";

    /// Hint shown while no field is highlighted.
    field_hint: &'static str =
        "Hover over a field to highlight it everywhere it appears in this tab.",
        "将鼠标悬停在字段上，即可高亮它在此标签页中出现的所有位置。";

    /// Heading of the key-value pair that a put stored.
    stored: &'static str = "Stored KeyValue", "存储的 KeyValue";

    response_fields: &'static str = "Response fields", "响应字段";

    /// Shown if the response has not arrived yet or has been discarded.
    no_response: &'static str = "No response is available.", "没有可显示的响应。";

    /// Accessible name of a copy button. Takes the format's heading.
    copy: fn(&str) -> String = |form| format!("Copy: {form}"), |form| format!("复制：{form}");

    /// Explains why a request can't be shown in a format.
    unsupported_reason: fn(Unrepresentable) -> &'static str =
        |why| match why {
            Unrepresentable::Bounds => "Revision filters such as --min-mod-rev need etcdctl 3.6 or later.",
            Unrepresentable::Order => {
                "When sorting by key, etcdctl and clientv3 can't send ASCEND. They send NONE."
            }
            Unrepresentable::Nul => "A command-line argument can't contain a NUL byte.",
            Unrepresentable::RangedCompare => "A comparison in etcdctl txn can't cover a range of keys.",
            Unrepresentable::LeaseCompare => "Lease comparisons don't work in etcdctl.",
            Unrepresentable::Nested => "etcdctl doesn't support nested transactions.",
            Unrepresentable::ChosenId => "etcdctl and clientv3 can't request a specific lease ID.",
            Unrepresentable::Filters => "etcdctl watch can't set filters, fragmentation or a watch ID.",
            Unrepresentable::NoPath => "The JSON gateway in etcd 3.5 doesn't expose this request.",
            Unrepresentable::Other => "This request can't be shown in this format.",
        },
        |why| match why {
            Unrepresentable::Bounds => "--min-mod-rev 等 revision 过滤选项需要 etcdctl 3.6 或更高版本。",
            Unrepresentable::Order => "按 key 排序时，etcdctl 和 clientv3 会把 ASCEND 改为 NONE。",
            Unrepresentable::Nul => "命令行参数不能包含 NUL 字节。",
            Unrepresentable::RangedCompare => "etcdctl txn 的比较条件不支持 key 范围。",
            Unrepresentable::LeaseCompare => "etcdctl 无法正常执行租约比较。",
            Unrepresentable::Nested => "etcdctl 不支持嵌套事务。",
            Unrepresentable::ChosenId => "etcdctl 和 clientv3 无法指定租约 ID。",
            Unrepresentable::Filters => "etcdctl watch 无法设置事件过滤、响应分片或监听 ID。",
            Unrepresentable::NoPath => "etcd 3.5 的 JSON 网关不提供此请求。",
            Unrepresentable::Other => "此请求无法用这种写法表示。",
        };

    /// Description of a response field. Takes the parent field's name and the field's name.
    field: fn(&str, &str) -> &'static str =
        |within, name| describe_field(within, name).1,
        |within, name| describe_field(within, name).2;
}

/// A field name (`parent.name` if ambiguous) and its description in English and Chinese.
type FieldDescription = (&'static str, &'static str, &'static str);

fn describe_field(parent: &str, name: &str) -> FieldDescription {
    let qualified = format!("{parent}.{name}");
    let find = |key: &str| FIELD_DESCRIPTIONS.iter().find(|row| row.0 == key).copied();
    find(&qualified).or_else(|| find(name)).unwrap_or_default()
}

/// Descriptions of etcd's response fields.
const FIELD_DESCRIPTIONS: &[FieldDescription] = &[
    ("header", "response metadata", "响应元数据"),
    ("cluster_id", "cluster ID", "集群 ID"),
    ("member_id", "ID of the responding member", "响应成员的 ID"),
    (
        "header.revision",
        "current revision when the request was handled",
        "处理请求时的当前 revision",
    ),
    ("raft_term", "the member's Raft term", "该成员的 Raft 任期"),
    ("kvs", "a matching key-value pair", "匹配的键值对"),
    ("kv", "key-value pair after the event", "事件发生后的键值对"),
    (
        "prev_kv",
        "key-value pair before the change",
        "变更前的键值对",
    ),
    (
        "prev_kvs",
        "a key-value pair before deletion",
        "删除前的键值对",
    ),
    ("key", "the key", "key"),
    ("value", "the value", "值"),
    (
        "create_revision",
        "revision at which the key was created",
        "key 创建时的 revision",
    ),
    (
        "mod_revision",
        "revision at which the key was last modified",
        "key 最后修改时的 revision",
    ),
    (
        "version",
        "number of puts since the key was created",
        "key 创建以来 put 的次数",
    ),
    (
        "lease",
        "ID of the attached lease; 0 if none",
        "关联的租约 ID；0 表示没有租约",
    ),
    (
        "more",
        "whether more keys exist beyond the limit",
        "是否还有超出 limit 的 key",
    ),
    (
        "count",
        "total keys in the range, ignoring the limit",
        "范围内 key 的总数，不受 limit 影响",
    ),
    ("deleted", "number of keys deleted", "删除的 key 数"),
    (
        "succeeded",
        "whether all comparisons were true",
        "比较是否全部成立",
    ),
    ("responses", "response to one operation", "一个操作的响应"),
    ("response_range", "response to a get", "get 的响应"),
    ("response_put", "response to a put", "put 的响应"),
    (
        "response_delete_range",
        "response to a delete",
        "delete 的响应",
    ),
    (
        "response_txn",
        "response to a nested transaction",
        "嵌套事务的响应",
    ),
    ("leases", "a lease", "一个租约"),
    ("ID", "ID of the lease or member", "租约或成员的 ID"),
    (
        "TTL",
        "seconds remaining; -1 if the lease no longer exists",
        "剩余秒数；-1 表示租约已不存在",
    ),
    (
        "grantedTTL",
        "TTL originally granted, in seconds",
        "最初授予的 TTL（秒）",
    ),
    ("keys", "a key attached to the lease", "关联到该租约的 key"),
    ("error", "always empty", "总是为空"),
    (
        "watch_id",
        "ID of the watcher within its stream",
        "该监听在流中的 ID",
    ),
    (
        "created",
        "whether this response confirms a new watch",
        "此响应是否确认监听已创建",
    ),
    (
        "canceled",
        "whether the watch was canceled",
        "监听是否已取消",
    ),
    (
        "compact_revision",
        "compaction revision, if compaction canceled the watch",
        "监听因压缩而取消时，压缩到的 revision",
    ),
    (
        "cancel_reason",
        "why the watch was canceled",
        "监听被取消的原因",
    ),
    (
        "fragment",
        "whether the response continues in another fragment",
        "响应是否还有后续分片",
    ),
    ("events", "a change to one key", "一个 key 的变更"),
    ("type", "PUT or DELETE", "PUT 或 DELETE"),
    ("members", "a member", "一个成员"),
    ("member", "the new member", "新成员"),
    (
        "name",
        "member name; empty until the member starts",
        "成员名称；启动前为空",
    ),
    (
        "peerURLs",
        "URLs for traffic from other members",
        "供其他成员连接的 URL",
    ),
    (
        "clientURLs",
        "URLs for client traffic",
        "供客户端连接的 URL",
    ),
    (
        "isLearner",
        "whether the member is a non-voting learner",
        "是否为没有投票权的 Learner",
    ),
    (".version", "the server's version", "服务器版本"),
    (
        "storageVersion",
        "version of the database file format",
        "数据库文件格式的版本",
    ),
    (
        "dbSizeQuota",
        "database size quota, in bytes",
        "数据库配额（字节）",
    ),
    ("downgradeInfo", "downgrade status", "降级状态"),
    (
        "downgradeInfo.enabled",
        "whether a downgrade is in progress",
        "是否正在降级",
    ),
    (
        "targetVersion",
        "target version of the downgrade",
        "降级的目标版本",
    ),
    (
        "hash_revision",
        "last revision included in the hash",
        "哈希计算到的 revision",
    ),
    (
        "dbSize",
        "database file size, in bytes",
        "数据库文件大小（字节）",
    ),
    (
        "dbSizeInUse",
        "database space in use, in bytes",
        "数据库实际使用的空间（字节）",
    ),
    (
        "leader",
        "leader's ID, according to this member",
        "该成员所知的 Leader ID",
    ),
    (
        "raftIndex",
        "index of the last committed entry",
        "最后一个已提交条目的索引",
    ),
    ("raftTerm", "the member's Raft term", "该成员的 Raft 任期"),
    (
        "raftAppliedIndex",
        "index of the last applied entry",
        "最后一个已应用条目的索引",
    ),
    (
        "errors",
        "alarms and errors reported by the member",
        "该成员报告的告警和错误",
    ),
    (
        "hash",
        "checksum of the member's data",
        "该成员数据的校验和",
    ),
    ("alarms", "an alarm", "一个告警"),
    ("alarm", "alarm type", "告警类型"),
    (
        "memberID",
        "ID of the member that raised the alarm",
        "触发告警的成员 ID",
    ),
    ("enabled", "whether authentication is on", "是否已开启认证"),
    (
        "authRevision",
        "revision of the user and role data",
        "用户和角色数据的 revision",
    ),
    (
        "token",
        "auth token to send with later requests",
        "后续请求需携带的认证令牌",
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
        "end of the key range (exclusive)",
        "key 范围的终点（不含）",
    ),
    (
        "remaining_bytes",
        "snapshot bytes left to send",
        "快照尚未发送的字节数",
    ),
    (
        "blob",
        "a chunk of snapshot data (not shown)",
        "一段快照数据（此处省略）",
    ),
];

#[cfg(test)]
mod tests {
    use super::*;
    use etcd::api::schema::{FieldKind, Message, Method};
    use etcd::api::{METHODS, Request, Rpc};

    fn assert_fields_described(table: &Message, parent: &str, depth: u32) {
        for field in table.fields {
            for describe in [EN.field, ZH.field] {
                assert_ne!(describe(parent, field.name), "", "{parent}.{}", field.name);
            }
            if let FieldKind::Message(inner) = field.kind
                && depth > 0
            {
                assert_fields_described(inner, field.name, depth - 1);
            }
        }
    }

    #[test]
    fn every_response_field_has_a_description() {
        let shown = |method: &&Method| {
            method.rpc == Rpc::Watch || Request::decode(method.rpc, &[]).is_some()
        };
        for method in METHODS.iter().filter(shown) {
            assert_fields_described(method.response, "", 4);
        }
        let version = |parent| (EN.field)(parent, "version");
        assert_ne!(version(""), version("kvs"), "the server's is not the key's");
    }
}
