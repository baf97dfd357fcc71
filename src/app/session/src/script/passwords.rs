//! Replaces the passwords that a session holds but never showed, before it goes to other people.
//! They are the lines that were typed at a hidden prompt, and those in an external client's requests.
//!
//! Equal passwords get the same stand-in, and different ones get different stand-ins, so each login
//! has the result that it had. The session is then replayed, because its state has the passwords' hashes.

use std::borrow::Cow;

use bytes::Bytes;
use etcd::api::{AuthUserAddRequest, AuthUserChangePasswordRequest, AuthenticateRequest};
use prost::Message;
use serde_json::Value;

use super::{Playback, Script, Style, save::Record};
use crate::{ExternalAction, Input, Session, view::LineKind};

/// What precedes a password in a command or a program, in lowercase.
const CREDENTIAL_PREFIXES: [&str; 4] = [":", "password=", "password ", "password: "];

/// Where a password gets replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Scope {
    /// Only where it was hidden.
    Hidden,
    /// Also where a command or a file uses it, as in `--user root:PASSWORD`.
    Credentials,
    /// Nowhere. The user spelled it out in some other way, and the results depend on that.
    Nowhere,
}

#[derive(Debug)]
struct Password {
    text: String,
    stand_in: String,
    scope: Scope,
}

impl Session {
    /// Whether a line that is submitted to this shell now would be read without being shown.
    pub fn is_reading_password(&self, shell: &str) -> bool {
        self.scene.hides_input(&Input::Submit {
            shell: shell.to_owned(),
            line: String::new(),
        })
    }

    /// Returns the passwords that the session holds but never showed.
    pub fn hidden_passwords(&self) -> Vec<String> {
        let passwords = self.record().map(|record| record.hidden_passwords());
        passwords.unwrap_or_default()
    }

    /// Returns the session as other people may get it, with stand-ins such as `password-1` for the
    /// passwords that it never showed. If there are any, this replays the session.
    pub fn without_passwords(&self) -> Cow<'_, Self> {
        let replayed = self
            .record()
            .and_then(|record| record.replay_with_stand_ins());
        replayed.map_or(Cow::Borrowed(self), Cow::Owned)
    }
}

impl Record {
    /// Returns the distinct hidden passwords, in the order of their first use.
    fn hidden_passwords(&self) -> Vec<String> {
        let mut passwords: Vec<String> = Vec::new();
        self.map_hidden(&mut |password| {
            if !passwords.iter().any(|known| known == password) {
                passwords.push(password.to_owned());
            }
            String::new()
        });
        passwords
    }

    /// Returns `None` if there is nothing to replace.
    fn replay_with_stand_ins(&self) -> Option<Session> {
        // A shared session that is shared again keeps its stand-ins.
        let is_stand_in = |text: &String| {
            let number = text.strip_prefix("password-");
            number.is_some_and(|number| number.parse::<u8>().is_ok())
        };
        let hidden = self.hidden_passwords();
        if hidden.iter().all(is_stand_in) {
            return None;
        }
        let shown = self
            .map_hidden(&mut |_| String::new())
            .to_text(Style::Short);
        let stand_ins = (1..)
            .map(|number| format!("password-{number}"))
            .filter(|name| !shown.contains(name) && !hidden.contains(name));
        let password = |(text, stand_in): (&String, String)| Password {
            text: text.clone(),
            stand_in,
            scope: match shown.contains(text) {
                true => Scope::Nowhere,
                false => Scope::Hidden,
            },
        };
        let mut passwords: Vec<Password> = hidden.iter().zip(stand_ins).map(password).collect();
        let mut session = self.replay(&passwords);
        // Only a replay can tell a password in a command from a word that happens to equal it.
        for index in 0..passwords.len() {
            if passwords[index].scope != Scope::Nowhere {
                continue;
            }
            let same = [Scope::Credentials, Scope::Hidden]
                .into_iter()
                .find_map(|scope| {
                    passwords[index].scope = scope;
                    let other = self.replay(&passwords);
                    results(&other).eq(results(&session)).then_some(other)
                });
            match same {
                Some(other) => session = other,
                None => passwords[index].scope = Scope::Nowhere,
            }
        }
        Some(session)
    }

    fn replay(&self, passwords: &[Password]) -> Session {
        let mut script = self.map_hidden(&mut |text| {
            let mut replaced = passwords
                .iter()
                .filter(|password| password.scope != Scope::Nowhere);
            let found = replaced.find(|password| password.text == text);
            found.map_or(text, |found| &found.stand_in).to_owned()
        });
        for password in passwords
            .iter()
            .filter(|password| password.scope == Scope::Credentials)
        {
            for input in script.inputs_mut() {
                password.replace_in_input(input);
            }
        }
        Playback::replay_up_to_first_error(script)
    }

    /// Returns the script with each hidden password passed through `change`.
    fn map_hidden(&self, change: &mut dyn FnMut(&str) -> String) -> Script {
        let mut script = self.script.clone();
        let mut inputs = script.inputs_mut().zip(&self.is_hidden).peekable();
        // The start of a line that the next input continues.
        let mut unfinished = String::new();
        // The methods of the external calls that may have a password. A message can be a later input.
        let mut auth_calls: Vec<(u64, String)> = Vec::new();
        while let Some((input, is_hidden)) = inputs.next() {
            match input {
                Input::Submit { line, .. } if *is_hidden => {
                    *line = map_lines(&(std::mem::take(&mut unfinished) + line), change);
                }
                Input::Stdin { shell, text } if *is_hidden => {
                    let mut whole = std::mem::take(&mut unfinished) + text;
                    if let Some((next, true)) = inputs.peek()
                        && next.target_shell() == Some(shell)
                    {
                        unfinished = whole.split_off(whole.rfind('\n').map_or(0, |at| at + 1));
                    }
                    *text = map_lines(&whole, change);
                }
                Input::External { call, action } => {
                    let message = match action {
                        ExternalAction::Call(started) if is_auth_method(&started.method) => {
                            auth_calls.push((*call, started.method.clone()));
                            started.message.as_mut()
                        }
                        ExternalAction::Message(message) => Some(message),
                        _ => None,
                    };
                    if let Some(message) = message
                        && let Some((_, method)) = auth_calls.iter().rfind(|(id, _)| id == call)
                        && let Some(changed) = map_request(method, message, change)
                    {
                        *message = changed;
                    }
                }
                _ => {}
            }
        }
        drop(inputs);
        script
    }
}

/// Passes each line through `change`. An empty line stays, because etcdctl rejects an empty password.
fn map_lines(text: &str, change: &mut dyn FnMut(&str) -> String) -> String {
    let lines = text
        .split('\n')
        .map(|line| match line.strip_suffix('\r').unwrap_or(line) {
            "" => String::new(),
            password => change(password),
        });
    lines.collect::<Vec<_>>().join("\n")
}

fn is_auth_method(method: &str) -> bool {
    method.contains(".Auth/") || method.contains("/auth/")
}

/// Passes the password of a gRPC or JSON request through `change`. Returns `None` if it has none.
fn map_request(
    method: &str,
    message: &[u8],
    change: &mut dyn FnMut(&str) -> String,
) -> Option<Bytes> {
    fn map<M: Message + Default>(
        message: &[u8],
        field: fn(&mut M) -> &mut String,
        change: &mut dyn FnMut(&str) -> String,
    ) -> Option<Bytes> {
        let mut request = M::decode(message).ok()?;
        let password = Some(field(&mut request)).filter(|password| !password.is_empty())?;
        *password = change(password);
        Some(request.encode_to_vec().into())
    }
    match method.rsplit('/').next()? {
        "Authenticate" => {
            map::<AuthenticateRequest>(message, |request| &mut request.password, change)
        }
        "UserAdd" => map::<AuthUserAddRequest>(message, |request| &mut request.password, change),
        "UserChangePassword" => {
            map::<AuthUserChangePasswordRequest>(message, |request| &mut request.password, change)
        }
        _ => {
            let mut request: Value = serde_json::from_slice(message).ok()?;
            let password = request.get_mut("password")?;
            *password = change(password.as_str().filter(|text| !text.is_empty())?).into();
            Some(request.to_string().into())
        }
    }
}

impl Password {
    fn replace_in_input(&self, input: &mut Input) {
        match input {
            Input::Submit { line, .. } => *line = self.replace_in_text(line),
            Input::File { bytes, .. } => {
                if let Ok(text) = str::from_utf8(bytes) {
                    *bytes = self.replace_in_text(text).into();
                }
            }
            _ => {}
        }
    }

    /// Replaces the password wherever it is a whole word after one of the [`CREDENTIAL_PREFIXES`].
    fn replace_in_text(&self, text: &str) -> String {
        let (mut replaced, mut copied) = (String::new(), 0);
        for (start, _) in text.match_indices(&self.text) {
            let end = start + self.text.len();
            let before = text[..start].trim_end_matches(['"', '\'']).as_bytes();
            let is_after = |prefix: &&str| {
                let at = before.len().saturating_sub(prefix.len());
                before[at..].eq_ignore_ascii_case(prefix.as_bytes())
            };
            if CREDENTIAL_PREFIXES.iter().any(is_after)
                && !text[end..].starts_with(char::is_alphanumeric)
            {
                replaced.extend([&text[copied..start], &self.stand_in]);
                copied = end;
            }
        }
        replaced + &text[copied..]
    }
}

/// Returns what the commands of each branch printed, and the number of events that this took.
fn results(session: &Session) -> impl Iterator<Item = (u64, Vec<&str>)> {
    session.branches.iter().map(|branch| {
        let scene = branch.tip.as_ref().unwrap_or(&session.scene);
        let lines = scene
            .transcripts()
            .flat_map(|(_, transcript)| transcript.lines_from(0));
        let output = lines.filter(|line| matches!(line.kind, LineKind::Out | LineKind::Err));
        let output = output.map(|line| line.text.as_str());
        (scene.world.event_count(), output.collect())
    })
}
