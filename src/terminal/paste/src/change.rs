//! What a copied line is rid of, and what is put plainly in it.

use units::sentences;

sentences! {
    /// A change to a copied command.
    #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
    pub enum Change;

    /// The prompt in front of it, as it was.
    Prompt(_sign: String) [] "prompt left out", "去掉了提示符";
    Number "line number left out", "去掉了行号";
    /// Codes that colour a terminal's text, or marks that nobody sees.
    Codes "invisible codes left out", "去掉了看不见的字符";
    /// Blanks that a shell takes for letters.
    Blanks "plain blanks", "空格改为半角";
    Quotes "plain quotes", "引号改为半角";
    Dashes "plain dashes", "破折号改为 -";
    /// Signs as HTML writes them, such as `&amp;`.
    Entities "HTML signs written out", "还原了 HTML 符号";
    /// What stood around it to reach etcd, such as `docker exec etcd`.
    Wrapper(text: String) "without {text}", "去掉了 {text}";
    /// Where its program lay, such as `./etcdctl`.
    Path(text: String) "instead of {text}", "代替 {text}";
    Api "without ETCDCTL_API", "去掉了 ETCDCTL_API";
    /// Certificates, which the members here don't ask for.
    Certificates "without certificates", "去掉了证书";
    /// `https`, where the members here speak http.
    Https "http, not https", "https 改为 http";
    /// `etcd --name …`
    Member "starts that member", "启动这个成员";
    /// Lines that are typed into the program became its standard input.
    Typed "its lines are handed to it", "后面的行作为它的输入";
    /// Headings and signs for empty lines in a transaction's text.
    Headings "without etcdctl's own headings", "去掉了 etcdctl 自己的标题";
    /// The empty line that ends a transaction was missing.
    ClosingLine "the closing empty line added", "补上了结尾的空行";
}

/// Notes a change once.
pub(super) fn note(changes: &mut Vec<Change>, change: Change) {
    if !changes.contains(&change) {
        changes.push(change);
    }
}
