//! The words of a curl line, as curl 7.88 reads them. It must not know what is fetched.

use units::Micros;

use super::encode::{basic, urlencoded};
use ctl::context::Failure;

/// A curl line, read.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Options {
    pub(super) urls: Vec<String>,
    pub(super) method: Option<String>,
    /// Pieces of a body; `None` for a request without one.
    pub(super) data: Option<Vec<Data>>,
    /// Headers as they were given.
    pub(super) headers: Vec<String>,
    /// Those that have an option of their own.
    own: Vec<(&'static str, String)>,
    pub(super) write_out: String,
    pub(super) output: Option<Vec<u8>>,
    pub(super) dump: bool,
    pub(super) max_time: Option<Micros>,
    pub(super) silent: bool,
    pub(super) show_error: bool,
    pub(super) location: bool,
    pub(super) include: bool,
    pub(super) head: bool,
    pub(super) fail: bool,
    /// Also where it fails, the body is printed.
    pub(super) with_body: bool,
    pub(super) verbose: bool,
    pub(super) get: bool,
    pub(super) as_is: bool,
    /// `--cacert`, `--cert` and `--key`.
    pub(super) files: [Vec<u8>; 3],
    pub(super) insecure: bool,
}

/// A piece of a body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Data {
    Text(Vec<u8>),
    /// What a file holds, or standard input for `-`; without line ends or with them.
    File {
        name: Vec<u8>,
        whole: bool,
    },
    /// The same of JSON, which nothing is put before.
    Json(Box<Self>),
}

/// What an option is for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum What {
    Request,
    Data,
    DataRaw,
    DataBinary,
    Json,
    UrlEncoded,
    /// A part of a form; etcd takes none.
    Form,
    Header,
    User,
    Agent,
    Referer,
    Cookie,
    WriteOut,
    Output,
    DumpHeader,
    MaxTime,
    Url,
    /// A file for TLS, by its place.
    File(usize),
    /// Takes a value that changes nothing here.
    Value,
    Silent,
    ShowError,
    Location,
    Include,
    Head,
    Fail,
    FailWithBody,
    Verbose,
    Get,
    AsIs,
    Insecure,
    Help,
    Version,
    /// Changes nothing here.
    Nothing,
}

impl What {
    const fn takes_value(self) -> bool {
        matches!(
            self,
            Self::Request
                | Self::Data
                | Self::DataRaw
                | Self::DataBinary
                | Self::Json
                | Self::UrlEncoded
                | Self::Form
                | Self::Header
                | Self::User
                | Self::Agent
                | Self::Referer
                | Self::Cookie
                | Self::WriteOut
                | Self::Output
                | Self::DumpHeader
                | Self::MaxTime
                | Self::Url
                | Self::File(_)
                | Self::Value
        )
    }
}

/// Long name, short name or blank, what it is for.
static OPTIONS: &[(&str, u8, What)] = &[
    ("request", b'X', What::Request),
    ("request-target", b' ', What::Value),
    ("data", b'd', What::Data),
    ("data-ascii", b' ', What::Data),
    ("data-raw", b' ', What::DataRaw),
    ("data-binary", b' ', What::DataBinary),
    ("data-urlencode", b' ', What::UrlEncoded),
    ("json", b' ', What::Json),
    ("form", b'F', What::Form),
    ("header", b'H', What::Header),
    ("user", b'u', What::User),
    ("user-agent", b'A', What::Agent),
    ("referer", b'e', What::Referer),
    ("cookie", b'b', What::Cookie),
    ("write-out", b'w', What::WriteOut),
    ("output", b'o', What::Output),
    ("dump-header", b'D', What::DumpHeader),
    ("max-time", b'm', What::MaxTime),
    ("url", b' ', What::Url),
    ("cacert", b' ', What::File(0)),
    ("cert", b'E', What::File(1)),
    ("key", b' ', What::File(2)),
    ("cert-type", b' ', What::Value),
    ("key-type", b' ', What::Value),
    ("connect-timeout", b' ', What::Value),
    ("cookie-jar", b'c', What::Value),
    ("retry", b' ', What::Value),
    ("retry-delay", b' ', What::Value),
    ("retry-max-time", b' ', What::Value),
    ("max-redirs", b' ', What::Value),
    ("noproxy", b' ', What::Value),
    ("silent", b's', What::Silent),
    ("show-error", b'S', What::ShowError),
    ("location", b'L', What::Location),
    ("include", b'i', What::Include),
    ("head", b'I', What::Head),
    ("fail", b'f', What::Fail),
    ("fail-with-body", b' ', What::FailWithBody),
    ("verbose", b'v', What::Verbose),
    ("get", b'G', What::Get),
    ("path-as-is", b' ', What::AsIs),
    ("help", b'h', What::Help),
    ("version", b'V', What::Version),
    ("no-buffer", b'N', What::Nothing),
    ("insecure", b'k', What::Insecure),
    ("globoff", b'g', What::Nothing),
    ("ipv4", b'4', What::Nothing),
    ("ipv6", b'6', What::Nothing),
    ("progress-bar", b'#', What::Nothing),
    ("no-progress-meter", b' ', What::Nothing),
    ("compressed", b' ', What::Nothing),
    ("http1.1", b' ', What::Nothing),
    ("disable", b'q', What::Nothing),
    ("http1.0", b'0', What::Nothing),
    ("http2", b' ', What::Nothing),
    ("basic", b' ', What::Nothing),
    ("netrc", b'n', What::Nothing),
    ("retry-connrefused", b' ', What::Nothing),
    ("tcp-nodelay", b' ', What::Nothing),
    ("no-keepalive", b' ', What::Nothing),
];

/// curl's long flags, for completion.
pub fn long_flags() -> impl Iterator<Item = String> {
    OPTIONS.iter().map(|(name, ..)| format!("--{name}"))
}

const HELP: &str = "Usage: curl [options...] <url>
 -d, --data <data>         HTTP POST data
     --data-binary <data>  HTTP POST binary data
     --data-raw <data>     HTTP POST data, '@' allowed
 -D, --dump-header <file>  Write the received headers to <filename>
 -f, --fail                Fail fast with no output on HTTP errors
 -G, --get                 Put the post data in the URL and use GET
 -I, --head                Show document info only
 -H, --header <header>     Pass custom header(s) to server
 -h, --help                Get help for commands
 -i, --include             Include protocol response headers in the output
     --json <data>         HTTP POST JSON
 -L, --location            Follow redirects
 -m, --max-time <seconds>  Maximum time allowed for transfer
 -N, --no-buffer           Disable buffering of the output stream
 -o, --output <file>       Write to file instead of stdout
     --path-as-is          Do not squash .. sequences in URL path
 -X, --request <method>    Specify request method to use
 -S, --show-error          Show error even when -s is used
 -s, --silent              Silent mode
     --url <url>           URL to work with
 -u, --user <user:password> Server user and password
 -A, --user-agent <name>   Send User-Agent <name> to server
 -v, --verbose             Make the operation more talkative
 -V, --version             Show version number and quit
 -w, --write-out <format>  Use output FORMAT after completion
";

/// Why a line is not carried out.
pub(super) enum Stop {
    /// Text for standard output, and well.
    Print(&'static str),
    /// A complaint.
    Failed(Failure),
}

fn usage(complaint: &str) -> Stop {
    let lines =
        format!("{complaint}curl: try 'curl --help' or 'curl --manual' for more information\n");
    Stop::Failed(Failure { code: 2, lines })
}

/// Reads the words after `curl`.
pub(super) fn parse(words: &[Vec<u8>]) -> Result<Options, Stop> {
    let mut options = Options::default();
    let mut words = words.iter();
    let mut plain = false;
    while let Some(word) = words.next() {
        let text = String::from_utf8_lossy(word);
        if plain || text == "-" || !text.starts_with('-') {
            options.urls.push(text.into_owned());
        } else if text == "--" {
            plain = true;
        } else if let Some(name) = text.strip_prefix("--") {
            let what =
                long(name).map_err(|why| usage(&format!("curl: option {text}: is {why}\n")))?;
            let value = if what.takes_value() {
                words.next()
            } else {
                None
            };
            options.take(what, &text, value.map(Vec::as_slice))?;
        } else {
            let mut rest = &word[1..];
            while let Some((&letter, after)) = rest.split_first() {
                rest = after;
                let found = OPTIONS.iter().find(|(_, short, _)| *short == letter);
                let (_, _, what) = found
                    .filter(|_| letter != b' ')
                    .ok_or_else(|| unknown(&text))?;
                if !what.takes_value() {
                    options.take(*what, &text, None)?;
                    continue;
                }
                let attached = Some(after).filter(|value| !value.is_empty());
                let value = attached.or_else(|| words.next().map(Vec::as_slice));
                options.take(*what, &text, value)?;
                break;
            }
        }
    }
    if options.urls.is_empty() {
        return Err(usage(""));
    }
    options.speak_json();
    Ok(options)
}

fn unknown(word: &str) -> Stop {
    usage(&format!("curl: option {word}: is unknown\n"))
}

/// The option of this long name, or the only one that begins so.
fn long(name: &str) -> Result<What, &'static str> {
    if let Some((_, _, what)) = OPTIONS.iter().find(|(long, ..)| *long == name) {
        return Ok(*what);
    }
    let mut begun = OPTIONS.iter().filter(|(long, ..)| long.starts_with(name));
    match (begun.next(), begun.next()) {
        (Some((_, _, what)), None) => Ok(*what),
        (None, _) => Err("unknown"),
        _ => Err("ambiguous"),
    }
}

impl Options {
    fn take(&mut self, what: What, word: &str, value: Option<&[u8]>) -> Result<(), Stop> {
        let value = match value {
            None if what.takes_value() => {
                let complaint = format!("curl: option {word}: requires parameter\n");
                return Err(usage(&complaint));
            }
            value => value.unwrap_or_default(),
        };
        let text = || String::from_utf8_lossy(value).into_owned();
        match what {
            What::Request => self.method = Some(text()),
            What::Data | What::DataRaw | What::DataBinary | What::Json => self.add(what, value),
            What::UrlEncoded => self.add(What::DataRaw, urlencoded(value).as_bytes()),
            What::Form => self.add(What::DataRaw, b"--"),
            What::Header => self.headers.push(text()),
            What::User => self.own.push((AUTHORIZATION, basic(value))),
            What::Agent => self.own.push(("User-Agent", text())),
            What::Referer => self.own.push(("Referer", text())),
            What::Cookie => self.own.push(("Cookie", text())),
            What::WriteOut => self.write_out = text(),
            What::Output => self.output = Some(value.to_vec()),
            What::DumpHeader => self.dump = value == b"-",
            What::MaxTime => self.max_time = seconds(&text(), word)?,
            What::Url => self.urls.push(text()),
            What::Silent => self.silent = true,
            What::ShowError => self.show_error = true,
            What::Location => self.location = true,
            What::Include => self.include = true,
            What::Head => (self.head, self.include) = (true, true),
            What::Fail => self.fail = true,
            What::FailWithBody => (self.fail, self.with_body) = (true, true),
            What::Verbose => self.verbose = true,
            What::Get => self.get = true,
            What::AsIs => self.as_is = true,
            What::Insecure => self.insecure = true,
            What::File(place) => self.files[place] = value.to_vec(),
            What::Help => return Err(Stop::Print(HELP)),
            What::Version => return Err(Stop::Print("curl 7.88.1\n")),
            What::Value | What::Nothing => {}
        }
        Ok(())
    }

    /// One more piece of the body.
    fn add(&mut self, what: What, value: &[u8]) {
        let whole = what == What::DataBinary || what == What::Json;
        let data = match value.strip_prefix(b"@") {
            Some(name) if what != What::DataRaw => Data::File {
                name: name.to_vec(),
                whole,
            },
            _ => Data::Text(value.to_vec()),
        };
        let data = if what == What::Json {
            Data::Json(Box::new(data))
        } else {
            data
        };
        self.data.get_or_insert_default().push(data);
    }

    /// What `--json` adds to the headers.
    fn speak_json(&mut self) {
        let mut data = self.data.iter().flatten();
        if data.any(|data| matches!(data, Data::Json(_))) {
            for name in ["Content-Type", "Accept"] {
                if !self.tells(name) {
                    self.headers.push(format!("{name}: application/json"));
                }
            }
        }
    }

    /// The value of a header that was given.
    pub(super) fn given(&self, name: &str) -> Option<&str> {
        let lines = self.headers.iter().rev();
        let mut pairs = lines.filter_map(|line| line.split_once(':'));
        let found = pairs.find(|(known, _)| known.trim().eq_ignore_ascii_case(name));
        found.map(|(_, value)| value.trim())
    }

    /// Whether a header was given, if only to leave it out.
    pub(super) fn tells(&self, name: &str) -> bool {
        self.given(name).is_some()
    }

    /// The value of a header that has an option of its own.
    pub(super) fn own(&self, name: &str) -> Option<&str> {
        let found = self.own.iter().rev().find(|(known, _)| *known == name);
        found.map(|(_, value)| value.as_str())
    }

    /// What says who asks.
    pub(super) fn token(&self) -> &str {
        let token = self.given("Grpc-Metadata-Token");
        let token = token.or_else(|| self.given(AUTHORIZATION));
        token
            .or_else(|| self.own(AUTHORIZATION))
            .unwrap_or_default()
    }

    /// The method of the request.
    pub(super) fn method(&self) -> &str {
        match &self.method {
            Some(method) => method,
            None if self.head => "HEAD",
            None if self.data.is_some() && !self.get => "POST",
            None => "GET",
        }
    }
}

const AUTHORIZATION: &str = "Authorization";

/// Seconds with decimals; none or 0 is no limit.
fn seconds(text: &str, word: &str) -> Result<Option<Micros>, Stop> {
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    let digits = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    let numeric = !(whole.is_empty() && part.is_empty()) && digits(whole) && digits(part);
    let micros: String = part.chars().chain("000000".chars()).take(6).collect();
    let both = format!("{whole}{micros}").parse::<u64>();
    match both {
        Ok(micros) if numeric => Ok((micros > 0).then_some(Micros(micros))),
        _ => {
            let complaint = format!("curl: option {word}: expected a proper numerical parameter\n");
            Err(usage(&complaint))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(words: &[&str]) -> Result<Options, String> {
        let words: Vec<Vec<u8>> = words.iter().map(|word| word.as_bytes().to_vec()).collect();
        parse(&words).map_err(|stop| match stop {
            Stop::Print(text) => text.to_owned(),
            Stop::Failed(failure) => failure.lines.lines().next().unwrap_or_default().to_owned(),
        })
    }

    #[test]
    fn reads_flags_alone_and_together() {
        let options = read(&[
            "-sSLXPUT",
            "localhost:2379/x",
            "-da=b",
            "--max-t",
            "1.5",
            "-H",
            "A: b ",
        ])
        .expect("a good line");
        assert!(options.silent && options.show_error && options.location);
        assert_eq!(options.method(), "PUT");
        assert_eq!(options.urls, ["localhost:2379/x"]);
        assert_eq!(options.data, Some(vec![Data::Text(b"a=b".to_vec())]));
        assert_eq!(options.max_time, Some(Micros(1_500_000)));
        assert_eq!(options.given("a"), Some("b"));
    }

    #[test]
    fn a_body_makes_it_a_post() {
        assert_eq!(read(&["x"]).expect("good").method(), "GET");
        assert_eq!(read(&["x", "-d", ""]).expect("good").method(), "POST");
        assert_eq!(read(&["x", "-I"]).expect("good").method(), "HEAD");
        let raw = read(&["x", "--data-raw", "@a", "-d", "@a"]).expect("good");
        let file = Data::File {
            name: b"a".to_vec(),
            whole: false,
        };
        assert_eq!(raw.data, Some(vec![Data::Text(b"@a".to_vec()), file]));
    }

    #[test]
    fn complains_as_curl_does() {
        let table: [(&[&str], &str); 6] = [
            (&["--frob"], "curl: option --frob: is unknown"),
            (&["--request=GET"], "curl: option --request=GET: is unknown"),
            (&["-Z9"], "curl: option -Z9: is unknown"),
            (&["x", "-d"], "curl: option -d: requires parameter"),
            (
                &["-m", "x"],
                "curl: option -m: expected a proper numerical parameter",
            ),
            (
                &["-s"],
                "curl: try 'curl --help' or 'curl --manual' for more information",
            ),
        ];
        for (words, wanted) in table {
            assert_eq!(read(words), Err(wanted.to_owned()), "{words:?}");
        }
    }
}
