//! Converts the cluster settings to and from the `name=value` tokens in a script's header. One
//! table drives both formatting and parsing.

use super::token;
use etcd::AutoCompaction;
use sim::{Config, Delay, Delays, MACHINES_MAX, MEMBERS_MAX, MemberConfig, paper};
use units::{Micros, Release, Term, excerpt, sentences};

const CUTS_STALL: &str = "cuts=stall";
const CUTS_DROP: &str = "cuts=drop";

/// A mutable reference to one cluster setting, tagged with the setting's type.
enum Setting<'a> {
    Number(&'a mut u64),
    Size(&'a mut usize),
    Duration(&'a mut Micros),
    /// A time since the Unix epoch. Without a unit, it is in microseconds.
    Timestamp(&'a mut Micros),
    Flag(&'a mut bool),
    /// The Raft variant: `true` for Raft as described in the paper, `false` for etcd's
    /// implementation.
    Raft(&'a mut bool),
    Delay(&'a mut Delay),
    Reads(&'a mut raft::ReadOnly),
    Release(&'a mut Release),
}

/// Returns each setting with its name in scripts, except for the members, token, logs, cuts and automatic compaction. The
/// exhaustive patterns make a new setting fail to compile until it is listed here.
fn named_settings_mut(config: &mut Config) -> Vec<(&'static str, Setting<'_>)> {
    let Config {
        members: _,
        token: _,
        logs: _,
        flags,
        seed,
        delays,
        unix,
        redis,
        kubeadm,
        auto_compaction: _,
        cuts_stall: _,
    } = config;
    let etcd::Flags {
        release,
        heartbeat,
        election,
        pre_vote,
        paper,
        campaigns,
        tick_advance,
        snapshot_count,
        catch_up_entries,
        request_bytes_max,
        max_txn_ops,
        auth_token_ttl,
        quota_bytes,
        watch_progress,
        read_only,
        inflight_bytes_max,
        uncommitted_bytes_max,
        async_storage,
        forward_proposals,
        step_down_on_removal,
        validate_changes,
        rules,
    } = flags;
    let mut slots = vec![
        ("release", Setting::Release(release)),
        ("seed", Setting::Number(seed)),
        ("unix", Setting::Timestamp(unix)),
        ("redis", Setting::Flag(redis)),
        ("kubeadm", Setting::Flag(kubeadm)),
        ("heartbeat", Setting::Duration(heartbeat)),
        ("election", Setting::Duration(election)),
        ("snapshot-count", Setting::Number(snapshot_count)),
        ("kept", Setting::Number(catch_up_entries)),
        ("raft", Setting::Raft(paper)),
        ("pre-vote", Setting::Flag(pre_vote)),
        ("campaigns", Setting::Flag(campaigns)),
        ("tick-advance", Setting::Flag(tick_advance)),
        ("request-bytes", Setting::Size(request_bytes_max)),
        ("max-txn-ops", Setting::Size(max_txn_ops)),
        ("auth-token-ttl", Setting::Duration(auth_token_ttl)),
        ("quota-bytes", Setting::Number(quota_bytes)),
        ("watch-progress", Setting::Duration(watch_progress)),
    ];
    slots.extend(delay_settings(delays));
    slots.extend([
        ("read-only", Setting::Reads(read_only)),
        ("inflight-bytes", Setting::Size(inflight_bytes_max)),
        ("uncommitted-bytes", Setting::Size(uncommitted_bytes_max)),
        ("async-storage", Setting::Flag(async_storage)),
        ("forward-proposals", Setting::Flag(forward_proposals)),
        ("step-down-on-removal", Setting::Flag(step_down_on_removal)),
        ("validate-changes", Setting::Flag(validate_changes)),
    ]);
    slots.extend(rule_settings(rules));
    slots
}

/// Returns the network, disk and apply latency settings with their names in scripts.
fn delay_settings(delays: &mut Delays) -> [(&'static str, Setting<'_>); 4] {
    let Delays {
        peer_link,
        client_link,
        wal_sync,
        apply_entry,
    } = delays;
    [
        ("link", Setting::Delay(peer_link)),
        ("client-link", Setting::Delay(client_link)),
        ("sync", Setting::Delay(wal_sync)),
        ("apply", Setting::Duration(apply_entry)),
    ]
}

/// Returns the switch for each Raft safety rule with its name in scripts.
fn rule_settings(rules: &mut raft::Rules) -> [(&'static str, Setting<'_>); 11] {
    let raft::Rules {
        commit_own_term_only,
        vote_is_durable,
        acknowledge_after_sync,
        check_log_match,
        votes_count_in_their_term,
        one_change_at_a_time,
        change_after_own_commit,
        changes_wait_for_commit,
        refuse_old_snapshots,
        confirm_reads,
        leader_expires_leases,
    } = rules;
    [
        ("commit-own-term-only", Setting::Flag(commit_own_term_only)),
        ("vote-is-durable", Setting::Flag(vote_is_durable)),
        (
            "acknowledge-after-sync",
            Setting::Flag(acknowledge_after_sync),
        ),
        ("check-log-match", Setting::Flag(check_log_match)),
        (
            "votes-count-in-their-term",
            Setting::Flag(votes_count_in_their_term),
        ),
        ("one-change-at-a-time", Setting::Flag(one_change_at_a_time)),
        (
            "change-after-own-commit",
            Setting::Flag(change_after_own_commit),
        ),
        (
            "changes-wait-for-commit",
            Setting::Flag(changes_wait_for_commit),
        ),
        ("refuse-old-snapshots", Setting::Flag(refuse_old_snapshots)),
        ("confirm-reads", Setting::Flag(confirm_reads)),
        (
            "leader-expires-leases",
            Setting::Flag(leader_expires_leases),
        ),
    ]
}

impl Setting<'_> {
    fn format_value(&self) -> String {
        match self {
            Self::Number(number) => number.to_string(),
            Self::Size(count) => count.to_string(),
            Self::Duration(time) => format_duration(**time),
            Self::Timestamp(time) => time.0.to_string(),
            Self::Flag(yes) => yes.to_string(),
            Self::Raft(true) => "paper".to_owned(),
            Self::Raft(false) => "etcd".to_owned(),
            Self::Reads(raft::ReadOnly::Safe) => "safe".to_owned(),
            Self::Reads(raft::ReadOnly::LeaseBased) => "lease".to_owned(),
            Self::Release(release) => release.name().to_owned(),
            Self::Delay(delay) => format!(
                "{}+{}",
                format_duration(delay.base),
                format_duration(delay.spread)
            ),
        }
    }

    fn parse_value(self, text: &str) -> Option<()> {
        match self {
            Self::Number(number) => *number = text.parse().ok()?,
            Self::Size(count) => *count = text.parse().ok()?,
            Self::Duration(time) => *time = parse_duration(text)?,
            Self::Timestamp(time) => {
                *time = text
                    .parse()
                    .ok()
                    .map(Micros)
                    .or_else(|| parse_duration(text))?;
            }
            Self::Flag(yes) => *yes = text.parse().ok()?,
            Self::Raft(paper) => {
                *paper = match text {
                    "paper" => true,
                    "etcd" => false,
                    _ => return None,
                }
            }
            Self::Reads(only) => {
                *only = match text {
                    "safe" => raft::ReadOnly::Safe,
                    "lease" => raft::ReadOnly::LeaseBased,
                    _ => return None,
                }
            }
            Self::Release(release) => *release = Release::from_name(text)?,
            Self::Delay(delay) => {
                let (base, spread) = text.split_once('+')?;
                (delay.base, delay.spread) = (parse_duration(base)?, parse_duration(spread)?);
            }
        }
        Some(())
    }
}

/// The units of a duration, largest first, with their lengths in microseconds.
const UNITS: [(&str, u64); 5] = [
    ("h", 3_600_000_000),
    ("m", 60_000_000),
    ("s", 1_000_000),
    ("ms", 1_000),
    ("us", 1),
];

/// Parses a whole number with a unit, such as `100ms`. Only `0` needs no unit.
fn parse_duration(text: &str) -> Option<Micros> {
    if text == "0" {
        return Some(Micros::ZERO);
    }
    let (number, unit) = text.split_at(text.find(char::is_alphabetic)?);
    let (_, micros) = UNITS.iter().find(|(name, _)| *name == unit)?;
    number.parse::<u64>().ok()?.checked_mul(*micros).map(Micros)
}

/// Formats a duration in the largest unit that leaves no fraction.
fn format_duration(Micros(time): Micros) -> String {
    let unit = UNITS
        .iter()
        .find(|(_, micros)| time >= *micros && time.is_multiple_of(*micros));
    unit.map_or_else(
        || "0".to_owned(),
        |(name, micros)| format!("{}{name}", time / micros),
    )
}

/// Returns the name that scripts use for each possible member index. This is the member's own name
/// if it is a valid, unique token, and its 1-based number otherwise.
pub(super) fn script_member_names(members: &[MemberConfig]) -> Vec<String> {
    let is_valid_token = |name: &str| {
        let is_separator =
            |ch: char| ch.is_whitespace() || ch.is_control() || ['/', '|', ','].contains(&ch);
        !name.is_empty() && name != ">" && !name.starts_with("--") && !name.contains(is_separator)
    };
    let mut names: Vec<String> = Vec::new();
    for index in 0..MACHINES_MAX {
        let name = members.get(index).map(|member| member.name.clone());
        let name = name.filter(|text| is_valid_token(text) && !names.contains(text));
        // A member's name may equal another member's number. Leading zeros resolve the conflict.
        let number = || {
            let mut number = (index + 1).to_string();
            while members.iter().any(|member| member.name == number) {
                number.insert(0, '0');
            }
            number
        };
        names.push(name.unwrap_or_else(number));
    }
    names
}

/// Formats the settings that differ from the defaults as `name=value` tokens. The release is always
/// included, because its default changes over time. With `verbose`, so are the seed and the member count.
pub fn format_config(config: &Config, verbose: bool) -> String {
    let (mut actual, mut defaults) = (config.clone(), Config::tutorial());
    let members = format_members(config, &defaults, verbose);
    let mut tokens = Vec::new();
    for ((name, actual), (_, default_value)) in named_settings_mut(&mut actual)
        .iter()
        .zip(named_settings_mut(&mut defaults))
    {
        let text = actual.format_value();
        if text != default_value.format_value()
            || *name == "release"
            || (verbose && *name == "seed")
        {
            tokens.push(format!("{name}={text}"));
        }
    }
    for (name, value) in AutoCompaction::FLAGS
        .iter()
        .zip(config.auto_compaction.to_flags())
    {
        tokens.extend(value.map(|value| format!("{name}={value}")));
    }
    if config.cuts_stall != stalls_by_default(config) {
        tokens.push(
            if config.cuts_stall {
                CUTS_STALL
            } else {
                CUTS_DROP
            }
            .to_owned(),
        );
    }
    if config.token != defaults.token {
        tokens.push(token::quote_if_needed(
            format!("token={}", config.token).as_bytes(),
        ));
    }
    tokens.extend(members);
    if !config.logs.is_empty() {
        tokens.push(format!("logs={}", format_logs(&config.logs)));
    }
    tokens.join(" ")
}

/// Formats the members' initial logs as the terms of their entries, with `/` between members:
/// `1,1,4/1,2`.
fn format_logs(logs: &[Vec<Term>]) -> String {
    let log = |log: &Vec<Term>| {
        let terms: Vec<String> = log.iter().map(|term| term.0.to_string()).collect();
        terms.join(",")
    };
    logs.iter().map(log).collect::<Vec<_>>().join("/")
}

fn parse_logs(text: &str) -> Option<Vec<Vec<Term>>> {
    let terms = text.split('/').map(|log| {
        let terms = log.split(',').filter(|term| !term.is_empty());
        terms.map(|term| term.parse().ok().map(Term)).collect()
    });
    terms
        .collect::<Option<_>>()
        .filter(|logs: &Vec<_>| paper::are_valid_logs(logs))
}

fn format_members(config: &Config, defaults: &Config, verbose: bool) -> Vec<String> {
    if config.kubeadm {
        return Vec::new();
    }
    if config.members == default_members(config.members.len() as u64) {
        let show_count = verbose || config.members.len() != defaults.members.len();
        let count = show_count.then(|| format!("members={}", config.members.len()));
        return count.into_iter().collect();
    }
    let member = |config: &MemberConfig| {
        let text = format!(
            "member={},{},{}",
            config.name, config.client_url, config.peer_url
        );
        token::quote_if_needed(text.as_bytes())
    };
    config.members.iter().map(member).collect()
}

fn default_members(count: u64) -> Vec<MemberConfig> {
    (1..=u32::try_from(count).unwrap_or(0))
        .map(Config::tutorial_member)
        .collect()
}

/// Cuts stall, as they do over TCP, unless the cluster follows the model of the Raft paper.
const fn stalls_by_default(config: &Config) -> bool {
    !config.flags.paper
}

/// The settings whose meaning depends on other tokens.
#[derive(Default)]
struct Deferred {
    members: Vec<MemberConfig>,
    /// The values of [`AutoCompaction::FLAGS`].
    compaction: [Option<String>; 2],
    cuts_stall: Option<bool>,
}

impl Deferred {
    fn auto_compaction(&self) -> Result<AutoCompaction, String> {
        AutoCompaction::from_flags(self.compaction.each_ref().map(Option::as_deref))
            .map(Option::unwrap_or_default)
    }
}

/// Parses cluster settings from `name=value` tokens.
///
/// # Errors
/// Returns a message if a token is invalid or if the settings contradict each other.
pub fn parse_config(text: &str) -> Result<Config, String> {
    let (mut config, mut deferred) = (Config::tutorial(), Deferred::default());
    let mut rest = text;
    while let Some((setting, after)) = token::next_token(rest) {
        rest = after;
        let setting = String::from_utf8_lossy(&setting);
        parse_setting(&mut config, &mut deferred, &setting)
            .ok_or_else(|| problem_of_invalid(&setting).to_string())?;
    }
    if !rest.trim().is_empty() {
        return Err(format!("invalid quoting in {}", excerpt(rest.trim())));
    }
    config.auto_compaction = deferred.auto_compaction()?;
    let custom_members = deferred.members;
    let too_many_logs = config.logs.len() > config.members.len().max(custom_members.len());
    if too_many_logs || !(config.logs.is_empty() || config.flags.paper) {
        return Err("logs= requires raft=paper and at most one log per member".to_owned());
    }
    if config.kubeadm {
        // A control plane node has exactly one member, whose name and URLs come from its manifest.
        let own = vec![Config::control_plane_member()];
        let differs = !custom_members.is_empty() || config.members != Config::tutorial().members;
        if differs {
            return Err("members= cannot be combined with kubeadm=true".to_owned());
        }
        config.members = own;
    } else if !custom_members.is_empty() {
        config.members = custom_members;
    }
    config.cuts_stall = deferred
        .cuts_stall
        .unwrap_or_else(|| stalls_by_default(&config));
    Ok(config)
}

sentences! {
    /// Why a cluster setting cannot take effect as written.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum SettingProblem;

    Invalid(setting: String) "{setting} is not a valid cluster setting", "{setting} 不是有效的集群设置";
    MemberCount(setting: String)
        "{setting} is out of range: a cluster has 1 to 7 members",
        "{setting} 超出范围：集群只能有 1 到 7 个成员";
    Conflict(setting: String, other: String)
        "{setting} cannot be combined with {other}",
        "{setting} 不能与 {other} 同时使用";
    Logs "logs= requires raft=paper and at most one log per member", "logs= 需要 raft=paper，而且每个成员最多一份日志";
    MissingUnit(setting: String, example: String)
        "{setting} needs a unit (us, ms, s, m or h), as in {example}",
        "{setting} 需要单位（us、ms、s、m 或 h），例如 {example}";
}

/// Tells a duration without a unit from any other invalid setting.
fn problem_of_invalid(setting: &str) -> SettingProblem {
    let (name, value) = setting.split_once('=').unwrap_or((setting, ""));
    // etcd's flag for the token's lifetime is in seconds, and its other bare numbers are milliseconds.
    let unit = if matches!(name, "auth-token-ttl" | "watch-progress") {
        "s"
    } else {
        "ms"
    };
    let with_unit = |time: &str| match time.parse::<u64>() {
        Ok(_) => format!("{time}{unit}"),
        Err(_) => time.to_owned(),
    };
    let example = format!(
        "{name}={}",
        Vec::from_iter(value.split('+').map(with_unit)).join("+")
    );
    match parse_setting(&mut Config::tutorial(), &mut Deferred::default(), &example) {
        Some(()) => SettingProblem::MissingUnit(excerpt(setting), excerpt(&example)),
        None => SettingProblem::Invalid(excerpt(setting)),
    }
}

/// Returns the settings of `text` that can be used together, and the problem with each of the others.
/// [`parse_config`] accepts the result. A member count that is out of range stays, and gives the
/// nearest one.
pub fn usable_settings(mut text: &str) -> (String, Vec<SettingProblem>) {
    let (mut config, mut deferred) = (Config::tutorial(), Deferred::default());
    let (mut usable, mut problems) = (Vec::new(), Vec::new());
    while let Some((setting, after)) = token::next_token(text) {
        text = after;
        let setting = String::from_utf8_lossy(&setting).into_owned();
        match parse_setting(&mut config, &mut deferred, &setting) {
            Some(()) => usable.push(setting),
            None => problems.push(problem_of_invalid(&setting)),
        }
    }
    if !text.trim().is_empty() {
        problems.push(SettingProblem::Invalid(excerpt(text.trim())));
    }
    let winner = match config.kubeadm {
        true => Some("kubeadm=true"),
        false => (!deferred.members.is_empty()).then_some("member="),
    };
    let has_invalid_retention = deferred.auto_compaction().is_err();
    usable.retain(|setting| {
        if has_invalid_retention && setting.starts_with("auto-compaction-retention=") {
            problems.push(SettingProblem::Invalid(excerpt(setting)));
            return false;
        }
        let count = setting.strip_prefix("members=");
        let is_overridden = count.is_some() || config.kubeadm && setting.starts_with("member=");
        if let Some(winner) = winner.filter(|_| is_overridden) {
            problems.push(SettingProblem::Conflict(
                excerpt(setting),
                winner.to_owned(),
            ));
            return false;
        }
        if count.is_some_and(|count| !matches!(count.parse(), Ok(1..=MEMBERS_MAX))) {
            problems.push(SettingProblem::MemberCount(excerpt(setting)));
        }
        true
    });
    let join = |settings: &[String]| {
        let quoted = settings
            .iter()
            .map(|setting| token::quote_if_needed(setting.as_bytes()));
        quoted.collect::<Vec<_>>().join(" ")
    };
    // Only the logs can still contradict the other settings.
    if parse_config(&join(&usable)).is_err() {
        usable.retain(|setting| !setting.starts_with("logs="));
        problems.push(SettingProblem::Logs);
    }
    (join(&usable), problems)
}

fn parse_setting(config: &mut Config, deferred: &mut Deferred, setting: &str) -> Option<()> {
    let (name, value) = setting.split_once('=')?;
    match name {
        "members" => {
            let count: u64 = value.parse().ok()?;
            config.members = default_members(count.clamp(1, MEMBERS_MAX.into()));
        }
        "member" => {
            let mut parts = value.splitn(3, ',').map(str::to_owned);
            deferred.members.push(MemberConfig {
                name: parts.next()?,
                client_url: parts.next()?,
                peer_url: parts.next()?,
            });
            (deferred.members.len() <= MEMBERS_MAX as usize).then_some(())?;
        }
        "auto-compaction-mode" => {
            AutoCompaction::from_flags([Some(value), None]).ok()?;
            deferred.compaction[0] = Some(value.to_owned());
        }
        "auto-compaction-retention" => deferred.compaction[1] = Some(value.to_owned()),
        "cuts" if [CUTS_STALL, CUTS_DROP].contains(&setting) => {
            deferred.cuts_stall = Some(setting == CUTS_STALL);
        }
        "token" => value.clone_into(&mut config.token),
        "logs" => config.logs = parse_logs(value)?,
        _ => {
            let mut slots = named_settings_mut(config).into_iter();
            slots
                .find(|(known, _)| *known == name)?
                .1
                .parse_value(value)?;
        }
    }
    Some(())
}
