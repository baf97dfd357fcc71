//! The words around an error that is explained; what is said of it stands in its table.

use session::{errors::Source, lesson::Text};

texts! {
    /// Texts of the search for an error.
    pub struct Errors;

    /// In the field, before anything is sought.
    seek: &'static str = "Paste an error", "粘贴报错信息";

    /// Empties the field.
    clear: &'static str = "Clear the field", "清空输入框";

    /// Under a command that failed, in the terminal.
    cause: &'static str = "Find its cause", "查找原因";

    /// Above several that are like what is sought.
    several: &'static str = "Which one is it?", "是哪一个？";

    /// None is.
    nothing: &'static str =
        "This error isn't in the list. Paste the sentence that says what went wrong, without \
         the lines around it. Or see who is ill:",
        "列表里没有这个错误。请只粘贴说明问题的那句话，不要带上前后的日志。也可以先看看是哪个成员有问题：";

    /// To the lesson or task that the error came up in.
    back: &'static str = "Back to where I was", "返回刚才的位置";

    /// What helps; before the lines.
    helps: &'static str = "What helps", "解决方法";

    /// Where a line runs that is pressed.
    tries: &'static str =
        "Press a line to try it here: it reaches this page's cluster, not yours.",
        "点一行就可以在这里试一试：它只作用于本页的集群，不会影响你自己的集群。";

    /// A line that is typed elsewhere.
    there: &'static str = "where etcd runs", "在 etcd 所在的机器上";

    /// Where the text comes from.
    source: fn(&Source) -> String =
        |source| match source {
            Source::Recorded(case) => format!("Recorded from real etcd: `{case}`"),
            Source::File { project, release, file } => {
                format!("From the source of {project} {release}: `{file}`")
            }
        },
        |source| match source {
            Source::Recorded(case) => format!("来自真实 etcd 的录制：`{case}`"),
            Source::File { project, release, file } => {
                format!("来自 {project} {release} 的源码：`{file}`")
            }
        };

    /// The printed page about it.
    page: &'static str = "To print or to link to", "可打印、可链接的页面";

    /// The ending of the printed page's name.
    file: &'static str = "en.html", "zh.html";

    /// A text of the table in this language.
    text: fn(&Text) -> &str = |text| &text.en, |text| &text.zh;
}
