//! What a class looks at: elections vote by vote, each moment of a lecture, and later steps with
//! what they speak of.

use etcdscope::{
    cli::lesson::whole,
    raft::Role,
    session::{
        Action, Seek, Session,
        lesson::{FILES, Lesson, MOMENTS, WITHOUT, with_rule},
        view::Member,
    },
};

fn lesson(file: &str) -> Lesson {
    let folder = env!("CARGO_MANIFEST_DIR");
    let path = format!("{folder}/src/app/session/src/lesson/course/{file}");
    whole(&path).unwrap_or_else(|mistake| panic!("{mistake}"))
}

fn turn(session: &mut Session, forward: bool) {
    let seek = Action::Seek(Seek::Change { forward });
    session.apply(seek).expect("a page is turned");
}

/// Who stands with how many votes, and who voted for whom.
fn votes(session: &Session) -> String {
    let members = session.cluster().members;
    let said = |(nth, member): (usize, &Member)| match (member.role, member.vote) {
        (Role::Candidate, _) => Some(format!("{}={}", nth + 1, member.votes.len())),
        (_, Some(vote)) => Some(format!("{}>{}", nth + 1, vote + 1)),
        _ => None,
    };
    let all: Vec<String> = members.iter().enumerate().filter_map(said).collect();
    all.join(" ")
}

#[test]
fn a_split_vote_is_gone_through_vote_by_vote_and_back() {
    let split = lesson("paper-split.story");
    let mut session = split.open().expect("its prelude runs");
    session.play_step(&split.steps[0]).expect("its lines run");
    let mut back = vec![votes(&session)];
    while back.last().is_some_and(|seen| !seen.is_empty()) {
        turn(&mut session, false);
        back.push(votes(&session));
    }
    let mut on = vec![votes(&session)];
    while session.past() {
        turn(&mut session, true);
        on.push(votes(&session));
    }
    on.reverse();
    assert_eq!(back, on, "a step on shows what a step back did");
    back.dedup();
    let seen = [
        "1=1 2>1 4>5 5=2",
        "1=1 2>1 4>5 5=1",
        "1=1 2>1 5=1",
        "1=1 5=1",
        "1=1",
        "",
    ];
    assert_eq!(back, seen);
}

#[test]
fn each_moment_of_a_lecture_is_one_step_away() {
    for moment in MOMENTS {
        let (name, place) = (moment.lesson, moment.step);
        let told = lesson(&format!("{}.story", with_rule(name)));
        let told = if name == told.name {
            told
        } else {
            told.without()
        };
        assert_eq!(told.name, name);
        let mut session = told.open_at(place).expect("its lines run");
        assert!(told.is_at(&session, place), "{name}: not at its beginning");
        session
            .play_step(&told.steps[place])
            .expect("its lines run");
        assert!(session.progress(&told)[place], "{name} does not come about");
        assert_eq!(session.lost_at(&told).is_some(), name.ends_with(WITHOUT));
    }
}

/// Whoever opens a later step reads of what really happened.
#[test]
fn each_lesson_opens_at_its_last_step_with_those_before_it_done() {
    for (file, text) in FILES {
        let told = lesson(file);
        let last = told.steps.len() - 1;
        let mut ways = vec![told.open_at(last)];
        if told.database.is_none() {
            ways.push(told.open_own_at(text, last));
        }
        for session in ways {
            let session = session.expect("its lines run");
            let done = session.progress(&told);
            let before = told.before(last);
            assert!(before.iter().all(|step| done[*step]), "{file}: {done:?}");
        }
    }
}
