//! Three members elect a leader and agree on an entry: `cargo run -p raft --example agree`.

#![expect(clippy::disallowed_macros, reason = "an example tells what happens")]

use raft::{Config, Configuration, EntryKind, Input, Proposal, Raft, Recovered, Role};
use units::NodeId;

fn main() {
    let voters = Configuration::of((1..=3).map(NodeId));
    let member = |id| {
        let recovered = Recovered {
            configuration: voters.clone(),
            ..Recovered::default()
        };
        Raft::new(NodeId(id), Config::default(), id, recovered)
    };
    let mut members = [1, 2, 3].map(member);
    members[0]
        .step(Input::Campaign)
        .expect("anyone may campaign");
    let mut proposed = false;
    while let Some(at) = members.iter().position(Raft::has_ready) {
        let ready = members[at].ready().expect("it said so");
        if members[at].awaits_disk() {
            members[at].step(Input::Persisted).expect("never refused");
        }
        for message in ready.messages.into_iter().chain(ready.after_write) {
            let to = &mut members[message.to.0 as usize - 1];
            to.step(Input::Message(message)).expect("never refused");
        }
        for entry in ready.committed {
            println!("member {}: {:?} {:?}", at + 1, entry.index, entry.data);
            members[at]
                .step(Input::Applied(entry.index))
                .expect("never refused");
        }
        if members[0].role() == Role::Leader && !std::mem::replace(&mut proposed, true) {
            let (kind, data) = (EntryKind::Normal, "hello".into());
            let entry = Input::Propose(vec![Proposal { kind, data }]);
            members[0].step(entry).expect("it leads");
        }
    }
}
