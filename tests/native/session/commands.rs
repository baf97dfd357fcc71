//! Tests for the `sim` and `goreman` commands, shell variables, help, and the corrections that
//! error messages suggest.

use super::*;
use proof::script;
use sim::{Delay, PacketAction};

#[test]
fn sim_and_goreman_commands_change_the_cluster_and_print_notices() {
    let mut session = ready_session();
    assert_eq!(
        stdout_of(&mut session, "goreman run status"),
        "*infra1\n*infra2\n*infra3\n"
    );
    assert_eq!(stdout_of(&mut session, "goreman run stop infra2"), "");
    assert_eq!(
        stdout_of(&mut session, "goreman run stop etcd2"),
        "",
        "stopped already"
    );
    assert_eq!(
        stdout_of(&mut session, "goreman run status"),
        "*infra1\n infra2\n*infra3\n"
    );
    assert_eq!(stdout_of(&mut session, "goreman run start infra2"), "");
    assert_eq!(stdout_of(&mut session, "sim cut infra1 > 3"), "");
    let status = stdout_of(&mut session, "sim status");
    assert!(status.contains("cut: infra1 > infra3"), "{status}");
    assert!(!status.contains("cut: infra3 > infra1"), "{status}");
    assert_eq!(stdout_of(&mut session, "sim heal"), "");
    assert_eq!(
        stdout_of(&mut session, "sim partition infra1 / infra2, infra3"),
        ""
    );
    let cut = session
        .cluster()
        .links
        .iter()
        .filter(|link| link.cut_since.is_some())
        .count();
    assert_eq!(cut, 4);
    let shell = session.shell(SHELL).expect("the shell exists");
    let notices = shell
        .lines
        .iter()
        .filter(|line| line.kind == LineKind::World);
    let texts: Vec<&str> = notices.map(|line| line.text.as_str()).collect();
    let expected = [
        "infra2 shut down gracefully",
        "infra2 started",
        "infra1 → infra3 cut",
        "all links healed",
        "partition: infra1 / infra2 infra3",
    ];
    assert_eq!(texts, expected, "every shell is told");
}

/// Returns the faults that cannot be healed.
fn irreversible_faults() -> [Fault; 2] {
    [
        Fault::Machine(2, MachineFault::DamageLog),
        Fault::Process(2, ProcessFault::ForceNewCluster),
    ]
}

#[test]
fn every_fault_round_trips_through_its_sim_command() {
    let session = ready_session();
    let config = Config::tutorial();
    let delay = |base, spread| Delay {
        base: Micros(base),
        spread: Micros(spread),
    };
    let link = |what| Fault::Link {
        from: 0,
        to: 2,
        what,
    };
    let mut faults = vec![
        Fault::Process(0, ProcessFault::Kill),
        Fault::Process(1, ProcessFault::Restart),
        Fault::Process(2, ProcessFault::Freeze),
        Fault::Process(2, ProcessFault::Thaw),
        Fault::Isolate(1),
        link(LinkFault::Cut),
        link(LinkFault::Heal),
        Fault::HealAll,
        Fault::Partition(vec![vec![0, 2], vec![1]]),
    ];
    let rates = [0, 1, 5_000, 200_000, 1_000_000];
    faults.extend(rates.map(|ppm| link(LinkFault::Loss(ppm))));
    faults.extend(rates.map(|ppm| link(LinkFault::Duplication(ppm))));
    faults.extend(rates.map(|ppm| link(LinkFault::Reordering(ppm))));
    faults.extend([
        Fault::Process(1, ProcessFault::LoseTail),
        Fault::Process(0, ProcessFault::TimeoutNow),
        Fault::Process(0, ProcessFault::Stop),
        Fault::Process(1, ProcessFault::StopAndStart),
        Fault::Machine(2, MachineFault::FullDisk(true)),
        Fault::Machine(2, MachineFault::FullDisk(false)),
        Fault::Machine(0, MachineFault::TearRecord),
        Fault::Machine(1, MachineFault::WipeDisk),
        Fault::Machine(2, MachineFault::Heal),
    ]);
    let member = 1;
    let skews = [0, 1, -1, 2_000_000, -1_500_000, 86_400_000_000];
    faults.extend(skews.map(|by| Fault::Machine(member, MachineFault::Skew(by))));
    let drifts = [0, 1, -1, 100_000, -500_000, 1_000_000];
    faults.extend(drifts.map(|ppm| Fault::Machine(member, MachineFault::Drift(ppm))));
    let slow = [delay(0, 0), delay(50_000, 0), delay(1, 20_000)];
    faults.extend(slow.map(|delay| Fault::Machine(member, MachineFault::SlowDisk(delay))));
    let delays = [delay(0, 0), delay(200_000, 0), delay(1, 50_000)];
    faults.extend(delays.map(|delay| link(LinkFault::Delay(delay))));
    let handlings = [
        PacketAction::Drop,
        PacketAction::Delay(Micros(1_500)),
        PacketAction::Duplicate,
        PacketAction::Deliver,
        PacketAction::Hold,
        PacketAction::Release,
    ];
    faults.extend(handlings.map(|act| Fault::Message { id: 12, act }));
    for fault in faults.into_iter().chain(irreversible_faults()) {
        let line = script::fault_command(&config, &fault);
        assert_eq!(session.parse_faults(&line), Some(vec![fault]), "{line}");
    }
    let both = session.parse_faults("sim delay infra1 infra3 200ms +50ms");
    let delay = delay(200_000, 50_000);
    let there = link(LinkFault::Delay(delay));
    let back = Fault::Link {
        from: 2,
        to: 0,
        what: LinkFault::Delay(delay),
    };
    assert_eq!(both, Some(vec![there, back]));
}

#[test]
fn in_flight_messages_can_be_listed_held_and_dropped_by_id() {
    let mut session = ready_session();
    let isolate = "sim isolate infra1";
    assert_eq!(stdout_of(&mut session, isolate), "");
    assert_eq!(stdout_of(&mut session, "sim heal"), "");
    while session
        .cluster()
        .messages
        .iter()
        .all(|message| message.lost.is_some())
    {
        session.step().expect("an event is scheduled");
    }
    let cluster = session.cluster();
    let message = cluster
        .messages
        .iter()
        .find(|message| message.lost.is_none());
    let id = message.expect("a message is in flight").id;
    let table = stdout_of(&mut session, "sim messages");
    assert!(table.starts_with("MESSAGE  TYPE"), "{table}");
    assert!(table.contains(&format!("m{id} ")), "{table}");
    assert_eq!(stdout_of(&mut session, &format!("sim hold m{id}")), "");
    let table = stdout_of(&mut session, "sim messages");
    assert!(table.contains("held since"), "{table}");
    let text = stderr_of(&mut session, &format!("sim hold m{id}"));
    assert!(text.contains(&format!("sim release m{id}")), "{text}");
    assert_eq!(stdout_of(&mut session, &format!("sim drop m{id}")), "");
    assert_eq!(stdout_of(&mut session, "sim loss infra1 infra2 0.5%"), "");
    assert_eq!(
        stdout_of(&mut session, "sim delay infra1 > infra2 200ms"),
        ""
    );
    let status = stdout_of(&mut session, "sim status");
    assert!(status.contains("loss: infra2 > infra1 0.5%"), "{status}");
    assert!(status.contains("delay: infra1 > infra2 200ms"), "{status}");
    let shell = session.shell(SHELL).expect("the shell exists");
    let has_notice = |text: &str| shell.lines.iter().any(|line| line.text.contains(text));
    assert!(has_notice("dropped") && has_notice("put on hold"));
    assert!(has_notice("infra1 – infra2 loses 0.5% of messages"));
    assert!(has_notice("infra1 → infra2 has 200ms extra latency"));
}

#[test]
fn command_errors_suggest_a_correction() {
    let mut session = ready_session();
    for (line, expected) in [
        ("sim kill infra9", "Use one of infra1, infra2, infra3"),
        ("sim kill", "usage: sim kill infra1"),
        ("sim explode infra1", "help sim"),
        ("sim thaw infra1", "sim freeze infra1"),
        ("sim cut infra1 infra1", "Specify two different members"),
        ("sim cut infra1 infra2 infra3", "usage: sim cut"),
        ("sim loss infra1 > infra2 120%", "usage: sim loss"),
        ("sim loss infra1 > infra2 0.00001", "usage: sim loss"),
        ("sim delay infra1 infra2", "usage: sim delay"),
        ("sim delay infra1 infra2 2h", "at most 1h"),
        ("sim delay infra1 > infra2 1ms 5ms", "usage: sim delay"),
        (
            "sim delay infra1 > infra1 1ms",
            "Specify two different members",
        ),
        ("sim drop", "usage: sim drop m12"),
        ("sim drop infra1", "usage: sim drop m12"),
        ("sim drop m9999999", "sim messages to list"),
        ("sim delay m12 soon", "usage: sim delay"),
        ("drop m1", "type sim drop"),
        ("sim partition infra1 infra2 infra3", "usage: sim partition"),
        ("sim partition infra1 / infra1", "listed twice"),
        ("sim play", "In a script, use sleep 0.5 to advance time"),
        ("sim speed fast", "usage: sim play"),
        ("kill infra1", "type sim kill"),
        ("goreman start", "goreman run status"),
        ("goreman run stop redis", "Use one of"),
        ("ptu hello world", "Did you mean put?"),
        ("compacton 5", "Did you mean compaction?"),
        ("compact 5", "required revision is a future revision"),
        ("mkdirs d", "Run help to list the commands"),
        ("vi d", "use > FILE to write a file"),
        ("get a | perl -n", "grep, sed, awk"),
        ("for i in 1 2; put $i; done", "syntax error near put:"),
        ("set a 1", "no such command"),
        ("| put a 1", "syntax error near |:"),
        ("put a 1 >", "syntax error near >:"),
        ("put “hello” world", "typographic quote"),
        ("put a\0b c", "NUL"),
        (
            "put\u{3000}hello\u{3000}world",
            "Replace it with a regular space",
        ),
    ] {
        let text = stderr_of(&mut session, line);
        assert!(text.contains(expected), "{line:?}: {text}");
        assert!(
            text.ends_with('\n') && !text.contains("panic"),
            "{line:?}: {text}"
        );
    }
}

#[test]
fn variables_are_local_to_each_shell() {
    let mut session = ready_session();
    assert_eq!(stdout_of(&mut session, "export EP=127.0.0.1:32379"), "");
    assert_eq!(
        stdout_of(&mut session, "etcdctl --endpoints=$EP put a 1"),
        "OK\n"
    );
    assert_eq!(
        stdout_of(&mut session, "ETCDCTL_WRITE_OUT=json put a 2").get(..1),
        Some("{")
    );
    assert_eq!(
        stdout_of(&mut session, "put a 3"),
        "OK\n",
        "it was for one command"
    );
    let text = stderr_of(&mut session, "put a $NOWHERE");
    assert!(text.contains("variable NOWHERE is not set"), "{text}");
    submit(&mut session, SHELL, "put a $EP");
    let lines = session.shell(SHELL).expect("the shell exists").lines;
    assert!(
        lines.last().is_some_and(|line| line.kind == LineKind::Err),
        "another shell's"
    );
}

#[test]
fn help_lists_every_sim_subcommand() {
    let mut session = ready_session();
    let text = stdout_of(&mut session, "help");
    for command in [
        "put hello world",
        "sim kill",
        "sim cut",
        "sim speed",
        "goreman",
        "Ctrl-C",
    ] {
        assert!(text.contains(command), "{command}");
    }
    let text = stdout_of(&mut session, "help sim");
    let commands = [
        "status",
        "kill",
        "stop",
        "restart",
        "freeze",
        "thaw",
        "isolate",
        "cut",
        "partition",
        "heal",
        "delay",
        "messages",
        "drop",
        "duplicate",
        "deliver",
        "hold",
        "play",
        "pause",
        "step",
        "speed",
        "run",
        "bench",
    ];
    for command in commands {
        assert!(text.contains(&format!("sim {command}")), "{command}");
    }
    assert!(stdout_of(&mut session, "help put").contains("etcdctl put"));
}

#[test]
fn pasted_dollar_prompt_is_ignored() {
    let mut session = ready_session();
    assert_eq!(stdout_of(&mut session, "$ etcdctl put a 1"), "OK\n");
    assert_eq!(
        stdout_of(&mut session, "  $  goreman run list"),
        "infra1\ninfra2\ninfra3\n"
    );
}

#[test]
fn help_fits_in_64_columns() {
    let help = stdout_of(&mut ready_session(), "help");
    let wide: Vec<&str> = help
        .lines()
        .filter(|line| line.chars().count() > 64)
        .collect();
    assert!(help.lines().count() > 30 && wide.is_empty(), "{wide:?}");
}

/// A user who tries `ssh`, `systemctl` or `docker` to start a member that is down is shown the
/// `sim` command for it.
#[test]
fn host_commands_for_a_down_member_suggest_sim_restart() {
    let mut session = ready_session();
    let here = "this shell is already on the etcd host";
    assert!(stderr_of(&mut session, "systemctl start etcd").contains(here));
    run(&mut session, "sim kill infra2");
    run(&mut session, "sim kill infra3");
    for (line, name) in [
        ("systemctl start etcd", "infra2"),
        ("sudo systemctl restart etcd", "infra2"),
        ("ssh infra3", "infra3"),
        ("ssh root@infra3", "infra3"),
        ("ssh infra3 sudo systemctl start etcd", "infra3"),
        ("docker start infra3", "infra3"),
    ] {
        let output = stderr_of(&mut session, line);
        let expected = format!("{name} is down: start it with sim restart {name}\n");
        assert!(output.ends_with(&expected), "{line}: {output}");
    }
    let output = stdout_of(&mut session, "ssh infra3 echo here");
    assert_eq!(output, "here\n");
}
