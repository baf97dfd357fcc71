//! The words of the time axis.

use crate::figures::moment;
use session::view::Landmark;
use units::Micros;

texts! {
    /// Texts of the time axis.
    pub struct Timeline;

    region: &'static str = "Timeline", "时间轴";

    /// Lane: terms.
    terms: &'static str = "Terms", "任期";

    /// Lane: faults.
    faults: &'static str = "Faults", "故障";

    /// Lane: commits.
    commits: &'static str = "Commits", "提交";

    /// Lane: commands.
    commands: &'static str = "Commands", "命令";

    /// Lane: leases.
    leases: &'static str = "Leases", "租约";

    /// Lane: branches.
    branches: &'static str = "Branches", "分支";

    /// To the mark before and after the playhead.
    ways: fn(Landmark) -> [&'static str; 2] =
        |which| match which {
            Landmark::Commit => ["Previous commit", "Next commit"],
            Landmark::Election => ["Previous election", "Next election"],
            Landmark::Expiry => ["Previous lease expiry", "Next lease expiry"],
            Landmark::Fault => ["Previous fault", "Next fault"],
            Landmark::Command => ["Previous command", "Next command"],
        },
        |which| match which {
            Landmark::Commit => ["上一次提交", "下一次提交"],
            Landmark::Election => ["上一次选举", "下一次选举"],
            Landmark::Expiry => ["上一次租约到期", "下一次租约到期"],
            Landmark::Fault => ["上一个故障", "下一个故障"],
            Landmark::Command => ["上一条命令", "下一条命令"],
        };

    /// Opens the list of branches.
    branch_list: &'static str = "Switch or rename branches", "切换或重命名分支";

    /// Renames a branch.
    rename: fn(&str) -> String = |name| format!("Rename {name}"), |name| format!("重命名 {name}");

    /// The field of a branch's name.
    branch_name: &'static str = "Branch name", "分支名";

    /// The slider.
    playhead: &'static str = "Playhead", "播放头";

    /// The slider's value: moment, end, term, revision.
    value: fn(&str, &str, &str, u64) -> String =
        |at, end, term, revision| format!("{at} s of {end} s, term {term}, revision {revision}"),
        |at, end, term, revision| {
            format!("{end} 秒中的 {at} 秒，任期 {term}，revision {revision}")
        };

    /// The same while time runs: term, revision.
    value_runs: fn(&str, u64) -> String =
        |term, revision| format!("time runs, term {term}, revision {revision}"),
        |term, revision| format!("时间在走，任期 {term}，revision {revision}");

    /// The end of the branch looked at.
    now: &'static str = "now", "现在";

    /// Half the span.
    zoom_in: &'static str = "Zoom in", "放大";

    /// Twice the span.
    zoom_out: &'static str = "Zoom out", "缩小";

    /// Everything.
    fit_all: &'static str = "Fit all", "显示全部";

    /// A member (second) began to lead a term.
    elected: fn(&str, &str) -> String =
        |term, leader| format!("{term}, {leader} elected"),
        |term, leader| format!("{term}，{leader} 当选");

    /// A fault with its end.
    until: fn(&str, Micros) -> String =
        |what, to| format!("{what} until {}", moment(to)),
        |what, to| format!("{what}，至 {}", moment(to));

    /// Several entries, up to an index.
    commits_up_to: fn(u32, &str) -> String =
        |count, last| format!("{count} entries up to {last}"),
        |count, last| format!("{count} 个条目，至 {last}");

    /// A command and so many after it.
    and_more: fn(&str, u32) -> String =
        |line, more| format!("{line} and {more} more"),
        |line, more| format!("{line} 等 {} 条", more + 1);

    /// A lease that lives.
    lease: fn(&str) -> String = |lease| format!("lease {lease}"), |lease| format!("租约 {lease}");

    lease_ran_out: fn(&str, Micros) -> String =
        |lease, at| format!("lease {lease}, ran out at {}", moment(at)),
        |lease, at| format!("租约 {lease}，{} 到期", moment(at));

    /// A lease that was revoked.
    lease_revoked: fn(&str, Micros) -> String =
        |lease, at| format!("lease {lease}, revoked at {}", moment(at)),
        |lease, at| format!("租约 {lease}，{} 撤销", moment(at));

    /// A lease that will run out.
    runs_out: fn(&str, &str) -> String =
        |lease, at| format!("{lease} runs out {at}"),
        |lease, at| format!("{lease} 于 {at} 到期");

    /// A member that will stop waiting for its leader.
    times_out: fn(&str, &str) -> String =
        |member, at| format!("{member} times out {at}"),
        |member, at| format!("{member} 于 {at} 超时");

    /// A branch and where it left its parent.
    branch: fn(&str, &str) -> String =
        |name, from| format!("{name}, from {from}"),
        |name, from| format!("{name}，自 {from}");
}
