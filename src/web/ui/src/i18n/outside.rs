//! The words about programs outside the page that talk to its members.

use crate::host::Outgrown;

texts! {
    /// Texts about programs outside.
    pub struct Outside;

    gone: &'static str =
        "etcdscope-serve has ended: no program reaches these members. \
         Start it, and open the address that it prints.",
        "etcdscope-serve 已退出：外部程序连不上这些成员。请重新启动它，再打开它显示的地址。";

    elsewhere: &'static str =
        "Your programs talk to the members of another tab. Close that one to have them here.",
        "你的程序正连着另一个标签页里的成员。关闭那个标签页，就会改连这里。";

    /// Time was turned back.
    cut: &'static str =
        "Time was turned back, so your programs' connections ended. What they have read they still \
         believe: if you go on from here, start them anew.",
        "时间被倒回，你的程序的连接都已断开。它们仍然相信读到过的内容：如果从这里继续，请重新启动它们。";

    /// Soon the visit is too long for this.
    outgrown: fn(Outgrown) -> String =
        |out_of| {
            let place = match out_of {
                Outgrown::Link => "for a link",
                _ => "for this browser to keep",
            };
            format!("This run is soon too long {place}. A file of it opens on any etcdscope page.")
        },
        |out_of| {
            let place = match out_of {
                Outgrown::Link => "放不进链接",
                _ => "超出浏览器能保存的长度",
            };
            format!("这次运行很快会{place}。把它存成文件，拖到任何 etcdscope 页面上就能再打开。")
        };

    save: &'static str = "Save it", "保存文件";

    read: &'static str = "Got it", "知道了";

    /// Time stands; so many calls are under way.
    waits: fn(usize) -> String =
        |calls| match calls {
            0 => "Time stands: your programs hear nothing.".to_owned(),
            1 => "Time stands: a call of your programs waits.".to_owned(),
            _ => format!("Time stands: {calls} calls of your programs wait."),
        },
        |calls| match calls {
            0 => "时间已停，你的程序收不到任何消息。".to_owned(),
            _ => format!("时间已停，你的程序有 {calls} 个调用在等待。"),
        };

    /// A lease whose program hears nothing, and seconds; it follows the sentence before.
    given_up: fn(&str, u64) -> String =
        |lease, seconds| match seconds {
            0 => format!(" Lease {lease} was given up by its program."),
            _ => format!(" Lease {lease} is given up by its program in {seconds} s."),
        },
        |lease, seconds| match seconds {
            0 => format!("租约 {lease} 已被它的程序放弃。"),
            _ => format!("租约 {lease} 再过 {seconds} 秒就会被它的程序放弃。"),
        };

    /// Why the clock has one speed.
    pace: &'static str =
        "1× while programs outside are connected: their own clocks run like that",
        "有外部程序连接时固定为 1×：它们自己的时钟就是这个速度";
}
