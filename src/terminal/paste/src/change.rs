//! The changes made to a pasted command so that it runs in the simulator, as listed in the paste
//! preview.

use units::sentences;

sentences! {
    /// A change made to a pasted command.
    #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Change;

    /// A shell prompt before the command was removed. Holds the prompt's text.
    Prompt(_sign: String) [] "removed the prompt", "去掉了提示符";
    Number "removed the line number", "去掉了行号";
    /// ANSI color codes or invisible characters were removed.
    Codes "removed invisible characters", "去掉了不可见字符";
    /// Non-ASCII spaces, which a shell would treat as part of an argument, were replaced.
    Blanks "replaced non-ASCII spaces", "空格改为半角";
    Quotes "replaced smart quotes", "引号改为半角";
    Dashes "replaced typographic dashes", "破折号改为 -";
    /// HTML entities such as `&amp;` were decoded.
    Entities "decoded HTML entities", "还原了 HTML 实体";
    /// A wrapper used to reach etcd, such as `docker exec etcd`, or a `//` comment was removed.
    Wrapper(text: String) "removed {text}", "去掉了 {text}";
    /// A wrapper that may name a member, such as `docker exec etcd2`, was removed. Holds the wrapper's
    /// words up to the command. The command must still reach that member.
    Host(text: String) "replaced {text} with that member's address", "{text} 改为该成员的地址";
    /// A program path or platform-specific command, such as `./etcdctl` or `docker stop etcd3`, was replaced.
    Path(text: String) "replaced {text}", "替换了 {text}";
    Api "removed ETCDCTL_API", "去掉了 ETCDCTL_API";
    /// Certificate options were removed, because the simulated members don't require them.
    Certificates "removed certificate options", "去掉了证书选项";
    /// An `https` URL was changed to `http`, because the simulated members serve HTTP.
    Https "changed https to http", "https 改为 http";
    /// An `etcd --name …` command was replaced with one that starts the simulated member.
    Member "changed to start the simulated member", "改为启动模拟的成员";
    /// The lines typed into an interactive program were turned into its standard input.
    Typed "passes the following lines as input", "后续各行作为标准输入传入";
    /// etcdctl's input prompts and markers for blank lines were removed from a pasted transaction.
    Headings "removed etcdctl's txn prompts", "去掉了 etcdctl txn 的输入提示";
    /// The empty line that ends a transaction was missing, and was added.
    ClosingLine "added the final blank line", "补上了结尾的空行";
}

/// Records a change, unless it is already recorded.
pub(super) fn record_change(changes: &mut Vec<Change>, change: Change) {
    if !changes.contains(&change) {
        changes.push(change);
    }
}
