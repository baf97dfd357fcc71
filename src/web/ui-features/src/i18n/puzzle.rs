//! Strings for the Puzzles tab. The levels' own texts are in their files.

ui_base::texts! {
    pub struct Puzzle;

    heading: &'static str = "Can you break it?", "你能攻破它吗？";
    about: &'static str = "Real etcd commands, real Go and real Raft. Nothing is locked, and undo is free.", "真实的 etcd 命令、Go 代码和 Raft。关卡任选，撤销不限次数。";
    loading: &'static str = "Loading…", "加载中…";
    load_failed: &'static str = "Couldn’t load the puzzle. Check your connection.", "关卡加载失败，请检查网络。";
    retry: &'static str = "Try again", "重试";
    unknown: &'static str = "This link names no puzzle that this version has. Pick one below.", "这个版本里没有链接指向的关卡，请在下面选一个。";
    play: &'static str = "Play", "开始";
    hard: &'static str = "hard", "难";
    begun: &'static str = "in progress", "进行中";
    hinted: &'static str = "with hints", "用了提示";
    recap: &'static str = "What you have proved", "你已经亲手证明";
    copy_result: &'static str = "Copy your result", "复制战绩";
    copy_level: &'static str = "Copy a link to this puzzle", "复制本关链接";
    copied: &'static str = "Copied.", "已复制。";
    copy_failed: &'static str = "Copy this text:", "请手动复制：";
    all_puzzles: &'static str = "All puzzles", "全部关卡";
    lesson: &'static str = "Related lesson", "相关课程";
    try_puzzle: &'static str = "Try a puzzle on this", "去闯一关试试";
    goal: &'static str = "Goal", "目标";
    your_store: &'static str = "Your store", "你的存储";
    revision: &'static str = "Revision", "revision";
    compaction: &'static str = "The compaction", "压缩位置相同";
    watch: &'static str = "The watch", "监听事件相同";
    commands: &'static str = "Commands", "可用命令";
    help: &'static str = "Pick a command from the list, or type one. Tab completes it, and reads are free.", "从列表里选一条命令，或者自己输入。Tab 可以补全，读不计步数。";
    your_moves: &'static str = "Your moves", "你的操作";
    no_moves: &'static str = "Your moves appear here, with what each one caused.", "你的每一步和它引起的结果都会记在这里。";
    skipped: &'static str = "not possible, skipped", "无法执行，已跳过";
    stopped_here: &'static str = "The attack fails here", "攻击在这一步失效";
    editing: fn(usize) -> String =
        |number| format!("Make the new move {number}. The later moves are then replayed."),
        |number| format!("请走新的第 {number} 步，后面的操作会自动重放。");
    cancel: &'static str = "Cancel", "取消";
    reset: &'static str = "Start over", "重来";
    skip: &'static str = "Skip", "跳过";
    playing: &'static str = "Playing…", "回放中…";
    solved: &'static str = "Solved", "过关";
    solved_at_par: &'static str = "Solved at par", "以参考步数过关";
    beat_par: &'static str = "You beat par", "少于参考步数";
    next: &'static str = "Next puzzle", "下一关";
    share: &'static str = "Challenge a friend", "发给朋友挑战";
    demo_over: &'static str = "Watching earns no stars. Now try it yourself.", "看回放不得星，自己试试吧。";
    watch_replay: &'static str = "Watch the replay", "看回放";
    try_first: &'static str = "Let me try", "我先试试";
    bad_replay: &'static str = "The replay in this link is incomplete, or is for another version of the puzzle.", "链接里的回放不完整，或者属于这一关的其他版本。";
    back_to_board: &'static str = "Back to my board", "回到我的操作";
    keep_playing: &'static str = "Keep playing", "接着玩";
    free_play: &'static str = "Try anything. Your win is saved.", "随便试，过关记录已经保存。";
    rule_is_on: &'static str = "All of Raft’s rules are on", "Raft 的规则已全部恢复";
    your_fix: &'static str = "Your own fix", "你自己的修复";
    attack_needs: &'static str = "An attack succeeds only if all of this happens:", "以下几条全部发生，攻击才算成功：";
    missing_star: &'static str = " It was not your first pick. You can still earn the star with your own fix.", "你没有一次选对；自己写一个修复，仍然可以拿到这颗星。";
    /// Takes the number of moves.
    boast: fn(usize) -> String = |moves| format!("I did it in {moves}. Can you?"), |moves| format!("我用了 {moves} 步，你呢？");
    copy_challenge: &'static str = "Copy with the link", "复制文字和链接";
    share_about: &'static str = "Send the link or a screenshot. Your friend gets an empty board.", "发链接或截图都行。朋友打开就能玩这一关。";
    shared_fix: &'static str = "A friend’s fix", "朋友写的修复";
    attack_shared_fix: &'static str = "A friend has fixed this program. Can you still break it?", "朋友修复了这个程序，你还能攻破它吗？";
    break_my_fix: &'static str = "I fixed it. Can you break my fix?", "我修好了，你能攻破我的修复吗？";
    break_others: &'static str = "Break the other two", "去攻破另外两个";
    star_for_fix: &'static str = " The fix earns another star.", "修好它还能再得一颗星。";
    /// Explains the words in the picture of the Raft log.
    log_help: &'static str =
        "Each member’s numbered list of changes. Every election starts a new **term**.",
        "每个成员按编号保存的修改列表。每次选举都会开始一个新的**任期**。";
    fix_mistake: &'static str = " Undo, or change that move.", "请撤销，或修改那一步。";
    choose_fix: &'static str = "Choose the fix", "选择修复方案";
    choose_about: &'static str = "Only one patch holds. Your first pick can earn a star. After that, only your own work can.", "只有一个补丁靠得住。一次选对可得一颗星；选错了，就得靠自己攻破或修复来挣回。";
    apply: &'static str = "Apply", "用这个";
    choose_another: &'static str = "Other patches", "其他补丁";
    own_fix: &'static str = "Write your own fix", "自己写修复";
    own_about: &'static str = "Edit the function. It must still do its job. Each request is one step, and times out after 0.2 s.", "修改这个函数，原有功能不能坏。每个请求算一步，0.2 秒超时。";
    edit_again: &'static str = "Edit the code", "继续修改";
    restore_code: &'static str = "Original code", "还原代码";
    does_not_compile: &'static str = "It does not compile", "编译失败";
    job_failed: &'static str = "It no longer does its job", "原有功能坏了";
    run_attacks: &'static str = "Run the attacks", "运行攻击";
    run_ours: &'static str = "It is safe: run the attacks", "我觉得修好了，验证";
    by_hand: &'static str = "Break it by hand", "亲手攻破它";
    by_hand_about: &'static str = "The goal is the same, and moves are not counted.", "目标不变，不计步数。";
    survived: &'static str = "The same moves no longer win", "同样的走法不灵了";
    survived_about: &'static str = "But is it safe, or does it only take other moves?", "是真的安全了，还是换个走法就能攻破？";
    holds: &'static str = "The fix holds", "修复有效";
    own_holds: &'static str = "Your fix survived these attacks", "你的修复挡住了这些攻击";
    not_a_proof: &'static str = "A short search of other schedules found nothing either. That does not prove it correct.", "简单搜索了其他调度顺序，也没能攻破。但这并不能证明程序是正确的。";
    your_attack: &'static str = "Your attack", "你的攻击";
    our_attack: &'static str = "Our attack", "预设攻击";
    restore_rule: &'static str = "Replay without the bug", "修掉 bug 再试";
    rule_holds: &'static str = "In correct Raft, the same moves break no promise. The marked move shows the difference.", "在正确的 Raft 里，同样的操作不再让集群失信。区别就在高亮的那一步。";
    code: &'static str = "Go code", "Go 代码";
    helpers: &'static str = "Helper functions", "辅助函数";
    common_helpers: &'static str = "`value` and `number` return a response’s first value. `report` stands for an effect outside etcd. `me` is the process’s name. `randomID()` returns a unique ID. Each request has a deadline here. Real code must set one, and pause between retries. `preempt()` waits for a step. `cli` is a real client: `Txn(ctx).If(…).Then(…).Commit()`, with clientv3’s `Compare`, `ModRevision`, `OpPut`, `WithRev` and the rest.", "`value` 和 `number` 取响应里的第一个值；`report` 代表 etcd 之外的动作；`me` 是进程名；`randomID()` 返回唯一的 ID。这里的每个请求都自带超时，真实代码要自己设置，重试之间还要稍作等待。`preempt()` 等待一次单步。`cli` 是真实的客户端：可用 `Txn(ctx).If(…).Then(…).Commit()`，以及 clientv3 的 `Compare`、`ModRevision`、`OpPut`、`WithRev` 等。";

    /// The title and description of each chapter, and of the challenges.
    chapters: [[&'static str; 2]; 4] = [
        ["Make this history", "Type commands until your store matches the picture."],
        ["Break the client", "Be the scheduler and the network. Then fix the bug."],
        ["Break the cluster", "Cut, crash and wait until Raft surprises you."],
        ["On call", "Now repair a cluster, against the clock."],
    ], [
        ["还原历史", "输入命令，让你的存储和图一模一样。"],
        ["攻破客户端", "你来当调度器和网络，找出 bug 再修好它。"],
        ["攻破集群", "剪线、断电、等待，看 Raft 如何出人意料。"],
        ["值班救火", "反过来：限时修好一个集群。"],
    ];
    /// Takes the stars earned and the stars that there are.
    stars: fn(usize, usize) -> String = |earned, all| format!("{earned} of {all} stars"), |earned, all| format!("{earned} / {all} 颗星");
    move_count: fn(usize, usize) -> String = |moves, par| format!("Moves {moves} · par {par}"), |moves, par| format!("已走 {moves} 步 · 参考 {par} 步");
    try_par: fn(usize) -> String = |par| format!("Try it in {par}"), |par| format!("挑战 {par} 步");
    shared: fn(usize) -> String = |moves| format!("Someone solved this. Moves: {moves}. Can you?"), |moves| format!("有人用 {moves} 步过了这一关，你呢？");
    /// Takes the order of the members.
    wait_rule: fn(&str) -> String =
        |order| format!("Here, timers are not random. Members campaign only in a wait, in the order {order}."),
        |order| format!("这里的计时器不随机，只有等待才会触发选举。拉票顺序：{order}。");
    /// Who broke a patch: the learner's first attack, a stored one, or the learner by hand.
    broken: [&'static str; 3] = ["Your attack still works", "Our attack broke it", "You broke the patch!"], ["你的攻击依然有效", "预设攻击攻破了它", "你攻破了这个补丁！"];
    edits: [&'static str; 3] = ["Change", "Insert a move before", "Remove"], ["修改", "在前面插入一步", "删除"];
    /// In the order of `ClientState`.
    client_states: [&'static str; 4] = ["ready", "waiting", "paused", "finished"], ["就绪", "等待中", "已暂停", "已结束"];
    member_rule: &'static str = "Select a member to act on it.", "点选成员，可对它执行操作。";
    link_rule: &'static str = "Select a link to cut or repair it.", "点选连线，可切断或修复它。";
}
