//! The subset of `curl` needed to talk to a member, with the options and messages of curl 7.88.
//!
//! It sends one HTTP request at a time and prints the output of each `Exchange`. It must not depend
//! on what serves a URL.

mod encode;
mod handshake;
mod options;
mod url;
mod verbose;

pub use options::long_flags;
use options::{Data, EarlyExit, Options};
use url::{CurlError, Url};

use super::{Exchange, ExchangeOutput, Reply};
use ctl::{
    context::{Failure, JobContext},
    job::{Event, Signal},
};
use units::ClientConn;

/// The maximum number of redirects to follow.
const REDIRECTS_MAX: u32 = 50;

/// The state of a running `curl` command.
#[derive(Clone, Debug, PartialEq)]
pub struct Curl {
    options: Options,
    body: Vec<u8>,
    /// The bytes read from stdin so far, while curl is collecting the request body from stdin.
    /// `None` at all other times.
    input: Option<Vec<u8>>,
    /// The URLs still to fetch, in reverse order.
    remaining_urls: Vec<String>,
    current: Option<Transfer>,
    /// The exit code of the most recent transfer.
    exit_code: i32,
    /// Whether curl has been interrupted or has timed out, and is only waiting for the member to
    /// clean up the canceled request before exiting.
    is_exiting: bool,
}

/// The transfer of one URL, in progress.
#[derive(Clone, Debug, PartialEq)]
struct Transfer {
    url: Url,
    method: String,
    redirects: u32,
    exchange: Exchange,
    /// The ID of the `--max-time` timer, if that option is set.
    timer: Option<u32>,
    /// The length of the request body, or `None` if there is no body.
    request_body_len: Option<usize>,
    /// The HTTP status code, or 0 until the response headers arrive.
    status: u16,
    content_type: &'static str,
    received: usize,
    /// The bytes written to the `--output` file so far.
    saved: Vec<u8>,
    /// The length of the response body, if the headers specify it.
    content_length: Option<usize>,
}

/// The result of one step of `curl`: its next state, `None` once it has exited, or the failure that
/// ends it.
type NextState = Result<Option<Box<Curl>>, Failure>;

/// Parses curl's arguments and starts the first transfer, or starts reading stdin if the body comes
/// from there.
pub fn begin(context: &mut JobContext, args: &[Vec<u8>]) -> NextState {
    let options = match options::parse(args) {
        Ok(options) => options,
        Err(EarlyExit::Print(text)) => {
            context.write_stdout(text);
            context.exit(0);
            return Ok(None);
        }
        Err(EarlyExit::Failed(failure)) => return Err(failure),
    };
    (context.plain, context.lone) = (true, true);
    context.token = options.auth_token().to_owned();
    if options.header("Grpc-Metadata-hasleader") == Some("true") {
        context.client = Some(ClientConn {
            requires_leader: true,
            ..ClientConn::from_config_values(&[])
        });
    }
    let mut remaining_urls = options.urls.clone();
    remaining_urls.reverse();
    let mut curl = Curl {
        options,
        body: Vec::new(),
        input: None,
        remaining_urls,
        current: None,
        exit_code: 0,
        is_exiting: false,
    };
    if curl.needs_stdin() {
        curl.input = Some(Vec::new());
        context.request_stdin();
    } else {
        curl.build_body(context);
    }
    Ok(curl.start_next_transfer(context))
}

impl Curl {
    pub fn reads_stdin(&self) -> bool {
        self.input.is_some()
    }

    pub fn blocks_shell(&self) -> bool {
        self.current
            .as_ref()
            .is_some_and(|transfer| transfer.exchange.is_streaming())
    }

    pub fn step(mut self, context: &mut JobContext, event: Event) -> NextState {
        match event {
            Event::Signal(signal) => {
                return self.cancel_and_exit(context, Signal::exit_code(signal));
            }
            Event::Line(line) if self.reads_stdin() => {
                let input = self.input.get_or_insert_default();
                input.extend_from_slice(&line);
                input.push(b'\n');
            }
            Event::EndOfInput { rest } if self.reads_stdin() => {
                self.input.get_or_insert_default().extend_from_slice(&rest);
                self.build_body(context);
            }
            Event::Timer { timer } if self.is_max_time_timer(timer) => {
                self.handle_timeout(context);
                let code = self.exit_code;
                return self.cancel_and_exit(context, code);
            }
            event => {
                let output = self
                    .current
                    .as_mut()
                    .map(|transfer| transfer.exchange.step(context, event));
                let output = output.unwrap_or_default();
                if self.is_exiting {
                    return if output.is_empty() {
                        Ok(Some(Box::new(self)))
                    } else {
                        Err(Failure::silent(self.exit_code))
                    };
                }
                self.handle_exchange_output(context, output);
            }
        }
        Ok(self.start_next_transfer(context))
    }

    /// Cancels the current transfer and exits with `code`. If the member has to clean up the
    /// canceled request, waits for that first.
    fn cancel_and_exit(mut self, context: &mut JobContext, code: i32) -> NextState {
        let needs_cleanup = self
            .current
            .as_mut()
            .is_some_and(|transfer| transfer.exchange.cancel(context));
        if !needs_cleanup {
            return Err(Failure::silent(code));
        }
        (self.exit_code, self.is_exiting) = (code, true);
        Ok(Some(Box::new(self)))
    }

    /// Starts the next transfer, unless one is active or stdin is being read. Exits and returns
    /// `None` after the last URL.
    fn start_next_transfer(mut self, context: &mut JobContext) -> Option<Box<Self>> {
        while self.current.is_none() && self.input.is_none() {
            let Some(text) = self.remaining_urls.pop() else {
                context.exit(self.exit_code);
                return None;
            };
            match Url::parse(&text, self.options.path_as_is) {
                Ok(url) => {
                    let method = self.options.method().to_owned();
                    self.start_transfer(context, url, method, 0, true);
                }
                Err(error) => self.report_error(context, error),
            }
        }
        Some(Box::new(self))
    }

    fn needs_stdin(&self) -> bool {
        let pieces = self.options.data.iter().flatten();
        pieces.into_iter().any(|data| match data {
            Data::Json(inner) => data_comes_from_stdin(inner),
            data => data_comes_from_stdin(data),
        })
    }

    /// Builds the request body from the data options, reading files and stdin as needed.
    fn build_body(&mut self, context: &JobContext) {
        let input = self.input.take().unwrap_or_default();
        let pieces = self.options.data.iter().flatten();
        for (index, data) in pieces.enumerate() {
            let (json, data) = match data {
                Data::Json(inner) => (true, inner.as_ref()),
                data => (false, data),
            };
            if index > 0 && !json {
                self.body.push(b'&');
            }
            match data {
                Data::Text(text) => self.body.extend_from_slice(text),
                Data::File {
                    name,
                    keep_newlines: whole,
                } => {
                    let text = match name.as_slice() {
                        b"-" => input.clone(),
                        // An unreadable file is treated as empty.
                        name => context.files.read(name).unwrap_or_default().to_vec(),
                    };
                    let text = text.into_iter();
                    self.body
                        .extend(text.filter(|byte| *whole || !b"\r\n\0".contains(byte)));
                }
                Data::Json(_) => {}
            }
        }
    }

    /// Starts an HTTP request to `url`, or reports an error if TLS setup or name resolution fails.
    fn start_transfer(
        &mut self,
        context: &mut JobContext,
        mut url: Url,
        method: String,
        redirects: u32,
        sends_body: bool,
    ) {
        if let Err(error) = handshake::simulate_tls_handshake(&self.options, context, &url) {
            return self.report_error(context, error);
        }
        if !url.is_resolvable() {
            let text = format!("Could not resolve host: {}", url.host);
            return self.report_error(context, (6, text));
        }
        let mut body: &[u8] = &self.body;
        if self.options.get && redirects == 0 && !body.is_empty() {
            let separator = if url.target.contains('?') { '&' } else { '?' };
            url.target = format!("{}{separator}{}", url.target, String::from_utf8_lossy(body));
        }
        let mut request_body_len = self.options.data.as_ref().map(|_| body.len());
        if self.options.get || !sends_body {
            (body, request_body_len) = (&[], None);
        }
        if self.options.verbose {
            context.write_stderr(format!("*   Trying {}:{}...\n", url.ip_address(), url.port));
        }
        context.endpoints = vec![url.endpoint()];
        let routed = super::route_request(context.release, &method, &url.target, body);
        let timer = self
            .options
            .max_time
            .map(|timeout| context.start_timer(timeout));
        let exchange = Exchange::begin(context, routed);
        self.current = Some(Transfer {
            url,
            method,
            redirects,
            exchange,
            timer,
            request_body_len,
            status: 0,
            content_type: "",
            received: 0,
            saved: Vec::new(),
            content_length: None,
        });
    }

    fn handle_exchange_output(&mut self, context: &mut JobContext, output: Vec<ExchangeOutput>) {
        let length = verbose::body_wire_length(&output);
        for output in output {
            match output {
                ExchangeOutput::Reply(reply) => {
                    self.handle_reply(context, &reply, length);
                    if self
                        .current
                        .as_ref()
                        .is_some_and(|transfer| transfer.status == 0)
                    {
                        // A redirect has started a new transfer, so ignore the rest of this
                        // response.
                        return;
                    }
                }
                ExchangeOutput::Chunk(chunk) => self.handle_body_chunk(context, &chunk),
                ExchangeOutput::End => self.finish_transfer(context, None),
                ExchangeOutput::ConnectionRefused => {
                    let address = self
                        .current
                        .as_ref()
                        .map(|transfer| (&transfer.url.host, transfer.url.port));
                    let (host, port) =
                        address.map_or_else(Default::default, |(host, port)| (host.clone(), port));
                    let text = format!(
                        "Failed to connect to {host} port {port} after 0 ms: Couldn't connect to \
                         server"
                    );
                    self.finish_transfer(context, Some((7, text)));
                }
                ExchangeOutput::ConnectionBroken => {
                    let has_headers = self
                        .current
                        .as_ref()
                        .is_some_and(|transfer| transfer.status != 0);
                    let error = if has_headers {
                        (18, "transfer closed with outstanding read data remaining")
                    } else {
                        (52, "Empty reply from server")
                    };
                    self.finish_transfer(context, Some((error.0, error.1.to_owned())));
                }
            }
        }
    }

    /// Handles the response headers and the first chunk of the body. `length` is the number of body
    /// bytes that arrived with the headers.
    fn handle_reply(&mut self, context: &mut JobContext, reply: &Reply, length: usize) {
        let Some(transfer) = &mut self.current else {
            return;
        };
        transfer.status = reply.status;
        transfer.content_type = reply.content_type();
        transfer.content_length = reply.content_length();
        let head = reply.format_head(&transfer.method, &super::format_http_date(context.unix));
        if self.options.verbose {
            self.print_verbose_headers(context, &head, length);
        }
        for line in head.split_inclusive('\n') {
            if self.options.dump_headers {
                context.write_stdout(line);
            }
            if self.options.include {
                self.write_output_or_abort_transfer(context, line.as_bytes());
            }
        }
        if self.options.location
            && let Some(to) = reply.location()
        {
            return self.follow_redirect(context, to);
        }
        if self.options.fail && reply.status >= 400 {
            if self.options.fail_with_body {
                self.handle_body_chunk(context, &reply.body);
            }
            let text = format!("The requested URL returned error: {}", reply.status);
            return self.finish_transfer(context, Some((22, text)));
        }
        if self
            .current
            .as_ref()
            .is_some_and(|transfer| transfer.method != "HEAD")
        {
            self.handle_body_chunk(context, &reply.body);
        }
    }

    /// Prints the `--verbose` trace of the request and the response headers.
    fn print_verbose_headers(&self, context: &mut JobContext, head: &str, length: usize) {
        let Some(transfer) = &self.current else {
            return;
        };
        let data = |mark, length| match length {
            0 => String::new(),
            // On a terminal the data itself is visible, so curl omits the byte count.
            _ if context.terminal => String::new(),
            length => verbose::format_data_notice(mark, length),
        };
        let sent = data('}', transfer.request_body_len.unwrap_or_default());
        let request = verbose::format_request(
            &self.options,
            &transfer.url,
            &transfer.method,
            transfer.request_body_len,
        );
        let mut head = verbose::format_response_head(head);
        if self.options.fail && !self.options.fail_with_body && transfer.status >= 400 {
            // With `--fail`, curl closes the connection before the empty line that ends the
            // headers.
            head.truncate(head.len() - "< \r\n".len());
        } else if transfer.method != "HEAD" {
            head.push_str(&data('{', length));
        }
        context.write_stderr(request + &sent + &head);
    }

    /// Starts a transfer to a redirect's location, unless the redirect limit has been reached.
    fn follow_redirect(&mut self, context: &mut JobContext, location: &str) {
        let Some(transfer) = self.current.take() else {
            return;
        };
        let followed = transfer.url.resolve_redirect(location);
        // Only 307 and 308 redirects resend the body. After the others, a POST becomes a GET unless
        // the method was set explicitly.
        let sends_body = transfer.request_body_len.is_some() && transfer.status >= 307;
        let method = match transfer.method.as_str() {
            "POST" if !sends_body && self.options.method.is_none() => "GET".to_owned(),
            _ => transfer.method,
        };
        match followed {
            Ok(_) if transfer.redirects == REDIRECTS_MAX => {
                let text = format!("Maximum ({REDIRECTS_MAX}) redirects followed");
                self.report_error(context, (47, text));
            }
            Ok(url) => {
                self.start_transfer(context, url, method, transfer.redirects + 1, sends_body);
            }
            Err(error) => self.report_error(context, error),
        }
    }

    fn handle_body_chunk(&mut self, context: &mut JobContext, chunk: &[u8]) {
        if let Some(transfer) = &mut self.current {
            transfer.received += chunk.len();
            self.write_output_or_abort_transfer(context, chunk);
        }
    }

    fn write_output_or_abort_transfer(&mut self, context: &mut JobContext, text: &[u8]) {
        let Some(transfer) = &mut self.current else {
            return;
        };
        if !text.is_empty() && !write_output(&self.options, context, &mut transfer.saved, text) {
            let text = "Failure writing output to destination".to_owned();
            self.finish_transfer(context, Some((23, text)));
        }
    }

    fn is_max_time_timer(&self, timer: u32) -> bool {
        self.current
            .as_ref()
            .is_some_and(|transfer| transfer.timer == Some(timer))
    }

    /// Reports that the `--max-time` limit has expired.
    fn handle_timeout(&mut self, context: &mut JobContext) {
        let Some(transfer) = &self.current else {
            return;
        };
        let elapsed_ms = self.options.max_time.unwrap_or_default().0 / 1000 + 1;
        let total_suffix = transfer
            .content_length
            .map_or_else(String::new, |length| format!(" out of {length}"));
        let text = format!(
            "Operation timed out after {elapsed_ms} milliseconds with {}{total_suffix} bytes received",
            transfer.received
        );
        context.write_stdout(format_write_out(&self.options.write_out, transfer));
        let error = (28, text);
        if self.options.verbose {
            context.write_stderr(verbose::format_transfer_end(&transfer.url, Some(&error)));
        }
        self.report_error(context, error);
    }

    /// Ends the current transfer: prints the `--write-out` and `--verbose` output, closes its
    /// streams and reports any error.
    fn finish_transfer(&mut self, context: &mut JobContext, error: Option<CurlError>) {
        let Some(transfer) = self.current.take() else {
            return;
        };
        self.exit_code = 0;
        context.write_stdout(format_write_out(&self.options.write_out, &transfer));
        context.close_all_streams();
        if self.options.verbose {
            context.write_stderr(verbose::format_transfer_end(&transfer.url, error.as_ref()));
        }
        if let Some(error) = error {
            self.report_error(context, error);
        }
    }

    fn report_error(&mut self, context: &mut JobContext, (code, text): CurlError) {
        self.exit_code = code;
        if !self.options.silent || self.options.show_error {
            context.write_stderr(format!("curl: ({code}) {text}\n"));
        }
    }
}

fn data_comes_from_stdin(data: &Data) -> bool {
    matches!(data, Data::File { name, .. } if name == b"-")
}

/// Writes `text` to stdout or to the `--output` file. Returns `false` if the file could not be
/// written.
fn write_output(
    options: &Options,
    context: &mut JobContext,
    saved: &mut Vec<u8>,
    text: &[u8],
) -> bool {
    match options.output.as_deref() {
        None | Some(b"-") => context.write_stdout(text),
        Some(b"/dev/null") => {}
        Some(name) => {
            saved.extend_from_slice(text);
            return context.files.write(name, saved.clone()).is_ok();
        }
    }
    true
}

/// Expands the variables and escape sequences in a `--write-out` format string.
fn format_write_out(format: &str, transfer: &Transfer) -> String {
    let mut out = String::new();
    let mut rest = format;
    while let Some(offset) = rest.find(['%', '\\']) {
        out.push_str(&rest[..offset]);
        let (mark, after) = rest[offset..].split_at(1);
        rest = after;
        if mark == "\\" {
            let mut chars = rest.chars();
            match chars.next() {
                Some('n') => out.push('\n'),
                Some('r') => out.push('\r'),
                Some('t') => out.push('\t'),
                Some(other) => out.extend(['\\', other]),
                None => out.push('\\'),
            }
            rest = chars.as_str();
        } else if let Some(after) = rest.strip_prefix('%') {
            out.push('%');
            rest = after;
        } else if let Some((name, after)) = rest
            .strip_prefix('{')
            .and_then(|inner| inner.split_once('}'))
        {
            out.push_str(&expand_write_out_variable(name, transfer));
            rest = after;
        } else {
            out.push('%');
        }
    }
    out + rest
}

fn expand_write_out_variable(name: &str, transfer: &Transfer) -> String {
    match name {
        "http_code" | "response_code" => format!("{:03}", transfer.status),
        "size_download" => transfer.received.to_string(),
        "content_type" => transfer.content_type.to_owned(),
        "method" => transfer.method.clone(),
        "num_redirects" => transfer.redirects.to_string(),
        "url" | "url_effective" => {
            format!("http://{}{}", transfer.url.endpoint(), transfer.url.target)
        }
        _ => String::new(),
    }
}
