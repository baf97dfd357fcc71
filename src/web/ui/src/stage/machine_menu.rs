//! The menu of a member's machine: what is wrong with its clocks and its disk, and what could be.

use yew::prelude::*;

use super::{
    machine::{amiss, said},
    menu::{Item, item, menu, row},
    open::{Act, Menu, Open},
};
use session::{
    commands::{longer, offset, rate},
    view::{Member, Power},
};
use sim::Delay;
use units::Micros;

/// How far a wall clock can be set off, in seconds.
const SKEWS: [i64; 4] = [-2, 0, 2, 3_600];
/// How much faster clocks can run, in parts per hundred.
const DRIFTS: [i32; 4] = [-50, 0, 10, 100];
/// What a disk can take longer, in milliseconds.
const DELAYS: [u64; 4] = [0, 50, 500, 2_000];

/// One of several states, of which one is in force.
fn choice(menu: &Menu<'_>, deed: &'static str, label: String, checked: bool, line: String) -> Html {
    let one = Item {
        deed,
        label,
        checked: Some(checked),
        ..Item::default()
    };
    item(menu, one, Act::Lines(vec![line]))
}

/// The rows of the clocks.
fn clocks(menu: &Menu<'_>, member: &Member) -> Html {
    let (words, name) = (&menu.words.machine, &member.name);
    let skews = SKEWS.map(|seconds| {
        let by = seconds * 1_000_000;
        let label = match by {
            0 => words.right.to_owned(),
            3_600_000_000 => "+1h".to_owned(),
            _ => offset(by),
        };
        let line = format!("sim skew {name} {}", offset(by));
        choice(menu, "skew", label, member.clock_offset == by, line)
    });
    let drifts = DRIFTS.map(|part| {
        let ppm = part * 10_000;
        let label = if ppm == 0 {
            words.right.to_owned()
        } else {
            rate(ppm)
        };
        let line = format!("sim drift {name} {}", rate(ppm));
        choice(menu, "drift", label, member.drift_ppm == ppm, line)
    });
    html! {
        <>
            { row(words.skew, skews.into_iter().collect()) }
            { row(words.drift, drifts.into_iter().collect()) }
            <p class="menu-note">{ words.clocks }</p>
        </>
    }
}

/// The rows of the disk, and what can be done to that of a dead process.
fn disk(menu: &Menu<'_>, member: &Member) -> Html {
    let (words, name) = (&menu.words.machine, &member.name);
    let slow = DELAYS.map(|ms| {
        let delay = Delay {
            base: Micros::from_ms(ms),
            spread: Micros::ZERO,
        };
        let label = if ms == 0 {
            menu.words.stage.none.to_owned()
        } else {
            longer(delay)
        };
        let line = format!("sim disk {name} slow {}", longer(delay));
        choice(menu, "slow", label, member.disk.slow == delay, line)
    });
    let room = [(false, "free", words.has_room), (true, "full", words.full)];
    let room = room.map(|(full, word, label)| {
        let line = format!("sim disk {name} {word}");
        choice(menu, word, label.to_owned(), member.disk.full == full, line)
    });
    let runs = (member.power != Power::Down).then_some(menu.words.stage.is_running);
    let wiped = member.disk.wiped.then_some(words.is_wiped);
    let torn = member.disk.torn.then_some(words.is_torn);
    let damaged = member.disk.damaged.then_some(words.is_damaged);
    let dead = |word: &'static str, label: &str, refused: Option<&'static str>| {
        let one = Item {
            deed: word,
            label: label.to_owned(),
            refused,
            ..Item::default()
        };
        item(
            menu,
            one,
            Act::Lines(vec![format!("sim disk {name} {word}")]),
        )
    };
    html! {
        <>
            { row(words.slow, slow.into_iter().collect()) }
            { row(words.room, room.into_iter().collect()) }
            { dead("tear", words.tear, runs.or(wiped).or(torn)) }
            { dead("damage", words.damage, runs.or(wiped).or(damaged)) }
            { dead("wipe", words.wipe, runs.or(wiped)) }
        </>
    }
}

/// The menu of the machine of the member at place `nth`.
pub fn machine_menu(shown: &Menu<'_>, (nth, member): (usize, &Member)) -> Html {
    let words = &shown.words.machine;
    let name = &member.name;
    let said = said(member, shown.words);
    let heal = Item {
        deed: "heal",
        label: words.heal.to_owned(),
        refused: (!amiss(member)).then_some(shown.words.stage.not_cut),
        ..Item::default()
    };
    let back = Item {
        deed: "back",
        label: (words.back)(name),
        ..Item::default()
    };
    let children = html! {
        <>
            <p class="menu-title"><strong>{ (words.of)(name) }</strong></p>
            <p class="menu-note">
                if said.is_empty() { { words.healthy } } else {
                    { said.join(shown.words.stage.comma) }
                }
            </p>
            <hr />
            { clocks(shown, member) }
            { disk(shown, member) }
            <hr />
            { item(shown, heal, Act::Lines(vec![format!("sim heal {name}")])) }
            { item(shown, back, Act::Open(Open::Member(nth))) }
        </>
    };
    menu(shown, (words.of)(name), children)
}
