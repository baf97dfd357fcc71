//! Certificates and keys as files: PEM around a plain text that says what it is.

use base64::{Engine as _, engine::general_purpose::STANDARD};

use super::Certificate;

/// Letters of a line.
const WIDTH: usize = 64;

/// One part of a file.
pub(super) struct Block {
    pub(super) label: String,
    text: String,
}

/// The parts of a file; what stands around them says nothing.
pub(super) fn blocks(text: &[u8]) -> Vec<Block> {
    let text = String::from_utf8_lossy(text);
    let (mut found, mut rest) = (Vec::new(), &*text);
    while let Some((_, behind)) = rest.split_once("-----BEGIN ") {
        rest = behind;
        let Some((label, body)) = behind.split_once("-----") else {
            break;
        };
        let end = format!("-----END {label}-----");
        let Some((body, behind)) = body.split_once(&end) else {
            continue;
        };
        let letters: String = body.split_whitespace().collect();
        if let Ok(bytes) = STANDARD.decode(letters) {
            found.push(Block {
                label: label.to_owned(),
                text: String::from_utf8_lossy(&bytes).into_owned(),
            });
        }
        rest = behind;
    }
    found
}

/// The value of a line.
fn value<'a>(block: &'a Block, name: &str) -> Option<&'a str> {
    let mut lines = block.text.lines();
    lines.find_map(|line| line.strip_prefix(name)?.strip_prefix(": "))
}

/// The certificate that a part is.
pub(super) fn certificate(block: &Block) -> Option<Certificate> {
    let text = |name| value(block, name).map(str::to_owned);
    let words = |name| value(block, name).unwrap_or_default().split(' ');
    Some(Certificate {
        subject: text("subject")?,
        issuer: text("issuer")?,
        key: text("key")?,
        for_servers: words("for").any(|word| word == "servers"),
        for_clients: words("for").any(|word| word == "clients"),
        hosts: words("hosts").map(str::to_owned).collect(),
    })
}

/// The name of the key that a part is.
pub(super) fn key(block: &Block) -> Option<String> {
    value(block, "secret of").map(str::to_owned)
}

/// A file with one part.
pub(super) fn written(label: &str, text: &str) -> String {
    let letters = STANDARD.encode(text);
    let mut file = format!("-----BEGIN {label}-----\n");
    let mut rest = letters.as_str();
    while !rest.is_empty() {
        let (line, more) = rest.split_at(WIDTH.min(rest.len()));
        file.push_str(line);
        file.push('\n');
        rest = more;
    }
    file + &format!("-----END {label}-----\n")
}
