//! The playground's scenes. Each is a few ordinary commands on a new cluster.

use session::{FIRST_SHELL, Input, Refusal, Session};
use units::Micros;

/// The simulated time that each command gets. A command on a healthy cluster needs a few milliseconds.
const TIME_PER_COMMAND: Micros = Micros::from_ms(100);

const TIME_PER_LOOP: Micros = Micros::from_secs(1);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlaygroundScene {
    Config,
    Discovery,
    Lock,
    PubSub,
    Election,
    Queue,
    Balancing,
    /// The state in which the Go tutorial that this project started from runs its code.
    Tutorial,
}

impl PlaygroundScene {
    pub const ALL: [Self; 8] = [
        Self::Config,
        Self::Discovery,
        Self::Lock,
        Self::PubSub,
        Self::Election,
        Self::Queue,
        Self::Balancing,
        Self::Tutorial,
    ];

    /// Returns the value of the URL parameter `scene`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Config => "config",
            Self::Discovery => "discovery",
            Self::Lock => "lock",
            Self::PubSub => "pubsub",
            Self::Election => "election",
            Self::Queue => "queue",
            Self::Balancing => "balancing",
            Self::Tutorial => "go-tutorial",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|scene| scene.name() == name)
    }

    /// Returns one command per line. A line that starts with `>` runs in a new shell, and `#` is a caption's place.
    /// `$LEASE` stands for the ID of the latest lease.
    const fn commands(self) -> &'static str {
        match self {
            Self::Config => {
                r#"#
                put /config/app '{"db":"pg-1","pool":20,"timeout":30,"debug":false}'
                put /config/app '{"db":"pg-1","pool":50,"timeout":30,"debug":false}'
                #
                put /flags/checkout on
                #
                put /config/app '{"db":"pg-2","pool":50,"timeout":30,"debug":false}'
                #
                put /config/app '{"db":"pg-2","pool":0,"timeout":30,"debug":true}'"#
            }
            Self::Discovery => {
                "#
                > watch /services/ --prefix
                #
                lease grant 20
                put /services/web/1 10.0.0.1:80 --lease=$LEASE
                > lease keep-alive $LEASE
                #
                lease grant 20
                put /services/web/2 10.0.0.2:80 --lease=$LEASE
                #
                lease grant 30
                put /services/web/3 10.0.0.3:80 --lease=$LEASE
                > lease keep-alive $LEASE"
            }
            Self::Lock => {
                "#
                > lock /report
                #
                > lock /report
                > lock /report
                #
                get /report/ --prefix --sort-by=CREATE --order=ASCEND --limit=1 --keys-only"
            }
            Self::PubSub => {
                "#
                > watch /news/ --prefix
                > watch /news/sports/ --prefix
                #
                put /news/sports/1 kickoff
                #
                put /news/weather/1 rain"
            }
            Self::Election => {
                "#
                > elect /scheduler node-a
                #
                > elect /scheduler node-b
                #
                get /scheduler/ --prefix --sort-by=CREATE --order=ASCEND --limit=1"
            }
            Self::Queue => {
                "#
                put /queue/7f3a resize-photo
                put /queue/19c0 send-email
                put /queue/b442 build-report
                #
                get /queue/ --prefix --sort-by=CREATE --order=ASCEND --limit=1"
            }
            Self::Balancing => {
                "#
                put /load/web-1 072
                put /load/web-2 015
                put /load/web-3 140
                #
                get /load/ --prefix --sort-by=VALUE --order=ASCEND --limit=1"
            }
            Self::Tutorial => {
                "#
                put counter 1 >/dev/null; for n in $(seq 2 18); do etcdctl put counter $n >/dev/null; done
                #
                put hello one
                put hello two"
            }
        }
    }

    /// Returns the name of the built-in program that the scene opens in the Go editor.
    pub const fn program(self) -> Option<&'static str> {
        match self {
            Self::Tutorial => Some("client-tutorial.go"),
            _ => None,
        }
    }

    /// Runs the scene's commands on a new cluster, with `captions` in their places, if any.
    ///
    /// # Errors
    /// Fails if the session rejects an input.
    pub fn build(self, settings: sim::Config, captions: &[&str]) -> Result<Session, Refusal> {
        let mut session = Session::with_ready_cluster(settings);
        let use_all_members = |shell: &str| Input::Endpoint {
            shell: shell.to_owned(),
            endpoint: session::ALL_MEMBERS.to_owned(),
        };
        session.apply_input(use_all_members(FIRST_SHELL))?;
        let mut captions = captions.iter();
        for line in self.commands().lines().map(str::trim) {
            if line == "#" {
                session.add_caption(session.position(), captions.next().unwrap_or(&""))?;
                continue;
            }
            let line = line.replace(
                "$LEASE",
                &session.variable(FIRST_SHELL, "LEASE").unwrap_or_default(),
            );
            let (shell, line) = match line.strip_prefix("> ") {
                Some(job) => {
                    let name = session.free_shell_name();
                    session.apply_input(Input::OpenShell { name: name.clone() })?;
                    session.apply_input(use_all_members(&name))?;
                    (name, format!("etcdctl {job}"))
                }
                None => (FIRST_SHELL.to_owned(), format!("etcdctl {line}")),
            };
            let is_loop = line.ends_with("done");
            session.apply_input(Input::Submit { shell, line })?;
            session.advance(TIME_PER_COMMAND);
            if is_loop {
                session.advance(TIME_PER_LOOP);
            }
        }
        Ok(session)
    }
}
