//! Tests for long-running etcdctl commands, mainly that `lock` has only one holder at a time under
//! faults.

use super::*;

const LOCKERS: [&str; 3] = ["one", "two", "three"];

/// A shell that runs `etcdctl lock` repeatedly.
struct Locker {
    shell: &'static str,
    ticket: Ticket,
    /// Whether the command has been sent a signal, so that it no longer counts as holding the lock.
    is_releasing: bool,
}

impl Locker {
    fn new(session: &mut Session, shell: &'static str, endpoint: usize) -> Self {
        let endpoint = ["127.0.0.1:2379", "127.0.0.1:22379", "127.0.0.1:32379"][endpoint];
        let others = "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";
        let line = format!("lock m --ttl=5 --endpoints={endpoint},{others}");
        let ticket = session.exec(shell, &line, None).expect("a shell is opened");
        Self {
            shell,
            ticket,
            is_releasing: false,
        }
    }

    /// Returns whether the command has printed its lock key and has not been sent a signal. Returns
    /// `None` if the command has exited.
    fn holds_lock(&self, session: &mut Session) -> Option<bool> {
        let report = session.exec_poll(&self.ticket);
        match report.exit {
            Some(_) => None,
            None => Some(!report.stdout.is_empty() && !self.is_releasing),
        }
    }

    fn release(&mut self, session: &mut Session, signal: Signal) {
        self.is_releasing = true;
        let shell = self.shell.to_owned();
        session
            .apply_input(Input::Signal { shell, signal })
            .expect("the shell exists");
    }
}

/// Runs three competing lockers for two virtual minutes, while killing some of them and the leader.
/// Returns how often the lock was acquired.
fn run_competing_lockers_for_two_minutes(seed: u64) -> usize {
    let mut session = ready_session();
    let mut rng = Rng::new(seed);
    let mut lockers = LOCKERS.map(|shell| Locker::new(&mut session, shell, 0));
    let (mut acquisitions, mut previous_holder) = (0, None);
    let mut dead = None;
    for step in 0..12_000_u32 {
        advance(&mut session, Micros::from_ms(10));
        let mut holder = None;
        for (index, locker) in lockers.iter_mut().enumerate() {
            match locker.holds_lock(&mut session) {
                None => {
                    let member = rng.below(3);
                    let member = usize::try_from(member).expect("the number fits in usize");
                    *locker = Locker::new(&mut session, locker.shell, member);
                }
                Some(true) => {
                    assert_eq!(holder, None, "seed {seed}: two hold at {}", session.now().0);
                    holder = Some(index);
                    if rng.chance(10_000) {
                        let signals = [Signal::Interrupt, Signal::Terminate, Signal::Kill];
                        let signal =
                            usize::try_from(rng.below(3)).expect("the number fits in usize");
                        locker.release(&mut session, signals[signal]);
                    }
                }
                Some(false) => {}
            }
        }
        acquisitions += usize::from(holder.is_some() && holder != previous_holder);
        previous_holder = holder;
        // A new leader resets the TTL of all leases, so no lease would expire if leaders were
        // killed too often.
        if step % 2_000 == 1_000 {
            dead = session.world().leader();
            if let Some(leader) = dead {
                inject_fault(&mut session, Fault::Process(leader, ProcessFault::Kill));
            }
        }
        if step % 2_000 == 1_500
            && let Some(member) = dead.take()
        {
            inject_fault(&mut session, Fault::Process(member, ProcessFault::Restart));
        }
    }
    acquisitions
}

fn inject_fault(session: &mut Session, fault: Fault) {
    session
        .apply_input(Input::Fault(fault))
        .expect("the fault is applicable");
}

#[test]
fn lock_is_mutually_exclusive_while_leaders_are_killed() {
    let taken: usize = (1..=4).map(run_competing_lockers_for_two_minutes).sum();
    assert!(taken > 40, "the lock was taken {taken} times");
}

#[test]
fn lock_command_blocks_its_shell_while_waiting_for_the_lock() {
    let mut session = ready_session();
    let first = session
        .exec("a", "lock m", None)
        .expect("a shell is opened");
    assert_eq!(
        wait_for_command(&mut session, &first).status,
        Status::Holding
    );
    let second = session
        .exec("b", "lock m", None)
        .expect("a shell is opened");
    assert_eq!(
        wait_for_command(&mut session, &second).status,
        Status::Holding
    );
    let title = |session: &Session, shell| session.shell(shell).map(|shell| shell.title);
    assert_eq!(title(&session, "b"), Some("lock m".to_owned()));
    assert_eq!(session.exec_poll(&second).stdout, b"");
    session
        .apply_input(Input::Interrupt {
            shell: "a".to_owned(),
        })
        .expect("the shell exists");
    advance(&mut session, Micros::from_secs(1));
    assert_eq!(session.exec_poll(&first).exit, Some(0));
    let report = session.exec_poll(&second);
    let text = String::from_utf8(report.stdout).expect("the output is UTF-8");
    assert!(text.starts_with("m/") && text.ends_with("\n\n"), "{text:?}");
    assert_eq!(report.status, Status::Holding);
}

#[test]
fn check_perf_passes_after_one_virtual_minute() {
    let mut session = ready_session();
    let ticket = session
        .exec("api", "check perf --auto-compact", None)
        .expect("a shell is opened");
    for _ in 0..70 {
        advance(&mut session, Micros::from_secs(1));
    }
    let report = session.exec_poll(&ticket);
    let text = String::from_utf8(report.stdout).expect("the output is UTF-8");
    assert_eq!(report.exit, Some(0), "{text}");
    let (bar, rest) = text.split_once('\n').expect("the output has several lines");
    assert!(bar.ends_with("oooo! 100.00% 1m0s"), "{bar}");
    assert_eq!(bar.matches('\r').count(), 301);
    let lines: Vec<&str> = rest.lines().collect();
    assert!(lines[0].starts_with("Compacting with revision 9"), "{rest}");
    assert_eq!(lines[2], "PASS: Throughput is 150 writes/s");
    assert_eq!(lines.last(), Some(&"PASS"));
    assert_eq!(stdout_of(&mut session, "get '' --from-key"), "");
}
