//! Hints for TLS mismatches: TLS flags used against members that serve plain HTTP, and missing
//! certificates on a control plane node.

use super::invocation::{Invocation, make_hint};
use crate::view::{Hint, HintKind, TlsHint};
use ctl::{TLS_FILE_FLAGS, TLS_SCHEME};
use etcd::tls::HandshakeError;

/// The TLS flags that take no value.
const BOOLEAN_TLS_FLAGS: [&str; 2] = ["insecure-skip-tls-verify", "insecure-transport"];

/// The flags that etcdctl needs to connect to etcd on a control plane node.
const CONTROL_PLANE_TLS_FLAGS: [&str; 4] = [
    "--endpoints=https://127.0.0.1:2379",
    "--cacert=/etc/kubernetes/pki/etcd/ca.crt",
    "--cert=/etc/kubernetes/pki/etcd/server.crt",
    "--key=/etc/kubernetes/pki/etcd/server.key",
];

pub(super) fn hint(invocation: &Invocation<'_>) -> Option<Hint> {
    if let Some(hint) = stray_brackets_hint(invocation) {
        return Some(hint);
    }
    if invocation.scene.kubelet.is_some() {
        return missing_certificates_hint(invocation);
    }
    let used_https = invocation
        .exchanges
        .iter()
        .any(|exchange| exchange.endpoint().starts_with(TLS_SCHEME));
    let file_not_found =
        invocation.exchanges.is_empty() && invocation.stderr.contains("no such file or directory");
    let argv = without_tls(invocation.argv);
    let differs = argv != invocation.argv;
    (differs && (used_https || file_not_found && has_certificate_flag(invocation)))
        .then(|| make_hint(HintKind::Tls, invocation.format_line(&argv)))?
}

/// Returns why the command's last request can't connect to a running member that uses TLS.
pub(super) fn handshake_hint(invocation: &Invocation<'_>) -> Option<TlsHint> {
    let (world, exchange) = (invocation.scene.world(), invocation.exchanges.last()?);
    let endpoint = exchange.endpoint();
    let member = world.member_at(endpoint)?;
    world.node(member)?.server()?;
    if exchange.response.as_ref().is_some_and(Result::is_ok) {
        return None;
    }
    let handshake = world.tls_handshake(member, exchange.tls.as_deref(), endpoint)?;
    if !endpoint.starts_with(TLS_SCHEME) {
        return Some(TlsHint::PlainHttp);
    }
    Some(match handshake.err()? {
        HandshakeError::Unknown => TlsHint::UntrustedServer,
        HandshakeError::Host => TlsHint::WrongHost,
        HandshakeError::Missing => TlsHint::NoClientCertificate,
        HandshakeError::Bad => TlsHint::UntrustedClient,
    })
}

/// Whether an endpoint has square brackets around something other than an IPv6 address.
pub(crate) fn has_stray_brackets(endpoint: &str) -> bool {
    let inside = endpoint
        .split_once('[')
        .and_then(|(_, rest)| rest.split_once(']'));
    inside.is_some_and(|(host, _)| !host.contains(':'))
}

/// Returns a hint for an endpoint such as `https://[127.0.0.1]:2379`, which older courses use.
fn stray_brackets_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let mut endpoints = invocation
        .exchanges
        .iter()
        .map(|exchange| exchange.endpoint());
    let endpoint = endpoints.find(|endpoint| has_stray_brackets(endpoint))?;
    let plain = endpoint.replace(['[', ']'], "");
    let typed = invocation
        .format_line(invocation.argv)
        .filter(|line| line.contains(endpoint));
    let corrected = |arg: &Vec<u8>| {
        String::from_utf8_lossy(arg)
            .replace(endpoint, &plain)
            .into_bytes()
    };
    let argv: Vec<Vec<u8>> = invocation.argv.iter().map(corrected).collect();
    make_hint(
        HintKind::Brackets,
        typed.and_then(|_| invocation.format_line(&argv)),
    )
}

/// Returns a hint with the control plane node's endpoint and certificate flags, if the command
/// failed or hangs for lack of them.
fn missing_certificates_hint(invocation: &Invocation<'_>) -> Option<Hint> {
    let node = invocation.scene.world.node(0)?;
    let is_waiting = invocation.exit_code.is_none() && !invocation.exchanges.is_empty();
    let has_tls_error = [
        "deadline exceeded",
        "KeyFile",
        "no such file",
        "tls: ",
        "x509: ",
    ];
    let has_tls_error = has_tls_error
        .iter()
        .any(|text| invocation.stderr.contains(text));
    let tried_tls_or_request = !invocation.exchanges.is_empty() || has_certificate_flag(invocation);
    if !(is_waiting || has_tls_error && tried_tls_or_request) || node.server().is_none() {
        return None;
    }
    let mut argv = without_tls(invocation.argv);
    if let Some(index) = argv.iter().position(|arg| arg.starts_with(b"--endpoints")) {
        let separate_value = usize::from(argv[index] == b"--endpoints");
        argv.drain(index..(index + 1 + separate_value).min(argv.len()));
    }
    let first = usize::from(argv.first().is_some_and(|arg| arg.ends_with(b"etcdctl")));
    // etcdctl rejects a flag whose variable is exported too, so such a variable is overridden.
    let environment = invocation.session.environment(&invocation.shell.name);
    let (mut flags, mut overrides) = (Vec::new(), String::new());
    for flag in CONTROL_PLANE_TLS_FLAGS {
        let (name, value) = flag.strip_prefix("--")?.split_once('=')?;
        let variable = format!("ETCDCTL_{}", name.to_ascii_uppercase());
        match environment.iter().find(|(name, _)| *name == variable) {
            None => flags.push(flag.as_bytes().to_vec()),
            Some((_, exported)) if exported == value => {}
            Some(_) => overrides.extend([&variable, "=", value, " "]),
        }
    }
    argv.splice(first..first, flags);
    let same = overrides.is_empty()
        && argv.len() == invocation.argv.len()
        && argv.iter().all(|arg| invocation.argv.contains(arg));
    let line = invocation.format_line(&argv).map(|line| overrides + &line);
    (!same).then(|| make_hint(HintKind::Certificates, line))?
}

/// Returns whether the command sets a certificate or key flag.
fn has_certificate_flag(invocation: &Invocation<'_>) -> bool {
    let flags = invocation.flags.as_ref();
    flags.is_some_and(|flags| TLS_FILE_FLAGS.iter().any(|text| flags.changed(text)))
}

/// Returns the arguments without TLS flags, and with `https://` endpoints changed to `http://`.
pub(super) fn without_tls(argv: &[Vec<u8>]) -> Vec<Vec<u8>> {
    let mut plain = Vec::new();
    let mut argv = argv.iter();
    while let Some(arg) = argv.next() {
        let text = String::from_utf8_lossy(arg);
        let flag = text.strip_prefix("--").unwrap_or_default();
        let (name, value) = flag.split_once('=').unwrap_or((flag, ""));
        if TLS_FILE_FLAGS.contains(&name) {
            if value.is_empty() && !flag.contains('=') {
                argv.next();
            }
        } else if name == "endpoints" || text.starts_with(TLS_SCHEME) {
            plain.push(text.replace(TLS_SCHEME, "http://").into_bytes());
        } else if !BOOLEAN_TLS_FLAGS.contains(&name) {
            plain.push(arg.clone());
        }
    }
    plain
}
