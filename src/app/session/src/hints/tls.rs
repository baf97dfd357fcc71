//! TLS where the members speak http: a line copied from a cluster that has certificates.

use super::case::{Case, told};
use crate::view::{Hint, Slip};
use ctl::{CERTIFICATES, TLS};

/// Flags about TLS that stand alone.
const TRUST: [&str; 2] = ["insecure-skip-tls-verify", "insecure-transport"];

/// What a control plane's node wants to be shown.
const SHOWN: [&str; 4] = [
    "--endpoints=https://127.0.0.1:2379",
    "--cacert=/etc/kubernetes/pki/etcd/ca.crt",
    "--cert=/etc/kubernetes/pki/etcd/server.crt",
    "--key=/etc/kubernetes/pki/etcd/server.key",
];

pub(super) fn hint(case: &Case<'_>) -> Option<Hint> {
    if let Some(hint) = brackets(case) {
        return Some(hint);
    }
    if case.scene.kubelet.is_some() {
        return secured(case);
    }
    let dialed = case
        .asked
        .iter()
        .any(|exchange| exchange.endpoint().starts_with(TLS));
    let opened = case.asked.is_empty() && case.complaint.contains("no such file or directory");
    let words = plain(case.words);
    let differs = words != case.words;
    (differs && (dialed || opened && names_one(case)))
        .then(|| told(Slip::Tls, case.line(&words)))?
}

/// Whether an endpoint has square brackets around something other than an IPv6 address.
pub(crate) fn has_stray_brackets(endpoint: &str) -> bool {
    let inside = endpoint
        .split_once('[')
        .and_then(|(_, rest)| rest.split_once(']'));
    inside.is_some_and(|(host, _)| !host.contains(':'))
}

/// `https://[127.0.0.1]:2379`, as older courses write it.
fn brackets(case: &Case<'_>) -> Option<Hint> {
    let mut endpoints = case.asked.iter().map(|exchange| exchange.endpoint());
    let endpoint = endpoints.find(|endpoint| has_stray_brackets(endpoint))?;
    let plain = endpoint.replace(['[', ']'], "");
    let typed = case.line(case.words).filter(|line| line.contains(endpoint));
    let corrected = |word: &Vec<u8>| {
        String::from_utf8_lossy(word)
            .replace(endpoint, &plain)
            .into_bytes()
    };
    let words: Vec<Vec<u8>> = case.words.iter().map(corrected).collect();
    told(Slip::Brackets, typed.and_then(|_| case.line(&words)))
}

/// The same line with the certificates of a control plane's node, where these are what it lacked.
fn secured(case: &Case<'_>) -> Option<Hint> {
    let node = case.scene.world.node(0)?;
    let waits = case.exit.is_none() && !case.asked.is_empty();
    let refused = [
        "deadline exceeded",
        "KeyFile",
        "no such file",
        "tls: ",
        "x509: ",
    ];
    let refused = refused.iter().any(|text| case.complaint.contains(text));
    let unread = !case.asked.is_empty() || names_one(case);
    if !(waits || refused && unread) || node.server().is_none() {
        return None;
    }
    let mut words = plain(case.words);
    if let Some(at) = words
        .iter()
        .position(|word| word.starts_with(b"--endpoints"))
    {
        let apart = usize::from(words[at] == b"--endpoints");
        words.drain(at..(at + 1 + apart).min(words.len()));
    }
    let first = usize::from(words.first().is_some_and(|word| word.ends_with(b"etcdctl")));
    words.splice(first..first, SHOWN.map(|word| word.as_bytes().to_vec()));
    let same =
        words.len() == case.words.len() && words.iter().all(|word| case.words.contains(word));
    (!same).then(|| told(Slip::Certificates, case.line(&words)))?
}

/// Whether a certificate is named.
fn names_one(case: &Case<'_>) -> bool {
    let flags = case.flags.as_ref();
    flags.is_some_and(|flags| CERTIFICATES.iter().any(|text| flags.changed(text)))
}

/// The words without all that asks for TLS.
pub(super) fn plain(words: &[Vec<u8>]) -> Vec<Vec<u8>> {
    let mut plain = Vec::new();
    let mut words = words.iter();
    while let Some(word) = words.next() {
        let text = String::from_utf8_lossy(word);
        let flag = text.strip_prefix("--").unwrap_or_default();
        let (name, value) = flag.split_once('=').unwrap_or((flag, ""));
        if CERTIFICATES.contains(&name) {
            if value.is_empty() && !flag.contains('=') {
                words.next();
            }
        } else if name == "endpoints" || text.starts_with(TLS) {
            plain.push(text.replace(TLS, "http://").into_bytes());
        } else if !TRUST.contains(&name) {
            plain.push(word.clone());
        }
    }
    plain
}
