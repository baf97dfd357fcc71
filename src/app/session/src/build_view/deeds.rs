//! What was done in a visit: its inputs and the entries that changed something, in one order.

use super::{Entries, entries};
use crate::{
    Action, Borrowed, Position, Session,
    commands::{self, Gathered, Gathering},
    view::{Deed, ReadSoFar, TypedText, Untold, Write},
};
use etcd::{
    State,
    api::{AuthRequest, Request},
    record::{Act, InternalRequest, request_of},
};
use forms::Asked;
use raft::EntryKind;
use sim::Owner;
use units::{Arrange, Index, Map};

impl Session {
    /// What was done on the branch looked at, up to the playhead, in its order.
    ///
    /// # Errors
    /// Why that cannot be told.
    pub fn deeds(&self) -> Result<Vec<Deed>, Untold> {
        let branch = &self.branches[self.looked];
        if branch.forgotten > 0 {
            return Err(Untold::Forgotten);
        }
        let here = self.position();
        let mut all = self.inputs();
        let faults = branch.chronicle.faults.iter();
        let faults = faults.filter(|fault| fault.at <= here);
        all.extend(faults.map(|fault| (fault.at, Deed::Fault((*fault.what).clone()))));
        let commits = branch.chronicle.commits.iter();
        let commits: Map<Index, Position> =
            commits.map(|commit| (commit.index, commit.at)).collect();
        for (index, write) in self.all_writes()? {
            let at = commits.get(&index).copied().unwrap_or_default();
            all.push((at, Deed::Write(write)));
        }
        all.arrange_by_key(|pair| pair.0);
        Ok(all.into_iter().map(|pair| pair.1).collect())
    }

    /// All writes; where members have shortened their logs, by living through the visit again.
    fn all_writes(&self) -> Result<Vec<(Index, Write)>, Untold> {
        let told = self.writes(&mut ReadSoFar::default());
        if told != Err(Untold::Forgotten) {
            return told;
        }
        let (mut again, mut so_far) = (
            Self::new(self.world().config().clone()),
            ReadSoFar::default(),
        );
        let (mut all, here) = (Vec::new(), self.position());
        let entries = self.branches[self.looked].entries.iter().take(here.inputs);
        let inputs = entries.map(|entry| (entry.stamp, Some(entry)));
        for (stamp, entry) in inputs.chain([(here.stamp, None)]) {
            while again.world().events() < stamp.events && again.next().is_some() {
                again.scene.step();
                all.extend(again.writes(&mut so_far)?);
            }
            again.scene.world.pass_to(stamp.time);
            if let Some(entry) = entry {
                // What was refused was never written down.
                drop(again.scene.input(&entry.action, entry.legacy));
            }
        }
        Ok(all)
    }

    /// What was typed and brought, each with its place.
    fn inputs(&self) -> Vec<(Position, Deed)> {
        let branch = &self.branches[self.looked];
        let started = branch.chronicle.commands.iter();
        let started: Map<u64, Position> = started
            .map(|started| (started.typed.run, started.at))
            .collect();
        let here = self.position();
        let mut typist = Typist::default();
        let mut all = Vec::new();
        for (place, entry) in branch.entries.iter().take(here.inputs).enumerate() {
            let next = branch
                .entries
                .get(place + 1)
                .filter(|_| place + 1 < here.inputs);
            let runs = entry.runs..next.map_or(self.scene.runs, |entry| entry.runs);
            let at = Position {
                stamp: entry.stamp,
                inputs: place + 1,
            };
            for deed in typist.deeds(&entry.action, runs) {
                let run = match &deed {
                    Deed::Line(line) => started.get(&line.run),
                    _ => None,
                };
                let at = run.copied().unwrap_or(at);
                // What still waits for its turn was not done.
                if at <= here {
                    all.push((at, deed));
                }
            }
        }
        all
    }

    /// The entries since then that changed something, with their indexes.
    ///
    /// # Errors
    /// Why they cannot be told.
    pub fn writes(&self, so_far: &mut ReadSoFar) -> Result<Vec<(Index, Write)>, Untold> {
        let from = so_far.index.next();
        let nodes = self.world().nodes();
        let whole = nodes.filter(|node| Entries::of(node).first() <= from);
        let node = whole.max_by_key(|node| node.state().consistent_index());
        let node = node.ok_or(Untold::Forgotten)?;
        let state = node.state();
        if state.store.revision() > 1 && state.origin(2).is_none() {
            return Err(Untold::Restored);
        }
        let mut writes = Vec::new();
        while so_far.index < state.consistent_index() {
            so_far.index = so_far.index.next();
            let Some(entry) = Entries::of(node).get(so_far.index) else {
                continue;
            };
            let request = if entry.kind == EntryKind::Normal {
                let act = InternalRequest::from_bytes(&entry.data).and_then(|request| request.act);
                let Some(request) = act.and_then(|act| changes(act, so_far, state)) else {
                    continue;
                };
                Some(request)
            } else {
                None
            };
            let trail = self.world().trail(request_of(entry.kind, &entry.data));
            let asked = trail.map(|trail| (trail.owner.0, trail.call));
            if matches!(request, Some(Request::Auth(_))) && self.was_refused(asked) {
                continue;
            }
            let write = Write {
                run: asked
                    .map(|pair| pair.0)
                    .filter(|number| *number != Owner::UNTRACED.0),
                request: request.map(|request| self.as_asked(asked, request)),
            };
            writes.push((so_far.index, write));
        }
        Ok(writes)
    }

    fn was_refused(&self, call: Option<(u64, u32)>) -> bool {
        let exchange = call.and_then(|call| self.scene.exchanges.get(&call));
        exchange.is_some_and(|exchange| matches!(exchange.answer, Some(Err(_))))
    }

    /// A request about users as its client sent it: an entry has no passwords.
    fn as_asked(&self, call: Option<(u64, u32)>, request: Request) -> Request {
        let exchange = call.and_then(|call| self.scene.exchanges.get(&call));
        match (&request, exchange.map(|exchange| &exchange.asked)) {
            (Request::Auth(_), Some(Asked::Call(asked @ Request::Auth(_)))) => asked.clone(),
            _ => request,
        }
    }
}

/// The request of an entry, if it changed what others can see.
fn changes(act: Act, so_far: &mut ReadSoFar, state: &State) -> Option<Request> {
    let made = entries::revision_of(state, so_far.index);
    so_far.revision = made.unwrap_or(so_far.revision);
    let changed = match &act {
        Act::Put(_) | Act::DeleteRange(_) | Act::Txn(_) => made.is_some(),
        Act::LeaseGrant(grant) => {
            let new = !so_far.leases.contains(&grant.id);
            so_far.leases.insert(grant.id);
            new
        }
        Act::LeaseRevoke(revoke) => so_far.leases.remove(&revoke.id),
        Act::Compaction(compact) => {
            // Nothing is compacted twice, nor before it is there.
            let more = compact.revision > so_far.compacted
                && compact.revision.cast_unsigned() <= so_far.revision.max(1);
            if more {
                so_far.compacted = compact.revision;
            }
            more
        }
        Act::Auth(request) => {
            return (!matches!(
                request,
                AuthRequest::Status
                    | AuthRequest::Authenticate(_)
                    | AuthRequest::UserGet(_)
                    | AuthRequest::UserList
                    | AuthRequest::RoleGet(_)
                    | AuthRequest::RoleList
            ))
            .then(|| Request::Auth(request.clone()));
        }
        Act::Alarm(_)
        | Act::Login(_)
        | Act::ClusterVersion(_)
        | Act::MemberAttributes(_)
        | Act::Downgrade(_) => false,
    };
    changed.then(|| entries::request(act)).flatten()
}

/// Takes typed texts apart as shells do.
#[derive(Default)]
struct Typist {
    gathering: Map<String, Gathering>,
    go: Vec<String>,
}

impl Typist {
    /// What an input did, which began these runs.
    fn deeds(&mut self, action: &Action, runs: std::ops::Range<u64>) -> Vec<Deed> {
        match action {
            Action::Submit { shell, line } => {
                let go = self.go.contains(shell);
                let open = self.gathering.remove(shell);
                let known = open.is_some();
                let (commands, open) = if go {
                    (commands::gather_go(line), None)
                } else {
                    commands::gather(open, line)
                };
                if runs.is_empty() && !known && !commands.is_empty() {
                    let (shell, text) = (shell.clone(), format!("{line}\n"));
                    return vec![Deed::Input { shell, text }];
                }
                if let Some(open) = open {
                    self.gathering.insert(shell.clone(), open);
                }
                lines(commands, shell, runs, go)
            }
            Action::EndOfInput { shell } => {
                let open = self.gathering.remove(shell).map(Gathering::close);
                lines(open, shell, runs, false)
            }
            Action::Run { shell, command } => {
                let words = command.words.iter();
                let words = words.map(|word| forms::words::shell(word).unwrap_or_default());
                let mut text = words.collect::<Vec<_>>().join(" ");
                let set = command.environment.iter();
                for (name, value) in set.filter(|pair| pair.0 != "ETCDCTL_API") {
                    let value = forms::words::shell(value.as_bytes()).unwrap_or_default();
                    text = format!("{name}={value} {text}");
                }
                text.push_str(&input(command.stdin.as_deref()));
                lines([Gathered::whole(text)], shell, runs, false)
            }
            Action::Input { shell, text } => {
                let (shell, text) = (shell.clone(), text.clone());
                vec![Deed::Input { shell, text }]
            }
            Action::Interrupt { shell }
            | Action::Signal { shell, .. }
            | Action::CloseShell { name: shell } => {
                self.gathering.remove(shell);
                let shell = shell.clone();
                vec![Deed::End { shell }]
            }
            Action::OpenGoShell { name } => {
                self.go.push(name.clone());
                Vec::new()
            }
            Action::File { path, bytes }
            | Action::Borrow(Borrowed {
                path,
                content: Some(bytes),
                ..
            }) => {
                let (path, bytes) = (path.clone(), bytes.clone());
                vec![Deed::File { path, bytes }]
            }
            _ => Vec::new(),
        }
    }
}

/// How a line says what its command reads.
fn input(stdin: Option<&[u8]>) -> String {
    match stdin {
        None => String::new(),
        Some([]) => " </dev/null".to_owned(),
        Some(stdin) => {
            let stdin = String::from_utf8_lossy(stdin);
            let stdin = stdin.strip_suffix('\n').unwrap_or(&stdin);
            format!(" <<'EOF'\n{stdin}\nEOF")
        }
    }
}

/// Commands as the runs that they began.
fn lines(
    commands: impl IntoIterator<Item = Gathered>,
    shell: &str,
    runs: std::ops::Range<u64>,
    go: bool,
) -> Vec<Deed> {
    let lines = commands.into_iter().zip(runs).map(|(command, before)| {
        Deed::Line(TypedText {
            run: before + 1,
            shell: shell.to_owned(),
            text: commands::bare(&command.text).to_owned(),
            go,
        })
    });
    lines.collect()
}
