//! The lanes of an explanation: who has one, and the state that each shows in a row.

use yew::prelude::*;

use crate::i18n::{TerminalStrings as _, explanations::StepMark};
use explanation::{Explanation, Lane, MemberState, Row};
use raft::Role;
use sim::Power;
use ui_base::i18n::Strings;
use units::{Names, Say as _};

pub(super) struct Lanes<'a> {
    /// From left to right.
    all: Vec<Lane>,
    /// The clients that only receive events.
    watches: Vec<Lane>,
    names: &'a Names,
    words: &'static Strings,
}

/// Returns the value of `data-state`, which selects the look of a lane's line.
fn state_name(state: &MemberState) -> &'static str {
    match (state.power, state.role) {
        (Power::Frozen, _) => "frozen",
        (_, None) => "down",
        (_, Some(Role::Leader)) => "leader",
        (_, Some(Role::Candidate | Role::PreCandidate)) => "candidate",
        (_, Some(Role::Follower)) => "follower",
    }
}

impl<'a> Lanes<'a> {
    /// Every voter has a lane, because even an idle one counts toward a majority.
    pub(super) fn new(explanation: &'a Explanation, words: &'static Strings) -> Self {
        let rows = &explanation.rows;
        let mut involved = Vec::new();
        for row in rows {
            for lane in row
                .actors
                .iter()
                .copied()
                .chain(row.arrows.iter().flat_map(|arrow| [arrow.from, arrow.to]))
            {
                if !involved.contains(&lane) {
                    involved.push(lane);
                }
            }
        }
        let is_voter = |member: usize| {
            rows.iter()
                .any(|row| row.members.get(member).is_some_and(|state| state.is_voter))
        };
        let members = (0..explanation.names.members.len())
            .filter(|member| is_voter(*member) || involved.contains(&Lane::Member(*member)));
        let clients = involved
            .iter()
            .copied()
            .filter(|lane| matches!(lane, Lane::Client(_)));
        let (mut all, watches): (Vec<_>, Vec<_>) =
            clients.partition(|lane| rows.iter().any(|row| row.actors.contains(lane)));
        all.extend(members.map(Lane::Member).chain(watches.iter().copied()));
        Self {
            all,
            watches,
            names: &explanation.names,
            words,
        }
    }

    pub(super) const fn len(&self) -> usize {
        self.all.len()
    }

    pub(super) fn position(&self, lane: Lane) -> usize {
        self.all
            .iter()
            .position(|known| *known == lane)
            .unwrap_or_default()
    }

    pub(super) fn name(&self, lane: Lane) -> &str {
        match lane {
            Lane::Member(member) => self.names.member(member).unwrap_or_default(),
            Lane::Client(_) if self.watches.contains(&lane) => self.words.explanations().watch,
            Lane::Client(_) => self.words.explanations().client,
        }
    }

    pub(super) fn render_names(&self) -> Html {
        html! { <div class="sequence__cells">{ for self.all.iter().map(|lane| html! { <span><b>{ self.name(*lane) }</b></span> }) }</div> }
    }

    pub(super) fn render_lines(&self, states: &[MemberState]) -> Html {
        let line = |lane: &Lane| {
            let state = match lane {
                Lane::Member(member) => states.get(*member).map_or("absent", state_name),
                Lane::Client(_) => "client",
            };
            html! { <span><i data-state={state} /></span> }
        };
        html! { <div class="sequence__lines">{ for self.all.iter().map(line) }</div> }
    }

    const fn role_name(&self, role: Role) -> &'static str {
        let labels = &self.words.labels;
        match role {
            Role::Leader => labels.leader,
            Role::Candidate => labels.candidate,
            Role::PreCandidate => labels.pre_vote,
            Role::Follower => labels.follower,
        }
    }

    /// Returns what is new about a member in `states`, each with its value of `data-state`.
    fn changes(
        &self,
        member: usize,
        earlier: &[MemberState],
        states: &[MemberState],
    ) -> Vec<(&'static str, String)> {
        let (Some(state), old, strings) = (
            states.get(member),
            earlier.get(member),
            self.words.explanations(),
        ) else {
            return Vec::new();
        };
        let mut changes = Vec::new();
        let standing = |state: &MemberState| (state.power, state.role, state.term, state.is_voter);
        if old.map(standing) != Some(standing(state)) {
            let text = match (state.power, state.role) {
                (Power::Frozen, _) => self.words.labels.frozen.to_owned(),
                (_, None) => self.words.labels.down.to_owned(),
                (_, Some(role)) => {
                    let role = if state.is_voter || role == Role::Leader {
                        self.role_name(role)
                    } else {
                        strings.non_voter
                    };
                    format!("{role}\n{}", (strings.term)(state.term.0))
                }
            };
            changes.push((state_name(state), text));
        }
        if let Some(cut) = self
            .describe_cut(member, states)
            .filter(|cut| Some(cut) != self.describe_cut(member, earlier).as_ref())
        {
            changes.push(("cut", cut));
        } else if state.cut_links.is_empty() && self.describe_cut(member, earlier).is_some() {
            changes.push(("follower", strings.reconnected.to_owned()));
        }
        changes
    }

    /// A link to a member that is cut off from all others is named only on that member's lane.
    fn describe_cut(&self, member: usize, states: &[MemberState]) -> Option<String> {
        let others = |member: usize| {
            (0..states.len()).filter(move |other| *other != member && states[*other].is_voter)
        };
        let is_cut_off =
            |member: usize| others(member).all(|other| states[member].is_cut_from(other));
        let state = states
            .get(member)
            .filter(|state| !state.cut_links.is_empty())?;
        let is_one_way = |other: usize| {
            state.outgoing_cuts.contains(other) != states[other].outgoing_cuts.contains(member)
        };
        if others(member).any(is_one_way) {
            return Some(self.words.explanations().cut_one_way.to_owned());
        }
        if is_cut_off(member) {
            return Some(self.words.explanations().cut_off.to_owned());
        }
        let cut = others(member).filter(|other| state.is_cut_from(*other) && !is_cut_off(*other));
        let names: Vec<&str> = cut.map(|other| self.name(Lane::Member(other))).collect();
        (!names.is_empty()).then(|| (self.words.explanations().cut_from)(&names.join(", ")))
    }

    /// Renders each lane's changes since the states `earlier`, and the step's mark.
    pub(super) fn render_tags(
        &self,
        earlier: &[MemberState],
        row: &Row,
        shows_protocol: bool,
    ) -> Html {
        let mark = StepMark(&row.step, shows_protocol).say(self.words.language.speech());
        let cell = |lane: &Lane| {
            let mut tags = match lane {
                Lane::Member(member) => self.changes(*member, earlier, &row.members),
                Lane::Client(_) => Vec::new(),
            };
            if row.actors.contains(lane) && !mark.is_empty() {
                tags.push(("mark", mark.clone()));
            }
            html! { <span>{ for tags.into_iter().map(|(state, text)| html! { <small data-state={state}>{ text }</small> }) }</span> }
        };
        html! { <div class="sequence__cells">{ for self.all.iter().map(cell) }</div> }
    }

    /// Says for screen readers what [`Self::render_tags`] shows about the members.
    pub(super) fn describe_changes(
        &self,
        earlier: &[MemberState],
        states: &[MemberState],
    ) -> String {
        let mut text = String::new();
        for lane in &self.all {
            let Lane::Member(member) = *lane else {
                continue;
            };
            for (_, change) in self.changes(member, earlier, states) {
                text += &format!(" {}: {change}.", self.name(*lane));
            }
        }
        text
    }
}
