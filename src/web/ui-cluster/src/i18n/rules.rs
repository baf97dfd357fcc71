//! Strings for the Raft rule switches, the invariant checker, the cluster settings dialog and the
//! counterexample search.

use super::invariants;
use ui_base::platform::work::Counterexample;

ui_base::texts! {
    /// Strings for turning Raft safety rules off, checking invariants, changing cluster settings
    /// and searching for counterexamples.
    pub struct Rules;

    /// The label of the button that shows the rules, and the heading above them.
    title: [&'static str; 2] =
        ["Rules", "What if a rule were missing?"],
        ["规则", "如果少了一条规则，会怎样？"];

    /// The title of the settings dialog.
    settings: &'static str = "New cluster", "新建集群";
    more_settings: &'static str = "PreVote and other settings", "预投票等设置";

    /// The heading of the counterexample search.
    find: &'static str = "Find a counterexample", "搜索反例";

    /// The introduction above the rule switches.
    intro: &'static str =
        "Turn off a Raft or etcd safety rule to see what breaks. The change applies to all members \
         immediately. While any rule is off, a banner warns that the cluster no longer behaves \
         like etcd.",
        "禁用一条 Raft 或 etcd 的安全规则，看看会出什么问题。修改立即对所有成员生效。\
         在全部规则重新启用之前，\
         页面顶部会提示集群的行为已与 etcd 不同。";

    /// A rule's description. Takes the rule's name, and is empty if the name is unknown.
    rule_description: fn(&str) -> &'static str =
        |name| find_rule(name).map_or("", |row| row.2),
        |name| find_rule(name).map_or("", |row| row.3);

    /// An invariant's statement. Takes the invariant's name.
    invariant_statement: fn(&str) -> &'static str =
        |name| invariants::invariant_statement(name).map_or("", |row| row.0),
        |name| invariants::invariant_statement(name).map_or("", |row| row.1);

    /// The banner shown while any rule is disabled. Takes the names of the disabled rules.
    not_etcd: fn(&str) -> String =
        |rules| format!("This cluster no longer behaves like etcd. Disabled rules: {rules}."),
        |rules| format!("集群的行为已与 etcd 不同。已禁用的规则：{rules}。");

    /// Explains why disabling a rule loses no data. Shown for rules that have no demonstration.
    harmless: fn(&str) -> &'static str =
        |name| match name {
            "changes-wait-for-commit" => "Disabling this rule loses no data. In Ongaro's Raft \
                thesis (§4.1), a membership change also takes effect as soon as its entry is \
                appended to the log.",
            _ => "Disabling this rule loses no data. In etcd, a membership change takes effect \
                only when it is applied, so two leaders can't use conflicting member lists. That \
                conflict is possible in the Raft paper, where a change takes effect as soon as it \
                is in the log.",
        },
        |name| match name {
            "changes-wait-for-commit" => "禁用这条规则不会丢失数据。在 Ongaro 的 Raft \
                博士论文（§4.1）中，成员变更也是一写入日志就生效。",
            _ => "禁用这条规则不会丢失数据。etcd 的成员变更在应用后才生效，所以两个 Leader \
                不会各自采用相互冲突的变更。Raft 论文中变更一写入日志就生效，才可能出现这种情况。",
        };

    /// The button that demonstrates what goes wrong when a rule is disabled.
    without: &'static str = "See what breaks without it", "看看没有它会怎样";

    /// Shown when an example's file could not be downloaded.
    load_failed: &'static str =
        "Couldn't load the example. Try again, or reload the page.",
        "示例加载失败。请重试，或刷新页面。";

    /// Shown while the checker is running.
    checking: &'static str = "Checking…", "正在检查…";

    /// The result when no invariant was violated. Takes the time checked up to.
    no_violations: fn(&str) -> String =
        |at| format!("No violations up to {at}."),
        |at| format!("截至 {at}，没有违反任何不变量。");

    /// The result when an invariant was violated. Takes the symptom and the time.
    violation: fn(&str, &str) -> String =
        |says, at| format!("Invariant violated at {at}: {says}"),
        |says, at| format!("在 {at} 违反了不变量：{says}");

    /// The button that moves the timeline to the violation.
    go_to_violation: &'static str = "Go to violation", "跳到违反时刻";

    /// The button that runs the checker on the session.
    check_session: &'static str = "Check this session", "检查当前会话";

    /// Explains what the checker does.
    check_intro: &'static str =
        "Replays the session in the background and checks every invariant after each event.",
        "在后台重放当前会话，每个事件之后都检查所有不变量。";

    /// Shown when the start of the session's history has been discarded.
    history_discarded: &'static str =
        "Can't check this session because its oldest history was discarded.",
        "当前会话最早的历史已被丢弃，无法检查。";

    /// The introduction in the settings dialog.
    settings_intro: &'static str =
        "Your current cluster is kept. Undo returns to it.",
        "当前集群会保留，点“撤销”即可返回。";

    /// A setting's label. Takes the setting's name.
    setting_label: fn(&str) -> &'static str =
        |name| setting_label(name).map_or("", |row| row.0),
        |name| setting_label(name).map_or("", |row| row.1);

    /// The note under a setting that real etcd does not offer.
    library_only_note: fn(&str) -> &'static str =
        |name| match name {
            "raft" => "The 'paper' variant starts with an empty log and has no PreVote or \
                CheckQuorum",
            _ => "A Raft library option that etcd does not use",
        },
        |name| match name {
            "raft" => "论文版 Raft 从空日志开始，没有 PreVote 和 CheckQuorum",
            _ => "Raft 库的选项，各版本的 etcd 都没有使用",
        };

    /// The option that uses the selected etcd version's default value.
    version_default: &'static str = "version default", "该版本的默认值";

    open_new: &'static str = "Start an empty cluster", "启动空集群";

    /// The notice shown after running a paste in a new cluster.
    custom_cluster_opened: &'static str =
        "This is a new cluster. Your own session is unchanged.",
        "这是新建的集群，你自己的会话不受影响。";

    /// The button that returns to the new cluster or counterexample.
    back_to_other: &'static str = "Back to the other session", "回到另一个会话";

    /// The notice shown after opening a counterexample.
    counterexample_opened: &'static str =
        "This is the counterexample that the search found. Your own session is unchanged.",
        "这是搜索找到的反例，你自己的会话不受影响。";

    /// The introduction to the counterexample search.
    find_intro: &'static str =
        "Runs simulations with random faults until one violates an invariant, then produces a \
         minimal script that reproduces the violation. With all rules enabled, the search should \
         find nothing.",
        "不断运行带随机故障的模拟，直到违反某条不变量，再把它精简为最小的复现脚本。\
         所有规则都启用时，应当找不到反例。";

    /// The label of the list that selects a rule to disable.
    rule_to_disable: &'static str = "Rule to disable", "禁用的规则";

    /// The option that keeps all rules enabled.
    no_rule: &'static str = "none (standard etcd)", "无（标准 etcd）";

    /// The label of the list that selects the cluster size.
    members: &'static str = "Members", "成员数";

    /// The label of the list that selects the faults to inject.
    faults: &'static str = "Faults", "故障";

    all_faults: &'static str = "all", "全部";

    no_faults: &'static str = "none", "无";

    start: &'static str = "Search", "开始搜索";

    stop: &'static str = "Stop", "停止";

    /// Search progress. Takes the number of runs, the number of events and the events per second.
    progress: fn(u64, u64, u64) -> String =
        |seeds, events, rate| format!("{seeds} runs, {events} events, {rate} events/s"),
        |seeds, events, rate| format!("{seeds} 次模拟，{events} 个事件，每秒 {rate} 个事件");

    /// Progress while minimizing a counterexample. Takes the current length of the script.
    minimizing: fn(u64) -> String =
        |left| format!("Found a violation. Minimizing the script: down to {left} steps."),
        |left| format!("找到一个反例，正在精简复现脚本：还剩 {left} 步。");

    /// Shown when the search ends without a counterexample.
    none_found: &'static str = "No violations found.", "没有找到反例。";

    /// Shown when the search finds a counterexample. Takes its seed and the length of its script.
    found: fn(u64, u64) -> String =
        |seed, lines| format!("Violation found with seed {seed}. Reproduced in {lines} steps."),
        |seed, lines| format!("用种子 {seed} 找到了反例，{lines} 步即可复现。");

    /// Returns a counterexample's description of the violated invariant, in this language.
    violation_details: fn(&Counterexample) -> &str = |found| &found.english, |found| &found.chinese;

    /// The comment lines above the counterexample's script. Takes the invariant's name, its
    /// statement and the details of the violation.
    script_header: fn(&str, &str, &str) -> String =
        |name, property, says| format!("# violates {name}: {property}\n# {says}\n"),
        |name, property, says| format!("# 违反 {name}：{property}\n# {says}\n");

    open: &'static str = "Open counterexample", "打开反例";

    /// The accessible name of the counterexample's script.
    counterexample: &'static str = "Counterexample", "反例";

    /// Shown when the session exceeds the checker's limit on inputs or on virtual time.
    too_long: &'static str =
        "This session is too long to check.",
        "当前会话太长，无法检查。";

    /// Shown when the web worker fails. Takes the error message.
    failed: fn(&str) -> String =
        |why| format!("Couldn't run the background web worker. {why}"),
        |why| format!("无法运行后台 Web Worker。{why}");
}

/// A rule's name, its source, and its description in English and Chinese.
type RuleInfo = (&'static str, &'static str, &'static str, &'static str);

fn find_rule(name: &str) -> Option<&'static RuleInfo> {
    RULES.iter().find(|row| row.0 == name)
}

/// Returns a rule's source: the section of the paper or thesis, and the file and function in etcd.
pub fn rule_source(name: &str) -> &'static str {
    find_rule(name).map_or("", |row| row.1)
}

const RULES: &[RuleInfo] = &[
    (
        "commit-own-term-only",
        "Raft §5.4.2 · log.go maybeCommit",
        "A leader commits entries from earlier terms only by committing an entry from its own \
         term. Without this rule, a committed entry can be overwritten (Figure 8 of the \
         Raft paper).",
        "Leader 只能随当前任期的条目一起提交旧任期的条目。否则，已提交的条目仍可能被覆盖\
         （Raft 论文图 8）。",
    ),
    (
        "vote-is-durable",
        "Raft §5.2 · raft.go hardState",
        "A member saves its vote to disk before sending it. Without this rule, a member that \
         restarts can vote twice in one term, and two leaders can be elected.",
        "选票先落盘再发出。否则，重启的成员会在同一任期投两次票，可能选出两个 Leader。",
    ),
    (
        "acknowledge-after-sync",
        "Raft figure 2 · etcdserver/raft.go start",
        "A member acknowledges entries only after syncing them to disk. Without this rule, a crash \
         can lose writes that were already confirmed to clients.",
        "成员只确认已落盘的内容。否则，崩溃会丢失客户端已收到成功响应的写入。",
    ),
    (
        "check-log-match",
        "Raft §5.3 · raft.go handleAppendEntries",
        "A follower accepts new entries only if the preceding entry matches the leader's. Without \
         this rule, logs can have gaps, and committed entries can differ between members.",
        "只有前一个条目与 Leader 的一致，Follower 才接受新条目。否则，日志可能出现缺口，\
         各成员已提交的条目也可能不一致。",
    ),
    (
        "votes-count-in-their-term",
        "Raft §5.2 · raft.go Step",
        "A vote counts only in the term it was cast for. Without this rule, a delayed vote from an \
         earlier election can elect a second leader.",
        "选票只在所投的任期内有效。否则，之前选举中迟到的选票可能选出第二个 Leader。",
    ),
    (
        "one-change-at-a-time",
        "Ongaro's thesis §4.1 · raft.go stepLeader",
        "A membership change can start only after the previous one is applied. Without this rule, \
         the cluster can have two majorities that don't overlap.",
        "上一次成员变更应用之后，才能开始下一次。否则，集群中可能出现两个互不相交的多数。",
    ),
    (
        "change-after-own-commit",
        "raft-dev, 2015 · raft.go becomeLeader",
        "A new leader must commit an entry from its own term before changing membership. Without \
         this rule, changes made by two leaders can create majorities that don't overlap (a Raft \
         bug found in 2015).",
        "新 Leader 必须先提交一个当前任期的条目，才能变更成员。否则，两个 Leader \
         的变更可能产生互不相交的多数（2015 年发现的 Raft bug）。",
    ),
    (
        "changes-wait-for-commit",
        "raft.go switchToConfig (differs from Ongaro's thesis §4.1)",
        "A membership change takes effect only when its log entry is applied. Without this rule, \
         the change takes effect as soon as the entry is appended, and remains even if the entry \
         is overwritten. (In Ongaro's thesis, overwriting the entry undoes the change.)",
        "成员变更在其条目应用后才生效。否则，变更一写入日志就生效，即使条目被覆盖也不会撤销\
         （在 Ongaro 的博士论文中，条目被覆盖时变更随之撤销）。",
    ),
    (
        "refuse-old-snapshots",
        "Raft §7 · raft.go restore",
        "A member ignores snapshots older than its commit index. Without this rule, its state can \
         roll back.",
        "成员会忽略早于自己提交索引的快照。否则，它的状态可能回退。",
    ),
    (
        "confirm-reads",
        "Ongaro's thesis §6.4 · read_only.go",
        "The leader serves a read only after confirming its leadership with a quorum. \
         Without this rule, a former leader can return stale values.",
        "多数成员确认 Leader 仍在任之后，它才处理读请求。否则，已被取代的 Leader \
         可能返回过时的值。",
    ),
    (
        "leader-expires-leases",
        "lease/lessor.go Promote, revokeExpiredLeases",
        "Only the leader expires leases, and a new leader resets each lease's TTL. Without this \
         rule, a follower can delete keys whose lease is still being renewed.",
        "只有 Leader 能让租约到期，而且新 Leader 会重置所有租约的 TTL。否则，Follower \
         可能删除仍在续约的 key。",
    ),
];

/// Returns a setting's label in English and Chinese.
fn setting_label(name: &str) -> Option<(&'static str, &'static str)> {
    Some(match name {
        "release" => ("etcd version", "etcd 版本"),
        "members" => ("Members", "成员数"),
        "raft" => ("Raft variant", "Raft 变体"),
        "pre-vote" => (
            "Run a pre-vote before each election (--pre-vote)",
            "选举前先预投票（--pre-vote）",
        ),
        "auto-compaction-retention" => (
            "History that automatic compaction keeps; off by default (--auto-compaction-retention)",
            "自动压缩保留多少历史，默认不压缩（--auto-compaction-retention）",
        ),
        "read-only" => (
            "How the leader confirms leadership before a read",
            "读取前 Leader 如何确认自己仍在任",
        ),
        "async-storage" => (
            "Write to disk and apply entries asynchronously",
            "异步写盘和应用条目",
        ),
        "forward-proposals" => (
            "Followers forward proposals to the leader",
            "Follower 把提案转发给 Leader",
        ),
        "step-down-on-removal" => (
            "The leader steps down when it is removed",
            "被移除的 Leader 立即退位",
        ),
        "snapshot-count" => (
            "Entries between snapshots (--snapshot-count)",
            "两次快照之间的条目数（--snapshot-count）",
        ),
        "kept" => (
            "Log entries kept after a snapshot",
            "快照后保留的日志条目数",
        ),
        _ => return None,
    })
}
