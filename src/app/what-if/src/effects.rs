//! Chooses the main effects of a change: a different reply first, then different keys, then different times.

use explanation::quote;
use session::{SkipReason, play::narration::Event};

use crate::{Difference, Effect, Item, Note, Row, Title};

const EFFECTS_MAX: usize = 2;

/// The number of characters of a command that a sentence quotes.
const COMMAND_CHARS_MAX: usize = 48;

/// The longest common start that is quoted whole, and how much of a longer one is kept.
const COMMON_CHARS_MAX: usize = 28;
const CONTEXT_CHARS: usize = 12;

fn short_name(command: &str) -> String {
    let line = command
        .lines()
        .next()
        .unwrap_or_default()
        .trim_start_matches("etcdctl ");
    let mut name: String = line.chars().take(COMMAND_CHARS_MAX).collect();
    name.extend(line.chars().nth(COMMAND_CHARS_MAX).map(|_| '…'));
    quote(name.as_bytes())
}

/// Quotes two texts. A long common start is left out, because it would hide their difference.
pub(crate) fn quote_difference(one: &[u8], other: &[u8]) -> (String, String) {
    let (one, other) = (String::from_utf8_lossy(one), String::from_utf8_lossy(other));
    let common = one
        .chars()
        .zip(other.chars())
        .take_while(|(one, other)| one == other)
        .count();
    let skipped = if common > COMMON_CHARS_MAX {
        common - CONTEXT_CHARS
    } else {
        0
    };
    let quoted = |text: &str| match text {
        "" => "\"\"".to_owned(),
        _ => quote(
            (skipped > 0)
                .then_some('…')
                .into_iter()
                .chain(text.chars().skip(skipped))
                .collect::<String>()
                .as_bytes(),
        ),
    };
    (quoted(&one), quoted(&other))
}

/// Reports a client that gets its lock, or wins its election, at another time or not at all.
fn queue_effect(difference: &Difference) -> Option<Effect> {
    let (old, new) = difference.old.as_ref().zip(difference.new.as_ref())?;
    let Title::Command(command) = &new.title else {
        return None;
    };
    match (old.acquired_at, new.acquired_at, &difference.note) {
        (.., Some(Note::Moved(span, is_later))) => {
            Some(Effect::TurnMoves(short_name(command), *span, *is_later))
        }
        (Some(_), None, _) if new.lines.is_empty() => Some(Effect::StillWaits(short_name(command))),
        (None, Some(_), _) if old.lines.is_empty() => Some(Effect::GetsTurn(short_name(command))),
        _ => None,
    }
}

fn reply_effect(difference: &Difference) -> Option<Effect> {
    let (Some(old), Some(new), true) = (
        &difference.old,
        &difference.new,
        difference.has_other_output,
    ) else {
        return None;
    };
    let Title::Command(command) = &new.title else {
        return None;
    };
    let (command, quoted) = (short_name(command), |line: &String| quote(line.as_bytes()));
    Some(match (old.exit, new.exit, &difference.first_lines) {
        (Some(0), Some(1..), _) => Effect::Fails(command),
        (Some(1..), Some(0), _) => Effect::Succeeds(command),
        (Some(_), None, _) => Effect::KeepsRunning(command),
        (.., (Some(old), Some(new))) => {
            let (new, old) = quote_difference(new.as_bytes(), old.as_bytes());
            Effect::Prints(command, new, old)
        }
        (.., (None, Some(new))) => Effect::AlsoPrints(command, quoted(new)),
        (.., (Some(old), None)) => Effect::NoLongerPrints(command, quoted(old)),
        (.., (None, None)) => return None,
    })
}

fn skip_effect(difference: &Difference) -> Option<Effect> {
    match (&difference.old.as_ref()?.title, &difference.note) {
        (Title::Command(command), Some(Note::Skipped(SkipReason::IdWasNotCreated))) => {
            Some(Effect::CannotRun(short_name(command)))
        }
        _ => None,
    }
}

fn expired_lease(item: Option<&Item>) -> Option<String> {
    match item?.event()? {
        Event::LeaseExpired(letter, _) | Event::EmptyLeaseExpired(letter) => Some(letter.clone()),
        _ => None,
    }
}

fn expiry_effect(difference: &Difference) -> Option<Effect> {
    match (
        expired_lease(difference.old.as_ref()),
        expired_lease(difference.new.as_ref()),
        &difference.note,
    ) {
        (_, Some(letter), Some(Note::Moved(span, is_later))) => {
            Some(Effect::ExpiryMoves(letter, *span, *is_later))
        }
        (None, Some(letter), _) => Some(Effect::Expires(letter)),
        (Some(letter), None, _) => Some(Effect::DoesNotExpire(letter)),
        _ => None,
    }
}

fn election_effect(difference: &Difference) -> Option<Effect> {
    let winner = |item: &Option<Item>| match item.as_ref()?.event()? {
        Event::Elected(member, ..) => Some(member.clone()),
        _ => None,
    };
    Some(match (winner(&difference.old), winner(&difference.new)) {
        (Some(old), Some(new)) if old == new => match difference.note {
            Some(Note::Moved(span, is_later)) => Effect::ElectionMoves(new, span, is_later),
            _ => return None,
        },
        (Some(old), Some(new)) => {
            Effect::OtherWinner(new, old, difference.note == Some(Note::Chance))
        }
        (None, Some(new)) => Effect::Elected(new),
        (old, None) => Effect::NotElected(old?),
    })
}

pub(crate) fn main_effects(
    rows: &[Row],
    key_effect: Option<Effect>,
    has_other_history: bool,
) -> Vec<Effect> {
    let differences = || {
        rows.iter().filter_map(|row| match row {
            Row::Changed(difference) => Some(difference.as_ref()),
            Row::Unchanged(_) => None,
        })
    };
    // An edited command is expected to print something else, so that matters only if nothing else does.
    let is_expected = |difference: &&Difference| {
        let exit = |item: &Option<Item>| item.as_ref().and_then(|item| item.exit);
        difference.is_job
            || difference.note == Some(Note::Edited)
                && exit(&difference.old) == exit(&difference.new)
    };
    let ranked = [
        differences().find_map(queue_effect),
        differences()
            .filter(|difference| !is_expected(difference) && queue_effect(difference).is_none())
            .find_map(|difference| reply_effect(difference).or_else(|| skip_effect(difference))),
        key_effect,
        differences().find_map(expiry_effect),
        differences().find_map(election_effect),
    ];
    let mut effects: Vec<Effect> = ranked.into_iter().flatten().take(EFFECTS_MAX).collect();
    if effects.is_empty() {
        effects.extend(differences().find_map(reply_effect));
    }
    match effects.len() {
        0 if has_other_history => effects.push(Effect::OnlyHistoryDiffers),
        0 => effects.push(Effect::SameResults),
        1 if !has_other_history => effects.push(Effect::SameKeys),
        _ => {}
    }
    effects
}
