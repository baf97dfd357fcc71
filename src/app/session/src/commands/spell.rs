//! Faults back to the words that do them, so that every story can be typed again.

use raft::Rules;
use sim::{Delay, Fault, Handling, LinkFault, MachineFault, ProcessFault};
use units::Micros;

/// The line that does what the fault does.
pub fn spelled(fault: &Fault, names: &[String]) -> String {
    let name = |place: &usize| {
        let known = names.get(*place).cloned();
        known.unwrap_or_else(|| (place + 1).to_string())
    };
    match fault {
        Fault::Process(member, what) => {
            let (word, flag) = of_process(*what);
            format!("sim {word} {}{flag}", name(member))
        }
        Fault::Machine(member, what) => {
            let member = name(member);
            match what {
                MachineFault::Skew(by) => format!("sim skew {member} {}", offset(*by)),
                MachineFault::Drift(ppm) => format!("sim drift {member} {}", rate(*ppm)),
                MachineFault::SlowDisk(delay) => {
                    format!("sim disk {member} slow {}", longer(*delay))
                }
                MachineFault::FullDisk(true) => format!("sim disk {member} full"),
                MachineFault::FullDisk(false) => format!("sim disk {member} free"),
                MachineFault::TearRecord => format!("sim disk {member} tear"),
                MachineFault::DamageLog => format!("sim disk {member} damage"),
                MachineFault::WipeDisk => format!("sim disk {member} wipe"),
                MachineFault::Heal => format!("sim heal {member}"),
            }
        }
        Fault::Link { from, to, what } => {
            let (word, much) = match what {
                LinkFault::Cut => ("cut", String::new()),
                LinkFault::Heal => ("heal", String::new()),
                LinkFault::Loss(ppm) => ("loss", percent(*ppm)),
                LinkFault::Delay(delay) => ("delay", longer(*delay)),
                LinkFault::Duplication(ppm) => ("duplicate", percent(*ppm)),
                LinkFault::Reordering(ppm) => ("reorder", percent(*ppm)),
            };
            let line = format!("sim {word} {} > {} {much}", name(from), name(to));
            line.trim_end().to_owned()
        }
        Fault::Start { name, peer, client } => {
            let words = ["sim start", name, peer, client];
            let words = words.into_iter().filter(|word| !word.is_empty());
            words.collect::<Vec<_>>().join(" ")
        }
        Fault::Isolate(member) => format!("sim isolate {}", name(member)),
        Fault::HealAll => "sim heal".to_owned(),
        Fault::Partition(groups) => {
            let group = |group: &Vec<usize>| group.iter().map(name).collect::<Vec<_>>().join(" ");
            let groups: Vec<String> = groups.iter().map(group).collect();
            format!("sim partition {}", groups.join(" / "))
        }
        Fault::Message { id, act } => match act {
            Handling::Drop => format!("sim drop m{id}"),
            Handling::Delay(later) => format!("sim delay m{id} {}", span(*later)),
            Handling::Duplicate => format!("sim duplicate m{id}"),
            Handling::Deliver => format!("sim deliver m{id}"),
            Handling::Hold => format!("sim hold m{id}"),
            Handling::Release => format!("sim release m{id}"),
        },
        Fault::Rule { rule, on } => {
            let name = Rules::ALL.get(*rule).map_or("?", |(name, _)| name);
            format!("sim rule {name} {}", if *on { "on" } else { "off" })
        }
    }
}

/// The word for what happens to a process, and what stands behind the member.
const fn of_process(what: ProcessFault) -> (&'static str, &'static str) {
    match what {
        ProcessFault::Kill => ("kill", ""),
        ProcessFault::Stop => ("stop", ""),
        ProcessFault::StopAndStart => ("stop", " --restart"),
        ProcessFault::LoseTail => ("kill", " --power"),
        ProcessFault::Restart => ("restart", ""),
        ProcessFault::ForceNewCluster => ("restart", " --force-new-cluster"),
        ProcessFault::Freeze => ("freeze", ""),
        ProcessFault::Thaw => ("thaw", ""),
        ProcessFault::TimeoutNow => ("timeout", ""),
    }
}

/// A span as `2s`, `200ms` or `1500us`.
pub fn span(span: Micros) -> String {
    if span > Micros::ZERO && span.0.is_multiple_of(1_000_000) {
        format!("{}s", span.as_secs())
    } else if span.0.is_multiple_of(1_000) {
        format!("{}ms", span.as_ms())
    } else {
        format!("{}us", span.0)
    }
}

/// A moment in seconds with thousandths: `27.218`.
pub fn moment(at: Micros) -> String {
    format!("{}.{:03}", at.as_secs(), at.as_ms() % 1_000)
}

/// How far a clock is off: `+2s`, `-500ms`, or `0ms`.
pub fn offset(by: i64) -> String {
    format!("{}{}", sign(by), span(Micros(by.unsigned_abs())))
}

/// How much faster a clock runs: `+10%`, `-0.02%`, or `0%`.
pub fn rate(ppm: i32) -> String {
    format!("{}{}", sign(i64::from(ppm)), percent(ppm.unsigned_abs()))
}

const fn sign(number: i64) -> &'static str {
    match number {
        0 => "",
        1.. => "+",
        _ => "-",
    }
}

/// What a link takes longer: `200ms` or `200ms +50ms`.
pub fn longer(delay: Delay) -> String {
    let base = span(delay.base);
    if delay.spread == Micros::ZERO {
        base
    } else {
        format!("{base} +{}", span(delay.spread))
    }
}

/// Parts per million as `20%` or `0.05%`.
pub fn percent(ppm: u32) -> String {
    let (whole, rest) = (ppm / 10_000, ppm % 10_000);
    if rest == 0 {
        return format!("{whole}%");
    }
    let text = format!("{whole}.{rest:04}");
    format!("{}%", text.trim_end_matches('0'))
}
