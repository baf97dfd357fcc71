//! Strings for the panel that compares etcd with Redis.

ui_base::texts! {
    /// Strings for the etcd and Redis comparison.
    pub struct Redis;

    /// The title of the tab.
    title: &'static str = "etcd | Redis", "etcd | Redis";

    /// Caption of the table.
    about: &'static str =
        "Acknowledged writes, and each key's current value on every machine. Orange \
         values differ from the acknowledged value.",
        "已确认的写入及其在每台机器上的当前值。橙色表示与已确认的值不一致。";

    /// Note below the table that explains the Redis model.
    model: &'static str =
        "Redis is simulated here. Its replication model is tested against real Redis 7.0.15.",
        "这里的 Redis 是模拟的，其复制模型已与真实的 Redis 7.0.15 对照测试。";

    /// Link to the list of differences from real Redis.
    differences_label: &'static str = "Differences from real Redis", "与真实 Redis 的差异";

    /// The URL of the list of differences from real Redis.
    differences_url: &'static str = "./faithful.html#redis", "./faithful.html#redis-zh";

    key: &'static str = "key", "key";

    /// The heading of the column with the value whose write was acknowledged to the client.
    acknowledged: &'static str = "acknowledged", "已确认";

    primary: &'static str = "primary", "主节点";

    replica: &'static str = "replica", "从节点";

    /// Formats the label for a write's latency, such as "took 2 ms". Takes the milliseconds as
    /// text.
    took: fn(&str) -> String =
        |ms| format!("(took {ms} ms)"),
        |ms| format!("耗时 {ms} ms");

    /// Shown if the acknowledged value does not exist on any machine.
    lost: &'static str = "lost", "已丢失";

    cut_off: &'static str = "cut off", "已隔离";

    /// Shown for a key that has no value.
    no_value: &'static str = "none", "无";

    /// Shown if a machine's value is unknown.
    unknown: &'static str = "–", "–";

    /// The label of the row that counts disk syncs. Takes `etcd` or `Redis`.
    syncs: fn(&str) -> String =
        |name| format!("{name} disk syncs"),
        |name| format!("{name} 刷盘次数");

    /// Empty state, followed by a command that writes a key.
    empty_state: &'static str = "Nothing written yet. Run", "还没有写入。运行";
}
