//! What was broken from when to when: each fault with its repair.

#![warn(clippy::wildcard_enum_match_arm)]

use super::timeline::newest;
use crate::program_fault::ProgramFault;
use crate::{
    time::Chronicle,
    view::{FaultSpan, Happening},
};
use sim::{Delay, LinkFault, MachineFault};

/// Each fault with its repair. What heals a link heals every fault that cut it, whole or in part.
pub(super) fn faults(chronicle: &Chronicle) -> Vec<FaultSpan> {
    let mut spans: Vec<FaultSpan> = Vec::new();
    for broken in &chronicle.faults {
        let now = broken.at.stamp.time;
        let repairs = |span: &&mut FaultSpan| span.to.is_none() && ends(&span.what, &broken.what);
        spans
            .iter_mut()
            .filter(repairs)
            .for_each(|span| span.to = Some(now));
        if !is_repair(&broken.what) {
            spans.push(FaultSpan {
                what: broken.what.as_ref().clone(),
                from: now,
                to: is_moment(&broken.what).then_some(now),
            });
        }
    }
    newest(spans)
}

/// Whether it takes something back and breaks nothing.
fn is_repair(what: &Happening) -> bool {
    match what {
        Happening::Started(_)
        | Happening::Forced(_)
        | Happening::Booted(_)
        | Happening::ManifestShadowed { .. }
        | Happening::FlagsIgnored { .. }
        | Happening::Removed(_)
        | Happening::Resumed(_)
        | Happening::LinksHealed
        | Happening::EverythingHealed
        | Happening::Rule { on: true, .. } => true,
        Happening::Link { what, .. } => match what {
            LinkFault::Heal
            | LinkFault::Loss(0)
            | LinkFault::Duplication(0)
            | LinkFault::Reordering(0) => true,
            LinkFault::Delay(delay) => *delay == Delay::default(),
            LinkFault::Cut
            | LinkFault::Loss(_)
            | LinkFault::Duplication(_)
            | LinkFault::Reordering(_) => false,
        },
        Happening::Machine(_, what) => match what {
            MachineFault::Heal
            | MachineFault::Skew(0)
            | MachineFault::Drift(0)
            | MachineFault::FullDisk(false) => true,
            MachineFault::SlowDisk(delay) => *delay == Delay::default(),
            MachineFault::Skew(_)
            | MachineFault::Drift(_)
            | MachineFault::FullDisk(true)
            | MachineFault::TearRecord
            | MachineFault::DamageLog
            | MachineFault::WipeDisk => false,
        },
        Happening::Program(_, what) => {
            matches!(what, ProgramFault::Thaw | ProgramFault::Heal)
        }
        Happening::Killed(_)
        | Happening::Stopped(_)
        | Happening::Restarted(_)
        | Happening::PowerLost(_)
        | Happening::Exited { .. }
        | Happening::Frozen(_)
        | Happening::Isolated(_)
        | Happening::Partitioned(_)
        | Happening::TimedOut(_)
        | Happening::Message { .. }
        | Happening::Rule { on: false, .. } => false,
    }
}

/// Whether there is nothing to repair.
const fn is_moment(what: &Happening) -> bool {
    matches!(
        what,
        Happening::Message { .. }
            | Happening::TimedOut(_)
            | Happening::Restarted(_)
            | Happening::Program(_, ProgramFault::Kill)
    )
}

/// The member whose process it ended.
fn down(what: &Happening) -> Option<&String> {
    if let Happening::Killed(one)
    | Happening::Stopped(one)
    | Happening::PowerLost(one)
    | Happening::Exited { member: one, .. } = what
    {
        return Some(one);
    }
    None
}

/// Whether `later` ends what `what` broke: each thing that can break names what ends it.
fn ends(what: &Happening, later: &Happening) -> bool {
    match what {
        Happening::Killed(one) | Happening::Stopped(one) | Happening::PowerLost(one) => {
            is_started(one, later)
        }
        Happening::Exited { member, .. } => {
            let again = matches!(later, Happening::Exited { member: other, .. } if other == member);
            again || is_started(member, later)
        }
        Happening::Frozen(one) => {
            let resumed = matches!(later, Happening::Resumed(other) if other == one);
            resumed || down(later) == Some(one) || is_started(one, later)
        }
        Happening::Program(name, ProgramFault::Freeze) => {
            let again =
                |what: &ProgramFault| [ProgramFault::Thaw, ProgramFault::Kill].contains(what);
            matches!(later, Happening::Program(other, what) if other == name && again(what))
        }
        Happening::Program(name, ProgramFault::Cut) => {
            let again =
                |what: &ProgramFault| [ProgramFault::Heal, ProgramFault::Kill].contains(what);
            let own =
                matches!(later, Happening::Program(other, what) if other == name && again(what));
            own || matches!(later, Happening::EverythingHealed | Happening::LinksHealed)
        }
        Happening::Machine(member, what) => of_machine((member, *what), later),
        Happening::Isolated(_) | Happening::Partitioned(_) => {
            heals_links(later) || matches!(later, Happening::Partitioned(_))
        }
        Happening::Link {
            from,
            to,
            both,
            what,
        } => of_link((from, to, *both), *what, later),
        Happening::Rule { name, on: false } => {
            matches!(later, Happening::Rule { name: other, on: true } if other == name)
        }
        Happening::Started(_)
        | Happening::Forced(_)
        | Happening::Booted(_)
        | Happening::ManifestShadowed { .. }
        | Happening::FlagsIgnored { .. }
        | Happening::Removed(_)
        | Happening::Resumed(_)
        | Happening::LinksHealed
        | Happening::EverythingHealed
        | Happening::TimedOut(_)
        | Happening::Restarted(_)
        | Happening::Message { .. }
        | Happening::Program(..)
        | Happening::Rule { on: true, .. } => false,
    }
}

/// Whether its process runs again, or nobody waits for it any more.
fn is_started(one: &String, later: &Happening) -> bool {
    let own = |other: &String| other == one;
    matches!(later, Happening::Started(other) | Happening::Forced(other) if own(other))
        || matches!(later, Happening::Removed(other) if own(other))
        || matches!(later, Happening::Booted(_))
}

const fn heals_links(later: &Happening) -> bool {
    matches!(later, Happening::LinksHealed | Happening::EverythingHealed)
}

fn of_machine((member, what): (&String, MachineFault), later: &Happening) -> bool {
    let Happening::Machine(other, now) = later else {
        // What is torn is cut off, and what is wiped is formatted, at the next start.
        let started = matches!(later, Happening::Started(other) if other == member);
        let healed = matches!(later, Happening::EverythingHealed);
        return if is_lasting(what) { healed } else { started };
    };
    let ended = match what {
        MachineFault::Skew(_) => matches!(now, MachineFault::Skew(_) | MachineFault::Heal),
        MachineFault::Drift(_) => matches!(now, MachineFault::Drift(_) | MachineFault::Heal),
        MachineFault::SlowDisk(_) => matches!(now, MachineFault::SlowDisk(_) | MachineFault::Heal),
        MachineFault::FullDisk(_) => {
            matches!(now, MachineFault::FullDisk(false) | MachineFault::Heal)
        }
        MachineFault::TearRecord | MachineFault::DamageLog => *now == MachineFault::WipeDisk,
        MachineFault::WipeDisk | MachineFault::Heal => false,
    };
    ended && other == member
}

/// Whether it stays until it is healed.
const fn is_lasting(what: MachineFault) -> bool {
    match what {
        MachineFault::Skew(_)
        | MachineFault::Drift(_)
        | MachineFault::SlowDisk(_)
        | MachineFault::FullDisk(_) => true,
        MachineFault::TearRecord
        | MachineFault::DamageLog
        | MachineFault::WipeDisk
        | MachineFault::Heal => false,
    }
}

type Ends<'a> = (&'a String, &'a String, bool);

fn of_link((from, to, both): Ends<'_>, what: LinkFault, later: &Happening) -> bool {
    let Happening::Link {
        from: start,
        to: end,
        both: back,
        what: now,
    } = later
    else {
        let cut = what == LinkFault::Cut && matches!(later, Happening::Partitioned(_));
        return cut || heals_links(later);
    };
    let (same, turned) = ((from, to) == (start, end), (from, to) == (end, start));
    if *now == LinkFault::Heal {
        return same || (*back && turned);
    }
    // The same set anew on the same way.
    let again =
        what != LinkFault::Cut && std::mem::discriminant(&what) == std::mem::discriminant(now);
    again && ((same && (*back || !both)) || (*back && !both && turned))
}
