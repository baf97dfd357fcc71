//! The text of the Share dialog, the notices about shared links, and exported files.

use session::view::{FaultEvent, Line};
use ui_base::i18n::Language;
use units::Say;

ui_base::texts! {
    pub struct Share;

    /// The label of the Share button in the header.
    share: &'static str = "Share", "分享";

    /// The dialog's title.
    title: &'static str = "Share this session", "分享此会话";

    /// The dialog's title and text on a page that does not show the user's session.
    page_title: &'static str = "Share this page", "分享此页面";
    page_summary: &'static str =
        "The link opens this page, without your cluster or your progress.",
        "链接会打开此页面，但不包含你的集群和进度。";
    local_page: &'static str = "This URL only works on this machine.", "此 URL 只能在本机打开。";

    /// The checkbox that shares all branches. Takes the number of the others.
    other_branches: fn(usize) -> String =
        |count| match count {
            1 => "Include the other branch, with the commands that you rewound".to_owned(),
            _ => format!("Include the {count} other branches, with the commands that you rewound"),
        },
        |count| format!("包含另外 {count} 个分支，其中有你回退掉的命令");

    link_note: &'static str =
        "Anyone with the link gets their own copy of this cluster, paused at this moment.",
        "打开链接的人会得到此集群的一份副本，暂停在当前时刻。";
    script_note: &'static str = "to drop on etcdscope", "可拖入 etcdscope";

    /// The label of the link field.
    link: &'static str = "Link", "链接";

    copy: &'static str = "Copy link", "复制链接";

    /// Confirms the copy. Takes whether the link is also in the address bar.
    copied: fn(bool) -> &'static str =
        |shows| match shows {
            true => "Link copied. It is also in the address bar.",
            false => "Link copied.",
        },
        |shows| match shows {
            true => "链接已复制，并已显示在地址栏中。",
            false => "链接已复制。",
        };

    clipboard_blocked: &'static str =
        "The browser blocked clipboard access. Copy the selected link manually, or save the \
         session as a script.",
        "浏览器禁止了剪贴板访问。请手动复制选中的链接，或把会话保存为脚本。";

    /// The label of the choice of where the link opens, and the choices.
    opens: &'static str = "The link opens", "链接打开的位置";
    starts: [&'static str; 2] = ["From the start", "At this moment"], ["从头演示", "停在此刻"];
    demo_note: &'static str =
        "Anyone with the link can play this session step by step, and try their own commands.",
        "打开链接的人可以逐步播放此会话，也可以试试自己的命令。";
    preview: &'static str = "Preview", "预览";
    caption_help: &'static str =
        "To add a caption, type a comment such as `# The leader dies now`. The player stops at one that ends in a question mark.",
        "输入 `# 现在杀掉 Leader` 这样的注释即可添加解说。播放到以问号结尾的解说时会停下来提问。";

    qr_code: &'static str = "QR code", "二维码";

    qr_too_long: &'static str =
        "The link is too long for a QR code. Copy the link instead.",
        "链接太长，无法生成二维码。请直接复制链接。";

    qr_failed: &'static str =
        "Couldn't generate the QR code. Copy the link instead.",
        "无法生成二维码。请直接复制链接。";

    /// Shown if other people cannot reach the app's URL.
    local: &'static str =
        "This URL only works on this machine. To share the session, save it as a script. Others \
         can open it by dropping the file onto any etcdscope page.",
        "此 URL 只能在本机打开。如需分享，请把会话保存为脚本，对方将文件拖到任意 etcdscope \
         页面即可打开。";

    script: &'static str = "Copy as script", "复制为脚本";

    script_copied: &'static str =
        "Script copied. It lists each command with its timestamp.",
        "脚本已复制，其中包含每条命令及其执行时间。";

    save: &'static str = "Save script", "保存脚本";

    /// Summarizes the session. Takes the numbers of commands and branches, and the time.
    summary: fn(usize, usize, &str) -> String =
        |commands, branches, at| {
            let s = |count: usize| if count == 1 { "" } else { "s" };
            let es = if branches == 1 { "" } else { "es" };
            format!(
                "{commands} command{}, {branches} branch{es}. Current time: {at}.",
                s(commands)
            )
        },
        |commands, branches, at| format!("{commands} 条命令，{branches} 条时间线，模拟时间到 {at}。");

    /// States the link's length in characters.
    length: fn(usize) -> String =
        |length| format!("{length} characters."),
        |length| format!("共 {length} 个字符。");

    /// Formats the link's length with a warning that chat apps may truncate the link.
    long: fn(usize) -> String =
        |length| format!("{length} characters. Some chat apps truncate links this long."),
        |length| format!("共 {length} 个字符。有些聊天工具会截断超过 2,000 个字符的链接。");

    /// Formats the message shown when the link is too long to use. Takes its length in characters.
    too_long: fn(usize) -> String =
        |length| {
            format!(
                "The link would be too long to paste ({length} characters). Share the session \
                 as a script instead."
            )
        },
        |length| format!("链接长达 {length} 个字符，无法粘贴。请改为分享脚本。");

    /// The name of the list of what a link holds, and its items.
    contents: &'static str = "What is shared", "分享的内容";
    has_files: fn(&[String]) -> String =
        |names| format!("Files, even if you deleted them: {}.", names.join(", ")),
        |names| format!("文件（包括已删除的）：{}。", names.join("、"));
    file_versions: fn(&str, usize) -> String =
        |name, count| format!("{name} (all {count} versions)"),
        |name, count| format!("{name}（全部 {count} 个版本）");
    names_files: fn(&[String]) -> String =
        |names| format!("Only the name, size and checksum of: {}.", names.join(", ")),
        |names| format!("只含名称、大小和校验和：{}。", names.join("、"));
    has_later_commands: fn(usize) -> String =
        |count| match count {
            1 => "The command after the moment that you rewound to.".to_owned(),
            _ => format!("The {count} commands after the moment that you rewound to."),
        },
        |count| format!("回退到的时刻之后的 {count} 条命令。");
    has_requests: fn(usize) -> String =
        |count| format!("The requests of external clients ({count}), with their keys and values."),
        |count| format!("外部客户端的 {count} 个请求，包括其中的 key 和值。");
    has_stand_ins: &'static str =
        "Stand-ins such as password-1, instead of the passwords that the console hid.",
        "控制台隐藏的密码已替换为 password-1 这样的代用密码。";
    has_password: &'static str =
        "A real password, because a command spells it out and the results depend on it.",
        "一个真实的密码：某条命令写出了它，而且结果依赖于它。";
    has_beginning: &'static str =
        "Only the beginning of the session, because its recording is full.",
        "记录已满，因此只含会话的开头部分。";
    show_script: &'static str = "Read everything that is shared", "查看分享的全部内容";
    script_text: &'static str = "Shared script", "分享的脚本";

    /// The progress message while a shared session loads. Takes the percentage.
    opening: fn(u64) -> String =
        |percent| format!("Loading the shared session… {percent}%"),
        |percent| format!("正在加载分享的会话… {percent}%");

    /// The screen reader announcement while a shared session loads. Unlike `opening`, it has no
    /// percentage, so it is read only once.
    opening_announcement: &'static str = "Loading the shared session.", "正在加载分享的会话。";

    stop: &'static str = "Stop", "停止";

    /// Shown while a shared session is open.
    opened: &'static str =
        "Shared session. Your own session is saved.",
        "这是分享的会话，你的会话已保留。";

    differs: &'static str =
        "This shared session produced different results than the original. The link may have been \
         modified.",
        "此会话的重放结果与分享时不同，链接可能被修改过。";

    back_to_own: &'static str = "Back to my session", "回到我的会话";

    back_to_shared: &'static str = "Back to the shared session", "回到分享的会话";

    /// The button that closes the notice.
    dismiss: &'static str = "Hide", "隐藏";

    /// The error for a link in an unsupported format. Takes the link's format version.
    version: fn(&str) -> String =
        |version| {
            format!(
                "This link uses format v{version}, which this version of etcdscope does not \
                 support. Try reloading the page."
            )
        },
        |version| {
            format!("此链接使用 v{version} 格式，当前版本的 etcdscope 不支持。请尝试重新加载页面。")
        };

    damaged: &'static str =
        "This link is incomplete or corrupted. Ask the sender to share it again.",
        "此链接不完整或已损坏。请让对方重新发送。";

    too_large: &'static str =
        "The session in this link is too large to open. Ask the sender for a shorter session.",
        "此链接中的会话太大，无法打开。请让对方分享更短的会话。";

    /// The error for a script that can't be replayed. Takes the number of the first invalid line, and the reason.
    bad_line: fn(usize, &str) -> String =
        |line, why| format!("Couldn't replay line {line} of the shared session's script: {why}."),
        |line, why| format!("无法重放分享的会话脚本的第 {line} 行：{why}。");

    /// The notice for a script without an `end` line. Takes the number of its last line.
    unfinished: fn(usize) -> String =
        |line| format!("This script has no end line, so it may have been cut off at line {line}. If it is complete, add a last line such as: end +1000"),
        |line| format!("这个脚本没有 end 行，可能在第 {line} 行被截断了。如果它是完整的，请在末尾加一行，例如：end +1000");

    /// The button that replays the script up to its first invalid line.
    open_up_to: fn(usize) -> String =
        |line| format!("Replay up to line {line}"),
        |line| format!("打开第 {line} 行之前的部分");

    unusable_settings: fn(&[String]) -> String =
        |problems| format!("In the URL, {}. The other settings apply.", problems.join("; ")),
        |problems| format!("URL 中的 {}。其他设置照常生效。", problems.join("；"));
    partly_replayed: fn(usize) -> String =
        |line| format!("Shared session, replayed up to line {line}."),
        |line| format!("分享的会话已重放到第 {line} 行之前。");

    /// The menu item and dialog title for downloading the app as a single file.
    offline: &'static str = "Save for offline use", "保存以离线使用";

    offline_about: &'static str =
        "This single HTML file contains the whole app, including the lessons and Go programs. It \
         works without a network, from a local disk, USB drive or network share. If you teach a \
         class, give students the file in advance.",
        "这个 HTML 文件包含完整的应用，课程和 Go 程序都在其中。无需联网，从硬盘、U \
         盘或共享目录即可打开。用于教学时，可在课前分发。";

    /// Confirms that the offline download has started. Takes the file name, which contains today's
    /// date.
    offline_saved: fn(&str) -> String =
        |name| format!("Downloading {name}."),
        |name| format!("正在下载 {name}。");

    offline_again: &'static str = "Download again", "重新下载";

    /// Shown if the app is already running from the offline HTML file.
    offline_own: &'static str =
        "You are already using the offline version. You can share this HTML file as it is.",
        "你正在使用离线版，直接分发这个 HTML 文件即可。";

    offline_missing: &'static str =
        "Couldn't download etcdscope.html. Either you are offline, or this site does not host the \
         file.",
        "无法下载 etcdscope.html：网络不可用，或此站点未提供该文件。";

    export_menu: &'static str = "Export", "导出";
    copy_console: &'static str = "Copy the console", "复制控制台内容";
    console_copied: &'static str = "Commands and output copied.", "命令和输出已复制。";
    /// The note beside an export that recreates the session's keys and revisions.
    for_real_etcd: &'static str = "for a real etcd", "用于真实的 etcd";

    shell_script: &'static str = "Shell script", "Shell 脚本";

    go_program: &'static str = "Go program", "Go 程序";

    page: &'static str = "Save as a page", "保存为网页";
    page_note: &'static str = "for a wiki, a blog or print", "用于 wiki、博客或打印";
    /// Takes the number of the picture, and how many there are.
    drawing_page: fn(usize, usize) -> String =
        |number, count| format!("Drawing picture {number} of {count}…"),
        |number, count| format!("正在绘制第 {number} 张图，共 {count} 张…");
    page_failed: &'static str =
        "Couldn't draw the page's pictures. Check your connection, and try again.",
        "无法绘制网页中的图。请检查网络后重试。";

    snapshot: &'static str = "Snapshot", "快照";

    /// The comments in the exported shell script and Go program.
    export: export::Strings = export::Strings::ENGLISH, ZH_EXPORT;

    page_language: export::PageLanguage = export::PageLanguage::ENGLISH, ZH_PAGE;
}

const ZH_EXPORT: export::Strings = export::Strings {
    script: "在真实的 etcd 上重放 etcdscope 会话。需要 etcdctl，以及 127.0.0.1:2379 上的空 etcd。\n\
             运行后，其中的 key、值、version 和 revision 与会话一致。",
    program: "在真实的 etcd 上重放 etcdscope 会话。需要 127.0.0.1:2379 上的空 etcd。\n\
              运行后，其中的 key、值、version 和 revision 与会话一致。",
    not_empty: "未做任何更改：重放需要 127.0.0.1:2379 上的空 etcd。",
    expired: "等待租约到期。",
    ran_out: "租约已到期",
    left_out: "已省略（没有写入数据，或仅适用于模拟集群）：",
    requests: "改写为实际执行的请求：",
    happening: FaultEvent::chinese,
};

const ZH_PAGE: export::PageLanguage = export::PageLanguage {
    is_chinese: true,
    line: |line: &Line| {
        let told = Language::Zh.localize_line(line, "");
        told.unwrap_or_else(|| line.text.clone())
    },
};
