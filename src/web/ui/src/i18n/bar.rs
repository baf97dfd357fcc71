//! The words of the top bar.

texts! {
    /// Texts of the top bar.
    pub struct Bar;

    /// The toolbar of the clock.
    time: &'static str = "Virtual time", "虚拟时间";

    /// The clock itself.
    clock: &'static str = "Virtual clock", "虚拟时钟";

    /// The unit after the clock.
    seconds: &'static str = "s", "s";

    back: &'static str = "Step back", "后退一步";

    back_title: &'static str = "Step back to the event before", "退回到上一个事件";

    play: &'static str = "Play", "播放";

    pause: &'static str = "Pause", "暂停";

    step: &'static str = "Step", "单步";

    step_title: &'static str =
        "Step to the next event that isn't a bare tick",
        "走到下一个事件（单纯的计时跳动不算）";

    /// The group of jumps.
    jump: &'static str = "Jump to next", "跳到下一个";

    /// A commit, on its button.
    commit: &'static str = "commit", "提交";

    /// An election, on its button.
    election: &'static str = "election", "选举";

    /// A lease's expiry, on its button.
    expiry: &'static str = "expiry", "到期";

    next_commit: &'static str = "Jump to next commit", "跳到下一次提交";

    next_election: &'static str = "Jump to next election", "跳到下一次选举";

    next_expiry: &'static str = "Jump to next lease expiry", "跳到下一次租约到期";

    /// No commit is coming.
    no_commit: &'static str =
        "Nothing is proposed and no lease runs: type a put",
        "没有提案，也没有租约：输入一个 put";

    /// No election is coming.
    no_election: &'static str =
        "The leader has its quorum: kill it or cut it off, and an election comes",
        "Leader 工作正常：kill 它或断开它，就会触发选举";

    /// No expiry is coming.
    no_expiry: &'static str =
        "There is no lease: type etcdctl lease grant 10",
        "没有租约：输入 etcdctl lease grant 10";

    /// An election is coming: its jump ends before the vote.
    before_vote: &'static str =
        "An election is coming: jump to just before the vote",
        "即将选举：跳到投票之前";

    /// Votes are asked for: the jump ends when somebody leads.
    after_vote: &'static str =
        "Votes are asked for: jump to the new leader",
        "正在请求投票：跳到新 Leader 产生";

    /// No member can get a quorum's votes.
    no_quorum: &'static str =
        "No member can get a quorum's votes: restart or heal one",
        "没有成员能得到多数派的票：先重启或恢复一个成员";

    /// Time stands still, under a command that waits.
    stands: &'static str = "Time stands still.", "时间已暂停。";

    /// So many seconds brought no answer.
    in_vain: fn(&str) -> String =
        |seconds| format!("{seconds} s passed without an answer."),
        |seconds| format!("又过了 {seconds} 秒，仍然没有响应。");

    /// In a lesson time stands by itself between two lines.
    lesson_rests: &'static str = "Time waits while you read.", "你阅读时，时间会等着。";

    /// Lets time flow on, in a lesson.
    play_on: &'static str = "Let time flow", "恢复时间";

    /// Lets time flow until the answer.
    run_on: &'static str = "Run until the answer", "运行到返回结果";

    /// Lets the next event happen.
    one_step: &'static str = "One step", "走一步";

    /// The speed's slider.
    speed: &'static str = "Speed", "速度";

    /// What the clock is slowed for; no longer than what stands there else, so that nothing moves.
    until_answer: &'static str = "for this answer", "等待响应中";

    /// It slows for each answer.
    slows: &'static str = "slow in commands", "执行命令时放慢";

    never_slows: &'static str = "same in commands", "执行命令时不减速";

    /// The clock runs ahead to something.
    ahead: &'static str = "running ahead", "快进中";

    /// The language's button.
    language: &'static str = "Language, EN/中文", "语言，EN/中文";

    /// The theme's button.
    theme: &'static str = "Theme", "主题";
}
