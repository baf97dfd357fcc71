//! The text of the main menu and the keyboard shortcuts dialog.

texts! {
    pub struct Menu;

    /// The accessible name of the menu and its button.
    menu: &'static str = "Menu", "菜单";

    /// The label of the menu item that opens the keyboard shortcuts dialog, also used as that
    /// dialog's title.
    shortcuts: &'static str = "Keyboard and screen reader", "键盘与读屏";
    announcements: &'static str = "Announcements", "播报内容";

    /// The label of the toggle for single-key shortcuts.
    single_keys: &'static str = "Single-key shortcuts", "单键快捷键";

    on: &'static str = "on", "开";

    off: &'static str = "off", "关";

    /// The menu item that opens the snapshot viewer.
    database: &'static str = "Open an etcd snapshot…", "打开 etcd 快照……";

    for_projector: &'static str = "For a projector", "用于投影仪";
    dark_theme: &'static str = "Dark theme", "深色主题";

    save_picture: &'static str = "Save a picture…", "保存图片……";
    save_picture_failed: &'static str =
        "Couldn't load the dialog for saving pictures. Check your connection, then reload the page.",
        "无法加载保存图片的对话框。请检查网络连接，然后重新加载页面。";

    /// Links to the manual.
    manual: &'static str = "Manual", "手册";
    help: &'static str = "Help", "帮助";
    teaching_guide: &'static str = "Guide for teachers", "教师指南";
    embedding_guide: &'static str = "Embed etcdscope in your site", "把 etcdscope 嵌入你的网站";

    /// The link to the compatibility report.
    compatibility: &'static str = "Compatibility with etcd", "与 etcd 的兼容性";

    /// The "Report a problem" dialog.
    report_item: &'static str = "Report a problem…", "报告问题……";
    report: &'static str = "Report a problem", "报告问题";
    report_intro: &'static str =
        "Copy these details into your report, and say what you expected. The app sends nothing.",
        "请把这些信息复制到问题报告中，并说明你预期的结果。本应用不会发送任何内容。";
    report_details: &'static str = "Details", "详细信息";
    report_with_link: &'static str =
        "Include a link to this screen. Anyone who has it can read your commands.",
        "附上当前界面的链接。拿到链接的人都能看到你的命令。";
    report_no_link: &'static str =
        "Couldn't make a link. Attach a script from Share → Files, or describe your steps.",
        "无法生成链接。请附上“分享 → 文件”中的脚本，或描述你的操作步骤。";
    report_copy: &'static str = "Copy the details", "复制信息";
    report_copied: &'static str = "Copied.", "已复制。";
    report_not_copied: &'static str =
        "The browser blocked clipboard access. Select the details and copy them.",
        "浏览器禁止了剪贴板访问。请选中上面的信息，手动复制。";
    report_form: &'static str = "Open the issue form", "打开 issue 表单";

    /// The button that closes a dialog.
    close: &'static str = "Close", "关闭";

    /// The introduction of the shortcuts dialog.
    shortcuts_intro: &'static str =
        "Press F6 to focus a panel, then use these shortcuts. When no panel has focus, your \
         keystrokes go to the console.",
        "先按 F6 聚焦一个面板，再使用这些快捷键。没有面板获得焦点时，键盘输入会进入控制台。";

}

/// The rows of the keyboard shortcuts dialog: the keys, and their effect in English and Chinese.
pub const SHORTCUT_HELP: &[(&str, &str, &str)] = &[
    ("Space", "Play or pause", "播放或暂停"),
    (", .", "Step back or forward", "后退一步、前进一步"),
    (
        "C E L",
        "Jump to the next commit, election or lease expiry (Shift: previous)",
        "跳到下一次提交、选举、租约到期（加 Shift 为上一次）",
    ),
    ("[ ]", "Slow down or speed up", "减速、加速"),
    (
        "Esc",
        "Close a dialog, return to the present, or clear the selection",
        "关闭对话框、回到现在或取消选择",
    ),
    ("`", "Focus the command line", "聚焦命令行"),
    (
        "1…8",
        "Select a tab above the picture (8: open the Go editor)",
        "选择图上方的标签页（8 为打开 Go 编辑器）",
    ),
    ("S", "Open the lessons", "打开课程"),
    (
        "F6",
        "Focus the next panel (Shift: previous)",
        "聚焦下一个面板（加 Shift 为上一个）",
    ),
    (
        "← → ↑ ↓",
        "Move between items in a panel (Enter: activate)",
        "在面板内的各项之间移动（按 Enter 执行）",
    ),
    (
        "Shift F",
        "Create a branch at the selected point in time",
        "在选中的时间点新建分支",
    ),
    (
        "M K I F N",
        "On a member: open its menu, kill, isolate, freeze, or open a new shell",
        "选中成员时：打开菜单、杀掉、隔离、冻结、新建终端",
    ),
    (
        "X H",
        "Cut network links, or heal all links",
        "切断链路、恢复所有链路",
    ),
    (
        "← →",
        "On the timeline slider: move by one event (Shift: 100 ms, Ctrl: 1 s)",
        "选中时间线滑块时：移动一个事件（加 Shift 为 100 毫秒，加 Ctrl 为 1 秒）",
    ),
    ("F2", "On a branch: rename it", "选中分支时：重命名"),
    (
        "PageUp PageDown",
        "In presentation mode: step back or forward in the lesson",
        "演示模式下：后退一步；运行课程的下一条命令，没有则前进一步",
    ),
    ("?", "Show this list", "显示本列表"),
];
