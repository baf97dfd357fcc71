//! Converts the cluster settings to and from the `name=value` tokens in a script's header. One
//! table drives both formatting and parsing.

use super::token;
use etcd::AutoCompaction;
use lesson::{CUTS_DROP, CUTS_STALL};
use sim::{Config, Delay, Delays, MACHINES_MAX, MEMBERS_MAX, MemberConfig, Settings, paper};
use units::{Micros, Release, Term, excerpt, sentences};

/// The header token that marks a version 1 script as recorded with shell scripting support.
pub(super) const BASH_SETTING: &str = "shell=bash";

/// A mutable reference to one cluster setting, tagged with the setting's type.
enum Setting<'a> {
    Number(&'a mut u64),
    Size(&'a mut usize),
    Time(&'a mut Micros),
    Flag(&'a mut bool),
    /// The Raft variant: `true` for Raft as described in the paper, `false` for etcd's
    /// implementation.
    Raft(&'a mut bool),
    Delay(&'a mut Delay),
    Reads(&'a mut raft::ReadOnly),
    Release(&'a mut Release),
}

/// Returns each setting with its name in scripts, except for the members, token and logs. The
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
        ("unix", Setting::Time(unix)),
        ("redis", Setting::Flag(redis)),
        ("kubeadm", Setting::Flag(kubeadm)),
        ("heartbeat", Setting::Time(heartbeat)),
        ("election", Setting::Time(election)),
        ("snapshot-count", Setting::Number(snapshot_count)),
        ("kept", Setting::Number(catch_up_entries)),
        ("raft", Setting::Raft(paper)),
        ("pre-vote", Setting::Flag(pre_vote)),
        ("campaigns", Setting::Flag(campaigns)),
        ("tick-advance", Setting::Flag(tick_advance)),
        ("request-bytes", Setting::Size(request_bytes_max)),
        ("max-txn-ops", Setting::Size(max_txn_ops)),
        ("auth-token-ttl", Setting::Time(auth_token_ttl)),
        ("quota-bytes", Setting::Number(quota_bytes)),
        ("watch-progress", Setting::Time(watch_progress)),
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
        ("apply", Setting::Time(apply_entry)),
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
            Self::Time(time) => time.0.to_string(),
            Self::Flag(yes) => yes.to_string(),
            Self::Raft(true) => "paper".to_owned(),
            Self::Raft(false) => "etcd".to_owned(),
            Self::Reads(raft::ReadOnly::Safe) => "safe".to_owned(),
            Self::Reads(raft::ReadOnly::LeaseBased) => "lease".to_owned(),
            Self::Release(Release::Unnamed) => String::new(),
            Self::Release(release) => release.name().to_owned(),
            Self::Delay(delay) => format!("{}+{}", delay.base.0, delay.spread.0),
        }
    }

    fn parse_value(self, text: &str) -> Option<()> {
        match self {
            Self::Number(number) => *number = text.parse().ok()?,
            Self::Size(count) => *count = text.parse().ok()?,
            Self::Time(time) => *time = parse_time(text)?,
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
            Self::Release(release) if text == LEGACY_RELEASE => *release = Release::Unnamed,
            Self::Release(release) => *release = Release::from_name(text)?,
            Self::Delay(delay) => {
                let (base, spread) = text.split_once('+')?;
                (delay.base, delay.spread) = (parse_time(base)?, parse_time(spread)?);
            }
        }
        Some(())
    }
}

/// Parses a whole number with a unit, such as `100ms`. Without a unit, it is in microseconds.
fn parse_time(text: &str) -> Option<Micros> {
    let (number, unit) = text.split_at(text.find(char::is_alphabetic).unwrap_or(text.len()));
    let micros = match unit {
        "" | "us" => 1,
        "ms" => 1_000,
        "s" => 1_000_000,
        "m" => 60_000_000,
        "h" => 3_600_000_000,
        _ => return None,
    };
    number.parse::<u64>().ok()?.checked_mul(micros).map(Micros)
}

/// The name, since version 8, of the release that a header without `release` stands for.
pub(super) const LEGACY_RELEASE: &str = "legacy";

/// Returns the settings that an empty header stands for: the tutorial cluster without an explicit
/// etcd release.
pub(super) fn default_config() -> Config {
    let mut config = Config::tutorial();
    config.flags.release = Release::Unnamed;
    config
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

/// Formats the settings that differ from the defaults as `name=value` tokens. With `verbose`, the
/// seed and the member count are included even if they have their default values.
pub fn format_config(config: &Config, verbose: bool) -> String {
    format_settings(&config.clone().into(), verbose)
}

/// Like [`format_config`], but for all settings.
pub fn format_settings(settings: &Settings, verbose: bool) -> String {
    let config = &settings.config;
    let (mut actual, mut defaults) = (config.clone(), default_config());
    let members = format_members(config, &defaults, verbose);
    let mut tokens = Vec::new();
    for ((name, actual), (_, default_value)) in named_settings_mut(&mut actual)
        .iter()
        .zip(named_settings_mut(&mut defaults))
    {
        let text = actual.format_value();
        if text != default_value.format_value() || (verbose && *name == "seed") {
            tokens.push(format!("{name}={text}"));
        }
    }
    for (name, value) in AutoCompaction::FLAGS
        .iter()
        .zip(settings.auto_compaction.to_flags())
    {
        tokens.extend(value.map(|value| format!("{name}={value}")));
    }
    tokens.extend(settings.cuts_stall.then(|| CUTS_STALL.to_owned()));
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

/// Like [`parse_settings`], but for the settings that a [`Config`] can hold.
///
/// # Errors
/// Also fails if the text has another setting.
pub fn parse_config(text: &str) -> Result<Config, String> {
    let settings = parse_settings(text)?;
    if settings.auto_compaction != AutoCompaction::Off {
        return Err("a Config cannot hold automatic compaction: use parse_settings".to_owned());
    }
    if settings.cuts_stall {
        return Err(format!(
            "a Config cannot hold {CUTS_STALL}: use parse_settings"
        ));
    }
    Ok(settings.config)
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
pub fn parse_settings(text: &str) -> Result<Settings, String> {
    parse_with_default_cuts(text, |_| false)
}

/// Like [`parse_settings`], but with the defaults of a new cluster instead of those of an old script:
/// the current etcd release, and cuts that stall unless the cluster follows the Raft paper.
///
/// # Errors
/// Returns a message if a token is invalid or if the settings contradict each other.
pub fn parse_new_settings(text: &str) -> Result<Settings, String> {
    let text = format!("release={} {text}", Release::default().name());
    parse_with_default_cuts(&text, |config| !config.flags.paper)
}

/// Like [`format_settings`], but for [`parse_new_settings`]. It omits the cuts if they are the default.
pub fn format_new_settings(settings: &Settings) -> String {
    let is_default = settings.cuts_stall != settings.flags.paper;
    let shown = settings
        .clone()
        .with_stalling_cuts(settings.cuts_stall && !is_default);
    let text = format_settings(&shown, false);
    match is_default || settings.cuts_stall {
        true => text,
        false => format!("{text} {CUTS_DROP}").trim_start().to_owned(),
    }
}

fn parse_with_default_cuts(text: &str, stalls: fn(&Config) -> bool) -> Result<Settings, String> {
    let (mut config, mut deferred) = (default_config(), Deferred::default());
    let mut rest = text;
    while let Some((setting, after)) = token::next_token(rest) {
        rest = after;
        let setting = String::from_utf8_lossy(&setting);
        parse_setting(&mut config, &mut deferred, &setting)
            .ok_or_else(|| format!("{} is not a valid cluster setting", excerpt(&setting)))?;
    }
    if !rest.trim().is_empty() {
        return Err(format!("invalid quoting in {}", excerpt(rest.trim())));
    }
    let auto_compaction = deferred.auto_compaction()?;
    let custom_members = deferred.members;
    let too_many_logs = config.logs.len() > config.members.len().max(custom_members.len());
    if too_many_logs || !(config.logs.is_empty() || config.flags.paper) {
        return Err("logs= requires raft=paper and at most one log per member".to_owned());
    }
    if config.kubeadm {
        // A control plane node has exactly one member, whose name and URLs come from its manifest.
        let own = vec![Config::control_plane_member()];
        let differs = !custom_members.is_empty() || config.members != default_config().members;
        if differs {
            return Err("members= cannot be combined with kubeadm=true".to_owned());
        }
        config.members = own;
    } else if !custom_members.is_empty() {
        config.members = custom_members;
    }
    let cuts_stall = deferred.cuts_stall.unwrap_or_else(|| stalls(&config));
    Ok(config
        .with_auto_compaction(auto_compaction)
        .with_stalling_cuts(cuts_stall))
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
    /// Only a warning, which [`usable_settings`] does not return.
    Microseconds(setting: String, meant: String)
        "{setting} has no unit, so it is in microseconds: you may mean {meant}",
        "{setting} 没有单位，所以按微秒计算：你想写的可能是 {meant}";
}

/// Returns the settings of `text` that can be used together, and the problem with each of the others.
/// [`parse_settings`] accepts the result. A member count that is out of range stays, and gives the
/// nearest one.
pub fn usable_settings(mut text: &str) -> (String, Vec<SettingProblem>) {
    let (mut config, mut deferred) = (default_config(), Deferred::default());
    let (mut usable, mut problems) = (Vec::new(), Vec::new());
    while let Some((setting, after)) = token::next_token(text) {
        text = after;
        let setting = String::from_utf8_lossy(&setting).into_owned();
        match parse_setting(&mut config, &mut deferred, &setting) {
            Some(()) => usable.push(setting),
            None => problems.push(SettingProblem::Invalid(excerpt(&setting))),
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
    if parse_settings(&join(&usable)).is_err() {
        usable.retain(|setting| !setting.starts_with("logs="));
        problems.push(SettingProblem::Logs);
    }
    (join(&usable), problems)
}

/// Returns whether the header text contains the [`BASH_SETTING`] token.
pub(super) fn has_bash_setting(mut text: &str) -> bool {
    while let Some((setting, after)) = token::next_token(text) {
        if setting == BASH_SETTING.as_bytes() {
            return true;
        }
        text = after;
    }
    false
}

fn parse_setting(config: &mut Config, deferred: &mut Deferred, setting: &str) -> Option<()> {
    let (name, value) = setting.split_once('=')?;
    match name {
        // This token selects the shell dialect and does not affect the cluster settings.
        "shell" => return (setting == BASH_SETTING).then_some(()),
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
