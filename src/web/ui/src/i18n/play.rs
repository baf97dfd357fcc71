//! The words about a copy of somebody's database, and about the file that it is of.

texts! {
    /// Texts about a copy.
    pub struct Play;

    /// It is shown.
    copied: &'static str =
        "A copy of your database: nothing here reaches the cluster that it is from.",
        "这是数据库的副本：这里的操作不会影响原来的集群。";

    /// The program that reads databases did not come.
    unread: &'static str =
        "What reads databases could not be fetched: check the connection, open the file again.",
        "没有取到读取数据库的程序。请检查网络，然后重新打开文件。";

    /// A visit waits for a file: its name and size.
    wants: fn(&str, &str) -> String =
        |name, size| {
            format!(
                "This visit plays with {name} ({size}), which it does not hold: drop the file on \
                 the button, or choose it, to go on."
            )
        },
        |name, size| {
            format!(
                "这个实验要用 {name}（{size}），但不包含它的内容：把文件拖到按钮上，或选择文件，\
                 即可继续。"
            )
        };

    /// Puts what a file holds into the link and the script.
    holds: fn(&str) -> String =
        |name| {
            format!(
                "Put the content of {name} into it, with every Secret in it. Otherwise whoever \
                 opens it is asked for the file."
            )
        },
        |name| format!("把 {name} 的内容也放进去，包括其中所有的 Secret。否则打开的人需要自己提供这个文件。");

    /// Chooses it.
    choose: &'static str = "Choose the file", "选择文件";
}
