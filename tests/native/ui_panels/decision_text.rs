//! Tests the text that explains each decision, which is a record of what a Raft or etcd member did
//! and why. The text must exist in both languages and include all of the decision's numbers, and
//! the decision must cite the etcd source code that it models.

use std::collections::BTreeSet;

use raft::Rules;
use session::{Input, Session, view::Wait, view::Waiting};
use sim::{Decision, DecisionRecord};
use ui_cluster::decisions::count_repeats;
use units::{Index, Micros, Say as _, Speech, Term};

use super::sample_decisions::{INDEX_A, NODE_A, TERM, names, sample_decisions};

/// Returns the explanation of a member's decision (what it did and why) in English and in Chinese,
/// with member names instead of IDs.
fn describe_in_both_languages(decision: &Decision) -> [String; 2] {
    [false, true].map(|chinese| {
        decision.say(Speech {
            chinese,
            names: Some(&names()),
        })
    })
}

/// Returns every run of digits in `text`.
fn numbers_in(text: &str) -> BTreeSet<String> {
    text.split(|c: char| !c.is_ascii_digit())
        .filter(|part| !part.is_empty())
        .map(str::to_owned)
        .collect()
}

#[test]
fn sample_data_covers_every_variant_of_the_raft_and_etcd_decision_enums() {
    let covered: BTreeSet<&str> = sample_decisions().iter().map(Decision::name).collect();
    let expected: BTreeSet<&str> = raft::Decision::NAMES
        .iter()
        .chain(etcd::Decision::NAMES)
        .copied()
        .collect();
    assert_eq!(covered, expected);
}

#[test]
fn explanation_of_each_member_action_includes_all_its_numbers_in_both_languages() {
    for decision in sample_decisions() {
        let (file, function) = decision.source();
        assert!(
            file.ends_with(".go") && !function.is_empty(),
            "{decision:?}"
        );
        // Expect every number in the `Debug` output, except `NodeId(0)`, which means no member.
        let debug_text = format!("{decision:?}").replace("NodeId(0)", "");
        // The text shows lease IDs in hexadecimal and durations in milliseconds.
        let debug_text = debug_text.replace("LeaseId(119)", "0000000000000077");
        let debug_text = debug_text.replace("000),", ",").replace("000) ", " ");
        let expected = numbers_in(&debug_text);
        let description = describe_in_both_languages(&decision);
        for description in &description {
            assert!(!description.contains(['{', '}', '|']), "{description}");
            let missing: Vec<_> = expected
                .difference(&numbers_in(description))
                .cloned()
                .collect();
            assert!(
                missing.is_empty(),
                "{}: {missing:?} not in {description}",
                decision.name()
            );
        }
        assert_ne!(description[0], description[1]);
    }
}

#[test]
fn member_actions_with_different_flags_or_reasons_get_different_explanations() {
    let mut texts: Vec<[String; 2]> = sample_decisions()
        .iter()
        .map(describe_in_both_languages)
        .collect();
    let (term, to) = (TERM, NODE_A);
    for other in [
        raft::Decision::Campaigns {
            term,
            pre: false,
            transfer: false,
        },
        raft::Decision::VoteGranted {
            to,
            term,
            pre: false,
            again: false,
            candidate: (TERM, INDEX_A),
            own: (TERM, INDEX_A),
        },
        raft::Decision::SteppedDown {
            term,
            learner: false,
        },
        raft::Decision::SnapshotReported {
            peer: NODE_A,
            snapshot: Index(504),
            arrived: false,
        },
        raft::Decision::ChangeProposed {
            index: INDEX_A,
            leaves: false,
        },
    ] {
        texts.push(describe_in_both_languages(&Decision::Raft(other)));
    }
    let count = texts.len();
    for language in 0..2 {
        let distinct: BTreeSet<&String> = texts.iter().map(|text| &text[language]).collect();
        assert_eq!(distinct.len(), count);
    }
}

#[test]
fn explanation_of_a_delayed_commit_puts_the_index_and_terms_in_the_right_places() {
    let decision = raft::Decision::CommitWaitsForOwnTerm {
        index: Index(12),
        term: Term(3),
        own: Term(5),
    };
    let decision = Decision::Raft(decision);
    let expected = [
        "Cannot commit entry #12 yet: a quorum has it, but it is from term 3. A leader must first \
         commit an entry from its current term (5).",
        "暂时不能提交条目 #12：多数成员已有该条目，但它属于任期 3。\
         Leader 必须先提交当前任期（5）的条目。",
    ];
    assert_eq!(describe_in_both_languages(&decision), expected);
}

#[test]
fn wait_descriptions_include_their_numbers() {
    let (index, acks, needed) = (Index(29), 1, 2);
    let missing = vec!["infra1".to_owned()];
    let quorum = Waiting::Commit(Wait::Quorum {
        index,
        acks,
        needed,
        missing,
    });
    let description = quorum.to_string();
    assert_eq!(
        description,
        "Proposed as entry #29, 1 confirmed, 2 needed, waiting for infra1."
    );
    let old = Wait::OwnTerm {
        index,
        term: Term(3),
        own: Term(5),
    };
    for description in [old.to_string(), old.chinese()] {
        assert!(
            description.contains('3') && description.contains('5'),
            "{description}"
        );
    }
    for waiting in [
        Waiting::Leadership {
            leader: "infra1".to_owned(),
            acks,
            needed,
        },
        Waiting::Apply {
            member: "infra1".to_owned(),
            applied: Index(1),
            index: Index(2),
        },
    ] {
        for description in [waiting.to_string(), waiting.chinese()] {
            assert!(
                description.contains("infra1")
                    && description.contains('1')
                    && description.contains('2')
            );
        }
    }
}

#[test]
fn session_lists_member_actions_with_timestamps_newest_first() {
    let mut session = Session::with_ready_cluster(sim::Config::tutorial());
    let leader = session.cluster().leader.expect("the cluster has a leader");
    let elected = |session: &Session| {
        let all = session.decisions(None, usize::MAX);
        let numbers: Vec<u64> = all.iter().map(|record| record.number).collect();
        assert!(numbers.is_sorted_by(|a, b| a > b), "newest first");
        let mut won = all.into_iter();
        won.find(|record| {
            matches!(
                record.decision,
                Decision::Raft(raft::Decision::Elected { .. })
            )
        })
    };
    let first = elected(&session).expect("a leader was elected");
    assert_eq!(first.member, leader);
    assert!(first.packet.is_some(), "a vote made it leader");
    session
        .apply_input(Input::Fault(sim::Fault::Process(
            leader,
            sim::ProcessFault::Kill,
        )))
        .expect("the member is running");
    session.advance(Micros::from_secs(5));
    let second = elected(&session).expect("a leader was elected");
    assert!(second.at > first.at && second.member != leader);
    let own = session.decisions(Some(second.member), 1_000);
    assert!(own.iter().all(|record| record.member == second.member));
    assert_eq!(Rules::ALL.len(), 11, "a new rule wants words as well");
}

#[test]
fn in_flight_message_shows_why_it_was_sent_and_how_the_receiver_will_react() {
    let mut session = Session::with_ready_cluster(sim::Config::tutorial());
    let leader = session.cluster().leader.expect("the cluster has a leader");
    session
        .apply_input(Input::Fault(sim::Fault::Process(
            leader,
            sim::ProcessFault::Kill,
        )))
        .expect("the member is running");
    let mut seen = BTreeSet::new();
    for _ in 0..10_000 {
        session.step().expect("an event is scheduled");
        for message in session.cluster().messages {
            let name = message.name;
            let on_arrival = session.predict_receiver_decisions(message.id);
            let power = session.cluster().members[message.to].power;
            if power != session::view::Power::Up {
                assert_eq!(on_arrival, None, "nobody hears it");
            }
            if let ("MsgPreVote", Some(on_arrival)) = (name, on_arrival) {
                let decided = |text: &str| text.starts_with("vote-");
                assert!(
                    on_arrival
                        .iter()
                        .any(|record| decided(record.decision.name())),
                    "{on_arrival:?}"
                );
                seen.insert("vote");
                let sent = session.sender_decisions_for_message(message.id);
                let campaigns = |text: &str| ["campaigns", "election-timeout"].contains(&text);
                if sent.iter().any(|record| campaigns(record.decision.name())) {
                    seen.insert("campaign");
                }
            }
        }
        if session.cluster().leader.is_some() {
            break;
        }
    }
    assert_eq!(seen.len(), 2, "{seen:?}");
}

#[test]
fn repeated_decisions_are_counted_until_something_unusual_happens() {
    let (routine, unusual): (Vec<_>, Vec<_>) = sample_decisions()
        .into_iter()
        .partition(Decision::is_frequent_in_healthy_cluster);
    let made = [
        (0, routine[0]),
        (1, routine[0]),
        (0, routine[0]),
        (0, unusual[0]),
        (0, routine[0]),
    ];
    let records = made.map(|(member, decision)| DecisionRecord {
        number: 0,
        at: Micros::ZERO,
        member,
        packet: None,
        decision,
    });
    let counted = count_repeats(records.into())
        .into_iter()
        .map(|(record, times)| (record.member, times));
    assert_eq!(
        counted.collect::<Vec<_>>(),
        [(0, 2), (1, 1), (0, 1), (0, 1)]
    );
}
