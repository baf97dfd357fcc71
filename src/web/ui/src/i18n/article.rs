//! The words of an article that is held against etcd.

use ::article::{Own, Summary};
use units::{Say, Speech};

texts! {
    /// Texts around an article.
    pub struct Article;

    /// The way in, and the dialog's title.
    open: &'static str = "Check an article", "检查一篇文章";

    /// What it does.
    about: &'static str =
        "Paste a whole post about etcd. Its commands run here in order, and each output in the \
         text is compared with what etcd prints.",
        "粘贴一整篇关于 etcd 的文章。其中的命令会在这里依次运行，文中的每段输出都会与 etcd 的实际输出比较。";

    /// The field's name.
    text: &'static str = "Text of the article: Markdown, HTML or plain", "文章内容：Markdown、HTML 或纯文本";

    /// Begins.
    check: &'static str = "Check it", "开始检查";

    file: &'static str = "Or open its file…", "或打开文章文件…";

    /// Too long for a visit.
    too_long: &'static str = "This text is too long: paste a part of it.", "文章太长：请只粘贴其中一部分。";

    /// Nothing in it runs.
    empty: &'static str =
        "No command of etcd was found in this text. Put commands into blocks of code, and begin \
         each with $.",
        "文中没有找到 etcd 命令。请把命令放在代码块里，并以 $ 开头。";

    /// So many commands have run.
    progress: fn(usize, usize) -> String =
        |done, all| format!("{done} of {all} commands have run"),
        |done, all| format!("已运行 {done} / {all} 条命令");

    /// What came of it, in numbers.
    summary: fn(&Summary) -> Vec<(&'static str, String)> =
        |summary| counted(summary, [
            "as etcd prints it", "different", "cannot run", "failed", "no output to compare",
            "not checked",
        ]),
        |summary| counted(summary, ["与 etcd 一致", "不一致", "无法运行", "失败", "文中没有输出", "未检查"]);

    /// Runs all commands in the terminal.
    run_all: &'static str = "Run all", "全部运行";

    /// Runs those of a block.
    run: &'static str = "Run", "运行";

    /// Ends that.
    stop: &'static str = "Stop", "停止";

    /// Leaves the article.
    leave: &'static str = "Leave the article", "离开这篇文章";

    equal: &'static str = "etcd prints the same", "与 etcd 的输出一致";

    /// The same but for what belongs to the author's cluster.
    but: fn(&[Own]) -> String =
        |own| format!("etcd prints the same but for {}", own.say(Speech::ENGLISH)),
        |own| format!("除{}外，与 etcd 的输出一致", own.chinese());

    different: &'static str = "etcd prints something else", "etcd 的输出不同";

    /// Cannot run as it stands there.
    impossible: &'static str = "This does not run", "这条命令无法运行";

    failed: fn(i32) -> String =
        |exit| format!("fails with exit code {exit}"),
        |exit| format!("失败，退出码 {exit}");

    ran: &'static str = "It runs; the text shows no output", "可以运行；文中没有给出输出";

    elsewhere: &'static str = "Needs another machine or program: not checked", "需要其他机器或程序：未检查";

    waits: &'static str = "Has not run yet", "尚未运行";

    /// The line of the text that etcd does not print.
    text_has: fn(usize) -> String =
        |line| format!("Line {line} has"),
        |line| format!("第 {line} 行写的是");

    etcd_prints: &'static str = "etcd prints", "etcd 输出的是";

    /// Too many to show.
    more: fn(usize) -> String =
        |count| format!("{count} more lines differ"),
        |count| format!("还有 {count} 行不同");

    this_works: &'static str = "This works:", "这样可以运行：";

    /// What is another name here.
    carried: fn(&str, &str) -> String =
        |from, to| format!("{from} is {to} here"),
        |from, to| format!("文中的 {from} 在这里是 {to}");
}

/// What there is of each kind, with the name of its mark.
fn counted(summary: &Summary, names: [&str; 6]) -> Vec<(&'static str, String)> {
    let marks = [
        ("equal", summary.equal),
        ("different", summary.different),
        ("impossible", summary.impossible),
        ("failed", summary.failed),
        ("ran", summary.ran),
        ("elsewhere", summary.elsewhere),
    ];
    let rows = marks
        .into_iter()
        .zip(names)
        .filter(|((_, count), _)| *count > 0);
    rows.map(|((mark, count), name)| (mark, format!("{count} {name}")))
        .collect()
}
