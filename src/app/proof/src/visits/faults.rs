//! A fault of each kind that there is.

use super::place;
use raft::Rules;
use session::{Session, words};
use sim::{
    DELAY_MAX, DRIFT_RANGE, Delay, Fault, Handling, LinkFault, MachineFault, ProcessFault, SKEW_MAX,
};
use units::{Micros, Rng};

words! {
    /// The kinds of faults; a new one asks for its drawing.
    FaultKind {
        Kill "kill",
        Stop "stop",
        StopAndStart "stop --restart",
        LoseTail "kill --power",
        Restart "restart",
        ForceNewCluster "restart --force-new-cluster",
        Freeze "freeze",
        Thaw "thaw",
        TimeoutNow "timeout",
        Skew "skew",
        Drift "drift",
        SlowDisk "disk slow",
        FullDisk "disk full",
        TearRecord "disk tear",
        WipeDisk "disk wipe",
        DamageLog "disk damage",
        HealMachine "heal of a member",
        Cut "cut",
        HealLink "heal of a link",
        Loss "loss",
        DelayLink "delay",
        Duplication "duplicate",
        Reordering "reorder",
        Start "start",
        Isolate "isolate",
        Partition "partition",
        HealAll "heal",
        Drop "drop",
        DelayMessage "delay of a message",
        Duplicate "duplicate of a message",
        Deliver "deliver",
        Hold "hold",
        Release "release",
        Rule "rule",
    }
}

impl FaultKind {
    pub fn of(fault: &Fault) -> Self {
        match fault {
            Fault::Process(_, what) => match what {
                ProcessFault::Kill => Self::Kill,
                ProcessFault::Stop => Self::Stop,
                ProcessFault::StopAndStart => Self::StopAndStart,
                ProcessFault::LoseTail => Self::LoseTail,
                ProcessFault::Restart => Self::Restart,
                ProcessFault::ForceNewCluster => Self::ForceNewCluster,
                ProcessFault::Freeze => Self::Freeze,
                ProcessFault::Thaw => Self::Thaw,
                ProcessFault::TimeoutNow => Self::TimeoutNow,
            },
            Fault::Machine(_, what) => match what {
                MachineFault::Skew(_) => Self::Skew,
                MachineFault::Drift(_) => Self::Drift,
                MachineFault::SlowDisk(_) => Self::SlowDisk,
                MachineFault::FullDisk(_) => Self::FullDisk,
                MachineFault::TearRecord => Self::TearRecord,
                MachineFault::DamageLog => Self::DamageLog,
                MachineFault::WipeDisk => Self::WipeDisk,
                MachineFault::Heal => Self::HealMachine,
            },
            Fault::Link { what, .. } => match what {
                LinkFault::Cut => Self::Cut,
                LinkFault::Heal => Self::HealLink,
                LinkFault::Loss(_) => Self::Loss,
                LinkFault::Delay(_) => Self::DelayLink,
                LinkFault::Duplication(_) => Self::Duplication,
                LinkFault::Reordering(_) => Self::Reordering,
            },
            Fault::Start { .. } => Self::Start,
            Fault::Isolate(_) => Self::Isolate,
            Fault::Partition(_) => Self::Partition,
            Fault::HealAll => Self::HealAll,
            Fault::Message { act, .. } => match act {
                Handling::Drop => Self::Drop,
                Handling::Delay(_) => Self::DelayMessage,
                Handling::Duplicate => Self::Duplicate,
                Handling::Deliver => Self::Deliver,
                Handling::Hold => Self::Hold,
                Handling::Release => Self::Release,
            },
            Fault::Rule { .. } => Self::Rule,
        }
    }
}

/// A fault of a kind, within what a person can ask for.
pub(super) fn fault(kind: FaultKind, session: &Session, rng: &mut Rng) -> Fault {
    let members = session.world().nodes().len();
    let (at, to) = (place(rng, members), place(rng, members));
    let process = |what| Fault::Process(at, what);
    let machine = |what| Fault::Machine(at, what);
    let link = |what| Fault::Link { from: at, to, what };
    let message = |rng: &mut Rng, act| {
        let packets = session.world().packets();
        let id = packets.get(place(rng, packets.len().max(1)));
        let id = id.map_or(1, |id| id.id);
        Fault::Message { id, act }
    };
    match kind {
        FaultKind::Kill => process(ProcessFault::Kill),
        FaultKind::Stop => process(ProcessFault::Stop),
        FaultKind::StopAndStart => process(ProcessFault::StopAndStart),
        FaultKind::LoseTail => process(ProcessFault::LoseTail),
        FaultKind::Restart => process(ProcessFault::Restart),
        FaultKind::ForceNewCluster => process(ProcessFault::ForceNewCluster),
        FaultKind::Freeze => process(ProcessFault::Freeze),
        FaultKind::Thaw => process(ProcessFault::Thaw),
        FaultKind::TimeoutNow => process(ProcessFault::TimeoutNow),
        FaultKind::Skew => {
            let by = span(rng, Micros(SKEW_MAX.unsigned_abs()));
            let by = by.0.cast_signed();
            let by = if rng.chance(500_000) { by } else { -by };
            machine(MachineFault::Skew(by))
        }
        FaultKind::Drift => {
            let (least, most) = (*DRIFT_RANGE.start(), *DRIFT_RANGE.end());
            let range = u64::from(most.abs_diff(least)) + 1;
            let above = i32::try_from(rng.below(range)).expect("within the range");
            machine(MachineFault::Drift(least + above))
        }
        FaultKind::SlowDisk => machine(MachineFault::SlowDisk(delay(rng))),
        FaultKind::FullDisk => machine(MachineFault::FullDisk(rng.chance(500_000))),
        FaultKind::TearRecord => machine(MachineFault::TearRecord),
        FaultKind::DamageLog => machine(MachineFault::DamageLog),
        FaultKind::WipeDisk => machine(MachineFault::WipeDisk),
        FaultKind::HealMachine => machine(MachineFault::Heal),
        FaultKind::Cut => link(LinkFault::Cut),
        FaultKind::HealLink => link(LinkFault::Heal),
        FaultKind::Loss => link(LinkFault::Loss(ppm(rng))),
        FaultKind::DelayLink => link(LinkFault::Delay(delay(rng))),
        FaultKind::Duplication => link(LinkFault::Duplication(ppm(rng))),
        FaultKind::Reordering => link(LinkFault::Reordering(ppm(rng))),
        FaultKind::Start => start(rng),
        FaultKind::Isolate => Fault::Isolate(at),
        FaultKind::Partition => {
            let groups = [vec![vec![at]], vec![vec![], vec![at]], vec![vec![]]];
            Fault::Partition(groups[place(rng, 3)].clone())
        }
        FaultKind::HealAll => Fault::HealAll,
        FaultKind::Drop => message(rng, Handling::Drop),
        FaultKind::DelayMessage => {
            let later = span(rng, DELAY_MAX);
            message(rng, Handling::Delay(later))
        }
        FaultKind::Duplicate => message(rng, Handling::Duplicate),
        FaultKind::Deliver => message(rng, Handling::Deliver),
        FaultKind::Hold => message(rng, Handling::Hold),
        FaultKind::Release => message(rng, Handling::Release),
        FaultKind::Rule => Fault::Rule {
            rule: place(rng, Rules::ALL.len()),
            on: rng.chance(700_000),
        },
    }
}

/// What brings a broken cluster back, sooner or later.
pub(super) fn repair(session: &Session, rng: &mut Rng) -> Fault {
    let all = [FaultKind::Restart, FaultKind::Thaw, FaultKind::HealAll];
    fault(all[place(rng, all.len())], session, rng)
}

fn start(rng: &mut Rng) -> Fault {
    let urls = ["", "http://127.0.0.1:42380", "http://127.0.0.1:42379"];
    let known = place(rng, urls.len());
    Fault::Start {
        name: ["infra4", "four"][place(rng, 2)].to_owned(),
        peer: urls[known.min(1)].to_owned(),
        client: urls[if known == 2 { 2 } else { 0 }].to_owned(),
    }
}

fn ppm(rng: &mut Rng) -> u32 {
    let most = [1_000_000, 300_000][place(rng, 2)];
    u32::try_from(rng.below(most + 1)).expect("a million at most")
}

fn delay(rng: &mut Rng) -> Delay {
    let spread = if rng.chance(500_000) {
        span(rng, DELAY_MAX)
    } else {
        Micros::ZERO
    };
    let base = span(rng, DELAY_MAX);
    Delay { base, spread }
}

/// Mostly short, of any unit, and sometimes nothing or all that there is.
fn span(rng: &mut Rng, most: Micros) -> Micros {
    match rng.below(60) {
        0..=4 => Micros::ZERO,
        5 => most,
        6..=25 => Micros::from_ms(rng.below(200)),
        _ => Micros(rng.below(90_000)),
    }
}
