//! Generates random cluster configurations, and random inputs for every script keyword.

use super::{
    faults::{FaultKind, random_fault, random_repair},
    random_index,
};
use crate::release_for_seed;
use bytes::Bytes;
use ctl::job::Signal;
use etcd::api::METHODS;
use session::{
    Borrowed, Command, ExternalAction, ExternalCall, Input, Session,
    script::{Directive, InputKeyword},
    view::{ShellKind, ShellState},
};
use sim::{Config, CrashStep, MemberConfig};
use units::{Micros, Rng};

/// Command lines to type into a shell. They include shell scripts, `sim` commands and invalid input
/// as well as etcdctl commands.
const SHELL_COMMANDS: [&str; 34] = [
    "put a 1",
    "etcdctl put hello world",
    "put hello 世界",
    "get hello -w json",
    "get a --prefix",
    "del a",
    "watch hello",
    "watch a --prefix --rev=1",
    "lease grant 2",
    "lease keep-alive 7",
    "put text <<EOF\na line\n\nEOF",
    "txn <<EOF\nvalue(\"a\") = \"1\"\n\nput a 2\n\nget a\nEOF",
    "endpoint status --cluster",
    "compaction 3",
    "sim kill infra1",
    "sim restart infra1",
    "sim partition 1 / 2 3",
    "sim heal",
    "export X=1",
    "put odd $'\\x00\\xff'",
    "no such 'command",
    "# nothing",
    "for n in 1 2 3; do put k$n v; done; get k --prefix | grep -c v",
    "f() { put \"$1\" \"$2\"; get \"$1\"; }\nf x 1; f y '2 3'",
    "while sleep 0.5; do put tick $((n += 1)); done",
    "watch a > seen &\nsleep 0.2; put a 9; sleep 0.2; kill $!; wait; cat seen",
    "lock m -- sh -c 'put log $$; sleep 0.3'",
    "cat > do.sh <<'EOF'\nput from file | tee out\nEOF\nbash do.sh; cat out",
    "member add infra4 --peer-urls=http://127.0.0.1:42380",
    "sim start infra4",
    "go run main.go",
    "go run main.go &",
    "redis-cli SET price 10",
    "redis-cli -p 6380 GET price; redis-cli INCR price",
];

/// Statements to type into a Go shell.
const GO_COMMANDS: [&str; 6] = [
    "cli.Put(ctx, \"hello\", \"world\")",
    "resp, err := cli.Get(ctx, \"hello\", clientv3.WithPrefix())",
    "cli.Watch(ctx, \"a\")",
    "cli.Grant(ctx, 3)",
    "cli.Txn(ctx).\n\tThen(clientv3.OpPut(\"a\", `two\nlines`)).\n\tCommit()",
    "for i := 0; i < 3; i++ {\n\tfmt.Println(i)\n}",
];

/// A Go program that keeps running for a while, so that it overlaps with other commands.
const GO_PROGRAM: &str = r#"package main

import (
	"context"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func main() {
	cli, err := clientv3.New(clientv3.Config{Endpoints: []string{"127.0.0.1:2379"}})
	if err != nil {
		panic(err)
	}
	defer cli.Close()
	for i := 0; i < 5; i++ {
		_, err := cli.Put(context.Background(), "go", fmt.Sprint(i))
		fmt.Println(i, err)
		time.Sleep(300 * time.Millisecond)
	}
}
"#;

/// Text fragments that the script parser could mistake for its own syntax.
const TRICKY_FRAGMENTS: [&str; 34] = [
    "\"",
    "\\",
    "\n",
    "\r",
    "\r\n",
    "\t",
    "\0",
    " ",
    "  ",
    "|",
    "#",
    "-",
    "$",
    "'",
    "`",
    ",",
    "/",
    ">",
    "=",
    "+1",
    "5s",
    "+10/3",
    "\\x00",
    "\\n",
    "\u{1b}[31m",
    "\u{1d}",
    "\u{7f}",
    "\u{85}",
    "\u{2028}",
    "\u{3000}",
    "\u{feff}",
    "\u{202e}",
    "键值",
    "shell=bash",
];

/// Returns a random string of fragments and keywords that could confuse the script parser.
fn random_parser_edge_case_text(rng: &mut Rng) -> String {
    let fragment = |rng: &mut Rng| match rng.below(6) {
        0 => InputKeyword::ALL[random_index(rng, InputKeyword::ALL.len())].word(),
        1 => Directive::ALL[random_index(rng, Directive::ALL.len())].word(),
        2 => "a",
        _ => TRICKY_FRAGMENTS[random_index(rng, TRICKY_FRAGMENTS.len())],
    };
    (0..rng.below(5)).map(|_| fragment(rng)).collect()
}

/// Returns random text that could confuse the script parser, as bytes, with up to two null or
/// invalid UTF-8 bytes inserted.
fn random_parser_edge_case_bytes(rng: &mut Rng) -> Vec<u8> {
    let mut bytes = random_parser_edge_case_text(rng).into_bytes();
    for _ in 0..rng.below(3) {
        let at = random_index(rng, bytes.len() + 1);
        bytes.insert(at, [0xff, 0x80, 0xe4, 0][random_index(rng, 4)]);
    }
    bytes
}

/// A generator of random cluster configurations and session inputs. They are realistic unless
/// `of_traps` is set, which mixes in text designed to confuse the script parser.
#[derive(Debug)]
pub struct Inputs {
    pub rng: Rng,
    pub of_traps: bool,
}

impl Inputs {
    fn random_text(&mut self, choices: &[&str]) -> String {
        if self.of_traps && self.rng.chance(700_000) {
            return random_parser_edge_case_text(&mut self.rng);
        }
        choices[random_index(&mut self.rng, choices.len())].to_owned()
    }

    /// Generates a cluster configuration that uses the etcd release assigned to `seed`.
    pub fn random_config(&mut self, seed: u64) -> Config {
        let mut config = Config::tutorial();
        config.flags.release = release_for_seed(seed);
        let rng = &mut self.rng;
        if rng.chance(300_000) {
            config.seed = rng.next_u64();
            config.redis = rng.chance(500_000);
            config.flags.snapshot_count = [10, 100_000][random_index(rng, 2)];
            config.delays.wal_sync.base = Micros(rng.below(9_000));
            config.members = (1..=[1, 3, 5][random_index(rng, 3)])
                .map(Config::tutorial_member)
                .collect();
        }
        if self.of_traps && self.rng.chance(300_000) {
            config.token = random_parser_edge_case_text(&mut self.rng);
            // A member name cannot contain a comma, which would end the name.
            let named = |config: MemberConfig| MemberConfig {
                name: random_parser_edge_case_text(&mut self.rng).replace(',', ""),
                ..config
            };
            config.members = config.members.into_iter().map(named).collect();
        }
        config
    }

    /// Returns a random shell name, usually that of an open shell.
    fn random_shell_name(&mut self, session: &Session) -> String {
        let shells = session.shells();
        if self.rng.chance(900_000) && !shells.is_empty() {
            return shells[random_index(&mut self.rng, shells.len())]
                .name
                .clone();
        }
        self.random_text(&["shell 1", "two", "“3”\n"])
    }

    /// Generates a random input for the script keyword `keyword`. The round-trip tests fail until a
    /// new keyword has a generator.
    pub fn generate_input(&mut self, keyword: InputKeyword, session: &Session) -> Input {
        let shell = self.random_shell_name(session);
        match keyword {
            InputKeyword::Line => {
                let shells = session.shells();
                let kind = shells
                    .iter()
                    .find(|open| open.name == shell)
                    .map(|shell| shell.kind);
                let lines = if kind == Some(ShellKind::Go) {
                    &GO_COMMANDS[..]
                } else {
                    &SHELL_COMMANDS[..]
                };
                let line = self.random_text(lines);
                Input::Submit { shell, line }
            }
            InputKeyword::Type => Input::Submit {
                shell,
                line: format!("put odd '\r{}'", self.random_text(&["\u{7}"])),
            },
            InputKeyword::Stdin => Input::Stdin {
                shell,
                text: self.random_text(&["a line\nand\t\"more\"", "put b 1\n"]),
            },
            InputKeyword::Interrupt => Input::Interrupt { shell },
            InputKeyword::EndOfInput => Input::EndOfInput { shell },
            InputKeyword::Signal => {
                let all = [Signal::Interrupt, Signal::Terminate, Signal::Kill];
                let signal = all[random_index(&mut self.rng, all.len())];
                Input::Signal { shell, signal }
            }
            InputKeyword::Open => Input::OpenShell {
                name: self.random_text(&["shell 2", "two", "“3”\n"]),
            },
            InputKeyword::OpenGo => Input::OpenGoShell {
                name: self.random_text(&["Go 1", "Go 2", "open-go"]),
            },
            InputKeyword::Close => Input::CloseShell { name: shell },
            InputKeyword::Endpoint => Input::Endpoint {
                shell,
                endpoint: self.random_text(&["127.0.0.1:22379", "127.0.0.1:2379"]),
            },
            InputKeyword::File => self.random_file(),
            InputKeyword::Borrow => Input::Borrow(Borrowed::new(
                "a db",
                random_parser_edge_case_bytes(&mut self.rng).into(),
            )),
            InputKeyword::Run => self.random_run(shell),
            InputKeyword::External => self.random_external_call(session),
            InputKeyword::Fault => {
                let kind = FaultKind::ALL[random_index(&mut self.rng, FaultKind::ALL.len())];
                let fault = random_fault(kind, session, &mut self.rng);
                debug_assert_eq!(FaultKind::of(&fault), kind);
                Input::Fault(fault)
            }
            InputKeyword::CrashLeader => {
                let steps = [
                    CrashStep::Sent,
                    CrashStep::Appended,
                    CrashStep::Confirmed(1),
                    CrashStep::Applied,
                ];
                let step = steps[random_index(&mut self.rng, steps.len())];
                Input::CrashLeader {
                    step,
                    command: self.rng.below(3).cast_signed() - 1,
                    call: 1,
                }
            }
            InputKeyword::Reseed => Input::Reseed(self.rng.next_u64()),
        }
    }

    fn random_file(&mut self) -> Input {
        let path = self.random_text(&["main.go", "main.go", "notes/of a day"]);
        let bytes = if path == "main.go" {
            GO_PROGRAM.as_bytes().to_vec()
        } else {
            random_parser_edge_case_bytes(&mut self.rng)
        };
        let bytes = bytes.into();
        Input::File { path, bytes }
    }

    /// Generates a random action for one of five gRPC calls from external clients (real programs
    /// connected to the simulator): starting the call, sending a message, ending the input or
    /// disconnecting.
    fn random_external_call(&mut self, session: &Session) -> Input {
        let call = self.rng.below(5);
        let action = match self.rng.below(7) {
            0..=2 => {
                let nodes: Vec<_> = session.world().nodes().collect();
                let node = nodes[random_index(&mut self.rng, nodes.len())];
                let method = METHODS[random_index(&mut self.rng, METHODS.len())].name;
                ExternalAction::Call(ExternalCall {
                    endpoint: node.member().client_url.clone(),
                    method: method.to_owned(),
                    program: self.random_text(&["", "discovery", "a b"]),
                    token: self.random_text(&["", "a token"]),
                    wants_leader: self.rng.chance(500_000),
                    message: self.rng.chance(700_000).then(|| self.random_grpc_message()),
                })
            }
            3 | 4 => ExternalAction::Message(self.random_grpc_message()),
            5 => ExternalAction::End,
            _ => ExternalAction::Gone,
        };
        Input::External { call, action }
    }

    /// Returns a random gRPC message body. Usually it sets the first field to the key `a`, which
    /// most methods accept. Otherwise it is arbitrary bytes.
    fn random_grpc_message(&mut self) -> Bytes {
        match self.rng.chance(800_000) {
            true => Bytes::from_static(b"\x0a\x01a"),
            false => random_parser_edge_case_bytes(&mut self.rng).into(),
        }
    }

    fn random_run(&mut self, shell: String) -> Input {
        let words = vec![
            b"put".to_vec(),
            b"a".to_vec(),
            random_parser_edge_case_bytes(&mut self.rng),
        ];
        let environment = (0..self.rng.below(3)).map(|_| {
            (
                "ETCDCTL_X".to_owned(),
                random_parser_edge_case_text(&mut self.rng),
            )
        });
        let command = Command {
            environment: environment.collect(),
            text: self.random_text(&["put a ..."]),
            words,
            stdin: self
                .rng
                .chance(500_000)
                .then(|| random_parser_edge_case_bytes(&mut self.rng)),
        };
        Input::Run { shell, command }
    }

    /// Generates the next input, favoring typed commands and faults. If the target shell is busy,
    /// its command is interrupted half of the time.
    pub(super) fn next_random_input(&mut self, session: &mut Session) -> Input {
        let keyword = match self.rng.below(10) {
            0..=5 => InputKeyword::Line,
            6 | 7 => InputKeyword::Fault,
            _ => InputKeyword::ALL[random_index(&mut self.rng, InputKeyword::ALL.len())],
        };
        if session.world().leader().is_none() && self.rng.chance(300_000) {
            return Input::Fault(random_repair(session, &mut self.rng));
        }
        let input = self.generate_input(keyword, session);
        if let Input::Submit { shell, .. } = &input
            && session
                .shell_state(shell)
                .is_some_and(|state| state != ShellState::Idle)
            && self.rng.chance(500_000)
        {
            let shell = shell.clone();
            // The interrupt may find no running command, which is fine.
            let _result = session.apply_input(Input::Interrupt { shell });
        }
        input
    }
}
