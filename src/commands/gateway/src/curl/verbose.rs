//! What `--verbose` says on standard error: the request as it is sent, and the head that comes
//! back. It must not know what is done with either.

use super::options::Options;
use super::url::{Fault, Url};
use crate::Said;

/// Headers that curl sends without being told, in its order; the others only where an option of
/// their own gives them.
const OWN: [(&str, &str); 5] = [
    ("Authorization", ""),
    ("User-Agent", "curl/7.88.1"),
    ("Accept", "*/*"),
    ("Referer", ""),
    ("Cookie", ""),
];

/// Somebody listens, and is sent a request with a body of that length, if with any.
pub(super) fn request(options: &Options, url: &Url, method: &str, body: Option<usize>) -> String {
    let mut lines = vec![format!("{method} {} HTTP/1.1", url.target)];
    let host = options.given("host").map(str::to_owned);
    lines.push(format!("Host: {}", host.unwrap_or_else(|| url.endpoint())));
    for (name, usual) in OWN {
        let value = options.own(name).unwrap_or(usual);
        if !options.tells(name) && !value.is_empty() {
            lines.push(format!("{name}: {value}"));
        }
    }
    let told = options.headers.iter().filter_map(|line| {
        let (name, value) = line.split_once([':', ';'])?;
        let sent = !name.eq_ignore_ascii_case("host") && (!value.is_empty() || line.ends_with(';'));
        sent.then(|| format!("{name}:{value}"))
    });
    lines.extend(told);
    if let Some(body) = body {
        lines.push(format!("Content-Length: {body}"));
        if !options.tells("Content-Type") {
            lines.push("Content-Type: application/x-www-form-urlencoded".to_owned());
        }
    }
    let lines: String = lines.iter().map(|line| format!("> {line}\r\n")).collect();
    let (host, address, port) = (&url.host, url.address(), url.port);
    format!("* Connected to {host} ({address}) port {port} (#0)\n{lines}> \r\n")
}

/// The head of an answer.
pub(super) fn head(head: &str) -> String {
    head.split_inclusive('\n')
        .flat_map(|line| ["< ", line])
        .collect()
}

/// Data that is not shown here.
pub(super) fn data(mark: char, length: usize) -> String {
    format!("{mark} [{length} bytes data]\n")
}

/// The bytes of a body that come with its head, as they are sent.
pub(super) fn at_once(said: &[Said]) -> usize {
    let chunk = |length: usize| match length {
        0 => 0,
        _ => format!("{length:x}\r\n\r\n").len() + length,
    };
    let told = said.iter().find_map(|said| match said {
        Said::Reply(reply) => reply.length(),
        _ => None,
    });
    told.unwrap_or_else(|| {
        let sent = said.iter().map(|said| match said {
            Said::Reply(reply) => chunk(reply.body.len()),
            Said::More(piece) => chunk(piece.len()),
            Said::End => "0\r\n\r\n".len(),
            Said::Refused | Said::Broken => 0,
        });
        sent.sum()
    })
}

/// The end of a transfer.
pub(super) fn end(url: &Url, fault: Option<&Fault>) -> String {
    let (host, address, port) = (&url.host, url.address(), url.port);
    let Some((code, text)) = fault else {
        return format!("* Connection #0 to host {host} left intact\n");
    };
    let refused = match code {
        7 => format!("* connect to {address} port {port} failed: Connection refused\n"),
        _ => String::new(),
    };
    format!("{refused}* {text}\n* Closing connection 0\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Reply;

    #[test]
    fn streams_are_counted_with_what_holds_their_pieces() {
        let stream = || Said::Reply(Reply::stream("x".repeat(141)));
        assert_eq!(at_once(&[stream()]), 147);
        let more = Said::More(vec![b'y'; 15]);
        assert_eq!(at_once(&[stream(), more, Said::End]), 147 + 20 + 5);
        let whole = Said::Reply(Reply::answer("{}".to_owned()));
        assert_eq!(at_once(&[whole, Said::End]), 2);
    }
}
