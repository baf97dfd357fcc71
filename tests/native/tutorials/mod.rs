//! A tutorial must have the same effect whether it is checked, pasted or embedded.

mod cases;
mod generated;

use article::{Adapter, Article, ArticleChecker, BlockKind, Mode, Runner, RunnerRequest};
use session::{Input, Session, Status};
use sim::Config;
use units::{Micros, Release};

fn check(post: &str) -> ArticleChecker {
    let mut checker = ArticleChecker::new(post, Release::default());
    while checker.run_steps(10_000) {}
    checker
}

/// Runs a command to its end in a separate shell, and returns its standard output.
fn exec(session: &mut Session, line: &str) -> String {
    let ticket = session
        .exec("test", line, None)
        .expect("the command is complete");
    loop {
        let report = session.exec_poll(&ticket);
        if report.status == Status::Done {
            assert_eq!(
                report.exit,
                Some(0),
                "{line}: {}",
                String::from_utf8_lossy(&report.stderr)
            );
            return String::from_utf8(report.stdout).expect("the output is text");
        }
        session.advance(Micros::from_ms(5));
    }
}

/// Describes the leases and keys without IDs. A lease is identified by its TTL.
fn state(session: &Session) -> String {
    let mut leases = session.leases().leases;
    leases.sort_by_key(|lease| lease.ttl_seconds);
    let leases = leases.iter().map(|lease| {
        let keys: Vec<_> = lease
            .keys
            .iter()
            .map(|key| String::from_utf8_lossy(key))
            .collect();
        format!("{}s[{}]", lease.ttl_seconds, keys.join(","))
    });
    let keys = exec(&mut session.clone(), "etcdctl get '' --prefix");
    leases
        .chain(keys.lines().map(str::to_owned))
        .collect::<Vec<_>>()
        .join(" ")
}

/// A session in which code blocks run one after another, as they do in the app.
struct Reader {
    session: Session,
    adapter: Adapter,
    mode: Mode,
    /// The lines that the user was told did not run.
    skipped: Vec<String>,
    errors: Vec<String>,
}

impl Reader {
    fn new(mode: Mode, config: Config) -> Self {
        Self {
            session: Session::with_ready_cluster(config),
            adapter: Adapter::default(),
            mode,
            skipped: Vec::new(),
            errors: Vec::new(),
        }
    }

    /// Runs each code block of a post in a new cluster.
    fn follow(post: &str, mode: Mode) -> Self {
        let mut reader = Self::new(mode, Config::tutorial());
        for (block, _) in Article::parse(post).blocks {
            if let BlockKind::Code(_) = block.kind {
                reader.run(&block.text());
            }
        }
        reader
    }

    fn run(&mut self, text: &str) {
        let article = self.adapter.parse(text, &self.session);
        self.skipped
            .extend(article.skipped_lines().iter().map(|(_, line)| line.clone()));
        let mut runner = Runner::new(&article, "shell 1", self.mode);
        loop {
            assert!(
                self.session.now() < Micros::from_secs(300),
                "never ends: {text}"
            );
            let action = match runner.next_request(&mut self.adapter, &self.session) {
                RunnerRequest::Apply(action) => action,
                RunnerRequest::Run(line) => Input::Submit {
                    shell: runner.shell().to_owned(),
                    line,
                },
                RunnerRequest::Wait => {
                    self.session
                        .advance(runner.poll_interval(self.session.now()));
                    continue;
                }
                RunnerRequest::Report(outcome) => {
                    let report = self.session.output(&outcome.shell).expect("a command ran");
                    if report.exit.is_some_and(|code| code != 0) {
                        self.errors.push(format!(
                            "{}: {}",
                            outcome.line,
                            String::from_utf8_lossy(&report.stderr)
                        ));
                    }
                    continue;
                }
                RunnerRequest::Skip(step, _) => {
                    self.skipped.push(article.steps[step].text.clone());
                    continue;
                }
                RunnerRequest::Abort => return self.errors.push("aborted".to_owned()),
                RunnerRequest::Done => return,
                _ => continue,
            };
            self.session
                .apply_input(action)
                .expect("the action is accepted");
        }
    }
}

/// Asserts that a post passes the check, and leaves the `expected` state in all three modes.
#[track_caller]
fn assert_runs_everywhere(post: &str, expected: &str) -> ArticleChecker {
    let checker = check(post);
    let verdicts: Vec<_> = (0..checker.article().steps.len())
        .map(|step| checker.verdict(step))
        .collect();
    assert!(checker.summary().passed(), "{verdicts:?}\n{post}");
    assert_eq!(state(checker.session()), expected, "checked:\n{post}");
    for mode in [Mode::Paste, Mode::Embed] {
        let reader = Reader::follow(post, mode);
        assert_eq!(reader.errors, [""; 0], "{mode:?}:\n{post}");
        assert_eq!(state(&reader.session), expected, "{mode:?}:\n{post}");
    }
    checker
}
