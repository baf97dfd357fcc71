//! The words of the menu and of the keyboard map.

texts! {
    /// Texts of the menu and of the keyboard map.
    pub struct Menu;

    /// The menu's button.
    menu: &'static str = "Menu", "菜单";

    /// Opens the keyboard map.
    shortcuts: &'static str = "Keyboard shortcuts", "键盘快捷键";

    /// Turns single keys on or off.
    single_keys: &'static str = "Single-key shortcuts", "单键快捷键";

    /// They are on.
    on: &'static str = "on", "开";

    /// They are off.
    off: &'static str = "off", "关";

    /// Few panels in large type, and back.
    lecture: &'static str = "View for a room, and back", "课堂视图开关";

    /// Opens the file of a real cluster.
    database: &'static str = "Open an etcd snapshot…", "打开 etcd 快照……";

    /// Leads to the page that says how faithful this is.
    faithful: &'static str = "How faithful is it?", "还原度说明";

    /// Begins a new visit of a cluster of so many members.
    members: fn(usize) -> String =
        |count| match count {
            1 => "New cluster: 1 member".to_owned(),
            _ => format!("New cluster: {count} members"),
        },
        |count| format!("新集群：{count} 个成员");

    /// Begins a new visit.
    reset: &'static str = "Start afresh", "重新开始";

    /// Asks again: what would be lost, and for how many members.
    really: fn(Option<usize>) -> String =
        |count| match count {
            None => "Leave this visit and start afresh?".to_owned(),
            Some(1) => "Leave this visit for 1 member?".to_owned(),
            Some(count) => format!("Leave this visit for {count} members?"),
        },
        |count| match count {
            None => "离开当前实验，重新开始？".to_owned(),
            Some(count) => format!("离开当前实验，换成 {count} 个成员？"),
        };

    /// Closes a dialog.
    close: &'static str = "Close", "关闭";

    /// Where single keys act.
    keys_act: &'static str =
        "They act in the panel that has the focus: press F6. Anywhere else, what you type \
                   goes to the command line.",
        "快捷键只在有焦点的面板中起作用：按 F6 切换面板。在其他地方，输入的内容都进入命令行。";

    /// What each of [`crate::bar::map::KEYS`] does.
    keys: [&'static str; 17] =
        [
            "play or pause",
            "step back, step",
            "next commit, election, lease expiry; with Shift the previous",
            "slower, faster",
            "close; return to now; stop following",
            "the command line",
            "a tab of the inspector",
            "course",
            "next region; with Shift the previous",
            "next thing in the region; Enter presses it",
            "fork at the playhead",
            "on a member: kill, isolate, freeze, new shell",
            "cut links, heal all links",
            "on the playhead: one event; Shift 100 ms, Ctrl 1 s",
            "on a branch: rename",
            "in the view for a room: step back; the lesson's next line, else a step",
            "this list",
        ],
        [
            "播放或暂停",
            "后退一步，前进一步",
            "下一次提交、选举、租约到期；加 Shift 为上一次",
            "减速，加速",
            "关闭；回到现在；停止追踪",
            "命令行",
            "详情的标签页",
            "教程",
            "下一个区域；加 Shift 为上一个",
            "区域内的下一项；按 Enter 执行",
            "在播放头处新建分支",
            "在成员上：kill、隔离、冻结、新建终端",
            "切断链路，恢复所有链路",
            "在播放头上：一个事件；Shift 100 毫秒，Ctrl 1 秒",
            "在分支上：重命名",
            "在课堂视图中：后退一步；运行课程的下一条命令，没有则前进一步",
            "本列表",
        ];
}
