//! The text of the notices about external clients that connect through etcdscope-serve.

ui_base::texts! {
    pub struct ExternalClientStrings;

    server_stopped: &'static str =
        "etcdscope-serve has stopped, so external clients can't connect. Restart it and open the \
         URL that it prints.",
        "etcdscope-serve 已退出，外部客户端无法连接。请重新启动它，再打开它输出的 URL。";

    connected_elsewhere: &'static str =
        "External clients are connected to the cluster in another browser tab. Close that tab so \
         that they can connect to this cluster.",
        "外部客户端正连接着另一个浏览器标签页中的集群。关闭它后，客户端即可连接此集群。";

    /// The notice shown after a rewind has disconnected the real clients that use
    /// `etcdscope-serve`.
    disconnected_by_rewind: &'static str =
        "Rewinding disconnected your external clients. They may still hold data that they read \
         before the rewind, so restart them if you continue from here.",
        "回退已断开外部客户端的连接。它们可能仍持有回退前读到的数据，如果从这里继续，\
         请重启这些客户端。";

    link_nearly_full: &'static str =
        "This session will soon be too long to share as a link. Save it as a file. To reopen it \
         later, drag the file into etcdscope.",
        "此会话即将超出链接的长度上限。请保存为文件，拖到任意 etcdscope 页面即可打开。";

    recording_full: &'static str =
        "The recording is full. The cluster keeps running, but only the session up to here is \
         saved, and you can rewind only through recent requests.",
        "记录已满。集群继续运行，但只保存到此为止的会话，并且只能回退到最近的请求。";

    save: &'static str = "Save file", "保存文件";

    dismiss: &'static str = "Got it", "知道了";

    /// Formats the notice shown to the user while the simulation is paused. Takes the number of
    /// requests from real clients that are waiting.
    paused: fn(usize) -> String =
        |calls| match calls {
            0 => "Paused. External clients get no responses.".to_owned(),
            1 => "Paused. 1 external request is waiting.".to_owned(),
            _ => format!("Paused. {calls} external requests are waiting."),
        },
        |calls| match calls {
            0 => "已暂停，外部客户端不会收到响应。".to_owned(),
            _ => format!("已暂停，有 {calls} 个外部请求正在等待。"),
        };

    /// Formats the sentence appended to the `paused` notice when a lease's keep-alives get no
    /// response. Takes the lease ID and the seconds until the client considers the lease expired.
    lease_timeout: fn(&str, u64) -> String =
        |lease, seconds| match seconds {
            0 => format!(" A client now considers lease {lease} expired."),
            _ => format!(" In {seconds} s, a client will consider lease {lease} expired."),
        },
        |lease, seconds| match seconds {
            0 => format!("客户端已认为租约 {lease} 到期。"),
            _ => format!("{seconds} 秒后，客户端会认为租约 {lease} 已到期。"),
        };

    /// The tooltip of the disabled speed menu.
    fixed_speed: &'static str =
        "Speed is fixed at 1× while external clients are connected, because they run in real time",
        "外部客户端按真实时间运行，因此连接期间速度固定为 1×";
}

/// The size limit that a session is about to exceed. External clients can send a thousand requests
/// per second, so a session can grow quickly.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum SizeWarning {
    #[default]
    Nothing,
    Link,
    /// The recording has ended, so only the session's beginning is saved.
    RecordingFull,
}
