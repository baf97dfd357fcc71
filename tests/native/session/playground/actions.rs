//! Tests that each action's command has exactly the effect that it names, for any key and value.

use super::*;
use playground_logic::Unavailable;
use session::view::Power;
use units::{Release, golang::quote};

const AWKWARD: [&[u8]; 14] = [
    b"plain",
    b"two words",
    b"it's \"quoted\"",
    b"line\nbreak\ttab\r",
    b"EOF\nEOF\n",
    b"-dash",
    b"--prefix",
    b"$(echo no) `x` $HOME !! *",
    b"back\\slash \\n %s",
    br#"{"db": "pg-1", "pool": 10}"#,
    "服务/“订单”\u{a0}\u{200b}".as_bytes(),
    b"\xff\xfe raw",
    b"nul\x00byte",
    b"",
];

/// Writes any bytes, through a transaction.
fn write(session: &mut Session, key: &[u8], value: &[u8], lease: LeaseId) {
    let line = format!(
        "etcdctl txn <<'END'\n\nput --lease={:x} -- {} {}\n\n\nEND",
        lease.0,
        quote(key),
        quote(value)
    );
    assert!(enter(session, &line).starts_with("SUCCESS"), "{line}");
}

/// Returns each key's value and lease.
fn contents(session: &Session) -> BTreeMap<Bytes, (Bytes, i64)> {
    keys_at(session, 0)
        .into_iter()
        .map(|(key, pair)| (key, (pair.value, pair.lease)))
        .collect()
}

/// A store with an awkward key that has two versions, the newer of them at revision 5.
struct Case {
    session: Session,
    key: Bytes,
    old: Bytes,
    new: Bytes,
    lease: LeaseId,
}

fn cases() -> impl Iterator<Item = Case> {
    let mut start = ready_session();
    let granted = grant(&mut start, 600);
    grant(&mut start, 600);
    stdout_of(&mut start, "put bystander 1");
    (0..2 * AWKWARD.len()).map(move |seed| {
        let (mut session, mut rng) = (start.clone(), Rng::new(seed as u64));
        let key = Bytes::from_static(AWKWARD[seed % (AWKWARD.len() - 1)]);
        let first = rng.below(AWKWARD.len() as u64 - 1) as usize + 1;
        let [old, new] =
            [seed + first, seed].map(|index| Bytes::from_static(AWKWARD[index % AWKWARD.len()]));
        let lease = pick(&mut rng, &[LeaseId::NONE, granted]);
        write(
            &mut session,
            &[&key[..], b"/longer"].concat(),
            b"neighbor",
            LeaseId::NONE,
        );
        write(&mut session, &key, &old, lease);
        write(&mut session, &key, &new, lease);
        Case {
            session,
            key,
            old,
            new,
            lease,
        }
    })
}

/// Performs an action with its command or, every so often and if it has none, with its Go program.
fn perform_somehow(
    session: &mut Session,
    action: &playground_logic::Action,
    prefers_go: bool,
) -> String {
    if action.step.is_ok() && !prefers_go {
        return perform(session, action);
    }
    let program = action.go_program(session).expect("a request has a Go form");
    session
        .apply_input(Input::File {
            path: "main.go".to_owned(),
            bytes: program.into(),
        })
        .expect("the file is written");
    enter(session, "go run main.go")
}

#[test]
fn key_actions_do_what_they_say_for_any_key_and_value() {
    let mut checked = BTreeMap::new();
    for (
        index,
        Case {
            session,
            key,
            old,
            lease,
            ..
        },
    ) in cases().enumerate()
    {
        let subjects = [
            Subject::latest(key.clone()),
            Subject::Key {
                key: key.clone(),
                revision: Some(4),
            },
        ];
        for action in subjects
            .iter()
            .flat_map(|subject| actions_of(&session, subject))
        {
            let (mut copy, mut expected, context) =
                (session.clone(), contents(&session), format!("{action:?}"));
            let printed = perform_somehow(&mut copy, &action, index % 5 == 0);
            let mut revisions = 0;
            match &action.kind {
                ActionKind::Change => revisions = 1,
                ActionKind::Restore { .. } => {
                    (_, revisions) = (expected.insert(key.clone(), (old.clone(), lease.0)), 1);
                }
                ActionKind::Delete => (_, revisions) = (expected.remove(&key), 1),
                ActionKind::ReadAt(4) | ActionKind::WatchFrom(4) => {
                    assert!(
                        printed.contains(&*String::from_utf8_lossy(&old))
                            && !printed.contains("neighbor"),
                        "{context}: {printed}"
                    );
                    assert!(
                        printed.contains(&*String::from_utf8_lossy(&key)),
                        "{context}: {printed}"
                    );
                }
                ActionKind::Watch => {
                    let watched: Vec<_> = model(&copy, 5)
                        .activity
                        .watches
                        .into_iter()
                        .map(|lane| (lane.watch.key, lane.watch.range_end))
                        .collect();
                    assert_eq!(
                        (printed, watched),
                        (String::new(), vec![(key.clone(), Bytes::new())]),
                        "{context}"
                    );
                }
                other => panic!("{other:?} is not expected"),
            }
            assert_eq!(
                (contents(&copy), copy.cluster().revision),
                (expected, 5 + revisions),
                "{context}"
            );
            *checked
                .entry(format!("{:?}", std::mem::discriminant(&action.kind)))
                .or_insert(0) += 1;
        }
    }
    assert_eq!(checked.len(), 6, "{checked:?}");
}

#[test]
fn restore_never_overwrites_a_newer_write() {
    for Case {
        mut session,
        key,
        lease,
        ..
    } in cases().step_by(3)
    {
        let restore = find_action(
            &session,
            &Subject::Key {
                key: key.clone(),
                revision: Some(4),
            },
            &ActionKind::Restore { loses_lease: false },
        );
        write(&mut session, &key, b"newer", lease);
        let printed = perform(&mut session, &restore);
        assert!(
            printed.starts_with("FAILURE") && printed.ends_with("newer\n"),
            "{restore:?}: {printed}"
        );
        assert_eq!(session.cluster().revision, 6);
    }
}

#[test]
fn a_deleted_key_can_be_restored_until_it_is_compacted() {
    let mut session = ready_session();
    let lease = grant(&mut session, 2);
    stdout_of(&mut session, &format!("put k v --lease={lease}; sleep 3"));
    let (subject, restore) = (
        Subject::latest("k".into()),
        ActionKind::Restore { loses_lease: true },
    );
    let mut compacted = session.clone();
    act(&mut session, &subject, &restore);
    assert_eq!(
        contents(&session),
        BTreeMap::from([("k".into(), ("v".into(), 0))])
    );

    stdout_of(&mut compacted, "put other 1; compaction 3");
    assert!(
        actions_of(&compacted, &subject)
            .iter()
            .all(|action| action.kind == ActionKind::Watch)
    );
}

#[test]
fn text_typed_at_the_caret_goes_to_the_end_of_the_value() {
    for Case {
        mut session,
        key,
        new,
        lease,
        ..
    } in cases().filter(|case| !case.key.contains(&0) && !case.new.contains(&0))
    {
        let change = find_action(&session, &Subject::latest(key.clone()), &ActionKind::Change);
        let Ok(Step::Type(mut command)) = change.step else {
            panic!("{key:?} cannot be changed");
        };
        command.text.insert(command.caret, 'Y');
        enter(&mut session, &command.text);
        assert_eq!(
            contents(&session)[&key],
            ([&new[..], b"Y"].concat().into(), lease.0),
            "{command:?}"
        );
    }
}

#[test]
fn an_action_without_a_command_says_why() {
    let mut session = ready_session();
    for (key, value, kind, reason) in [
        (
            &b"a\0b"[..],
            &b"v"[..],
            ActionKind::Delete,
            Unavailable::NulInKey,
        ),
        (
            b"-k",
            b"v",
            ActionKind::Watch,
            Unavailable::DashInWatchedKey,
        ),
        (
            b"big",
            &[b'x'; 10_000],
            ActionKind::Change,
            Unavailable::TooLong,
        ),
    ] {
        write(&mut session, key, value, LeaseId::NONE);
        assert_eq!(
            find_action(
                &session,
                &Subject::latest(Bytes::copy_from_slice(key)),
                &kind
            )
            .step,
            Err(reason)
        );
    }
}

#[test]
fn prefix_and_revision_actions_cover_exactly_their_keys() {
    for seed in 0..6 {
        let (mut session, mut rng) = (ready_session(), Rng::new(seed));
        work(&mut session, &mut rng, 12);
        for lease in lease_ids(&session) {
            let mut expected = contents(&session);
            expected.retain(|_, (_, id)| *id != lease.0);
            if actions_of(&session, &Subject::Lease(lease))
                .iter()
                .any(|action| action.kind == ActionKind::Revoke)
            {
                act(&mut session, &Subject::Lease(lease), &ActionKind::Revoke);
                assert!(
                    !lease_ids(&session).contains(&lease)
                        && contents(&session)
                            .keys()
                            .all(|key| expected.contains_key(key)),
                    "seed {seed}"
                );
            }
        }
        stdout_of(
            &mut session,
            "put /shop/orders0 outside; put /shop/orders/1 inside; put /shop/orders/1 again",
        );
        let listing = |state: &BTreeMap<Bytes, KeyValue>| -> String {
            state
                .values()
                .flat_map(|pair| [&pair.key, &pair.value])
                .map(|bytes| format!("{}\n", String::from_utf8_lossy(bytes)))
                .collect()
        };
        let revision = session.cluster().revision - 1;
        assert_eq!(
            act(
                &mut session,
                &Subject::Revision(revision),
                &ActionKind::ReadAt(revision)
            ),
            listing(&keys_at(&session, revision))
        );
        act(
            &mut session,
            &Subject::Revision(revision),
            &ActionKind::Compact(revision),
        );
        assert_eq!(model(&session, 5).oldest, revision);

        let prefix = Subject::Prefix("/shop/orders/".into());
        let (inside, outside): (BTreeMap<_, _>, _) = keys_at(&session, 0)
            .into_iter()
            .partition(|(key, _)| key.starts_with(b"/shop/orders/"));
        assert_eq!(
            act(&mut session, &prefix, &ActionKind::Read),
            listing(&inside)
        );
        act(&mut session, &prefix, &ActionKind::Delete);
        assert_eq!(keys_at(&session, 0), outside, "seed {seed}");
    }
}

#[test]
fn lease_actions_renew_and_stop() {
    for prefers_go in [false, true] {
        let mut session = ready_session();
        let act = |session: &mut Session, subject: &Subject, kind| {
            perform_somehow(session, &find_action(session, subject, &kind), prefers_go)
        };
        let time_left = |session: &Session| {
            model(session, 5).leases[0]
                .expires
                .expect("there is a leader")
                .since(session.now())
                .as_secs()
        };
        let id = grant(&mut session, 60);
        stdout_of(&mut session, &format!("put k v --lease={id}"));
        let lease = Subject::Lease(lease_ids(&session)[0]);
        advance(&mut session, Micros::from_secs(30));
        act(&mut session, &lease, ActionKind::Renew);
        assert_eq!(time_left(&session), 59);
        act(&mut session, &lease, ActionKind::KeepRenewing);
        advance(&mut session, Micros::from_secs(70));
        assert_eq!(contents(&session).len(), 1);
        let stop = actions_of(&session, &lease).remove(0);
        assert!(matches!(stop.kind, ActionKind::Stop(_)), "{stop:?}");
        perform(&mut session, &stop);
        advance(&mut session, Micros::from_secs(61));
        assert_eq!(
            (contents(&session).len(), actions_of(&session, &lease).len()),
            (0, 0)
        );
    }
}

#[test]
fn any_follower_can_be_made_the_leader() {
    let mut session = ready_session();
    for _ in 0..3 {
        let next = (session.cluster().leader.expect("a leader") + 1) % 3;
        act(
            &mut session,
            &Subject::Member(next),
            &ActionKind::MakeLeader,
        );
        assert_eq!(session.cluster().leader, Some(next));
    }
}

#[test]
fn a_follower_can_be_made_the_leader_while_the_endpoints_are_exported() {
    for release in Release::ALL {
        let mut config = Config::tutorial();
        config.flags.release = release;
        let mut session = Session::with_ready_cluster(config);
        submit(
            &mut session,
            SHELL,
            "export ETCDCTL_ENDPOINTS=127.0.0.1:32379",
        );
        let action = find_action(&session, &Subject::Member(1), &ActionKind::MakeLeader);
        let Ok(Step::Type(command)) = action.step else {
            panic!("{action:?} has no command");
        };
        submit(&mut session, SHELL, &command.text);
        advance(&mut session, Micros::from_secs(1));
        assert_eq!(session.cluster().leader, Some(1), "{command:?}");
        let endpoints = session.variable(SHELL, "ETCDCTL_ENDPOINTS");
        assert_eq!(endpoints.as_deref(), Some("127.0.0.1:32379"));
    }
}

#[test]
fn go_programs_fail_without_a_quorum_as_their_commands_do() {
    let mut start = ready_session();
    stdout_of(&mut start, "put k v");
    let key = Subject::latest("k".into());
    for (kind, stopped, error) in [
        (ActionKind::Change, "infra1 infra2", "deadline exceeded"),
        (
            ActionKind::Delete,
            "infra1 infra2 infra3",
            "deadline exceeded",
        ),
        (ActionKind::Watch, "infra1 infra2", "no leader"),
    ] {
        let mut session = start.clone();
        let program = find_action(&session, &key, &kind).go_program(&session);
        let (path, bytes) = ("main.go".to_owned(), program.expect("a Go form").into());
        session
            .apply_input(Input::File { path, bytes })
            .expect("the file is written");
        let line = format!("for name in {stopped}; do sim kill $name; done; go run main.go");
        submit(&mut session, SHELL, &line);
        advance(&mut session, Micros::from_secs(6));
        let report = session.output(SHELL).expect("the command has started");
        let printed = String::from_utf8_lossy(&report.stderr);
        assert!(printed.contains(error), "{kind:?}: {printed}");
        assert_eq!(report.exit, Some(1), "{kind:?}");
    }
}

#[test]
fn member_actions_inject_and_repair_their_fault() {
    let mut session = ready_session();
    for (kind, power, cut_links) in [
        (ActionKind::Kill, Power::Down, 0),
        (ActionKind::Restart, Power::Up, 0),
        (ActionKind::CutOff, Power::Up, 4),
        (ActionKind::Reconnect, Power::Up, 0),
        (ActionKind::Freeze, Power::Frozen, 0),
        (ActionKind::Thaw, Power::Up, 0),
    ] {
        act(&mut session, &Subject::Member(1), &kind);
        let cluster = session.cluster();
        let powers: Vec<Power> = cluster.members.iter().map(|member| member.power).collect();
        let cut = cluster
            .links
            .iter()
            .filter(|link| link.cut_since.is_some())
            .count();
        assert_eq!(
            (powers, cut),
            (vec![Power::Up, power, Power::Up], cut_links),
            "{kind:?}"
        );
    }
}
