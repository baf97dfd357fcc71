//! The labels around an error explanation. The explanations themselves are in `errors.txt`.

use lesson::{Text, errors::Source};

texts! {
    pub struct Errors;

    /// The button under a failed command in the terminal.
    explain: &'static str = "Explain this error", "查看错误原因";

    /// The button that returns to the lesson or challenge in which the error occurred.
    back: &'static str = "Back to where I was", "返回刚才的位置";

    /// The heading above the suggested commands.
    how_to_fix: &'static str = "How to fix it", "解决方法";

    /// Shown above the suggested commands.
    try_command_hint: &'static str =
        "Click a command to try it on the simulated cluster. Your real cluster is not affected.",
        "点击命令即可在模拟集群上试运行，不会影响你的真实集群。";

    /// Labels a command that must be run on the machine where etcd runs.
    on_etcd_host: &'static str = "on the etcd host", "在 etcd 所在的机器上";

    /// Names the recording or source file that the error message comes from.
    source: fn(&Source) -> String =
        |source| match source {
            Source::Recorded(case) => format!("Recorded from real etcd: `{case}`"),
            Source::File { project, release, file } => {
                format!("From the {project} {release} source code: `{file}`")
            }
        },
        |source| match source {
            Source::Recorded(case) => format!("来自真实 etcd 的录制：`{case}`"),
            Source::File { project, release, file } => {
                format!("来自 {project} {release} 的源码：`{file}`")
            }
        };

    /// The link to the error's static page.
    page: &'static str = "Open as a printable page", "打开可打印的页面";

    /// The suffix of the static page's file name.
    file_suffix: &'static str = "en.html", "zh.html";

    /// Returns this language's version of a bilingual text.
    text: fn(&Text) -> &str = |text| &text.en, |text| &text.zh;
}
