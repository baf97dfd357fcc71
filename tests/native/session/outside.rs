//! Programs outside ask the members of a visit, frame by frame.

use etcdscope::etcd::api::{
    self, CampaignRequest, LeaderRequest, LeaseKeepAliveRequest, LeaseKeepAliveResponse,
    LockRequest, LockResponse, PutRequest, PutResponse, RangeRequest, RangeResponse,
    RangeStreamResponse, SnapshotResponse, WatchCreateRequest, WatchRequest, WatchResponse,
    watch_request::RequestUnion,
};
use etcdscope::{
    gateway::grpc::{Down, Status},
    session::{
        Action, Outside, OutsideCall, Seek, Session,
        view::{Power, Renewals},
    },
    sim::{Config, Fault, ProcessFault},
    units::Micros,
};
use prost::Message;

/// A visit with what came down its calls.
struct Bridge {
    session: Session,
    calls: u64,
    told: Vec<(u64, Down)>,
}

impl Bridge {
    fn new() -> Self {
        Self {
            session: Session::ready(Config::tutorial()),
            calls: 0,
            told: Vec::new(),
        }
    }

    fn does(&mut self, call: u64, does: Outside) {
        let taken = self.session.apply(Action::Outside { call, does });
        taken.expect("an input like any other");
    }

    /// Begins a call at a member with its first message.
    fn call(&mut self, member: usize, method: &str, message: &impl Message) -> u64 {
        let node = self.session.world().node(member).expect("there are three");
        let endpoint = node.member().client_url.clone();
        self.calls += 1;
        let call = OutsideCall {
            endpoint,
            method: method.to_owned(),
            message: Some(message.encode_to_vec().into()),
            ..OutsideCall::default()
        };
        self.does(self.calls, Outside::Call(call));
        self.calls
    }

    fn pass(&mut self, ms: u64) {
        let passed = self.session.apply(Action::Advance(Micros::from_ms(ms)));
        passed.expect("time passes");
        self.told.extend(self.session.take_told());
    }

    /// What came down a call so far, its messages read as one kind, and how it ended.
    fn heard<M: Message + Default>(&self, call: u64) -> (Vec<M>, Option<Status>) {
        let (mut messages, mut end) = (Vec::new(), None);
        for (_, down) in self.told.iter().filter(|(number, _)| *number == call) {
            match down {
                Down::Message(wire) => messages.push(M::decode(&wire[..]).expect("its own kind")),
                Down::End(status) => end = Some(status.clone()),
                Down::Head(head) => panic!("{head} to a call of gRPC's"),
            }
        }
        (messages, end)
    }

    /// The one answer of a call that went well.
    fn answer<M: Message + Default>(&mut self, call: u64) -> M {
        self.pass(200);
        let (mut messages, end) = self.heard(call);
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
        let call = self.call(1, "etcdserverpb.KV/Put", &put);
        self.answer(call)
    }
}

fn range(key: &'static str, end: &'static str) -> RangeRequest {
    RangeRequest {
        key: key.into(),
        range_end: end.into(),
        ..RangeRequest::default()
    }
}

fn watch(request: RequestUnion) -> WatchRequest {
    WatchRequest {
        request_union: Some(request),
    }
}

fn fault(bridge: &mut Bridge, member: usize, fault: ProcessFault) {
    let fault = Fault::Process(member, fault);
    let done = bridge.session.apply(Action::Fault(fault));
    done.expect("it can be done");
}

#[test]
fn what_one_call_writes_another_reads() {
    let mut bridge = Bridge::new();
    let written = bridge.put("a", "1").header.expect("every answer has one");
    let call = bridge.call(2, "etcdserverpb.KV/Range", &range("a", ""));
    let read: RangeResponse = bridge.answer(call);
    assert_eq!(read.kvs[0].value, "1");
    assert_eq!(read.kvs[0].mod_revision, written.revision);
    let third = bridge.session.world().node(2).expect("there are three");
    assert_eq!(
        read.header.map(|header| header.member_id),
        Some(third.identity().id.0)
    );
}

#[test]
fn refusals_have_the_members_own_code_and_words() {
    let mut bridge = Bridge::new();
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
        let call = bridge.call(0, method, &PutRequest::default());
        bridge.pass(200);
        let status = bridge.heard::<PutResponse>(call).1.expect("it ended");
        assert_eq!(
            (status.code, status.text.as_str()),
            (code, text),
            "{method}"
        );
    }
}

#[test]
fn a_stream_of_watchers_belongs_to_its_member() {
    let mut bridge = Bridge::new();
    let create = WatchCreateRequest {
        key: "a".into(),
        watch_id: 7,
        ..WatchCreateRequest::default()
    };
    let call = bridge.call(
        2,
        "etcdserverpb.Watch/Watch",
        &watch(RequestUnion::CreateRequest(create)),
    );
    bridge.put("a", "1");
    let (heard, end) = bridge.heard::<WatchResponse>(call);
    assert_eq!(heard.len(), 2);
    assert!(heard[0].created && end.is_none());
    assert!(heard.iter().all(|response| response.watch_id == 7));
    assert_eq!(heard[1].events.len(), 1);

    fault(&mut bridge, 2, ProcessFault::Kill);
    bridge.pass(200);
    bridge.put("a", "2");
    let (heard, end) = bridge.heard::<WatchResponse>(call);
    assert_eq!(heard.len(), 2, "no other member goes on with it");
    assert_eq!(end.map(|status| status.code), Some(14));
}

#[test]
fn a_stream_that_wants_a_leader_ends_without_one() {
    let mut bridge = Bridge::new();
    let create = || {
        watch(RequestUnion::CreateRequest(WatchCreateRequest {
            key: "a".into(),
            ..WatchCreateRequest::default()
        }))
    };
    let stays = bridge.call(2, "etcdserverpb.Watch/Watch", &create());
    let ends = OutsideCall {
        endpoint: "127.0.0.1:32379".to_owned(),
        method: "etcdserverpb.Watch/Watch".to_owned(),
        wants_leader: true,
        message: Some(create().encode_to_vec().into()),
        ..OutsideCall::default()
    };
    bridge.calls += 1;
    bridge.does(bridge.calls, Outside::Call(ends));
    bridge.pass(200);
    let isolated = bridge.session.apply(Action::Fault(Fault::Isolate(2)));
    isolated.expect("it can be done");
    bridge.pass(10_000);
    assert_eq!(bridge.heard::<WatchResponse>(stays).1, None);
    let end = bridge.heard::<WatchResponse>(bridge.calls).1;
    let end = end.map(|status| (status.code, status.text));
    assert_eq!(end, Some((14, "etcdserver: no leader".to_owned())));
}

#[test]
fn renewals_are_answered_one_by_one_until_their_end() {
    let mut bridge = Bridge::new();
    let grant = api::LeaseGrantRequest { ttl: 5, id: 9 };
    let call = bridge.call(0, "etcdserverpb.Lease/LeaseGrant", &grant);
    let _granted: api::LeaseGrantResponse = bridge.answer(call);
    let renewal = LeaseKeepAliveRequest { id: 9 };
    let call = bridge.call(1, "etcdserverpb.Lease/LeaseKeepAlive", &renewal);
    bridge.does(call, Outside::Message(renewal.encode_to_vec().into()));
    bridge.does(call, Outside::End);
    bridge.pass(500);
    let (heard, end) = bridge.heard::<LeaseKeepAliveResponse>(call);
    let ttls: Vec<i64> = heard.iter().map(|response| response.ttl).collect();
    assert_eq!((ttls, end), (vec![5, 5], Some(Status::default())));
}

#[test]
fn a_lease_that_ran_out_says_how_it_was_renewed() {
    let mut bridge = Bridge::new();
    let mut run_out = |id: i64, is_renewed: bool| {
        let call = bridge.call(
            0,
            "etcdserverpb.Lease/LeaseGrant",
            &api::LeaseGrantRequest { ttl: 5, id },
        );
        let _granted: api::LeaseGrantResponse = bridge.answer(call);
        let put = PutRequest {
            key: "service".into(),
            lease: id,
            ..PutRequest::default()
        };
        let call = bridge.call(0, "etcdserverpb.KV/Put", &put);
        let _put: PutResponse = bridge.answer(call);
        let renewal = LeaseKeepAliveRequest { id };
        let mut renews = None;
        if is_renewed {
            renews = Some(bridge.call(1, "etcdserverpb.Lease/LeaseKeepAlive", &renewal));
        }
        let asked = bridge.session.now();
        // A busy program's requests are soon forgotten, but not that.
        for _ in 0..300 {
            bridge.call(0, "etcdserverpb.KV/Range", &range("a", ""));
        }
        bridge.pass(9_000);
        if let Some(call) = renews {
            // What comes too late renews nothing.
            bridge.does(call, Outside::Message(renewal.encode_to_vec().into()));
            bridge.pass(500);
        }
        let ended = bridge.session.leases().ended.expect("it had a key");
        (asked, ended.renewals)
    };
    assert_eq!(run_out(7, false).1, Renewals::Never);
    let (asked, renewals) = run_out(8, true);
    let Renewals::Last(last) = renewals else {
        panic!("{renewals:?}");
    };
    let member = Some(("infra2".to_owned(), Power::Up));
    assert_eq!((last.at, last.member), (asked, member));
}

#[test]
fn a_lock_is_given_back_by_whoever_leaves_the_queue() {
    let mut bridge = Bridge::new();
    let lock = LockRequest {
        name: "m".into(),
        lease: 0,
    };
    let held = bridge.call(0, "v3lockpb.Lock/Lock", &lock);
    let held: LockResponse = bridge.answer(held);
    let waits = bridge.call(1, "v3lockpb.Lock/Lock", &lock);
    bridge.pass(500);
    assert_eq!(bridge.heard::<LockResponse>(waits), (Vec::new(), None));
    let keys = |bridge: &mut Bridge| -> RangeResponse {
        let call = bridge.call(0, "etcdserverpb.KV/Range", &range("m", "n"));
        bridge.answer(call)
    };
    assert_eq!(keys(&mut bridge).kvs.len(), 2);
    bridge.does(waits, Outside::Gone);
    bridge.pass(500);
    let left = keys(&mut bridge).kvs;
    assert_eq!(left.len(), 1);
    assert_eq!(left[0].key, held.key);
}

#[test]
fn an_election_is_observed() {
    let mut bridge = Bridge::new();
    let observe = LeaderRequest { name: "e".into() };
    let call = bridge.call(2, "v3electionpb.Election/Observe", &observe);
    let campaign = CampaignRequest {
        name: "e".into(),
        lease: 0,
        value: "me".into(),
    };
    let won = bridge.call(0, "v3electionpb.Election/Campaign", &campaign);
    let _won: api::CampaignResponse = bridge.answer(won);
    bridge.pass(200);
    let (heard, end) = bridge.heard::<api::LeaderResponse>(call);
    let value = heard[0].kv.as_ref().map(|kv| kv.value.clone());
    assert_eq!((value, end), (Some("me".into()), None));
}

#[test]
fn the_same_port_speaks_http() {
    let mut bridge = Bridge::new();
    let mut ask = |method: &str, body: &'static str| {
        bridge.calls += 1;
        let call = OutsideCall {
            endpoint: "127.0.0.1:2379".to_owned(),
            method: method.to_owned(),
            message: Some(body.into()),
            ..OutsideCall::default()
        };
        bridge.does(bridge.calls, Outside::Call(call));
        bridge.told.clear();
        bridge.pass(200);
        match &bridge.told[..] {
            [
                (_, Down::Head(head)),
                (_, Down::Message(body)),
                (_, Down::End(_)),
            ] => (head.clone(), String::from_utf8_lossy(body).into_owned()),
            other => panic!("{method}: {other:?}"),
        }
    };
    let (head, body) = ask("GET /version", "");
    assert!(head.starts_with("HTTP/1.1 200 OK\r\n"), "{head}");
    assert!(body.contains("\"etcdserver\":\"3.7.4\""), "{body}");
    let (_, body) = ask("POST /v3/kv/put", r#"{"key":"YQ==","value":"MQ=="}"#);
    assert!(body.contains("\"revision\""), "{body}");
}

#[test]
fn large_answers_come_in_pieces() {
    let mut bridge = Bridge::new();
    for _ in 0..25 {
        let put = "for n in 1 2 3 4 5; do put k$RANDOM$RANDOM v; done";
        let ticket = bridge.session.exec("load", put, None).expect("a line");
        while bridge.session.exec_poll(&ticket).exit.is_none() {
            bridge.pass(10);
        }
    }
    let call = bridge.call(0, "etcdserverpb.KV/RangeStream", &range("k", "l"));
    bridge.pass(200);
    let (pieces, end) = bridge.heard::<RangeStreamResponse>(call);
    assert_eq!(end, Some(Status::default()));
    let pieces: Vec<RangeResponse> = pieces
        .into_iter()
        .filter_map(|piece| piece.range_response)
        .collect();
    let sizes: Vec<usize> = pieces.iter().map(|piece| piece.kvs.len()).collect();
    assert_eq!(sizes, [10, 20, 40, 55]);
    let told: Vec<i64> = pieces.iter().map(|piece| piece.count).collect();
    assert_eq!(told, [0, 0, 0, 125], "what is said of all comes last");

    let call = bridge.call(
        0,
        "etcdserverpb.Maintenance/Snapshot",
        &api::SnapshotRequest {},
    );
    bridge.pass(200);
    let (pieces, end) = bridge.heard::<SnapshotResponse>(call);
    assert_eq!(end, Some(Status::default()));
    assert_eq!(
        pieces.last().map(|piece| piece.blob.len()),
        Some(32),
        "its hash"
    );
}

#[test]
fn a_visit_plays_what_came_from_outside_again() {
    let mut bridge = Bridge::new();
    let begun = bridge.session.now();
    bridge.put("a", "1");
    bridge.put("a", "\u{0}2");
    let script = bridge.session.script();
    assert!(script.starts_with("etcdscope 5 "), "{script}");
    let again = Session::from_script(&script).expect("it reads what it wrote");
    assert_eq!(again.hash(), bridge.session.hash());

    // Nobody is told twice.
    let looked = bridge.session.apply(Action::Seek(Seek::To(begun)));
    looked.expect("there is a past");
    bridge
        .session
        .apply(Action::Seek(Seek::Now))
        .expect("and a now");
    assert_eq!(bridge.session.take_told(), []);
}

#[test]
fn a_call_that_is_there_is_not_begun_again() {
    let mut bridge = Bridge::new();
    let call = OutsideCall {
        endpoint: "127.0.0.1:2379".to_owned(),
        method: "etcdserverpb.Watch/Watch".to_owned(),
        ..OutsideCall::default()
    };
    let begin = |bridge: &mut Bridge| {
        let does = Outside::Call(call.clone());
        bridge.session.apply(Action::Outside { call: 3, does })
    };
    assert_eq!(begin(&mut bridge), Ok(()));
    assert!(begin(&mut bridge).is_err());
    bridge.does(3, Outside::Gone);
    assert_eq!(begin(&mut bridge), Ok(()), "its number is free again");
}
