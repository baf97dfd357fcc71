//! The implementations of the etcdctl and etcdutl commands, with one file per command family. This
//! module parses the command line and dispatches to them. They must not depend on how flags are
//! parsed.

mod alarm;
mod auth;
mod check;
mod downgrade;
mod elect;
mod endpoint;
mod keep_alive;
mod kv;
mod lease;
mod lock;
mod member;
mod mirror;
mod role;
mod snapshot;
mod txn;
mod unary;
mod user;
mod watch;
mod watch_args;

use super::{
    context::{Failure, JobContext},
    globals::Invocation,
    help,
    job::{Event, Launch, Output, OutputRole, Signal},
    quirks::Quirks,
    table::{Command, Program},
    tree,
};
use units::golang::backquote_if_possible;

/// The state machine of a running etcdctl or etcdutl command.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum CommandState {
    /// The command has finished.
    #[default]
    Over,
    /// `put KEY` is reading its value from stdin.
    Value(Box<kv::PutFromStdin>),
    /// `del KEY END` has printed its warning and is waiting, so that the user can cancel it.
    Del(Box<kv::DelayedDel>),
    /// A command that makes a single RPC is waiting for the response.
    Unary(unary::Unary),
    KeepAlive(keep_alive::KeepAlive),
    Watch(Box<watch::Watch>),
    /// `txn` is reading its comparisons and operations from stdin.
    Txn(Box<txn::Txn>),
    Endpoints(Box<endpoint::EndpointCommand>),
    Add(Box<member::MemberAdd>),
    MoveLeader(Box<member::MoveLeader>),
    Disarm(alarm::Disarm),
    Save(Box<snapshot::SnapshotSave>),
    Enable(auth::Enable),
    /// `user add` or `user passwd` is reading a password.
    Password(Box<user::PasswordPrompt>),
    Detail(user::UserDetail),
    Lock(Box<lock::Lock>),
    Elect(Box<elect::Elect>),
    Mirror(Box<mirror::Mirror>),
    Check(Box<check::Check>),
}

/// The result of one step of a command: its next state, or the failure that ends it.
pub(crate) type NextState = Result<CommandState, Failure>;

/// Removes `ETCDCTL_API` from the environment. Fails unless that variable is unset, empty or `3`.
fn check_api_version(environment: &mut Vec<(String, String)>) -> Result<(), Failure> {
    let api = environment
        .iter()
        .position(|(name, _)| name == "ETCDCTL_API");
    let version = api.map_or_else(String::new, |at| environment.remove(at).1);
    if version == "2" {
        let text = "etcdscope does not support the v2 API (ETCDCTL_API=2)";
        return Err(Failure::new(Failure::ERROR, text));
    }
    if !matches!(version.as_str(), "" | "3") {
        let lines = format!("unsupported API version: {version}\n");
        return Err(Failure {
            code: Failure::ERROR,
            lines,
        });
    }
    Ok(())
}

/// Starts a command from its arguments: checks the API version, finds the subcommand, parses its
/// flags and runs its first step.
pub fn start_command(
    context: &mut JobContext,
    launch: &Launch,
    program: &'static Program,
    args: &[Vec<u8>],
) -> Result<CommandState, Failure> {
    let mut environment = launch.environment.clone();
    if program.is_ctl() && context.quirks().checks_api_version {
        check_api_version(&mut environment)?;
    }
    let name = program.name;
    let (command, rest) = tree::find(program, args).map_err(|text| {
        let lines = format!("Error: {text}\nRun '{name} --help' for usage.\n");
        let lines = lines + &repeated_error_line(program, &text);
        context.write(Output::Err, OutputRole::UsageError, lines);
        Failure::silent(Failure::ERROR)
    })?;
    context.verb = command.path;
    let parse_info = command.parse_info();
    if let Some(deprecation) = parse_info.deprecated {
        let name = command.name();
        context.write_stderr(format!("Command \"{name}\" is deprecated, {deprecation}\n"));
    }
    let flags = parse_info
        .default_flags
        .clone()
        .parse_args(&parse_info.all_flags, &rest);
    let flags = flags.map_err(|text| usage_error(context, command, &text))?;
    if flags.get_bool("help") || !parse_info.children.is_empty() {
        return print_help(context, command);
    }
    if command.path == "help" {
        return run_help_command(context, program, &flags.args);
    }
    let missing: Vec<String> = parse_info
        .all_flags
        .iter()
        .filter(|flag| flag.required && !flags.changed(flag.long))
        .map(|flag| format!("\"{}\"", flag.long))
        .collect();
    if !missing.is_empty() {
        let text = format!("required flag(s) {} not set", missing.join(", "));
        return Err(usage_error(context, command, &text));
    }
    let invocation = Invocation {
        release: launch.release,
        flags,
        inherited: &parse_info.inherited,
        raw_args: launch.words.clone(),
        environment,
        default_endpoint: launch.default_endpoint.clone(),
        single_endpoint: launch.single_endpoint.clone(),
    };
    dispatch(command, invocation, context)
}

/// Returns the `Error: …` line that the program prints a second time, after cobra has printed it
/// once. Returns an empty string for etcdctl 3.7, which doesn't repeat errors.
fn repeated_error_line(program: &Program, text: &str) -> String {
    match program.is_ctl() && !Quirks::for_release(program.release).prints_errors_twice {
        true => String::new(),
        false => format!("Error: {text}\n"),
    }
}

/// Prints cobra's error for an invalid command line, followed by the usage text. etcdctl 3.5 prints
/// the usage text to stdout instead.
fn usage_error(context: &mut JobContext, command: Command, text: &str) -> Failure {
    let mut usage = help::format_usage(command, true);
    if help::uses_tabbed_help(command.program) {
        context.write(Output::Out, OutputRole::Help, std::mem::take(&mut usage));
    }
    let repeated = repeated_error_line(command.program, text);
    context.write(
        Output::Err,
        OutputRole::UsageError,
        format!("Error: {text}\n"),
    );
    context.write(Output::Err, OutputRole::Help, usage + "\n");
    context.write(Output::Err, OutputRole::UsageError, repeated);
    Failure::silent(Failure::ERROR)
}

fn print_help(context: &mut JobContext, command: Command) -> Result<CommandState, Failure> {
    context.write(Output::Out, OutputRole::Help, help::format_help(command));
    context.exit(0);
    Ok(CommandState::Over)
}

/// Runs `help COMMAND…`.
fn run_help_command(
    context: &mut JobContext,
    program: &'static Program,
    topic: &[Vec<u8>],
) -> Result<CommandState, Failure> {
    if let Ok((command, _)) = tree::find(program, topic) {
        return print_help(context, command);
    }
    let names: Vec<String> = topic.iter().map(|arg| backquote_if_possible(arg)).collect();
    let text = format!("Unknown help topic [{}]\n", names.join(" "));
    // Cobra has not added `--help` to the root command at this point.
    let root = help::format_usage(program.root(), false);
    let stream = match help::uses_tabbed_help(program) {
        true => Output::Out,
        false => Output::Err,
    };
    context.write_stderr(text);
    context.write(stream, OutputRole::Help, root);
    context.exit(0);
    Ok(CommandState::Over)
}

/// Starts the implementation of a command whose arguments have been parsed.
fn dispatch(command: Command, invocation: Invocation, context: &mut JobContext) -> NextState {
    if !command.program.is_ctl() {
        return dispatch_etcdutl(command, &invocation, context);
    }
    match command.path {
        "get" => kv::start_get(invocation, context),
        "put" => kv::start_put(invocation, context),
        "del" => kv::start_del(invocation, context),
        "txn" => txn::start_txn(invocation, context),
        "compaction" => kv::start_compaction(invocation, context),
        "watch" => watch::start_watch(invocation, context),
        "lease grant" => lease::start_lease_grant(invocation, context),
        "lease revoke" => lease::start_lease_revoke(invocation, context),
        "lease timetolive" => lease::start_lease_time_to_live(invocation, context),
        "lease list" => lease::start_lease_list(invocation, context),
        "lease keep-alive" => keep_alive::start_keep_alive(invocation, context),
        "endpoint health" => endpoint::start_health(invocation, context),
        "endpoint status" => endpoint::start_status(invocation, context),
        "alarm list" => alarm::start_list(invocation, context),
        "alarm disarm" => alarm::start_disarm(invocation, context),
        "endpoint hashkv" => endpoint::start_hash_kv(invocation, context),
        "defrag" => endpoint::start_defrag(invocation, context),
        "member list" => unary::start_member_list(invocation, context),
        "member add" => member::start_member_add(invocation, context),
        "member remove" => member::start_member_remove(invocation, context),
        "member update" => member::start_member_update(invocation, context),
        "member promote" => member::start_member_promote(invocation, context),
        "snapshot save" => snapshot::start_snapshot_save(invocation, context),
        "snapshot status" => snapshot::run_snapshot_status(command, &invocation, context),
        "snapshot restore" => snapshot::run_snapshot_restore(command, &invocation, context),
        "move-leader" => member::start_move_leader(invocation, context),
        "lock" => lock::start_lock(invocation, context),
        "elect" => elect::start_elect(invocation, context),
        "downgrade validate" => downgrade::start_downgrade(invocation, context, 0),
        "downgrade enable" => downgrade::start_downgrade(invocation, context, 1),
        "downgrade cancel" => downgrade::start_downgrade(invocation, context, 2),
        "auth enable" => auth::start_auth_enable(invocation, context),
        "auth disable" => auth::start_auth_disable(invocation, context),
        "auth status" => auth::start_auth_status(invocation, context),
        "user add" => user::start_user_add(invocation, context),
        "user delete" => user::start_user_delete(invocation, context),
        "user get" => user::start_user_get(invocation, context),
        "user list" => user::start_user_list(invocation, context),
        "user passwd" => user::start_user_passwd(invocation, context),
        "user grant-role" => user::start_grant_role(invocation, context),
        "user revoke-role" => user::start_revoke_role(invocation, context),
        "role add" => role::start_role_add(invocation, context),
        "role delete" => role::start_role_delete(invocation, context),
        "role get" => role::start_role_get(invocation, context),
        "role list" => role::start_role_list(invocation, context),
        "role grant-permission" => role::start_grant_permission(invocation, context),
        "role revoke-permission" => role::start_revoke_permission(invocation, context),
        "make-mirror" => mirror::start_mirror(invocation, context),
        "check perf" => check::start_check_perf(invocation, context),
        "check datascale" => check::start_check_datascale(invocation, context),
        "version" => Ok(print_version(command, context)),
        "options" => {
            context.write_stdout(help::format_global_options(command.program));
            Ok(exit_success(context))
        }
        _ => Err(unsupported_command_error(command)),
    }
}

/// Starts the implementation of an etcdutl command whose arguments have been parsed.
fn dispatch_etcdutl(
    command: Command,
    invocation: &Invocation,
    context: &mut JobContext,
) -> NextState {
    match command.path {
        "snapshot status" => snapshot::run_snapshot_status(command, invocation, context),
        "snapshot restore" => snapshot::run_snapshot_restore(command, invocation, context),
        "snapshot save" => {
            let text = "In order to download snapshot use: `etcdctl snapshot save ...`";
            Err(Failure::new(Failure::BAD_ARGS, text))
        }
        "defrag" => snapshot::run_offline_defrag(invocation, context),
        "version" => Ok(print_version(command, context)),
        _ => Err(unsupported_command_error(command)),
    }
}

fn print_version(command: Command, context: &mut JobContext) -> CommandState {
    let name = command.program.name;
    let release = command.program.release;
    let (version, api) = (release.version(), release.name());
    context.write_stdout(format!("{name} version: {version}\nAPI version: {api}\n"));
    exit_success(context)
}

/// Returns the error for a command that is listed in the tables but not implemented by the
/// simulator.
fn unsupported_command_error(command: Command) -> Failure {
    let Command { program, path, .. } = command;
    let text = format!("etcdscope does not support {} {path} yet", program.name);
    Failure::new(Failure::ERROR, text)
}

/// Exits with code 0 and returns the finished state.
pub(crate) fn exit_success(context: &mut JobContext) -> CommandState {
    context.exit(0);
    CommandState::Over
}

impl CommandState {
    /// Handles an event and returns the command's next state.
    pub fn step(self, context: &mut JobContext, event: Event) -> NextState {
        if let Event::Signal(signal) = event {
            return self.handle_signal(context, signal);
        }
        match self {
            Self::Over => Ok(Self::Over),
            Self::Value(value) => value.step(context, event),
            Self::Del(delayed_del) => delayed_del.step(context, event),
            Self::Unary(unary) => unary.step(context, event),
            Self::KeepAlive(keep_alive) => keep_alive.step(context, &event),
            Self::Watch(watch) => watch.step(context, event),
            Self::Txn(txn) => txn.step(context, event),
            Self::Endpoints(endpoints) => endpoints.step(context, event),
            Self::Add(add) => add.step(context, event),
            Self::MoveLeader(move_leader) => move_leader.step(context, event),
            Self::Disarm(disarm) => disarm.step(context, event),
            Self::Save(save) => save.step(context, event),
            Self::Enable(enable) => enable.step(context, event),
            Self::Password(password) => password.step(context, event),
            Self::Detail(detail) => detail.step(context, event),
            Self::Lock(lock) => lock.step(context, &event),
            Self::Elect(elect) => elect.step(context, &event),
            Self::Mirror(mirror) => mirror.step(context, &event),
            Self::Check(check) => check.step(context, &event),
        }
    }

    /// Handles a signal, which terminates the command unless the command catches it.
    fn handle_signal(self, context: &mut JobContext, signal: Signal) -> NextState {
        match self {
            Self::Lock(lock) if signal != Signal::Kill => lock.handle_signal(context, signal),
            Self::Elect(elect) if signal != Signal::Kill => elect.handle_signal(context, signal),
            Self::Check(check) => check.handle_signal(context, signal),
            _ => Err(Failure::silent(signal.exit_code())),
        }
    }

    /// Returns whether the command occupies its shell indefinitely, as `watch` does until it is
    /// interrupted.
    pub fn blocks_shell(&self) -> bool {
        match self {
            Self::Watch(watch) => watch.blocks_shell(),
            Self::KeepAlive(keep_alive) => keep_alive.blocks_shell(),
            Self::Txn(txn) => txn.blocks_shell(),
            Self::Lock(lock) => lock.blocks_shell(),
            Self::Elect(elect) => elect.blocks_shell(),
            Self::Mirror(mirror) => mirror.blocks_shell(),
            _ => false,
        }
    }

    /// Returns whether the command is reading a password, so that input must not be echoed.
    pub const fn hides_input(&self) -> bool {
        match self {
            Self::Password(password) => password.hides_input(),
            Self::Mirror(mirror) => mirror.awaits_password(),
            _ => false,
        }
    }

    /// Returns whether the command is waiting for standard input.
    pub fn reads_stdin(&self) -> bool {
        match self {
            Self::Value(_) | Self::Password(_) => true,
            Self::Txn(txn) => txn.reads_stdin(),
            Self::Watch(watch) => watch.reads_stdin(),
            Self::Mirror(mirror) => mirror.awaits_password(),
            _ => false,
        }
    }
}
