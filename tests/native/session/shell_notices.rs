//! The shell says so when it lacks one of bash's variables, or changes what a command means.

use super::*;

/// Returns the report of `line`, whose first line of stderr must be a notice that contains `subject`.
#[track_caller]
fn run_with_notice(line: &str, subject: &str) -> Report {
    let mut session = ready_session();
    let report = run(&mut session, line);
    let stderr = String::from_utf8_lossy(&report.stderr);
    let notice = stderr.lines().next().unwrap_or_default();
    assert!(is_notice(&session, notice), "{line}: {stderr}");
    assert!(notice.contains(subject), "{line}: {stderr}");
    report
}

#[test]
fn every_variable_that_bash_sets_has_a_value_or_is_refused_by_name() {
    // The output of `env -i bash -c 'compgen -v'`, without `TERM`, and with `FUNCNAME` and `PIPESTATUS`.
    let names = "BASH BASHOPTS BASHPID BASH_ALIASES BASH_ARGC BASH_ARGV BASH_ARGV0 BASH_CMDS \
        BASH_COMMAND BASH_EXECUTION_STRING BASH_LINENO BASH_LOADABLES_PATH BASH_SOURCE BASH_SUBSHELL \
        BASH_VERSINFO BASH_VERSION COMP_WORDBREAKS DIRSTACK EPOCHREALTIME EPOCHSECONDS EUID FUNCNAME \
        GROUPS HISTCMD HOSTNAME HOSTTYPE IFS LINENO MACHTYPE OPTERR OPTIND OSTYPE PATH PIPESTATUS PPID \
        PS4 PWD RANDOM SECONDS SHELL SHELLOPTS SHLVL SRANDOM UID _";
    let mut session = ready_session();
    for name in names.split(' ') {
        let subscript = if name == "BASH_ALIASES" { "[a]" } else { "" };
        let line =
            format!(r#"bash -c 'alias a=b; f() {{ echo -n "${{{name}{subscript}}}"; }}; f'"#);
        let report = run(&mut session, &line);
        let is_refused = String::from_utf8_lossy(&report.stderr).contains(&format!("\"{name}\""));
        assert!(report.stdout.is_empty() == is_refused, "{name}: {report:?}");
    }
}

#[test]
fn a_missing_variable_stops_the_line() {
    for expansion in [
        "$HISTCMD",
        "${HISTCMD[0]:-a}",
        "$((HISTCMD))",
        "$(echo ${#HISTCMD})",
    ] {
        let line = format!("{{ echo {expansion}; }} 2>/dev/null; echo later");
        let report = run_with_notice(&line, "HISTCMD");
        assert_eq!(
            (report.stdout, report.exit),
            (Vec::new(), Some(2)),
            "{line}"
        );
    }
}

#[test]
fn a_setting_without_effect_is_reported() {
    run_with_notice("TIMEFORMAT=%R", "TIMEFORMAT");
    run_with_notice("export CDPATH=/tmp", "CDPATH");
    run_with_notice("BASH_ENV=f bash -c true", "BASH_ENV");
    run_with_notice("RANDOM=1", "RANDOM");
    run_with_notice("umask 077", "umask");
}

#[test]
fn an_ignored_certificate_is_reported() {
    for line in [
        "etcdctl --cacert=/no/ca.crt put a 1",
        "ETCDCTL_CACERT=/no/ca.crt etcdctl put a 1 2>/dev/null",
        "curl -s --cacert /no/ca.crt https://127.0.0.1:2379/health",
    ] {
        assert_eq!(run_with_notice(line, "/no/ca.crt").exit, Some(0));
    }
}

#[test]
fn variables_that_etcdctl_does_not_get_are_reported() {
    let line = "export ETCDCTL_WRITE_OUT=json; sudo etcdctl put a 1";
    assert_eq!(run_with_notice(line, "ETCDCTL_WRITE_OUT").stdout, b"OK\n");
    let report = run(&mut ready_session(), "ETCDCTL_API=3 sudo etcdctl put a 1");
    assert_eq!(report.stderr, b"");
}
