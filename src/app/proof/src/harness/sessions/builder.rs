//! Builds the text of a generated session while tracking a model of the cluster state.

use super::{model::SessionModel, rng::SessionRng, stress};

/// Directives that mask the leader in `endpoint status` output, because the winner of an election
/// is random.
const LEADER_MASKS: &str = "\
@mask (true|false)(, | +[|│] +)(true|false)(, | +[|│] +)<TERM>
@mask \"leader\":\"?<MEMBER[0-9]>
@mask \"Leader\" : <MEMBER[0-9]>
";

/// The text of a session being generated, together with the generator's RNG and model.
pub(super) struct SessionBuilder {
    pub(super) rng: SessionRng,
    pub(super) model: SessionModel,
    /// Whether the session uses three members and injects faults.
    pub(super) faults: bool,
    text: String,
    command_count: usize,
}

impl SessionBuilder {
    pub(super) fn new(seed: u64, faults: bool) -> Self {
        let mut rng = SessionRng::new(seed);
        let mut model = SessionModel::new(&mut rng);
        model.leader_changed = faults;
        let mut text = format!("# session {seed}\n# area: session\n");
        if faults {
            text.push_str("@cluster 3\n");
            model.has_small_quota = rng.chance_percent(20);
            if model.has_small_quota {
                text.push_str(&format!("@{}\n", stress::SMALL_QUOTA_DIRECTIVE));
            }
            text.push_str(LEADER_MASKS);
        }
        Self {
            rng,
            model,
            faults,
            text,
            command_count: 0,
        }
    }

    /// Returns the number of commands added so far.
    pub(super) const fn command_count(&self) -> usize {
        self.command_count
    }

    /// Appends `text` as a directive, which is a line that starts with `@`.
    pub(super) fn add_directive(&mut self, text: &str) {
        self.text.push('@');
        self.text.push_str(text);
        self.text.push('\n');
    }

    /// Adds a pause that lets background watches reconnect after a member failure. Reconnecting is
    /// slow because the watches back off and must authenticate again. Does nothing if no watch is
    /// running.
    pub(super) fn add_pause_for_watch_reconnects(&mut self) {
        if !self.model.jobs.is_empty() {
            self.add_directive("settle 4");
        }
    }

    /// Rewrites a command so that its output doesn't depend on the leader, the term, or the order
    /// of leases or responding members. Single-line JSON would expose that order.
    fn make_command_deterministic(&self, line: &str) -> String {
        let mut line = line.to_owned();
        if self.model.leader_changed && line.contains("lease list") {
            line = line.replace("json", "simple");
        }
        if self.faults {
            // Match on a prefix, because a misspelled `move-leader` may still run the command.
            let args = line.split(' ');
            let args = args.map(|arg| {
                if arg.starts_with("move-l") {
                    "get"
                } else {
                    arg
                }
            });
            line = args.collect::<Vec<_>>().join(" ");
            line = line.replace("transfer-leadership", "alarm");
            if line.contains("health --cluster") {
                line = line.replace(" -w json", "");
            }
            if line.contains("member list") {
                line = line.replace(" --hex", "");
            }
        }
        line
    }

    /// Appends a foreground command, after rewriting it to make its output deterministic.
    pub(super) fn add_command(&mut self, line: &str) {
        let line = &self.make_command_deterministic(line);
        let adds_role = line.contains("role add") || line.contains("role/add");
        self.model.has_root_role |= adds_role && line.contains("root");
        let unordered_leases = self.model.leader_changed && line.contains("lease list");
        if unordered_leases || self.faults && line.contains("health --cluster") {
            self.add_directive("sort");
        }
        if line.contains("defrag") {
            // After a kill, etcd 3.5.1 reapplies the entries that it wrote just before.
            self.add_directive("settle 0.3");
        }
        self.text.push_str("$ ");
        self.text.push_str(line);
        self.text.push('\n');
        self.command_count += 1;
    }

    /// Appends a command that reads `body` from a here-document, in which variables are expanded.
    /// `body` must be empty or end with a newline.
    pub(super) fn add_command_with_stdin(&mut self, line: &str, body: &str) {
        self.add_command(&format!("{line} <<EOF"));
        // The error for a bad revision differs between members, and the client picks a member at
        // random.
        if self.faults && line.contains("$EPS") {
            self.text.push_str(&body.replace("--rev=", "--limit="));
        } else {
            self.text.push_str(body);
        }
        self.text.push_str("EOF\n");
    }

    /// Appends a background command and returns its job name.
    pub(super) fn start_background_job(&mut self, line: &str) -> String {
        let name = format!("J{}", self.model.jobs_started);
        self.model.jobs_started += 1;
        self.text.push_str(&format!("& {name} {line}\n"));
        self.command_count += 1;
        name
    }

    /// Expands a pattern of etcdctl arguments into a full command line, with user and endpoint
    /// flags.
    pub(super) fn etcdctl_line(&mut self, pattern: &str) -> String {
        let args = self.expand_pattern(pattern);
        self.with_global_flags(&args)
    }

    /// Expands a pattern of etcdctl arguments and appends the command.
    pub(super) fn add_etcdctl(&mut self, pattern: &str) {
        let line = self.etcdctl_line(pattern);
        self.add_command(&line);
    }

    /// Appends an etcdctl command from a random one of `patterns`.
    pub(super) fn add_random_etcdctl_command(&mut self, patterns: &[&str]) {
        let pattern = self.rng.choose(patterns);
        self.add_etcdctl(pattern);
    }

    /// Appends an etcdctl command that must succeed, so it runs as root if auth is enabled.
    pub(super) fn add_etcdctl_as_root(&mut self, pattern: &str) {
        let args = self.expand_pattern(pattern);
        let line = self.with_global_flags_as(&args, self.model.root_user_flag());
        self.add_command(&line);
    }

    /// Builds an etcdctl command line from `args`, adding the user and endpoint flags that the
    /// session's state requires.
    fn with_global_flags(&mut self, args: &str) -> String {
        let user = self.random_user_flag();
        self.with_global_flags_as(args, user)
    }

    fn with_global_flags_as(&mut self, args: &str, user: &'static str) -> String {
        let mut flags = user.to_owned();
        if self.faults {
            flags.push_str(&self.random_endpoints_flag(args));
        }
        if flags.is_empty() && self.rng.chance_percent(3) {
            let extra_flags = [
                " --command-timeout=9s",
                " --dial-timeout=3s",
                " --user=",
                " --debug=false",
            ];
            flags.push_str(self.rng.choose(&extra_flags));
        }
        // Global flags may come before or after the subcommand, as long as they precede `--`.
        let flags_last = !args.contains(" -") && self.rng.chance_percent(30);
        if flags_last {
            format!("etcdctl {args}{flags}")
        } else {
            format!("etcdctl{flags} {args}")
        }
    }

    /// Returns random credential flags for etcdctl, or an empty string if auth is disabled.
    fn random_user_flag(&mut self) -> &'static str {
        if !self.model.auth_enabled {
            return "";
        }
        match self.rng.below(20) {
            0..12 => self.model.root_user_flag(),
            12..17 => self.rng.choose(&[
                " --user ann:pw",
                " --user=bob:pw",
                " --user ann --password pw",
            ]),
            17 => " --user ann:wrong",
            18 => " --user nobody:pw",
            _ => "",
        }
    }

    /// Returns a random `--endpoints` flag, or an empty string for the default endpoint. It selects
    /// a single running member if the output would reveal which member responded, or if a member
    /// that is cut off could get the command.
    fn random_endpoints_flag(&mut self, args: &str) -> String {
        let up = self.model.running_members();
        let member_specific = [
            "json",
            "fields",
            "endpoint",
            "move-leader",
            "snapshot",
            "watch",
        ];
        if self.model.is_partitioned()
            || member_specific.iter().any(|word| args.contains(word))
            || self.rng.chance_percent(60)
        {
            return match self.rng.choose(&up) {
                1 if self.rng.chance_percent(50) => String::new(),
                member => format!(" --endpoints=$EP{member}"),
            };
        }
        " --endpoints=$EPS".to_owned()
    }

    /// Returns the finished session text. If the session has no random IDs or faults, adds
    /// `@keep hash`, so that the hashes in etcd's output are compared exactly instead of being
    /// masked.
    pub(super) fn finish(self) -> String {
        if self.model.has_random_ids || self.faults {
            return self.text;
        }
        self.text
            .replacen("area: session\n", "area: session\n@keep hash\n", 1)
    }
}
