//! The text of the playback controls.

texts! {
    pub struct Bar;

    /// The accessible name of the playback toolbar.
    time: &'static str = "Virtual time", "虚拟时间";

    back: &'static str = "Step back", "后退一步";

    back_title: &'static str = "Step back to the previous event", "退回到上一个事件";

    play: &'static str = "Play", "播放";

    pause: &'static str = "Pause", "暂停";

    pause_title: &'static str =
        "Pause idle time, such as a lease’s countdown. Commands and faults still play out.",
        "暂停空闲的时间，例如租约倒计时。命令和故障仍会执行完。";

    step: &'static str = "Step", "单步";

    step_title: &'static str =
        "Step to the next event, skipping idle clock ticks",
        "前进到下一个事件（跳过空闲的时钟 tick）";

    /// The accessible name of the group of jump buttons.
    jump: &'static str = "Jump to next", "跳到下一个";

    /// The short label of the button that jumps to the next commit.
    commit: &'static str = "Next commit", "下一次提交";

    election: &'static str = "Next election", "下一次选举";

    expiry: &'static str = "Next lease expiry", "下一次租约到期";

    next_commit: &'static str = "Jump to next commit", "跳到下一次提交";

    next_election: &'static str = "Jump to next election", "跳到下一次选举";

    next_expiry: &'static str = "Jump to next lease expiry", "跳到下一次租约到期";

    /// The commit button's tooltip when there is no pending proposal and no lease.
    no_commit: &'static str =
        "No commit to jump to. Write a key with etcdctl put first.",
        "没有可跳转的提交。请先用 etcdctl put 写入一个 key。";

    /// The election button's tooltip while the leader has a quorum.
    no_election: &'static str =
        "No election to jump to. Kill or isolate the leader to trigger one.",
        "没有可跳转的选举。杀掉或隔离 Leader 即可触发选举。";

    /// The expiry button's tooltip when there is no lease.
    no_expiry: &'static str =
        "There are no leases. Create one with etcdctl lease grant 10.",
        "当前没有租约。可以用 etcdctl lease grant 10 创建一个。";

    /// The election button's tooltip before voting starts.
    before_vote: &'static str =
        "An election is about to start. Jump to just before the vote.",
        "即将开始选举。跳到投票之前。";

    /// The election button's tooltip during voting.
    after_vote: &'static str =
        "An election is in progress. Jump to when the new leader is elected.",
        "正在选举。跳到新 Leader 当选的时刻。";

    /// The election button's tooltip when no election can succeed.
    no_quorum: &'static str =
        "No member can win a majority of votes. Restart a member or repair the network.",
        "没有成员能获得多数票。请先重启成员或修复网络。";

    /// Shown under a pending command while time stands still. Takes whether the clock is stepping.
    blocked: fn(bool) -> &'static str =
        |is_stepping| if is_stepping { "Stepping, so commands wait." } else { "Paused." },
        |is_stepping| if is_stepping { "单步中，命令会等待。" } else { "已暂停。" };

    /// Follows that message if "Run until response" timed out. Takes the seconds that it
    /// waited.
    no_response: fn(&str) -> String =
        |seconds| format!("No response after {seconds} s."),
        |seconds| format!("等待 {seconds} 秒后仍无响应。");

    /// The button that runs the simulation until the pending command gets its response.
    run_until_response: &'static str = "Run until response", "运行到收到响应";

    speed: &'static str = "Speed", "速度";

    auto_slow: &'static str = "Slow down while a command runs", "执行命令时放慢";

    /// The label shown in place of the playback speed while the simulation fast-forwards to an
    /// event.
    fast_forward: &'static str = "fast", "快进";
}
