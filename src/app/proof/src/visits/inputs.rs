//! An input of each kind that a script has a word for, in a world of any kind.

use super::{
    faults::{FaultKind, fault, repair},
    place,
};
use crate::release_of;
use bytes::Bytes;
use ctl::job::Signal;
use etcd::api::METHODS;
use session::{
    Action, Borrowed, Command, Outside, OutsideCall, Session,
    script::{Keyword, Part},
    view::{ShellKind, ShellState},
};
use sim::{Config, MemberConfig};
use units::{Micros, Rng};

/// Lines that are typed; some are none of etcdctl's.
const LINES: [&str; 34] = [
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

/// Lines for Go shells.
const CALLS: [&str; 6] = [
    "cli.Put(ctx, \"hello\", \"world\")",
    "resp, err := cli.Get(ctx, \"hello\", clientv3.WithPrefix())",
    "cli.Watch(ctx, \"a\")",
    "cli.Grant(ctx, 3)",
    "cli.Txn(ctx).\n\tThen(clientv3.OpPut(\"a\", `two\nlines`)).\n\tCommit()",
    "for i := 0; i < 3; i++ {\n\tfmt.Println(i)\n}",
];

/// Runs for a while beside what else is typed.
const PROGRAM: &str = r#"package main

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

/// What a script could take for something of its own.
const TRAPS: [&str; 34] = [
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

/// A text made of what could be mistaken.
fn trap(rng: &mut Rng) -> String {
    let word = |rng: &mut Rng| match rng.below(6) {
        0 => Keyword::ALL[place(rng, Keyword::ALL.len())].word(),
        1 => Part::ALL[place(rng, Part::ALL.len())].word(),
        2 => "a",
        _ => TRAPS[place(rng, TRAPS.len())],
    };
    (0..rng.below(5)).map(|_| word(rng)).collect()
}

/// The same, where bytes need not be text.
fn bytes(rng: &mut Rng) -> Vec<u8> {
    let mut bytes = trap(rng).into_bytes();
    for _ in 0..rng.below(3) {
        let at = place(rng, bytes.len() + 1);
        bytes.insert(at, [0xff, 0x80, 0xe4, 0][place(rng, 4)]);
    }
    bytes
}

/// Draws worlds and inputs: such as people make, or with texts `of_traps`.
#[derive(Debug)]
pub struct Inputs {
    pub rng: Rng,
    pub of_traps: bool,
}

impl Inputs {
    fn text(&mut self, usual: &[&str]) -> String {
        if self.of_traps && self.rng.chance(700_000) {
            return trap(&mut self.rng);
        }
        usual[place(&mut self.rng, usual.len())].to_owned()
    }

    /// A world of the release that a seed stands for.
    pub fn world(&mut self, seed: u64) -> Config {
        let mut config = Config::tutorial();
        config.flags.release = release_of(seed);
        let rng = &mut self.rng;
        if rng.chance(300_000) {
            config.seed = rng.next_u64();
            config.redis = rng.chance(500_000);
            config.flags.snapshot_count = [10, 100_000][place(rng, 2)];
            config.delays.wal_sync.base = Micros(rng.below(9_000));
            config.members = (1..=[1, 3, 5][place(rng, 3)])
                .map(Config::tutorial_member)
                .collect();
        }
        if self.of_traps && self.rng.chance(300_000) {
            config.token = trap(&mut self.rng);
            // A comma would end the name.
            let named = |config: MemberConfig| MemberConfig {
                name: trap(&mut self.rng).replace(',', ""),
                ..config
            };
            config.members = config.members.into_iter().map(named).collect();
        }
        config
    }

    /// A shell: mostly one that is there.
    fn shell(&mut self, session: &Session) -> String {
        let shells = session.shells();
        if self.rng.chance(900_000) && !shells.is_empty() {
            return shells[place(&mut self.rng, shells.len())].name.clone();
        }
        self.text(&["shell 1", "two", "“3”\n"])
    }

    /// An input with this word. The compiler asks for that of a new one.
    pub fn input(&mut self, keyword: Keyword, session: &Session) -> Action {
        let shell = self.shell(session);
        match keyword {
            Keyword::Line => {
                let shells = session.shells();
                let kind = shells
                    .iter()
                    .find(|open| open.name == shell)
                    .map(|shell| shell.kind);
                let lines = if kind == Some(ShellKind::Go) {
                    &CALLS[..]
                } else {
                    &LINES[..]
                };
                let line = self.text(lines);
                Action::Submit { shell, line }
            }
            Keyword::Type => Action::Submit {
                shell,
                line: format!("put odd '\r{}'", self.text(&["\u{7}"])),
            },
            Keyword::Input => Action::Input {
                shell,
                text: self.text(&["a line\nand\t\"more\"", "put b 1\n"]),
            },
            Keyword::Interrupt => Action::Interrupt { shell },
            Keyword::EndOfInput => Action::EndOfInput { shell },
            Keyword::Signal => {
                let all = [Signal::Interrupt, Signal::Terminate, Signal::Kill];
                let signal = all[place(&mut self.rng, all.len())];
                Action::Signal { shell, signal }
            }
            Keyword::Open => Action::OpenShell {
                name: self.text(&["shell 2", "two", "“3”\n"]),
            },
            Keyword::OpenGo => Action::OpenGoShell {
                name: self.text(&["Go 1", "Go 2", "open-go"]),
            },
            Keyword::Close => Action::CloseShell { name: shell },
            Keyword::Endpoint => Action::Endpoint {
                shell,
                endpoint: self.text(&["127.0.0.1:22379", "127.0.0.1:2379"]),
            },
            Keyword::File => self.file(),
            Keyword::Borrow => Action::Borrow(Borrowed::new("a db", bytes(&mut self.rng).into())),
            Keyword::Run => self.run(shell),
            Keyword::Outside => self.outside(session),
            Keyword::Fault => {
                let kind = FaultKind::ALL[place(&mut self.rng, FaultKind::ALL.len())];
                let fault = fault(kind, session, &mut self.rng);
                debug_assert_eq!(FaultKind::of(&fault), kind);
                Action::Fault(fault)
            }
        }
    }

    fn file(&mut self) -> Action {
        let path = self.text(&["main.go", "main.go", "notes/of a day"]);
        let bytes = if path == "main.go" {
            PROGRAM.as_bytes().to_vec()
        } else {
            bytes(&mut self.rng)
        };
        let bytes = bytes.into();
        Action::File { path, bytes }
    }

    /// What a program outside does with one of a few calls.
    fn outside(&mut self, session: &Session) -> Action {
        let call = self.rng.below(5);
        let does = match self.rng.below(7) {
            0..=2 => {
                let nodes: Vec<_> = session.world().nodes().collect();
                let node = nodes[place(&mut self.rng, nodes.len())];
                let method = METHODS[place(&mut self.rng, METHODS.len())].name;
                Outside::Call(OutsideCall {
                    endpoint: node.member().client_url.clone(),
                    method: method.to_owned(),
                    program: self.text(&["", "discovery", "a b"]),
                    token: self.text(&["", "a token"]),
                    wants_leader: self.rng.chance(500_000),
                    message: self.rng.chance(700_000).then(|| self.message()),
                })
            }
            3 | 4 => Outside::Message(self.message()),
            5 => Outside::End,
            _ => Outside::Gone,
        };
        Action::Outside { call, does }
    }

    /// One that most calls can read, as the first field of most is a key, or some bytes.
    fn message(&mut self) -> Bytes {
        match self.rng.chance(800_000) {
            true => Bytes::from_static(b"\x0a\x01a"),
            false => bytes(&mut self.rng).into(),
        }
    }

    fn run(&mut self, shell: String) -> Action {
        let words = vec![b"put".to_vec(), b"a".to_vec(), bytes(&mut self.rng)];
        let environment =
            (0..self.rng.below(3)).map(|_| ("ETCDCTL_X".to_owned(), trap(&mut self.rng)));
        let command = Command {
            environment: environment.collect(),
            text: self.text(&["put a ..."]),
            words,
            stdin: self.rng.chance(500_000).then(|| bytes(&mut self.rng)),
        };
        Action::Run { shell, command }
    }

    /// What is typed most comes most; a shell that is busy is often freed for it.
    pub(super) fn next(&mut self, session: &mut Session) -> Action {
        let keyword = match self.rng.below(10) {
            0..=5 => Keyword::Line,
            6 | 7 => Keyword::Fault,
            _ => Keyword::ALL[place(&mut self.rng, Keyword::ALL.len())],
        };
        if session.world().leader().is_none() && self.rng.chance(300_000) {
            return Action::Fault(repair(session, &mut self.rng));
        }
        let action = self.input(keyword, session);
        if let Action::Submit { shell, .. } = &action
            && session
                .shell_state(shell)
                .is_some_and(|state| state != ShellState::Idle)
            && self.rng.chance(500_000)
        {
            let shell = shell.clone();
            // One that is at its prompt again is none to interrupt.
            let _freed = session.apply(Action::Interrupt { shell });
        }
        action
    }
}
