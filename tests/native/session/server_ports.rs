//! Tests for the logic that both modes of `etcdscope-serve` share: the queue of control commands,
//! and the limit on history.

use etcd::api::PutRequest;
use prost::Message;
use server_protocol::{ControlQueue, HistoryBudget, PortEvent, PortRequest};
use session::{ExternalAction, ExternalCall, Input, Seek, Session};
use units::Micros;

use super::{advance, ready_session, stdout_of};

/// Polls the queue for two simulated seconds, and returns its answers.
fn answers(queue: &mut ControlQueue, session: &mut Session) -> Vec<PortEvent> {
    let step = |_| {
        advance(session, Micros::from_ms(100));
        queue.poll(session)
    };
    (0..20).flat_map(step).collect()
}

#[test]
fn abandoned_control_command_makes_way_for_the_next_one() {
    for endless in [
        "etcdctl watch --prefix jobs/ | grep x",
        "etcdctl lock door",
        "trap '' INT; while :; do sleep 9; done",
    ] {
        let (mut queue, mut session) = (ControlQueue::default(), ready_session());
        for (id, line) in (1..).zip([endless, "put never 1", "get '' --prefix; echo end"]) {
            queue.push(id, line.to_owned());
        }
        queue.abandon(&mut session, 2);
        let mut early = answers(&mut queue, &mut session);
        queue.push(4, "get '' --prefix; echo end".to_owned());
        queue.abandon(&mut session, 1);
        early.extend(answers(&mut queue, &mut session));
        early.retain(|answer| !matches!(answer, PortEvent::Answer(1 | 3, ..)));
        assert_eq!(
            early,
            [PortEvent::Answer(4, "end\n".to_owned(), 0)],
            "{endless}"
        );
    }
}

#[test]
fn watch_lets_later_control_commands_run_in_their_order() {
    let (mut queue, mut session) = (ControlQueue::default(), ready_session());
    let lines = [
        "key=a",
        "etcdctl watch a | head -3",
        "etcdctl watch b",
        "sleep 1; echo slow",
        "put $key 1",
    ];
    for (id, line) in (1..).zip(lines) {
        queue.push(id, line.to_owned());
    }
    let expected = [(1, ""), (4, "slow\n"), (5, "OK\n")]
        .map(|(id, text)| PortEvent::Answer(id, text.to_owned(), 0));
    assert_eq!(answers(&mut queue, &mut session), expected);
    queue.abandon(&mut session, 2);
    let answered = answers(&mut queue, &mut session);
    assert!(
        matches!(&answered[..], [PortEvent::Answer(2, text, _)] if text == "PUT\na\n1\n"),
        "{answered:?}"
    );
}

#[test]
fn control_command_reads_empty_input_instead_of_the_next_command() {
    let (mut queue, mut session) = (ControlQueue::default(), ready_session());
    queue.push(1, "wc -l".to_owned());
    queue.push(2, "echo next".to_owned());
    let expected =
        [(1, "0\n"), (2, "next\n")].map(|(id, text)| PortEvent::Answer(id, text.to_owned(), 0));
    assert_eq!(answers(&mut queue, &mut session), expected);
}

#[test]
fn browser_history_stays_bounded_and_its_recording_keeps_the_beginning() {
    let (mut budget, mut session) = (HistoryBudget::BROWSER, ready_session());
    let put = PutRequest {
        key: "blob".into(),
        value: vec![7; 1_000_000].into(),
        ..PutRequest::default()
    };
    let does = ExternalAction::Call(ExternalCall {
        endpoint: "127.0.0.1:2379".to_owned(),
        method: "etcdserverpb.KV/Put".to_owned(),
        message: Some(put.encode_to_vec().into()),
        ..ExternalCall::default()
    });
    for call in 1..=40 {
        let does = does.clone();
        budget.spend(&mut session, &PortRequest::Does(call, does.clone()));
        assert_eq!(
            session.apply_input(Input::External { call, action: does }),
            Ok(())
        );
        advance(&mut session, Micros::from_ms(200));
        stdout_of(&mut session, &format!("compaction {}", call + 1));
        for node in session.world().nodes() {
            assert!(node.state().store.history(b"blob").len() <= 18, "{call}");
        }
        assert!(session.inputs().len() <= 34, "{call}");
    }
    // The recording has the calls that fit in 16 MiB.
    let PortEvent::Answer(_, script, 0) = server_protocol::recording_answer(&session, 1) else {
        panic!("there is no recording");
    };
    let mut beginning = Session::from_script(&script).expect("the recording replays");
    assert!(
        stdout_of(&mut beginning, "get blob -w fields --keys-only").contains("\"Version\" : 16\n")
    );
    // The remaining history still replays to the present.
    let (position, hash) = (session.position(), session.hash());
    advance(&mut session, Micros::from_secs(1));
    for seek in [Seek::To(Micros(0)), Seek::At(position)] {
        assert_eq!(session.seek(seek), Ok(()));
    }
    assert_eq!(session.hash(), hash);
}
