//! Tests for gRPC and HTTP calls from external clients, which are real programs connected to a
//! session's members through `etcdscope-serve`. The tests send and receive the individual frames.

use etcd::api::{
    self, CampaignRequest, LeaderRequest, LeaseKeepAliveRequest, LeaseKeepAliveResponse,
    LockRequest, LockResponse, PutRequest, PutResponse, RangeRequest, RangeResponse,
    RangeStreamResponse, SnapshotResponse, WatchCreateRequest, WatchRequest, WatchResponse,
    watch_request::RequestUnion,
};
use gateway::grpc::{ResponsePart, Status};
use prost::Message;
use session::{
    ExternalAction, ExternalCall, Input, Seek, Session,
    view::{Power, RenewalHistory},
};
use sim::{Config, Fault, ProcessFault};
use units::Micros;

/// A stand-in for a real program that calls the simulated cluster. It holds the session and the
/// response frames received for each call ID.
struct ExternalClient {
    session: Session,
    last_call_id: u64,
    frames: Vec<(u64, ResponsePart)>,
}

impl ExternalClient {
    fn new() -> Self {
        Self {
            session: Session::with_ready_cluster(Config::tutorial()),
            last_call_id: 0,
            frames: Vec::new(),
        }
    }

    fn send(&mut self, call: u64, event: ExternalAction) {
        let result = self.session.apply_input(Input::External {
            call,
            action: event,
        });
        result.expect("the session accepts the external call");
    }

    /// Starts a gRPC call to a member and sends its first message. Returns the call ID.
    fn start_call(&mut self, member: usize, method: &str, message: &impl Message) -> u64 {
        let node = self
            .session
            .world()
            .node(member)
            .expect("the member exists");
        let endpoint = node.member().client_url.clone();
        self.last_call_id += 1;
        let call = ExternalCall {
            endpoint,
            method: method.to_owned(),
            message: Some(message.encode_to_vec().into()),
            ..ExternalCall::default()
        };
        self.send(self.last_call_id, ExternalAction::Call(call));
        self.last_call_id
    }

    fn advance_ms(&mut self, ms: u64) {
        self.session.advance(Micros::from_ms(ms));
        self.frames.extend(self.session.take_external_responses());
    }

    /// Returns the messages received so far on `call`, decoded as `M`, and the final status, which
    /// is `None` while the call is open.
    fn received_messages_and_status<M: Message + Default>(
        &self,
        call: u64,
    ) -> (Vec<M>, Option<Status>) {
        let (mut messages, mut end) = (Vec::new(), None);
        for (_, frame) in self.frames.iter().filter(|(number, _)| *number == call) {
            match frame {
                ResponsePart::Message(wire) => {
                    messages
                        .push(M::decode(&wire[..]).expect("the response has the expected type"));
                }
                ResponsePart::End(status) => end = Some(status.clone()),
                ResponsePart::Head(head) => panic!("{head} to a call of gRPC's"),
            }
        }
        (messages, end)
    }

    /// Advances 200 ms, asserts that `call` succeeded with exactly one response, and returns that
    /// response.
    fn wait_for_unary_response<M: Message + Default>(&mut self, call: u64) -> M {
        self.advance_ms(200);
        let (mut messages, end) = self.received_messages_and_status(call);
        assert_eq!(end, Some(Status::default()));
        assert_eq!(messages.len(), 1);
        messages.remove(0)
    }

    fn put(&mut self, key: &'static str, value: &'static str) -> PutResponse {
        let put = PutRequest {
            key: key.into(),
            value: value.into(),
            ..PutRequest::default()
        };
        let call = self.start_call(1, "etcdserverpb.KV/Put", &put);
        self.wait_for_unary_response(call)
    }
}

fn range_request(key: &'static str, end: &'static str) -> RangeRequest {
    RangeRequest {
        key: key.into(),
        range_end: end.into(),
        ..RangeRequest::default()
    }
}

fn wrap_watch_request(request: RequestUnion) -> WatchRequest {
    WatchRequest {
        request_union: Some(request),
    }
}

fn inject_process_fault(client: &mut ExternalClient, member: usize, fault: ProcessFault) {
    let fault = Fault::Process(member, fault);
    let done = client.session.apply_input(Input::Fault(fault));
    done.expect("the fault is valid");
}

#[test]
fn put_on_one_member_is_readable_on_another() {
    let mut client = ExternalClient::new();
    let written = client
        .put("a", "1")
        .header
        .expect("every response has a header");
    let call = client.start_call(2, "etcdserverpb.KV/Range", &range_request("a", ""));
    let read: RangeResponse = client.wait_for_unary_response(call);
    assert_eq!(read.kvs[0].value, "1");
    assert_eq!(read.kvs[0].mod_revision, written.revision);
    let third = client.session.world().node(2).expect("the member exists");
    assert_eq!(
        read.header.map(|header| header.member_id),
        Some(third.identity().id.0)
    );
}

#[test]
fn rejected_calls_return_etcd_status_code_and_message() {
    let mut client = ExternalClient::new();
    let ends = [
        ("etcdserverpb.KV/Put", 3, "etcdserver: key is not provided"),
        (
            "etcdserverpb.KV/Move",
            12,
            "unknown method Move for service etcdserverpb.KV",
        ),
        (
            "etcdserverpb.Queue/Put",
            12,
            "unknown service etcdserverpb.Queue",
        ),
        ("v3electionpb.Election/Leader", 2, "election: no leader"),
        (
            "v3electionpb.Election/Resign",
            2,
            "\"leader\" field must be provided",
        ),
    ];
    for (method, code, text) in ends {
        let call = client.start_call(0, method, &PutRequest::default());
        client.advance_ms(200);
        let status = client
            .received_messages_and_status::<PutResponse>(call)
            .1
            .expect("the call has ended");
        assert_eq!(
            (status.code, status.text.as_str()),
            (code, text),
            "{method}"
        );
    }
}

#[test]
fn watch_stream_ends_when_its_member_is_killed() {
    let mut client = ExternalClient::new();
    let create = WatchCreateRequest {
        key: "a".into(),
        watch_id: 7,
        ..WatchCreateRequest::default()
    };
    let call = client.start_call(
        2,
        "etcdserverpb.Watch/Watch",
        &wrap_watch_request(RequestUnion::CreateRequest(create)),
    );
    client.put("a", "1");
    let (responses, end) = client.received_messages_and_status::<WatchResponse>(call);
    assert_eq!(responses.len(), 2);
    assert!(responses[0].created && end.is_none());
    assert!(responses.iter().all(|response| response.watch_id == 7));
    assert_eq!(responses[1].events.len(), 1);

    inject_process_fault(&mut client, 2, ProcessFault::Kill);
    client.advance_ms(200);
    client.put("a", "2");
    let (responses, end) = client.received_messages_and_status::<WatchResponse>(call);
    assert_eq!(responses.len(), 2, "no other member goes on with it");
    assert_eq!(end.map(|status| status.code), Some(14));
}

#[test]
fn require_leader_stream_ends_when_its_member_loses_the_leader() {
    let mut client = ExternalClient::new();
    let create = || {
        wrap_watch_request(RequestUnion::CreateRequest(WatchCreateRequest {
            key: "a".into(),
            ..WatchCreateRequest::default()
        }))
    };
    let stays = client.start_call(2, "etcdserverpb.Watch/Watch", &create());
    let ends = ExternalCall {
        endpoint: "127.0.0.1:32379".to_owned(),
        method: "etcdserverpb.Watch/Watch".to_owned(),
        wants_leader: true,
        message: Some(create().encode_to_vec().into()),
        ..ExternalCall::default()
    };
    client.last_call_id += 1;
    client.send(client.last_call_id, ExternalAction::Call(ends));
    client.advance_ms(200);
    let isolated = client.session.apply_input(Input::Fault(Fault::Isolate(2)));
    isolated.expect("the fault is valid");
    client.advance_ms(10_000);
    assert_eq!(
        client
            .received_messages_and_status::<WatchResponse>(stays)
            .1,
        None
    );
    let end = client
        .received_messages_and_status::<WatchResponse>(client.last_call_id)
        .1;
    let end = end.map(|status| (status.code, status.text));
    assert_eq!(end, Some((14, "etcdserver: no leader".to_owned())));
}

#[test]
fn keep_alive_stream_responds_to_each_request_until_closed() {
    let mut client = ExternalClient::new();
    let grant = api::LeaseGrantRequest { ttl: 5, id: 9 };
    let call = client.start_call(0, "etcdserverpb.Lease/LeaseGrant", &grant);
    let _granted: api::LeaseGrantResponse = client.wait_for_unary_response(call);
    let renewal = LeaseKeepAliveRequest { id: 9 };
    let call = client.start_call(1, "etcdserverpb.Lease/LeaseKeepAlive", &renewal);
    client.send(
        call,
        ExternalAction::Message(renewal.encode_to_vec().into()),
    );
    client.send(call, ExternalAction::End);
    client.advance_ms(500);
    let (responses, end) = client.received_messages_and_status::<LeaseKeepAliveResponse>(call);
    let ttls: Vec<i64> = responses.iter().map(|response| response.ttl).collect();
    assert_eq!((ttls, end), (vec![5, 5], Some(Status::default())));
}

#[test]
fn expired_lease_reports_its_last_renewal() {
    let mut client = ExternalClient::new();
    let mut expire_lease = |id: i64, is_renewed: bool| {
        let call = client.start_call(
            0,
            "etcdserverpb.Lease/LeaseGrant",
            &api::LeaseGrantRequest { ttl: 5, id },
        );
        let _granted: api::LeaseGrantResponse = client.wait_for_unary_response(call);
        let put = PutRequest {
            key: "service".into(),
            lease: id,
            ..PutRequest::default()
        };
        let call = client.start_call(0, "etcdserverpb.KV/Put", &put);
        let _put: PutResponse = client.wait_for_unary_response(call);
        let renewal = LeaseKeepAliveRequest { id };
        let mut keep_alive_call = None;
        if is_renewed {
            keep_alive_call =
                Some(client.start_call(1, "etcdserverpb.Lease/LeaseKeepAlive", &renewal));
        }
        let renewed_at = client.session.now();
        // The session soon discards a busy client's old requests, but it must remember the last
        // renewal.
        for _ in 0..300 {
            client.start_call(0, "etcdserverpb.KV/Range", &range_request("a", ""));
        }
        client.advance_ms(9_000);
        if let Some(call) = keep_alive_call {
            // A keep-alive that arrives after the lease expired does not count as a renewal.
            client.send(
                call,
                ExternalAction::Message(renewal.encode_to_vec().into()),
            );
            client.advance_ms(500);
        }
        let ended = client
            .session
            .leases()
            .ended
            .expect("the expired lease had a key");
        (renewed_at, ended.renewals)
    };
    assert_eq!(expire_lease(7, false).1, RenewalHistory::Never);
    let (renewed_at, renewals) = expire_lease(8, true);
    let RenewalHistory::Last(last) = renewals else {
        panic!("{renewals:?}");
    };
    let member = Some(("infra2".to_owned(), Power::Up));
    assert_eq!((last.at, last.member), (renewed_at, member));
}

#[test]
fn canceled_lock_call_deletes_its_waiting_key() {
    let mut client = ExternalClient::new();
    let lock = LockRequest {
        name: "m".into(),
        lease: 0,
    };
    let held = client.start_call(0, "v3lockpb.Lock/Lock", &lock);
    let held: LockResponse = client.wait_for_unary_response(held);
    let waits = client.start_call(1, "v3lockpb.Lock/Lock", &lock);
    client.advance_ms(500);
    assert_eq!(
        client.received_messages_and_status::<LockResponse>(waits),
        (Vec::new(), None)
    );
    let keys = |client: &mut ExternalClient| -> RangeResponse {
        let call = client.start_call(0, "etcdserverpb.KV/Range", &range_request("m", "n"));
        client.wait_for_unary_response(call)
    };
    assert_eq!(keys(&mut client).kvs.len(), 2);
    client.send(waits, ExternalAction::Gone);
    client.advance_ms(500);
    let left = keys(&mut client).kvs;
    assert_eq!(left.len(), 1);
    assert_eq!(left[0].key, held.key);
}

#[test]
fn observe_stream_reports_the_election_winner() {
    let mut client = ExternalClient::new();
    let observe = LeaderRequest { name: "e".into() };
    let call = client.start_call(2, "v3electionpb.Election/Observe", &observe);
    let campaign = CampaignRequest {
        name: "e".into(),
        lease: 0,
        value: "me".into(),
    };
    let won = client.start_call(0, "v3electionpb.Election/Campaign", &campaign);
    let _won: api::CampaignResponse = client.wait_for_unary_response(won);
    client.advance_ms(200);
    let (responses, end) = client.received_messages_and_status::<api::LeaderResponse>(call);
    let value = responses[0].kv.as_ref().map(|kv| kv.value.clone());
    assert_eq!((value, end), (Some("me".into()), None));
}

#[test]
fn client_port_also_serves_http() {
    let mut client = ExternalClient::new();
    let mut http_request = |method: &str, body: &'static str| {
        client.last_call_id += 1;
        let call = ExternalCall {
            endpoint: "127.0.0.1:2379".to_owned(),
            method: method.to_owned(),
            message: Some(body.into()),
            ..ExternalCall::default()
        };
        client.send(client.last_call_id, ExternalAction::Call(call));
        client.frames.clear();
        client.advance_ms(200);
        match &client.frames[..] {
            [
                (_, ResponsePart::Head(head)),
                (_, ResponsePart::Message(body)),
                (_, ResponsePart::End(_)),
            ] => (head.clone(), String::from_utf8_lossy(body).into_owned()),
            other => panic!("{method}: {other:?}"),
        }
    };
    let (head, body) = http_request("GET /version", "");
    assert!(head.starts_with("HTTP/1.1 200 OK\r\n"), "{head}");
    assert!(body.contains("\"etcdserver\":\"3.7.4\""), "{body}");
    let (_, body) = http_request("POST /v3/kv/put", r#"{"key":"YQ==","value":"MQ=="}"#);
    assert!(body.contains("\"revision\""), "{body}");
}

#[test]
fn range_stream_and_snapshot_responses_arrive_in_chunks() {
    let mut client = ExternalClient::new();
    for _ in 0..25 {
        let put = "for n in 1 2 3 4 5; do put k$RANDOM$RANDOM v; done";
        let ticket = client
            .session
            .exec("load", put, None)
            .expect("the command is accepted");
        while client.session.exec_poll(&ticket).exit.is_none() {
            client.advance_ms(10);
        }
    }
    let call = client.start_call(0, "etcdserverpb.KV/RangeStream", &range_request("k", "l"));
    client.advance_ms(200);
    let (chunks, end) = client.received_messages_and_status::<RangeStreamResponse>(call);
    assert_eq!(end, Some(Status::default()));
    let chunks: Vec<RangeResponse> = chunks
        .into_iter()
        .filter_map(|chunk| chunk.range_response)
        .collect();
    let sizes: Vec<usize> = chunks.iter().map(|chunk| chunk.kvs.len()).collect();
    assert_eq!(sizes, [10, 20, 40, 55]);
    let counts: Vec<i64> = chunks.iter().map(|chunk| chunk.count).collect();
    assert_eq!(counts, [0, 0, 0, 125], "what is said of all comes last");

    let call = client.start_call(
        0,
        "etcdserverpb.Maintenance/Snapshot",
        &api::SnapshotRequest {},
    );
    client.advance_ms(200);
    let (chunks, end) = client.received_messages_and_status::<SnapshotResponse>(call);
    assert_eq!(end, Some(Status::default()));
    assert_eq!(
        chunks.last().map(|chunk| chunk.blob.len()),
        Some(32),
        "its hash"
    );
}

#[test]
fn replaying_grpc_client_calls_does_not_resend_their_responses() {
    let mut client = ExternalClient::new();
    let start_time = client.session.now();
    client.put("a", "1");
    client.put("a", "\u{0}2");
    let script = client.session.script();
    let replayed = Session::from_script(&script).expect("the session's own script replays");
    assert_eq!(replayed.hash(), client.session.hash());

    // Rewinding and returning to the present must not send the responses again.
    let result = client.session.seek(Seek::To(start_time));
    result.expect("the earlier time is in the history");
    client
        .session
        .seek(Seek::Now)
        .expect("seeking to the present succeeds");
    assert_eq!(client.session.take_external_responses(), []);
}

#[test]
fn call_id_cannot_be_reused_while_the_call_is_open() {
    let mut client = ExternalClient::new();
    let call = ExternalCall {
        endpoint: "127.0.0.1:2379".to_owned(),
        method: "etcdserverpb.Watch/Watch".to_owned(),
        ..ExternalCall::default()
    };
    let begin = |client: &mut ExternalClient| {
        let event = ExternalAction::Call(call.clone());
        client.session.apply_input(Input::External {
            call: 3,
            action: event,
        })
    };
    assert_eq!(begin(&mut client), Ok(()));
    assert!(begin(&mut client).is_err());
    client.send(3, ExternalAction::Gone);
    assert_eq!(begin(&mut client), Ok(()), "its number is free again");
}

#[test]
fn every_kind_of_external_action_survives_a_script() {
    let mut client = ExternalClient::new();
    let create = RequestUnion::CreateRequest(WatchCreateRequest {
        key: "a".into(),
        ..WatchCreateRequest::default()
    });
    let watch = client.start_call(2, "etcdserverpb.Watch/Watch", &wrap_watch_request(create));
    let identify = ExternalAction::Identify {
        endpoint: "127.0.0.1:32379".to_owned(),
        program: "my program".to_owned(),
    };
    let mut received = Vec::new();
    for action in [
        identify,
        ExternalAction::Block,
        ExternalAction::Resume,
        ExternalAction::Timeout,
    ] {
        client.send(watch, action);
        client.put("a", "1");
        let (responses, end) = client.received_messages_and_status::<WatchResponse>(watch);
        let events: usize = responses.iter().map(|response| response.events.len()).sum();
        received.push((events, end.map(|status| status.code)));
    }
    assert_eq!(received, [(1, None), (1, None), (3, None), (3, Some(4))]);
    let replayed = Session::from_script(&client.session.script());
    let replayed = replayed.expect("the session's own script replays");
    assert_eq!(replayed.branch_script(), client.session.branch_script());
    assert_eq!(replayed.hash(), client.session.hash());
}

#[test]
fn simulated_curl_can_require_a_leader() {
    let mut client = ExternalClient::new();
    inject_process_fault(&mut client, 0, ProcessFault::Kill);
    inject_process_fault(&mut client, 1, ProcessFault::Kill);
    client.advance_ms(5_000);
    for (request, expected) in [
        (r#"v3/kv/put -d '{"key":"YQ=="}'"#, "etcdserver: no leader"),
        (
            r#"v3/watch -d '{"create_request":{"key":"YQ=="}}'"#,
            "etcdserver: no leader",
        ),
        ("version", "etcdcluster"),
    ] {
        let line = format!("curl -s -H 'Grpc-Metadata-hasleader: true' 127.0.0.1:32379/{request}");
        let ticket = client
            .session
            .exec("curl", &line, None)
            .expect("the command is accepted");
        client.advance_ms(100);
        let report = client.session.exec_poll(&ticket);
        let output = String::from_utf8_lossy(&report.stdout);
        assert!(
            report.exit.is_some() && output.contains(expected),
            "{request}: {output}"
        );
    }
}

#[test]
fn discarding_history_frees_compacted_revisions_and_changes_no_response() {
    let run = |client: &mut ExternalClient, line: &str| {
        let ticket = client.session.exec("load", line, None);
        let ticket = ticket.expect("the command is accepted");
        client.advance_ms(20_000);
        let report = client.session.exec_poll(&ticket);
        assert_eq!(report.exit, Some(0), "{line}: {report:?}");
        String::from_utf8_lossy(&report.stdout).into_owned()
    };
    let [kept, freed] = [false, true].map(|discards| {
        let mut client = ExternalClient::new();
        run(&mut client, "put old 1; put gone 1; for i in $(seq 40); do put a $i; done");
        run(&mut client, "del gone; put a last; put b 1; compaction 44");
        if discards {
            client.session.discard_history();
        }
        let store = &client.session.world().node(0).expect("the member exists").state().store;
        let versions = store.history(b"a").len();
        let reads = "get '' --prefix -w json; get '' --prefix --rev 44 -w json; endpoint hashkv; \
                     timeout 1 etcdctl watch '' --prefix --rev 44 --prev-kv; get a --rev 43 2>&1 | tail -1";
        let before = run(&mut client, &format!("{{ {reads}; }} || true"));
        run(&mut client, "put a again; compaction 47; sim kill infra2; sim restart infra2");
        let after = run(&mut client, "get '' --prefix; endpoint hashkv --cluster");
        (versions, before, after)
    });
    assert_eq!((kept.0, freed.0), (41, 2));
    assert!(
        kept.1.contains("DELETE") && kept.1.contains("compacted"),
        "{}",
        kept.1
    );
    assert_eq!((kept.1, kept.2), (freed.1, freed.2));
}
