//! Tests of the requests that a `curl` job sends and the output that it prints, without a simulated
//! cluster.

use crate::{Job, start_job};
use ctl::job::{Effect, Event, Launch, Output, Signal};
use etcd::api::{self, Request, Response, StreamRequest, StreamResponse};
use units::{Files, Micros};

fn start_command(words: &[&str]) -> (Job, Files, Vec<Effect>) {
    let mut files = Files::default();
    let words = words.iter().map(|word| word.as_bytes().to_vec()).collect();
    let launch = Launch {
        words,
        ..Launch::default()
    };
    let (job, effects) = start_job(launch, &mut files);
    (job, files, effects)
}

fn printed_text(effects: &[Effect], stream: Output) -> String {
    let texts = effects.iter().filter_map(|effect| match effect {
        Effect::Print { to, text, .. } if *to == stream => Some(String::from_utf8_lossy(text)),
        _ => None,
    });
    texts.collect()
}

fn exit_code(effects: &[Effect]) -> Option<i32> {
    effects.iter().find_map(|effect| match effect {
        Effect::Exit { code } => Some(*code),
        _ => None,
    })
}

fn response_event(call: u32, result: Result<Response, api::Error>) -> Event {
    Event::Response {
        call,
        result,
        took: Micros::ZERO,
    }
}

#[test]
fn curl_put_sends_one_request_to_the_host_in_the_url() {
    let words = [
        "curl",
        "localhost:22379/v3/kv/put",
        "-d",
        "{\"key\":\"YQ==\"}",
        "-H",
        "authorization: T",
    ];
    let (mut job, mut files, effects) = start_command(&words);
    let [
        Effect::Call {
            call,
            endpoints,
            request: Request::Put(put),
            token,
            plain: true,
            ..
        },
    ] = effects.as_slice()
    else {
        panic!("{effects:?}");
    };
    assert_eq!(endpoints, &["localhost:22379"]);
    assert_eq!((put.key.as_ref(), token.as_str()), (&b"a"[..], "T"));
    let response = Response::Put(api::PutResponse::default());
    let effects = job.step(response_event(*call, Ok(response)), &mut files);
    assert_eq!(printed_text(&effects, Output::Out), "{}");
    assert_eq!(exit_code(&effects), Some(0));
}

#[test]
fn refused_or_broken_connection_prints_curl_error() {
    let table = [
        (
            api::Error::CONNECTION_REFUSED,
            7,
            "curl: (7) Failed to connect to localhost port 2379 after 0 ms",
        ),
        (
            api::Error::CONNECTION_BROKEN,
            52,
            "curl: (52) Empty reply from server",
        ),
    ];
    for (error, code, text) in table {
        let (mut job, mut files, effects) = start_command(&["curl", "localhost:2379/version"]);
        let Some(Effect::Call { call, .. }) = effects.first() else {
            panic!("{effects:?}");
        };
        let effects = job.step(response_event(*call, Err(error)), &mut files);
        assert!(
            printed_text(&effects, Output::Err).starts_with(text),
            "{effects:?}"
        );
        assert_eq!(exit_code(&effects), Some(code));
    }
}

#[test]
fn a_watch_prints_lines_until_it_is_interrupted() {
    let body = "{\"create_request\":{\"key\":\"YQ==\"}}{\"progress_request\":{}}";
    let (mut job, mut files, effects) =
        start_command(&["curl", "localhost:2379/v3/watch", "-d", body]);
    let [
        Effect::Open {
            stream,
            request: StreamRequest::WatchCreate(_),
            ..
        },
        Effect::Send {
            request: StreamRequest::WatchProgress,
            ..
        },
    ] = effects.as_slice()
    else {
        panic!("{effects:?}");
    };
    assert!(!job.runs_until_interrupted());
    let message = StreamResponse::Watch(api::WatchResponse {
        created: true,
        ..Default::default()
    });
    let event = Event::Message {
        stream: *stream,
        message,
    };
    let effects = job.step(event, &mut files);
    assert_eq!(
        printed_text(&effects, Output::Out),
        "{\"result\":{\"created\":true}}\n"
    );
    assert!(job.runs_until_interrupted());
    let effects = job.step(Event::Signal(Signal::Interrupt), &mut files);
    assert_eq!(exit_code(&effects), Some(130));
}
