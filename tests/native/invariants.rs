//! Tests that random simulations violate no invariant, and that the checker detects the violation
//! when a Raft rule is disabled.

use std::fs;

use etcd::api::{self, Request};
use proof::{
    checkers::{Checker, Invariant, Violation},
    search::{Options, Run, Search, plan, play, script},
};
use raft::{Role, Rules};
use session::Session;
use sim::{Config, Fault, Happened, LinkFault, Node, Owner, ProcessFault, World};
use units::{Index, Micros};

use crate::tier::by_tier;

/// Runs 200 simulations with random faults and clients, and checks the invariants after every
/// event. Also requires enough terms and writes for the result to be meaningful.
#[test]
fn random_simulations_violate_no_invariant() {
    let seeds = by_tier(60, 200);
    let mut search = Search::new(Options {
        seeds,
        ..Options::default()
    });
    while !search.step(1_000_000) {}
    let progress = search.progress();
    if let Some(found) = &progress.found {
        panic!("seed {}:\n{}", found.seed, found.script);
    }
    assert_eq!(progress.seeds, seeds);
    assert!(
        progress.terms > 3 * seeds,
        "only {} terms led",
        progress.terms
    );
    assert!(
        progress.writes > 40 * seeds,
        "only {} writes",
        progress.writes
    );
}

/// Replays the scripts of past fuzzer failures, each of which led to a fix in the engine or in an
/// invariant. This guards against reporting real etcd behavior as a violation. Each script names
/// the invariant that it appeared to break.
#[test]
fn fixed_counterexamples_violate_no_invariant() {
    let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/scripts/found");
    let counterexamples: Vec<_> = fs::read_dir(directory)
        .expect("the directory exists")
        .collect();
    assert!(!counterexamples.is_empty(), "no counterexample is kept");
    for counterexample in counterexamples {
        let path = counterexample.expect("the directory can be read").path();
        let text = fs::read_to_string(&path).expect("a counterexample is text");
        let result = play(&text).expect("the checker can replay the script");
        assert!(result.is_ok(), "{}: {result:?}", path.display());
    }
}

/// With seed 11,022, a member is asked to stop and keeps running for ten seconds while all other
/// faults are repaired.
#[test]
fn liveness_is_not_required_while_a_member_is_shutting_down() {
    let options = Options {
        nodes: Some(3),
        ..Options::default()
    };
    let result = Run::new(plan(11_022, &options)).run_to_end();
    assert!(result.is_ok(), "{result:?}");
}

#[test]
fn random_simulation_with_the_same_seed_gives_the_same_result() {
    for seed in [1, 5, 8] {
        let run_to_end = || Run::new(plan(seed, &Options::default())).run_to_end();
        assert_eq!(run_to_end(), run_to_end(), "seed {seed}");
    }
}

/// Compares a search that runs in one step with the same search in steps of seven events.
#[test]
fn counterexample_search_result_does_not_depend_on_step_size() {
    let options = Options {
        seeds: 3,
        ..Options::default()
    };
    let mut whole = Search::new(options.clone());
    while !whole.step(u64::MAX) {}
    let mut incremental = Search::new(options);
    while !incremental.step(7) {}
    assert_eq!(whole.progress(), incremental.progress());
}

/// A simulation whose invariants are checked after every event.
struct CheckedWorld {
    world: World,
    checker: Checker,
}

impl CheckedWorld {
    fn new(rules: Rules) -> Self {
        let mut config = Config::tutorial();
        config.flags.rules = rules;
        // The scenarios are those of the Raft paper, in which a cut loses its messages.
        config.cuts_stall = false;
        Self {
            world: World::new(config),
            checker: Checker::default(),
        }
    }

    /// Steps the simulation until `done` returns true, or returns the first violation. Panics after
    /// one simulated minute.
    fn run_until(
        &mut self,
        description: &str,
        done: impl Fn(&World) -> bool,
    ) -> Result<(), Violation> {
        let end = self.world.now() + Micros::from_secs(60);
        while !done(&self.world) {
            assert!(self.world.now() < end, "never: {description}");
            if self.world.step() == Happened::Something {
                self.checker.check(&self.world)?;
            }
        }
        Ok(())
    }

    fn advance_ms(&mut self, ms: u64) -> Result<(), Violation> {
        let end = self.world.now() + Micros::from_ms(ms);
        self.run_until("time passes", |world| {
            world.next_event_at().is_none_or(|at| at > end)
        })
    }

    fn inject_fault(&mut self, fault: Fault) {
        self.world.fault(&fault).expect("the fault is valid");
    }
}

fn is_leader(world: &World, member: usize) -> bool {
    let server = world.node(member).and_then(|node| node.server());
    server.is_some_and(|server| server.raft().role() == Role::Leader)
}

fn commit_index(world: &World, member: usize) -> Index {
    let server = world.node(member).and_then(|node| node.server());
    server.map_or(Index(0), |server| server.raft().log().committed())
}

/// Runs Figure 8 of the Raft paper with three members, and returns the first violation.
///
/// The first leader (a) persists an entry that no other member has, and crashes. A second leader
/// (x) does the same with another entry. Then a returns and replicates its old entry, which is too
/// large to share a message, to the third member (y). If a counts that entry as committed, x can
/// still return and overwrite it.
fn run_raft_figure_8(rules: Rules) -> Result<(), Violation> {
    let mut checked = CheckedWorld::new(rules);
    checked.run_until("infra1 leads", |world| is_leader(world, 0))?;
    checked.advance_ms(2_000)?;
    let a = 0;
    let old = Index(commit_index(&checked.world, a).0 + 1);

    checked.inject_fault(Fault::Isolate(a));
    let put = api::PutRequest {
        key: "k".into(),
        value: vec![b'x'; 1_200_000].into(),
        ..api::PutRequest::default()
    };
    let endpoint = vec!["127.0.0.1:2379".to_owned()];
    let timeout = Micros::from_secs(5);
    checked
        .world
        .call((Owner(1), 1), endpoint, Request::Put(put), timeout);
    checked.run_until("a has the entry on disk", |world| {
        world
            .node(a)
            .is_some_and(|node| node.disk().synced_index() == old)
    })?;
    checked.inject_fault(Fault::Process(a, ProcessFault::Kill));

    checked.run_until("another one leads", |world| {
        is_leader(world, 1) || is_leader(world, 2)
    })?;
    let (x, y) = if is_leader(&checked.world, 1) {
        (1, 2)
    } else {
        (2, 1)
    };
    checked.inject_fault(Fault::Link {
        from: x,
        to: y,
        what: LinkFault::Cut,
    });
    checked.run_until("x has its own entry on disk", |world| {
        world
            .node(x)
            .is_some_and(|node| node.disk().synced_index() == old)
    })?;
    checked.inject_fault(Fault::Process(x, ProcessFault::Kill));
    // Keep the link cut until the messages that x already sent have been dropped.
    checked.advance_ms(100)?;

    checked.inject_fault(Fault::HealAll);
    checked.inject_fault(Fault::Process(a, ProcessFault::Restart));
    checked.run_until("a commits its old entry", |world| {
        commit_index(world, a) >= old
    })?;
    checked.inject_fault(Fault::Link {
        from: a,
        to: y,
        what: LinkFault::Cut,
    });
    checked.inject_fault(Fault::Process(a, ProcessFault::Kill));
    checked.inject_fault(Fault::Process(x, ProcessFault::Restart));
    checked.run_until("x or y leads", |world| {
        is_leader(world, x) || is_leader(world, y)
    })?;
    checked.advance_ms(2_000)
}

#[test]
fn committing_an_old_term_entry_by_counting_replicas_is_detected() {
    assert_eq!(run_raft_figure_8(Rules::default()), Ok(()));
    let rules = Rules {
        commit_own_term_only: false,
        ..Rules::default()
    };
    let violation = run_raft_figure_8(rules).expect_err("an old entry was counted");
    assert_eq!(violation.property, Invariant::OwnTermCommit);
}

/// The fuzzer prints a script for a failing run, and that script must reproduce the run. This test
/// writes random runs as scripts and replays each in a session and in the invariant checker. The
/// members must end in the same state.
#[test]
fn script_of_a_random_run_replays_to_the_same_state() {
    for seed in 0..by_tier(4, 20) {
        let plan = plan(seed, &Options::default());
        let mut run = Run::new(plan.clone());
        run.run_to_end().expect("the run violates no invariant");
        let script = script::write(&plan.config, run.performed_actions(), plan.end, &[]);
        let session = Session::from_script(&script).expect("the script can be played");
        let mut replayed =
            Run::new(script::parse(&script).expect("the checker can replay the script"));
        replayed
            .run_to_end()
            .expect("the run violates no invariant");
        // Removed members are not running, so they map to `None`.
        let members = |world: &World| -> Vec<Option<(u64, u64)>> {
            let hash = |node: &Node| {
                let server = node.server()?;
                Some((server.state().hash(), server.raft().term().0))
            };
            world.nodes().map(hash).collect()
        };
        for (replayer, replayed_world) in [
            ("the page", session.world()),
            ("the judges", replayed.world()),
        ] {
            let world = run.world();
            assert_eq!(
                replayed_world.event_count(),
                world.event_count(),
                "seed {seed}, {replayer}"
            );
            assert_eq!(
                members(replayed_world),
                members(world),
                "seed {seed}, {replayer}"
            );
        }
    }
}

#[test]
fn automatic_compaction_in_flight_at_the_end_is_not_a_lagging_member() {
    let text = "etcdscope 8 release=3.5 seed=167 watch-progress=500000 link=20000+40000 \
                auto-compaction-retention=2s members=5\n\
                32.177s $ etcdctl --endpoints=127.0.0.1:42379 move-leader 91bc3c398fb3c146\n\
                end 59.547717s\n";
    let ending = play(text).expect("the checker can replay the script");
    assert_eq!(ending.err(), None);
}
