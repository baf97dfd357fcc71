//! Runs each recorded case against the Redis model, whose output must match that of real
//! `redis-cli`. `tests/data/redis/record` documents the case format.

use std::{collections::BTreeMap, fmt::Write as _, fs, path::PathBuf};

use redis::{Address, ClientKey, SentinelConfig, cli};
use regex_lite::Regex;
use units::Micros;

use super::network::{ClientEvent, Network};

/// The virtual time that passes after each command line.
const TIME_PER_LINE: Micros = Micros::from_ms(70);
const PORTS: [(char, u16); 3] = [('p', 17101), ('r', 17102), ('s', 17103)];

fn cases_dir() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/data/redis")
}

fn read_case_file(name: &str) -> String {
    fs::read_to_string(cases_dir().join(name)).expect(name)
}

fn server_address(name: &str) -> Address {
    let port = PORTS.iter().find(|(initial, _)| name.starts_with(*initial));
    Address::new("127.0.0.1", port.expect(name).1)
}

/// The state of one running case: its network, its clients and the transcript so far.
struct CaseRunner {
    network: Network,
    /// The clients by name, each with its key and whether it is a subscriber.
    clients: BTreeMap<String, (ClientKey, bool)>,
    transcript: String,
}

impl CaseRunner {
    fn new() -> Self {
        let mut network = Network::new(1, 200);
        network.start(&server_address("p"));
        let (clients, text) = (BTreeMap::new(), String::new());
        Self {
            network,
            clients,
            transcript: text,
        }
    }

    fn advance(&mut self, span: Micros) {
        self.network.run_until(span, |_| false);
    }

    fn run_directive(&mut self, line: &str) {
        let (directive, rest) = line.split_once(' ').unwrap_or((line, ""));
        match directive {
            "@pause" => self.advance(Micros::from_ms(rest.parse().expect(line))),
            "@sentinel" => {
                let mut watch = SentinelConfig::new("mymaster", server_address("p"), 1);
                watch.down_after = Micros::from_secs(1);
                self.network
                    .disks
                    .entry(server_address("s"))
                    .or_default()
                    .watch = Some(watch);
                self.network.start(&server_address("s"));
            }
            "@until" => {
                let logged =
                    |network: &Network| network.events.iter().any(|(_, text)| text.contains(rest));
                assert!(
                    self.network.run_until(Micros::from_secs(60), logged),
                    "{line}"
                );
            }
            "@events" => self.append_new_log_lines(&server_address("s")),
            "@log" => self.append_new_log_lines(&server_address(rest)),
            _ => self.run_server_directive(directive, rest),
        }
    }

    /// Extends the transcript with the messages that the process at `owner` has logged since the
    /// last call.
    fn append_new_log_lines(&mut self, owner: &Address) {
        let events = std::mem::take(&mut self.network.events).into_iter();
        let (own_events, others): (Vec<_>, _) = events.partition(|(address, _)| address == owner);
        self.network.events = others;
        for (_, text) in own_events {
            self.transcript += &format!("{text}\n");
        }
    }

    fn run_server_directive(&mut self, directive: &str, rest: &str) {
        let name = rest
            .split(' ')
            .next()
            .filter(|part| !part.is_empty())
            .unwrap_or("r");
        let at = server_address(name);
        match directive {
            "@replica" => {
                self.start_server(&at, name);
                self.advance(Micros::from_ms(1_150));
            }
            "@start" => self.start_server(&at, name),
            "@kill" => self.network.kill(&at),
            "@hold" => drop(self.network.partitioned.insert(at)),
            "@go" => drop(self.network.partitioned.remove(&at)),
            "@flags" => {
                let disk = self.network.disks.entry(at).or_default();
                assert!(rest.ends_with("--appendonly yes"), "{rest}");
                disk.settings.append_only = true;
            }
            _ => panic!("no such order: {directive}"),
        }
    }

    fn start_server(&mut self, at: &Address, name: &str) {
        if name == "r" {
            let disk = self.network.disks.entry(at.clone()).or_default();
            disk.settings.replica_of = Some(server_address("p"));
        }
        self.network.start(at);
        self.advance(Micros::from_ms(50));
    }

    /// Removes the client's pending events, and returns them as `redis-cli` would print them.
    fn take_client_output(&mut self, client: ClientKey, args: &[bytes::Bytes]) -> String {
        let events = std::mem::take(&mut self.network.client_events);
        let (mine, others) = events.into_iter().partition(|(key, _)| *key == client);
        self.network.client_events = others;
        let mine: Vec<(ClientKey, ClientEvent)> = mine;
        let texts = mine.into_iter().map(|(_, events)| match events {
            ClientEvent::Reply(reply) => cli::format_reply(args, &reply),
            ClientEvent::Closed => cli::CONNECTION_CLOSED_MESSAGE.to_owned(),
        });
        texts.collect()
    }

    fn run_command(&mut self, name: &str, line: &str) {
        let count = self.clients.len() as u64;
        let known = self.clients.entry(name.to_owned());
        let client = known.or_insert((ClientKey(count), false)).0;
        match cli::parse_line(line) {
            cli::ParsedLine::Refused(text) => self.transcript += text,
            cli::ParsedLine::Command { times, words: args } => {
                if cli::enters_subscribe_mode(&args) {
                    self.transcript += cli::SUBSCRIBE_MODE_MESSAGE;
                }
                // A client only notices a closed connection when it sends its next command.
                let closed = self.take_client_output(client, &args);
                if closed.is_empty() {
                    for _ in 0..times {
                        self.network.send_client_request(
                            client,
                            &server_address(name),
                            args.clone(),
                        );
                        let has_reply = |network: &Network| {
                            network.client_events.iter().any(|(to, _)| *to == client)
                        };
                        assert!(
                            self.network.run_until(Micros::from_secs(5), has_reply),
                            "{line}"
                        );
                        let output = self.take_client_output(client, &args);
                        self.transcript += &output;
                    }
                }
                self.transcript += &closed;
            }
            typed => panic!("{line}: {typed:?}"),
        }
        self.advance(TIME_PER_LINE);
        self.append_subscriber_output();
    }

    /// Appends the pending messages of all subscribers to the transcript. Other clients see nothing
    /// until their next command.
    fn append_subscriber_output(&mut self) {
        for (name, (client, _)) in self.clients.clone() {
            let events = self
                .network
                .client_events
                .iter()
                .filter(|(key, _)| *key == client);
            let is_subscriber = self.clients[&name].1;
            if events.count() > 0 && is_subscriber {
                let text = self.take_client_output(client, &[]);
                writeln!(self.transcript, "{name}<\n{}", text.trim_end())
                    .expect("writing to a String cannot fail");
            }
        }
    }
}

fn run_case(case: &str) -> String {
    let mut runner = CaseRunner::new();
    for line in case
        .lines()
        .filter(|line| !line.is_empty() && !line.starts_with('#'))
    {
        runner.transcript += &format!("{line}\n");
        match line.split_once("> ") {
            Some((name, typed)) if !line.starts_with('@') => {
                if typed.to_lowercase().starts_with("subscribe") {
                    let count = runner.clients.len() as u64;
                    runner
                        .clients
                        .insert(name.to_owned(), (ClientKey(count), true));
                }
                runner.run_command(name, typed);
            }
            _ => runner.run_directive(line),
        }
    }
    runner.transcript
}

/// Masks the output that differs between runs, with the same rules that were applied to the
/// recordings.
fn normalize_output(text: &str) -> String {
    let rules = read_case_file("rules");
    let rules = rules.lines().filter(|line| !line.starts_with('#'));
    let rules = rules.filter_map(|line| {
        let mut parts = line.split('\t').skip(1);
        let pattern = Regex::new(parts.next()?).expect(line);
        Some((pattern, parts.next()?.replace("\\1", "${1}")))
    });
    let rules: Vec<_> = rules.collect();
    let lines = text.replace('\r', "");
    let lines = lines.lines().map(|line| {
        let rule = |line: String, (pattern, replacement): &(Regex, String)| {
            pattern
                .replace_all(&line, replacement.as_str())
                .into_owned()
        };
        rules.iter().fold(line.to_owned(), rule) + "\n"
    });
    lines.filter(|line| line != "<left out>\n").collect()
}

#[test]
fn model_output_matches_real_redis() {
    let names = fs::read_dir(cases_dir()).expect("the case directory exists");
    let names = names.map(|name| name.expect("the directory is readable").file_name());
    let names = names.filter_map(|name| Some(name.to_str()?.strip_suffix(".case")?.to_owned()));
    let mut names: Vec<_> = names.collect();
    names.sort();
    let mut failures = String::new();
    for name in &names {
        let (ours, golden) = (
            normalize_output(&run_case(&read_case_file(&format!("{name}.case")))),
            name,
        );
        let golden = read_case_file(&format!("{golden}.golden"));
        if ours == golden {
            continue;
        }
        let lines = ours.lines().zip(golden.lines());
        let same = lines.take_while(|(ours, theirs)| ours == theirs).count();
        for (owner, text) in [("ours", &ours), ("recorded", &golden)] {
            let around = text.lines().skip(same.saturating_sub(4)).take(8);
            let around: Vec<_> = around.collect();
            failures += &format!("{name}:{}: {owner}\n{}\n", same + 1, around.join("\n"));
        }
    }
    assert!(names.len() > 5, "the cases were not found");
    assert!(failures.is_empty(), "{failures}");
}
