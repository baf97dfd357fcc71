//! Strings for the choices below the prompt, and for the repair of a mistyped command.

ui_base::texts! {
    pub struct Composer;

    choices: &'static str = "Words to insert", "可插入的内容";
    previous: &'static str = "Previous command", "上一条命令";
    clear: &'static str = "Clear the prompt", "清空输入";
    /// Describes put, get, del, watch, lease, txn, compaction and sim, in that order.
    verbs: [&'static str; 8] =
        ["write", "read", "delete", "follow", "set a TTL", "write if", "drop history", "faults"],
        ["写入", "读取", "删除", "监听", "租约", "条件写入", "压缩历史", "故障"];
    type_key: &'static str = "Type a key", "请输入 key";
    type_value: &'static str = "Type a value", "请输入值";
    seconds: &'static str = "seconds", "秒";
    all_members: &'static str = "reconnect if a member is killed", "成员宕机时自动改连";
    unchanged: &'static str = "unchanged", "没被改过";
    missing: &'static str = "does not exist", "不存在";

    punctuation: &'static str =
        "This needs ASCII punctuation, not full-width or curly.",
        "这里要用半角符号，不能用全角或中文引号。";
    capitalized: &'static str = "Commands are written in lowercase.", "命令要用小写。";
    unquoted_json: &'static str =
        "Without quotes around it, this JSON is not stored as typed.",
        "JSON 外面没有引号，存进去会变样。";
    comparison: &'static str = "A comparison needs ASCII quotes, brackets and spaces.", "比较条件要用半角的括号、引号和空格。";
    repair: &'static str = "Fix it", "改正";
    repair_and_run: &'static str = "Fix and run", "改正并运行";
    looks_like_command: &'static str = "This looks like a command, not input.", "这看起来是命令，而不是输入。";
    cancel_and_run: &'static str = "Run it instead", "改为运行它";
    send_as_input: &'static str = "Send as input", "作为输入发送";
    run_as_typed: &'static str = "Run as typed", "按原样运行";
}
