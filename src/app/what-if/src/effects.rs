//! Chooses the main effects of a change: lost data first, then a client that fails or ends, then other values, and
//! then other times and other leaders.

use explanation::Quoted;
use session::{Rebase, Session, SkipReason, model::Event};
use units::{Arrange as _, LeaseId};

use crate::{
    Contrast, Difference, Effect, Item, Note, Row, comparison::differences_in, keys::state_of,
};

const EFFECTS_MAX: usize = 2;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Severity {
    LostData,
    FailedClient,
    OtherValue,
    OtherTimeOrLeader,
}

impl Effect {
    pub(crate) const fn severity(&self) -> Severity {
        match self {
            Self::KeysAreLost(..) | Self::OtherLease(.., Some((_, false))) => Severity::LostData,
            Self::Fails(_)
            | Self::Ends(..)
            | Self::CannotRun(_)
            | Self::KeepsRunning(_, false)
            | Self::StillWaits(_) => Severity::FailedClient,
            Self::TurnMoves(..)
            | Self::ExpiryMoves(..)
            | Self::ElectionMoves(..)
            | Self::OtherWinner(..)
            | Self::Elected(..)
            | Self::NotElected(_) => Severity::OtherTimeOrLeader,
            _ => Severity::OtherValue,
        }
    }
}

/// Reports what a command now does differently.
fn command_effect(difference: &Difference) -> Option<Effect> {
    let (old, note) = (difference.old.as_ref()?, &difference.note);
    let Some(new) = &difference.new else {
        let command = old
            .command
            .clone()
            .filter(|_| *note == Some(Note::Skipped(SkipReason::IdWasNotCreated)));
        return command.map(Effect::CannotRun);
    };
    let (command, quoted) = (new.command.clone()?, |line: &String| {
        Quoted::new(line.as_bytes())
    });
    let turns = (old.acquired_at.is_some(), new.acquired_at.is_some());
    Some(match (old.exit, new.exit, &difference.first_lines) {
        (Some(0), Some(1..), _) => Effect::Fails(command),
        (None, Some(code), _) if old.acquired_at.is_some() || difference.is_job || code != 0 => {
            Effect::Ends(command, code != 0)
        }
        (_, None | Some(0), _) if turns == (true, false) && new.lines.is_empty() => {
            Effect::StillWaits(command)
        }
        _ if turns == (false, true) && old.lines.is_empty() => Effect::GetsTurn(command),
        (Some(1..) | None, Some(0), _) => Effect::Succeeds(command),
        (Some(code), None, _) => Effect::KeepsRunning(command, code != 0),
        _ if let Some(Note::Moved(span, is_later)) = *note => {
            Effect::TurnMoves(command, span, is_later)
        }
        (.., (Some(old), Some(new))) => Effect::Prints(
            command,
            Contrast {
                new: quoted(new),
                old: quoted(old),
            },
        ),
        (.., (None, Some(new))) => Effect::AlsoPrints(command, quoted(new)),
        (.., (Some(old), None)) => Effect::NoLongerPrints(command, quoted(old)),
        (Some(_), Some(code), (None, None)) if Some(code) != old.exit => {
            Effect::OtherExit(command, code)
        }
        (.., (None, None)) => return None,
    })
}

fn expiry_effect(rebase: &Rebase, difference: &Difference) -> Option<Effect> {
    let lease_of = |item: &Option<Item>| match item.as_ref()?.event()? {
        Event::LeaseExpired(lease, _) => Some(*lease),
        _ => None,
    };
    match (
        lease_of(&difference.old),
        lease_of(&difference.new),
        difference.moved(),
    ) {
        (_, Some(lease), Some((span, is_later))) => {
            Some(Effect::ExpiryMoves(lease, span, is_later))
        }
        (None, Some(lease), _) => Some(Effect::Expires(lease)),
        // The replay may have revoked the lease, or never have granted it.
        (Some(old), None, _) => {
            let lease = LeaseId(
                rebase
                    .pairing()
                    .counterpart_of_id(old.0.cast_unsigned())?
                    .cast_signed(),
            );
            state_of(rebase.session())?
                .lessor
                .get(lease)
                .map(|_| Effect::DoesNotExpire(lease))
        }
        _ => None,
    }
}

fn election_effect(replay: &Session, difference: &Difference) -> Option<Effect> {
    let winner = |item: &Option<Item>| match item.as_ref()?.event()? {
        Event::Elected(member, ..) => Some(*member),
        _ => None,
    };
    Some(
        match (
            winner(&difference.old),
            winner(&difference.new),
            &difference.note,
        ) {
            (Some(old), Some(new), note) if old != new => {
                Effect::OtherWinner(new, old, *note == Some(Note::Chance))
            }
            (Some(_), Some(new), Some(Note::Moved(span, is_later))) => {
                Effect::ElectionMoves(new, *span, *is_later)
            }
            (None, Some(new), _) => Effect::Elected(new, difference.new.as_ref()?.cause.clone()),
            (Some(_), None, _) if replay.world().leader().is_none() => Effect::NoLeader,
            (Some(old), None, _) => Effect::NotElected(old),
            _ => return None,
        },
    )
}

fn has_quorum(session: &Session) -> bool {
    (0..session.world().nodes().len()).any(|member| session.can_serve_requests(member))
}

pub(crate) fn main_effects(
    (original, rebase): (&Session, &Rebase),
    rows: &[Row],
    key_effect: Option<Effect>,
    has_other_history: bool,
) -> Vec<Effect> {
    let most_serious = |effect_of: &dyn Fn(&Difference) -> Option<Effect>| {
        // An election that is new matters more than one that is gone.
        let rank = |effect: &Effect| (effect.severity(), matches!(effect, Effect::NotElected(_)));
        differences_in(rows).filter_map(effect_of).min_by_key(rank)
    };
    // An edited command or a job is expected to print something else, so that matters only if nothing else does.
    let unexpected = |difference: &Difference| {
        let is_output = |effect: &Effect| {
            matches!(
                effect,
                Effect::Prints(..) | Effect::AlsoPrints(..) | Effect::NoLongerPrints(..)
            )
        };
        command_effect(difference).filter(|effect| {
            !is_output(effect) || !difference.is_job && difference.note != Some(Note::Edited)
        })
    };
    let replay = rebase.session();
    let candidates = [
        most_serious(&unexpected),
        key_effect,
        most_serious(&|difference| expiry_effect(rebase, difference)),
        (has_quorum(original) && !has_quorum(replay))
            .then_some(Effect::LacksQuorum)
            .or_else(|| most_serious(&|difference| election_effect(replay, difference))),
    ];
    let mut effects: Vec<Effect> = candidates.into_iter().flatten().collect();
    effects.arrange_by_key(Effect::severity);
    effects.truncate(EFFECTS_MAX);
    if effects.is_empty() {
        effects.extend(most_serious(&command_effect));
    }
    match effects.len() {
        0 if has_other_history => effects.push(Effect::OnlyHistoryDiffers),
        0 => effects.push(Effect::SameResults),
        1 if !has_other_history => effects.push(Effect::SameKeys),
        _ => {}
    }
    effects
}
