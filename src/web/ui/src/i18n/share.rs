//! The words of sharing: the dialog, and what is said about a link.

use super::Language;
use session::view::{Happening, Line};
use units::Say;

texts! {
    /// Texts of sharing.
    pub struct Share;

    /// The button.
    share: &'static str = "Share", "分享";

    /// The dialog's title.
    title: &'static str = "Share this visit", "分享本次实验";

    /// The link's field.
    link: &'static str = "Link", "链接";

    copy: &'static str = "Copy link", "复制链接";

    /// It was copied; whether the page's own address shows.
    copied: fn(bool) -> &'static str =
        |shows| match shows {
            true => "The link is copied, and stands in the address bar.",
            false => "The link is copied.",
        },
        |shows| match shows {
            true => "链接已复制，也在地址栏中。",
            false => "链接已复制。",
        };

    /// The clipboard refused.
    select: &'static str =
        "The browser refused the clipboard: copy the selected link, or save the script.",
        "浏览器不允许使用剪贴板：请复制选中的链接，或保存脚本。";

    /// The teacher's line.
    question: &'static str = "Your question", "你的问题";

    /// What it could be.
    question_like: &'static str =
        "shown to whoever opens the link: which entry was lost?",
        "打开链接的人会看到：哪个条目丢了？";

    /// The link as a picture.
    picture: &'static str = "QR code", "二维码";

    no_picture: &'static str =
        "The link is too long for a QR code: share it as text.",
        "链接太长，无法生成二维码：请以文字分享。";

    no_worker: &'static str =
        "The browser refused to draw it: share the link as text.",
        "浏览器不允许生成：请以文字分享链接。";

    /// The page's address leads nowhere for others.
    local: &'static str =
        "Only this machine can open this page. Save the visit as a script: it opens where it is \
         dropped onto an etcdscope page.",
        "这个页面只有本机能打开。请把实验保存为脚本：拖到任何 etcdscope 页面上即可打开。";

    script: &'static str = "Copy as script", "复制为脚本";

    /// It was copied.
    script_copied: &'static str =
        "The script is copied: lines to type, with their times.",
        "脚本已复制：可逐行输入，带有时间。";

    /// Saves the script.
    save: &'static str = "Save script", "保存脚本";

    /// Commands, branches, the moment.
    holds: fn(usize, usize, &str) -> String =
        |commands, branches, at| {
            let s = |count: usize| if count == 1 { "" } else { "s" };
            let es = if branches == 1 { "" } else { "es" };
            format!(
                "{commands} command{}, {branches} branch{es}, at {at} s.",
                s(commands)
            )
        },
        |commands, branches, at| format!("{commands} 条命令，{branches} 个分支，位于 {at} 秒。");

    /// Characters of the link.
    length: fn(usize) -> String =
        |length| format!("{length} characters."),
        |length| format!("共 {length} 个字符。");

    /// Characters of a link that some tools cut.
    long: fn(usize) -> String =
        |length| format!("{length} characters: some chat tools cut links beyond 2,000."),
        |length| format!("共 {length} 个字符：有些聊天工具会截断超过 2,000 个字符的链接。");

    /// Characters of a link that is none any more.
    too_long: fn(usize) -> String =
        |length| {
            format!("A link would have {length} characters, too many to paste: send the script.")
        },
        |length| format!("链接将有 {length} 个字符，太长而无法粘贴：请发送脚本。");

    /// The visit's beginning is forgotten.
    forgotten: &'static str =
        "The beginning of this visit is forgotten, so it cannot be shared any more.",
        "本次实验最早的部分已不再保留，无法分享。";

    /// So many percent of a visit are played.
    opening: fn(u64) -> String =
        |percent| format!("Playing the visit from the link: {percent} %"),
        |percent| format!("正在重放链接里的实验：{percent} %");

    /// The same, said once.
    plays: &'static str = "Playing the visit from the link.", "正在重放链接里的实验。";

    stop: &'static str = "Stop", "停止";

    /// A link's visit is shown.
    opened: &'static str = "From a link. Yours is kept.", "来自链接，你的实验还在。";

    /// It came out otherwise than it was told.
    differs: &'static str =
        "This visit came with a link, but did not end as it was shared: the link was changed.",
        "这是链接里的实验，但结果与分享时不同：链接被改动过。";

    /// The visitor's own visit is shown.
    own_shown: &'static str = "This is your own visit.", "这是你自己的实验。";

    own: &'static str = "Back to my own visit", "回到我自己的实验";

    theirs: &'static str = "Back to the link's visit", "回到链接里的实验";

    /// No more of this.
    dismiss: &'static str = "Hide", "隐藏";

    /// A link of another version.
    version: fn(&str) -> String =
        |version| {
            format!(
                "This link has format v{version}, which this page does not know: reload the page."
            )
        },
        |version| format!("此链接的格式是 v{version}，本页不认识：请重新加载页面。");

    /// A damaged link.
    damaged: &'static str =
        "This link was cut short or changed on its way: ask for it again.",
        "此链接在途中被截断或改动：请重新索取。";

    /// A link that holds too much.
    too_much: &'static str =
        "This link holds more than a visit can: ask for a shorter one.",
        "此链接的内容超出一次实验的上限：请索取更短的链接。";

    /// A link with a bad line.
    bad_line: fn(usize) -> String =
        |line| format!("Line {line} of the visit in this link cannot be played."),
        |line| format!("此链接中第 {line} 行无法重放。");

    /// Plays the visit up to that line.
    open_up_to: fn(usize) -> String =
        |line| format!("Open it up to line {line}"),
        |line| format!("打开第 {line} 行之前的部分");

    /// It was played up to that line.
    in_part: fn(usize) -> String =
        |line| format!("From a link, up to its line {line}. Yours is kept."),
        |line| format!("来自链接，重放到第 {line} 行之前，你的实验还在。");

    /// The whole page as one file.
    offline: &'static str = "Save for offline use", "保存以离线使用";

    offline_about: &'static str =
        "One file holds the whole page, lessons and Go programs included. It opens from a disk, a \
         stick or a shared folder and needs no network: hand it out before the class begins.",
        "一个文件就是整个网页，课程和 Go 程序都在里面。放在硬盘、U 盘或共享文件夹里都能打开，\
         不需要网络：上课前发给大家即可。";

    /// Its name.
    offline_saved: fn(&str) -> String =
        |name| format!("Your browser saves it as {name}, with today's date."),
        |name| format!("浏览器会把它保存为 {name}，其中是今天的日期。");

    offline_again: &'static str = "Save it once more", "再保存一次";

    /// The page is that file.
    offline_own: &'static str =
        "This page is that file already: hand it on as it is.",
        "你打开的正是这个文件：直接发给大家即可。";

    offline_missing: &'static str =
        "The file did not come: there is no network, or whoever published this page left out \
         etcdscope.html.",
        "没有取到文件：现在没有网络，或者发布本页时没有放上 etcdscope.html。";

    take_away: &'static str = "Take it away", "导出";

    take_note: &'static str =
        "Script and program write the same keys with the same revisions to an empty etcd of your \
                  own; etcdutl snapshot restore takes the snapshot.",
        "脚本和程序会在你自己的空 etcd 中写入相同的 key，revision 也相同；\
                  快照可用 etcdutl snapshot restore 恢复。";

    shell_script: &'static str = "Shell script", "Shell 脚本";

    go_program: &'static str = "Go program", "Go 程序";

    page: &'static str = "Page to print", "打印用网页";

    snapshot: &'static str = "Snapshot", "快照";

    /// What script and program say.
    export: export::Words = export::Words::ENGLISH, ZH_EXPORT;

    /// What the page to print says.
    printed: export::PageWords = export::PageWords::ENGLISH, ZH_PAGE;
}

const ZH_EXPORT: export::Words = export::Words {
    script: "etcdscope 的一次实验，用于真实的 etcd。需要 etcdctl，以及 127.0.0.1:2379 上一个空的 etcd；\n\
             运行后，其中的 key、value、version 和 revision 与实验相同。",
    program: "etcdscope 的一次实验，用于真实的 etcd：127.0.0.1:2379 上一个空的 etcd 运行后，\n\
              其中的 key、value、version 和 revision 与实验相同。",
    expired: "等待 lease 到期。",
    ran_out: "lease 已到期",
    left_out: "略去：在实验中没有写入，或只适用于那个集群：",
    requests: "改写为实际执行的请求：",
    happening: Happening::chinese,
};

const ZH_PAGE: export::PageWords = export::PageWords {
    language: "zh-CN",
    title: "etcdscope 的一次实验",
    keys: |revision| format!("revision {revision} 时的 key"),
    heads: ["key", "value", "创建于", "修改于", "version", "lease"],
    line: |line: &Line| {
        let told = Language::Zh.told(line, "");
        told.unwrap_or_else(|| line.text.clone())
    },
};
