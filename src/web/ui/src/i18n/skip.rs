//! The labels of the playground's *Skip* button. Each has a short form, for a phone.

ui_base::texts! {
    pub struct Skip;

    seconds: &'static str = "5 s", "5 秒";
    leader: [&'static str; 2] = ["Skip to the new leader", "to leader"], ["快进到选出 Leader", "选举"];
    response: [&'static str; 2] = ["Skip to the response", "to reply"], ["快进到收到响应", "响应"];
    timeout: [&'static str; 2] = ["Skip to the timeout", "to timeout"], ["快进到请求超时", "超时"];
    /// Takes the label of the lease.
    expiry: fn(&str) -> String =
        |letter| format!("Skip until lease {letter} expires"),
        |letter| format!("快进到租约 {letter} 到期");
    short_expiry: &'static str = "to expiry", "到期";
}
