//! What happens, told once whatever panel is open: who leads, who is down, which lease ended, where
//! a move in time led, that time stands.

use yew::prelude::*;

use super::{Cause, say};
use crate::{
    banner, browser,
    figures::moment,
    host::{Host, Session, use_part},
    i18n::{Words, voice::Now},
    leases, log, why,
};
use session::{
    PaneData,
    view::{Election, Event, Health},
};
use units::{Micros, Term};

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub host: Host,
    pub words: &'static Words,
}

/// What was so when it was looked at last.
#[derive(Clone, Debug, Default, PartialEq)]
struct Seen {
    /// The visit, and how often somebody moved in its time.
    trips: (u32, u32),
    branch: String,
    past: bool,
    /// Whether time flows by itself.
    playing: bool,
    /// Whether it waits for the next line of a lesson.
    rests: bool,
    at: Micros,
    term: Term,
    health: Health,
}

impl Seen {
    fn of(host: &Host) -> Self {
        let mut health = host.read(Session::health).meaning();
        if let Election::Asks(_) = health.election {
            // The answer comes within a breath.
            health.election = Election::Coming;
        }
        Self {
            trips: (host.visit(), host.trips()),
            branch: host.read(|session| session.branch().to_owned()),
            past: host.read(Session::past),
            playing: host.clock().playing,
            rests: host.clock().rests,
            at: host.now(),
            term: host.cluster().term,
            health,
        }
    }
}

/// What is to be said of what has changed since.
fn news(host: &Host, then: &Seen, now: &Seen, words: &'static Words) -> Vec<(Cause, String)> {
    if then.trips.0 != now.trips.0 {
        // The notice of another visit says what it is.
        return Vec::new();
    }
    if then.trips != now.trips {
        return vec![(Cause::Asked, moved(host, then, now, words))];
    }
    let mut news = Vec::new();
    // Who pressed the button hears its new name.
    let rests = then.rests || now.rests;
    if then.playing != now.playing && !now.past && !rests && !browser::has(".time :focus") {
        let text = if now.playing {
            words.voice.runs
        } else {
            words.voice.stands
        };
        news.push((Cause::Asked, text.to_owned()));
    }
    let cluster = host.cluster();
    let name = |place: usize| cluster.name(place).to_owned();
    let leads = |seen: &Seen| seen.health.leader.map(|leader| (leader, seen.term));
    let elected = leads(now).is_some() && leads(then) != leads(now);
    let term = elected.then_some(now.term);
    let state = |seen: &Seen| (words.status.aloud)(&seen.health, term, &name);
    if elected || state(then) != state(now) {
        news.push((Cause::Happened, state(now)));
    }
    let expired = host.read(|session| session.expired_since(then.at));
    if expired.count > 0 {
        news.push((Cause::Happened, leases::notes::ran_out(&expired, words)));
    }
    news
}

/// Where a move in time led.
fn moved(host: &Host, then: &Seen, now: &Seen, words: &'static Words) -> String {
    let voice = &words.voice;
    if then.branch != now.branch {
        return (voice.on_branch)(&now.branch, now.playing);
    }
    if then.past && !now.past {
        let time = match (now.playing, now.rests) {
            (true, _) => Now::Runs,
            (false, true) => Now::Rests,
            (false, false) => Now::Stands,
        };
        return (voice.now)(time).to_owned();
    }
    let at = moment(now.at);
    let event = host.read(Session::event);
    let what = match event {
        Some(event) => (voice.event)(&said(host, event, words), &at),
        None => (voice.at)(&at),
    };
    if now.past && !then.past {
        let end = host.read(Session::end);
        return format!(
            "{what}{}{}{}{}",
            voice.stop,
            banner::told(end.since(now.at), &now.branch, words),
            voice.gap,
            voice.ways
        );
    }
    what
}

/// An event in few words.
fn said(host: &Host, event: Event, words: &'static Words) -> String {
    let cluster = host.cluster();
    let name = |place: usize| cluster.name(place);
    match event {
        Event::Fault(what) => words.language.say(&*what),
        Event::Elected(term, leader) => (words.timeline.elected)(&term.to_string(), name(leader)),
        Event::Leaderless => words.voice.leaderless.to_owned(),
        Event::Expired(lease) => (words.voice.expired)(&leases::left::tail(lease, 8)),
        Event::Command(line) => line,
        Event::Decided(record) => {
            // Its reason is in the list of decisions.
            let whole = why::sentence(&record, &cluster, words);
            let what = whole.split([':', '：']).next().unwrap_or_default();
            (words.voice.decided)(name(record.member), what)
        }
        Event::Committed(index, kind) => {
            (words.voice.committed)(&index.to_string(), log::name::kind(kind, &words.log))
        }
        Event::Sent(message, [from, to]) => (words.voice.sent)(message, name(from), name(to)),
    }
}

/// Draws nothing, and says what is new.
#[component]
pub(super) fn News(props: &Props) -> Html {
    let host = use_part(&props.host, PaneData::Store);
    let seen = use_mut_ref(|| None::<Seen>);
    let words = props.words;
    use_effect_with(host, move |host| {
        let now = Seen::of(host);
        if let Some(then) = seen.replace(Some(now.clone())) {
            for (cause, text) in news(host, &then, &now, words) {
                say(cause, &text);
            }
        }
    });
    Html::default()
}
