//! Writes random sessions up as posts, and runs the posts in other clusters.

use super::{assert_runs_everywhere, check, exec, state};
use article::Verdict;
use session::Session;
use sim::Config;
use units::{Micros, Rng};

use crate::tier::by_tier;

const POSTS: u64 = 60;
const COMMANDS: u64 = 16;
const PROMPTS: [&str; 4] = ["$ ", "root@node1:~# ", "➜  ~ ", ""];
const PROGRAMS: [&str; 5] = [
    "etcdctl",
    "etcdctl --endpoints=$ENDPOINTS",
    "etcdctl --endpoints \"${CLUSTER_URL}\"",
    "sudo ./etcdctl --endpoints=https://10.3.0.7:2379,https://10.3.0.8:2379 --cacert=ca.pem",
    "docker exec etcd \\\n  etcdctl",
];
const COMMENTS: [&str; 5] = [
    "",
    "",
    " # as before",
    "  # Note: it's a new one.",
    " # 注意这一步。",
];

fn pick<T: Copy>(rng: &mut Rng, items: &[T]) -> T {
    items[usize::try_from(rng.below(items.len() as u64)).expect("the index is small")]
}

struct Author {
    rng: Rng,
    session: Session,
    prompt: &'static str,
    program: &'static str,
    lines: Vec<String>,
    /// The indexes of the lines that show a value, `OK` or a count.
    outputs: Vec<usize>,
}

impl Author {
    /// Creates a cluster whose IDs and revisions differ from a reader's.
    fn new(seed: u64) -> Self {
        let (mut rng, mut config) = (Rng::new(seed), Config::tutorial());
        config.token = format!("author-{seed}");
        config.unix = config.unix + Micros::from_secs(1 + rng.below(1_000_000));
        let mut session = Session::with_ready_cluster(config);
        for _ in 0..rng.below(4) {
            exec(&mut session, "etcdctl put earlier 1; etcdctl del earlier");
        }
        let (prompt, program) = (pick(&mut rng, &PROMPTS), pick(&mut rng, &PROGRAMS));
        Self {
            rng,
            session,
            prompt,
            program,
            lines: vec!["```console".to_owned()],
            outputs: Vec::new(),
        }
    }

    /// Runs a command, and adds it to the post with its output.
    fn show(&mut self, command: &str) {
        match self.rng.below(6) {
            0 => self
                .lines
                .extend(["```", "", "The next step:", "", "```sh"].map(str::to_owned)),
            1 => self
                .lines
                .extend(["", "# now for something else"].map(str::to_owned)),
            _ => {}
        }
        let comment = pick(&mut self.rng, &COMMENTS);
        let typed = format!(
            "{}{}{comment}",
            self.prompt,
            command.replace("etcdctl", self.program)
        );
        self.lines.extend(typed.lines().map(str::to_owned));
        for line in exec(&mut self.session, command).lines() {
            if line.chars().all(char::is_alphanumeric) {
                self.outputs.push(self.lines.len());
            }
            self.lines.push(line.to_owned());
        }
    }

    fn show_random_command(&mut self, number: u64) {
        let leases: Vec<_> = self
            .session
            .leases()
            .leases
            .iter()
            .map(|lease| lease.id)
            .collect();
        let lease = (!leases.is_empty()).then(|| pick(&mut self.rng, &leases));
        let key = format!("${{dir}}k{}", self.rng.below(4));
        let command = match (self.rng.below(12), lease) {
            (0 | 1, Some(lease)) => format!("etcdctl put {key} v{number} --lease={lease}"),
            (2, Some(lease)) => format!("etcdctl lease revoke {lease}"),
            (3, Some(lease)) => format!(
                r#"curl -s localhost:2379/v3/kv/put -d '{{"key":"d2Vi","value":"b24=","lease":"{}"}}'"#,
                lease.0
            ),
            (4, Some(lease)) => {
                self.show(&format!("ID={lease}"));
                format!("etcdctl put {key} v{number} --lease $ID")
            }
            (0..=6, _) => format!("etcdctl lease grant {}", 500 + number),
            (7, _) => {
                self.lines.push(String::new());
                format!("dir=/d{}/", self.rng.below(2))
            }
            (8, _) => "etcdctl del $dir --prefix".to_owned(),
            (9, _) => "etcdctl get $dir --prefix".to_owned(),
            (10, _) => {
                let revision = self.session.cluster().revision;
                self.show(&format!("etcdctl put {key} v{number} -w json"));
                format!("etcdctl get {key} --rev={revision}")
            }
            _ => format!("etcdctl watch {key} > /dev/null &"),
        };
        self.show(&command);
    }
}

#[test]
fn generated_posts_reproduce_their_session_and_a_wrong_output_is_found() {
    for seed in 0..by_tier(POSTS / 5, POSTS) {
        let mut author = Author::new(seed);
        author.show("dir=/d0/");
        author.show("etcdctl put ${dir}first v0");
        for number in 1..=COMMANDS {
            author.show_random_command(number);
        }
        author.lines.push("```".to_owned());
        let checker = assert_runs_everywhere(&author.lines.join("\n"), &state(&author.session));
        assert_eq!(checker.summary().elsewhere, 0, "seed {seed}");

        let planted = pick(&mut author.rng, &author.outputs);
        author.lines[planted].push('7');
        let checker = check(&author.lines.join("\n"));
        let reported =
            (0..checker.article().steps.len()).flat_map(|step| match checker.verdict(step) {
                Verdict::Different(differences) => differences,
                _ => Vec::new(),
            });
        assert_eq!(
            reported.map(|(line, _)| line).collect::<Vec<_>>(),
            [planted],
            "seed {seed}"
        );
    }
}
