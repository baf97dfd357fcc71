//! Answers as HTTP has them: status, head, body. It must not know requests.

use std::fmt::Write as _;

use ctl::print::json::quote;
use etcd::api::Error;

use super::manner::Manner;
use super::write::{nested, plain};

/// One answer, or the head of one whose body comes in pieces.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    /// The HTTP status.
    pub status: u16,
    /// What the body is.
    pub kind: BodyKind,
    /// The body; of a stream, its first piece.
    pub body: Vec<u8>,
}

/// What the head says of a body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BodyKind {
    /// JSON that was an answer of etcd's.
    Answer,
    Json,
    /// JSON that asks who asks, for this reason.
    Stranger(String),
    /// Answers one after the other.
    Stream,
    /// Something else whose length is not told, of this type.
    Chunked(&'static str),
    /// Text of an error; a method that is allowed instead, if one is named.
    Text(&'static str),
    /// Text that does not say so itself.
    Guessed,
    /// Another address, and whether the body is there to tell it.
    Moved(String, bool),
    /// Nothing.
    Empty,
    /// A request that was no HTTP.
    Malformed,
}

impl Reply {
    /// JSON that answers.
    #[must_use]
    pub const fn answer(json: String) -> Self {
        Self::of(200, BodyKind::Answer, json)
    }

    pub(super) const fn of(status: u16, kind: BodyKind, body: String) -> Self {
        let body = body.into_bytes();
        Self { status, kind, body }
    }

    /// A line of text.
    pub(super) fn text(status: u16, text: &str) -> Self {
        Self::of(status, BodyKind::Text(""), format!("{text}\n"))
    }

    /// The method is not the one that is allowed.
    pub(super) fn not_allowed(method: &'static str) -> Self {
        let text = "Method Not Allowed\n".to_owned();
        Self::of(405, BodyKind::Text(method), text)
    }

    /// Nothing, and that is well.
    pub(super) const fn nothing() -> Self {
        Self::of(200, BodyKind::Empty, String::new())
    }

    pub(super) fn malformed() -> Self {
        Self::of(400, BodyKind::Malformed, "400 Bad Request".to_owned())
    }

    /// Nothing stands there.
    pub(super) fn nowhere(manner: &Manner) -> Self {
        if manner.tells_status {
            Self::refused(manner, 5, "Not Found")
        } else {
            Self::text(404, "Not Found")
        }
    }

    /// What stands there takes another method.
    pub(super) fn other_method(manner: &Manner) -> Self {
        if manner.tells_status {
            Self::refused(manner, 12, "Method Not Allowed")
        } else {
            Self::text(405, "Method Not Allowed")
        }
    }

    /// Another address. Only who just reads is told in the body too.
    pub(super) fn moved(manner: &Manner, method: &str, to: &str) -> Self {
        let status = if manner.moves_for_now { 307 } else { 301 };
        let told = matches!(method, "GET" | "HEAD");
        let shown = safe(to);
        let body = if method == "GET" {
            format!("<a href=\"{shown}\">{}</a>.\n\n", reason(status))
        } else {
            String::new()
        };
        Self::of(status, BodyKind::Moved(to.to_owned(), told), body)
    }

    /// A refusal with a code of gRPC's.
    pub(super) fn refused(manner: &Manner, code: u32, why: &str) -> Self {
        let status = status_of(manner, code);
        if !manner.tells_status {
            let why = quote(why);
            let body = format!("{{\"error\":{why},\"code\":{code},\"message\":{why}}}");
            return Self::of(status, BodyKind::Json, body);
        }
        let kind = match status {
            401 => BodyKind::Stranger(why.to_owned()),
            _ => BodyKind::Json,
        };
        Self::of(status, kind, told(code, why))
    }

    /// A member's refusal.
    pub(super) fn error(manner: &Manner, error: &Error) -> Self {
        // No client's deadline runs here, so it is the member's own.
        let own = *error == Error::DeadlineExceeded && !manner.codes_deadlines;
        let (code, why) = status(error);
        Self::refused(manner, if own { 2 } else { code }, &why)
    }

    /// A member's refusal where a stream was asked for.
    pub(super) fn stream_error(manner: &Manner, error: &Error) -> Self {
        let (code, why) = status(error);
        let status = status_of(manner, code);
        if manner.tells_status {
            let body = format!("{{\"error\":{}}}\n", nested(&told(code, &why)));
            return Self::of(status, BodyKind::Chunked("application/json"), body);
        }
        let (why, name) = (quote(&why), reason(status));
        let body = format!(
            "{{\"error\":{{\"grpc_code\":{code},\"http_code\":{status},\"message\":{why},\
             \"http_status\":\"{name}\"}}}}"
        );
        Self::of(status, BodyKind::Json, body)
    }

    /// A stream that ends before its first answer.
    pub(super) const fn empty_stream(manner: &Manner) -> Self {
        let kind = if manner.tells_status {
            ""
        } else {
            "application/json"
        };
        Self::of(200, BodyKind::Chunked(kind), String::new())
    }

    /// The first line of a stream.
    pub(super) const fn stream(line: String) -> Self {
        Self::of(200, BodyKind::Stream, line)
    }

    /// The head of the answer to a request by `method`, blank line included.
    pub fn head(&self, method: &str, date: &str) -> String {
        let mut out = format!("HTTP/1.1 {} {}\r\n", self.status, reason(self.status));
        let text = "text/plain; charset=utf-8";
        if self.kind == BodyKind::Malformed {
            line(&mut out, "Content-Type", text);
            line(&mut out, "Connection", "close");
            return out + "\r\n";
        }
        line(
            &mut out,
            "Access-Control-Allow-Headers",
            "accept, content-type, authorization",
        );
        line(
            &mut out,
            "Access-Control-Allow-Methods",
            "POST, GET, OPTIONS, PUT, DELETE",
        );
        line(&mut out, "Access-Control-Allow-Origin", "*");
        if let BodyKind::Text(method) = self.kind {
            line(&mut out, "Allow", method);
        }
        line(&mut out, "Content-Type", self.content_type());
        match &self.kind {
            BodyKind::Answer | BodyKind::Stream => {
                line(&mut out, "Grpc-Metadata-Content-Type", "application/grpc");
            }
            BodyKind::Stranger(why) => line(&mut out, "Www-Authenticate", why),
            BodyKind::Moved(to, _) => line(&mut out, "Location", to),
            BodyKind::Text(_) => line(&mut out, "X-Content-Type-Options", "nosniff"),
            _ => {}
        }
        line(&mut out, "Date", date);
        let length = self.body.len();
        match method {
            // Go knows the length of a body that was written and not sent.
            "HEAD" if self.streams() || length == 0 => {}
            _ if self.streams() => line(&mut out, "Transfer-Encoding", "chunked"),
            _ => line(&mut out, "Content-Length", &length.to_string()),
        }
        if self.kind == BodyKind::Guessed {
            line(&mut out, "Content-Type", text);
        }
        out + "\r\n"
    }

    /// What the head says of the body; empty where it says nothing, or late.
    pub const fn content_type(&self) -> &'static str {
        match self.kind {
            BodyKind::Answer | BodyKind::Json | BodyKind::Stranger(_) | BodyKind::Stream => {
                "application/json"
            }
            BodyKind::Chunked(kind) => kind,
            BodyKind::Text(_) | BodyKind::Malformed => "text/plain; charset=utf-8",
            BodyKind::Moved(_, true) => "text/html; charset=utf-8",
            BodyKind::Moved(_, false) | BodyKind::Empty | BodyKind::Guessed => "",
        }
    }

    /// The body's length, where the head tells it.
    pub const fn length(&self) -> Option<usize> {
        if self.streams() {
            None
        } else {
            Some(self.body.len())
        }
    }

    /// Another address that this one tells.
    pub fn location(&self) -> Option<&str> {
        match &self.kind {
            BodyKind::Moved(to, _) => Some(to),
            _ => None,
        }
    }

    /// Whether the body's length is not known beforehand.
    const fn streams(&self) -> bool {
        matches!(self.kind, BodyKind::Stream | BodyKind::Chunked(_))
    }
}

/// A line of a head; nothing where there is no value.
fn line(out: &mut String, name: &str, value: &str) {
    if !value.is_empty() {
        write!(out, "{name}: {value}\r\n").expect("a String takes every write");
    }
}

/// An error's text without what a client of gRPC's puts before it.
pub(super) fn description(error: &Error) -> String {
    if let Error::MessageTooLarge(size) = error {
        // The gateway sends whatever it is given; its member takes no more than this.
        return format!("grpc: received message larger than max ({size} vs. 2097152)");
    }
    let text = error.to_string();
    match text
        .strip_prefix("rpc error: ")
        .and_then(|rest| rest.split_once(" desc = "))
    {
        Some((_, description)) => description.to_owned(),
        None => text,
    }
}

/// A text within a page, as Go escapes it.
fn safe(text: &str) -> String {
    let marks = [
        ('&', "&amp;"),
        ('<', "&lt;"),
        ('>', "&gt;"),
        ('"', "&#34;"),
        ('\'', "&#39;"),
    ];
    let escape = |text: String, (mark, name)| text.replace(mark, name);
    marks.into_iter().fold(text.to_owned(), escape)
}

/// A status of gRPC's.
fn told(code: u32, why: &str) -> String {
    format!("{{\"code\":{code},\"message\":{}}}", plain(why))
}

/// The code and words of a member's refusal. One that ends breaks with its own gateway first.
fn status(error: &Error) -> (u32, String) {
    let ends = *error == Error::CLOSING;
    let error = if ends { &Error::BROKEN } else { error };
    (error.code() as u32, description(error))
}

/// grpc-gateway's status for a code of gRPC's.
const fn status_of(manner: &Manner, code: u32) -> u16 {
    match code {
        1 => manner.canceled,
        3 | 9 | 11 => 400,
        4 => 504,
        5 => 404,
        7 => 403,
        8 => 429,
        12 => 501,
        14 => 503,
        16 => 401,
        _ => 500,
    }
}

/// The name of a status.
pub(super) const fn reason(status: u16) -> &'static str {
    match status {
        200 => "OK",
        301 => "Moved Permanently",
        307 => "Temporary Redirect",
        400 => "Bad Request",
        401 => "Unauthorized",
        403 => "Forbidden",
        404 => "Not Found",
        405 => "Method Not Allowed",
        408 => "Request Timeout",
        429 => "Too Many Requests",
        499 => "status code 499",
        501 => "Not Implemented",
        503 => "Service Unavailable",
        504 => "Gateway Timeout",
        _ => "Internal Server Error",
    }
}
