//! What became of writes whose command was never told: from the logs as they stand, what is under
//! way, and the entries that members dropped.

use super::{
    Entries,
    entries::{asked, line_of},
    leader,
    log::leader_of,
    reach,
    timeline::newest,
    waits::waiting,
};
use crate::{
    Session,
    commands::watch_from,
    scene::{Scene, TYPED_CHARS_MAX, Typed},
    view::{
        Aftermath, Again, DroppedEntry, Fate, LineKind, Other, Outcome, RecordKind, ShellState,
        Span, Successor,
    },
};
use etcd::record::request_of;
use raft::Body;
use sim::{Dropped, Node, Overwrite, Owner, Payload, Trail};
use units::{Arrange, Index, Term};

/// Writes of one command in one picture.
const WRITES_MAX: usize = 20;

impl Session {
    /// What the command on a line of a shell left behind, if it failed or hangs.
    pub fn aftermath(&self, shell: &str, line: u64) -> Aftermath {
        aftermath(&self.scene, shell, line)
    }

    /// In the past: what is known of that at the end of the branch, while it is still open here.
    pub fn aftermath_later(&self, shell: &str, line: u64) -> Option<Aftermath> {
        let later = self.past().then(|| aftermath(self.tip(), shell, line))?;
        let now = self.aftermath(shell, line).writes;
        let open = now.is_empty() || now.iter().any(|fate| fate.outcome.is_open());
        (open && later.writes != now).then_some(later)
    }
}

/// What the command on a line of a shell left behind.
pub(crate) fn aftermath(scene: &Scene, shell: &str, line: u64) -> Aftermath {
    let Some(run) = scene.run_of(shell, line) else {
        return Aftermath::default();
    };
    let trails = trails_of(scene, run).into_iter();
    let open = trails
        .filter(|trail| trail.answered.is_none())
        .take(WRITES_MAX);
    let writes: Vec<Fate> = open.map(|trail| fate(scene, trail)).collect();
    let ask = if writes.iter().all(|fate| fate.outcome.is_lost()) {
        ask(scene, shell, run)
    } else {
        None
    };
    Aftermath {
        writes,
        gave_up: scene.gave_up.get(&run).cloned(),
        ask,
    }
}

/// The trails of a run, oldest first. Several commands on one line number their calls alike, so
/// the world finds only the last one's by number.
fn trails_of(scene: &Scene, run: u64) -> Vec<&Trail> {
    let (world, owner) = (scene.world(), Owner(run));
    let typed = scene.typed(run);
    if !typed.is_some_and(|typed| typed.text.contains([';', '&', '|'])) {
        return world.trails_of(owner).collect();
    }
    let mut all: Vec<&Trail> = world
        .trails()
        .filter(|trail| trail.owner == owner)
        .collect();
    all.reverse();
    all
}

impl Session {
    /// The command that a shell ran last, or waits for, if its member cannot answer and another
    /// can.
    pub fn again(&self, shell: &str) -> Option<Again> {
        let scene = &self.scene;
        let last = scene
            .typed
            .iter()
            .rev()
            .find(|typed| typed.shell == shell)?;
        let other = aftermath(scene, shell, last.line).ask?;
        // A longer line is remembered only in part.
        let whole = last.text.chars().count() < TYPED_CHARS_MAX;
        whole.then(|| Again {
            line: last.line,
            text: resumed(scene, last).unwrap_or_else(|| last.text.clone()),
            other,
        })
    }
}

/// A watch goes on behind the last event that it told of; begun anew it would pass over some.
fn resumed(scene: &Scene, last: &Typed) -> Option<String> {
    let shell = scene.shell(&last.shell)?;
    let lines = shell.transcript.from(last.line).rev();
    let mut told = lines.filter(|line| line.kind == LineKind::Out);
    let told = told.find_map(|line| line.did.as_ref()?.revision);
    // One that stood told of all that its member had.
    let stood = || {
        let world = scene.world();
        let node = world.node(world.member_at(&shell.endpoint)?)?;
        (shell.state() == ShellState::Holding).then(|| node.state().store.revision())
    };
    watch_from(&last.text, told.or_else(stood)? + 1)
}

/// Whom else to ask: where the command asked the shell's own member, got no answer or waits for
/// one, and that member cannot answer.
fn ask(scene: &Scene, shell: &str, run: u64) -> Option<Other> {
    let world = scene.world();
    let shell = scene.shell(shell)?;
    let waits = shell
        .running
        .as_ref()
        .is_some_and(|running| running.run == run);
    let waits = waits && waiting(scene, shell).is_some();
    if !waits && !scene.gave_up.contains_key(&run) {
        return None;
    }
    let own = &shell.endpoint;
    let place = world.member_at(own)?;
    let asked = scene.exchanges.from(&(run, 0));
    let mut asked = asked.take_while(|(key, _)| key.0 == run);
    let here = asked.all(|(_, exchange)| exchange.endpoint() == *own);
    let text = &scene.typed(run)?.text;
    if !here || text.contains("--endpoints") || reach::answers(world, place) {
        return None;
    }
    reach::next(world, place)
}

/// The fate of one request.
pub(super) fn fate(scene: &Scene, trail: &Trail) -> Fate {
    let asked = request_line(scene, trail);
    if let Some((term, index)) = trail.entry {
        let revision = trail.revision;
        return Fate {
            asked,
            entry: Some((index, term)),
            held_by: Vec::new(),
            outcome: Outcome::Committed { revision },
        };
    }
    let request = trail.request;
    let held = holders(scene, request);
    let dropped: Vec<&Dropped> = scene.world().dropped_of(request).collect();
    let gone = dropped
        .iter()
        .map(|dropped| (dropped.entry.1, dropped.entry.0));
    // The newest: a request that arrived twice has two entries.
    let entry = held.iter().map(|pair| pair.1).chain(gone).max();
    let mut places: Vec<usize> = held.iter().map(|pair| pair.0).collect();
    places.extend(dropped.iter().map(|dropped| dropped.member));
    places.arrange();
    places.dedup();
    Fate {
        asked,
        entry,
        held_by: places.into_iter().map(|place| name(scene, place)).collect(),
        outcome: match entry {
            Some(entry) => of_entry(scene, (request, entry), !held.is_empty(), &dropped),
            None => without_entry(scene, trail),
        },
    }
}

/// Whether the entry of such a request came into a member's log.
pub(crate) fn was_logged(scene: &Scene, wanted: impl Fn(&str) -> bool) -> bool {
    let mut trails = scene.world().trails();
    trails.any(|trail| {
        let fate = fate(scene, trail);
        fate.entry.is_some() && wanted(&fate.asked)
    })
}

/// The line that asked, or the request of it.
fn request_line(scene: &Scene, trail: &Trail) -> String {
    let known = scene.world().trail_of(trail.owner, trail.call);
    let known = known.is_some_and(|candidate| candidate.request == trail.request);
    let exchange = scene.exchanges.get(&(trail.owner.0, trail.call));
    let exchange = exchange.filter(|_| known);
    let line = exchange.and_then(|exchange| line_of(&exchange.asked, scene.release()));
    let typed = || scene.typed(trail.owner.0).map(|typed| typed.text.clone());
    line.or_else(typed).unwrap_or_default()
}

fn name(scene: &Scene, place: usize) -> String {
    let node = scene.world().node(place);
    node.map_or_else(String::new, |node| node.identity().name.clone())
}

/// The members that have a request's entry uncommitted in their logs, and where.
fn holders(scene: &Scene, request: u64) -> Vec<(usize, (Index, Term))> {
    let find = |(place, node): (usize, &Node)| {
        let entry = Entries::of(node)
            .tail()
            .find(|entry| request_of(entry.kind, &entry.data) == request)?;
        Some((place, (entry.index, entry.term)))
    };
    scene.world().nodes().enumerate().filter_map(find).collect()
}

/// Whether a request is in a message between members that may yet arrive, or may yet leave.
fn under_way(scene: &Scene, request: u64) -> bool {
    let has = |message: &raft::Message| match &message.body {
        Body::Append { entries, .. } => entries
            .iter()
            .any(|entry| request_of(entry.kind, &entry.data) == request),
        Body::Propose(all) => all
            .iter()
            .any(|proposal| request_of(proposal.kind, &proposal.data) == request),
        _ => false,
    };
    let world = scene.world();
    let mut servers = world.nodes().filter_map(Node::server);
    let mut packets = world.packets().into_iter();
    servers.any(|server| server.unsent().any(has))
        || packets.any(|packet| match &packet.payload {
            Payload::Raft(all) => packet.lost.is_none() && all.iter().any(|pair| has(&pair.0)),
            Payload::Lease(_) => false,
        })
}

/// The member that knows the most entries to be committed.
fn furthest(scene: &Scene) -> Option<&Node> {
    let nodes = scene.world().nodes();
    nodes.max_by_key(|node| Entries::of(node).commit())
}

/// Whether what is committed leaves an entry no way to be: another one has its place, or a later
/// term's stands before it, and a log without that wins no election.
fn is_ruled_out(scene: &Scene, (index, term): (Index, Term)) -> bool {
    let Some(node) = furthest(scene) else {
        return false;
    };
    let known = Entries::of(node);
    if known.commit() >= index {
        return known.term_at(index) != Some(term);
    }
    known
        .term_at(known.commit())
        .is_some_and(|candidate| candidate > term)
}

/// What became of an entry that was in a log.
fn of_entry(
    scene: &Scene,
    (request, entry): (u64, (Index, Term)),
    held: bool,
    dropped: &[&Dropped],
) -> Outcome {
    let committed = furthest(scene).map(Entries::of);
    let in_it = committed
        .is_some_and(|committed| committed.commit() >= entry.0 && committed.get(entry.0).is_some());
    if in_it && !is_ruled_out(scene, entry) {
        return Outcome::Committed { revision: None };
    }
    let last = dropped.iter().max_by_key(|dropped| dropped.at);
    let by = dropped
        .iter()
        .filter_map(|dropped| dropped.by)
        .max_by_key(|overwrite| overwrite.term);
    if is_ruled_out(scene, entry) {
        let at = last.filter(|_| !held).map(|dropped| dropped.at);
        let by = successor(scene, entry, by);
        return Outcome::Replaced { at, by };
    }
    match (last, by) {
        _ if held || under_way(scene, request) => Outcome::Open,
        (Some(last), Some(by)) => Outcome::Replaced {
            at: Some(last.at),
            by: successor(scene, entry, Some(by)),
        },
        (Some(last), None) => Outcome::Lost { at: last.at },
        (None, _) => Outcome::InNoLog,
    }
}

/// What stands in an entry's place, or else what made a member drop it.
fn successor(scene: &Scene, (index, term): (Index, Term), by: Option<Overwrite>) -> Successor {
    let world = scene.world();
    let leading = leader(scene).and_then(|place| world.node(place));
    let mut nodes = furthest(scene)
        .into_iter()
        .chain(leading)
        .chain(world.nodes());
    let found = nodes.find_map(|node| {
        Entries::of(node)
            .get(index)
            .filter(|entry| entry.term > term)
    });
    let (index, term) = match (found, by) {
        (Some(entry), _) => (entry.index, entry.term),
        (None, Some(by)) => (by.from, by.term),
        (None, None) => (index, Term(0)),
    };
    let sent = by.filter(|overwrite| overwrite.term == term);
    Successor {
        index,
        term,
        leader: sent
            .map(|sent| name(scene, sent.leader))
            .or_else(|| leader_of(scene, term)),
        kind: found.map(RecordKind::of),
        asked: found.and_then(|entry| asked(entry, scene.release())),
    }
}

/// What became of a request that is in no log and was in none.
fn without_entry(scene: &Scene, trail: &Trail) -> Outcome {
    let node = scene.world().node(trail.member);
    let member = name(scene, trail.member);
    let server = node.and_then(Node::server);
    if server.is_some_and(|server| server.is_blocked(trail.request)) {
        Outcome::Waits { member }
    } else if trail.withdrawn {
        Outcome::NeverProposed { member }
    } else if under_way(scene, trail.request) {
        Outcome::Open
    } else {
        Outcome::InNoLog
    }
}

/// What a member dropped uncommitted from `first` on, by index.
pub(super) fn dropped_by(scene: &Scene, member: usize, first: Index) -> Vec<DroppedEntry> {
    let own = scene
        .world()
        .dropped()
        .filter(|dropped| dropped.member == member);
    let own = own.filter(|dropped| dropped.entry.1 >= first);
    let mut all: Vec<DroppedEntry> = own.filter_map(|dropped| entry_of(scene, dropped)).collect();
    all.arrange_by_key(|entry| (entry.index, entry.term));
    all
}

/// The same of all members within a span of time, each request once, by time.
pub(crate) fn dropped(scene: &Scene, span: Span) -> Vec<DroppedEntry> {
    let world = scene.world();
    let last = |dropped: &&Dropped| {
        let mut others = world.dropped_of(dropped.request);
        others.all(|other| (other.at, other.member) <= (dropped.at, dropped.member))
    };
    let within = |dropped: &&Dropped| dropped.at >= span.from && dropped.at <= span.to;
    let all = world.dropped().filter(within).filter(last);
    let mut all: Vec<DroppedEntry> = all.filter_map(|dropped| entry_of(scene, dropped)).collect();
    all.arrange_by_key(|entry| entry.at);
    newest(all)
}

/// A dropped entry; `None` if it was committed elsewhere all the same.
fn entry_of(scene: &Scene, dropped: &Dropped) -> Option<DroppedEntry> {
    let trail = scene.world().trail(dropped.request)?;
    trail.entry.is_none().then(|| DroppedEntry {
        index: dropped.entry.1,
        term: dropped.entry.0,
        asked: request_line(scene, trail),
        at: dropped.at,
        by: dropped.by.map(|by| (name(scene, by.leader), by.term)),
    })
}
