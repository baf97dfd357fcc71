//! Strings for the choices below the prompt, and for the repair of a mistyped command.

texts! {
    pub struct Composer;

    choices: &'static str = "Words to insert", "可插入的内容";
    previous: &'static str = "Previous command", "上一条命令";
    clear: &'static str = "Clear the prompt", "清空输入";
    /// Describes put, get, del, watch, lease, txn, compaction and sim, in that order.
    verbs: [&'static str; 8] =
        ["write", "read", "delete", "follow", "expire", "write if", "drop history", "faults"],
        ["写入", "读取", "删除", "监听", "租约", "条件写入", "压缩历史", "故障"];
    type_key: &'static str = "Type a key", "请输入 key";
    type_value: &'static str = "Type a value", "请输入值";
    seconds: &'static str = "seconds", "秒";
    write_if_unchanged: &'static str = "write if unchanged", "未变才写入";
    create_if_missing: &'static str = "create if missing", "不存在才创建";
    all_members: &'static str = "all members", "全部成员";

    punctuation: &'static str =
        "Full-width or curly punctuation would be read as text.",
        "全角符号或中文引号会被当作普通文字。";
    capitalized: &'static str = "Commands are written in lowercase.", "命令要用小写。";
    unquoted_json: &'static str =
        "The shell would remove this JSON's quotes.",
        "JSON 外面没有引号，shell 会去掉里面的引号。";
    comparison: &'static str = "etcdctl cannot read this comparison.", "etcdctl 读不懂这个比较条件。";
    repair: &'static str = "Fix it", "改正";
    run_as_typed: &'static str = "Run as typed", "按原样运行";
}
