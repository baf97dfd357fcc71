//! `member add|remove|update|promote` and `move-leader`. It must not know how answers look.

use crate::print::Format;
use etcd::api;
use units::Micros;
use units::golang::{parse_uint, quote};

use super::unary::{self, Purpose};
use super::{Event, Failure, Invocation, JobContext, Machine, Next, over};

fn bad_args(text: impl std::fmt::Display) -> Failure {
    Failure::new(Failure::BAD_ARGS, text)
}

fn error(error: impl std::fmt::Display) -> Failure {
    Failure::new(Failure::ERROR, error)
}

/// A `member add` under way.
#[derive(Clone, Debug, PartialEq)]
pub struct Add {
    name: String,
    /// As typed.
    peer_urls: String,
    call: u32,
}

/// `member add NAME --peer-urls=URLS [--learner]`.
pub(super) fn add(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let name = match invocation.args() {
        [] => return Err(bad_args("member name not provided")),
        [name] => String::from_utf8_lossy(name).into_owned(),
        [..] => return Err(bad_args(too_many(invocation.args()))),
    };
    let (peer_urls, list) = peer_urls(&invocation)?;
    let (timeout, is_learner) = (invocation.timeout(), invocation.flags.bool("learner"));
    invocation.connect(context)?;
    let peer_list = api::check_urls(&list).map_err(error)?;
    let request = api::MemberAddRequest {
        peer_urls: peer_list,
        is_learner,
    };
    let call = context.call(api::Request::MemberAdd(request), timeout);
    Ok(Machine::Add(Box::new(Add {
        name,
        peer_urls,
        call,
    })))
}

fn too_many(args: &[Vec<u8>]) -> String {
    let mut text = "too many arguments".to_owned();
    for word in args.iter().map(|word| String::from_utf8_lossy(word)) {
        if word.to_lowercase().starts_with("http") {
            text.push_str(&format!(", did you mean --peer-urls={word}"));
        }
    }
    text
}

/// `--peer-urls` as typed, and cut at its commas.
fn peer_urls(invocation: &Invocation) -> Result<(String, Vec<String>), Failure> {
    let text = String::from_utf8_lossy(invocation.flags.text("peer-urls")).into_owned();
    if text.is_empty() {
        return Err(bad_args("member peer urls not provided"));
    }
    let list = text.split(',').map(str::to_owned).collect();
    Ok((text, list))
}

impl Add {
    pub(super) fn step(self, context: &mut JobContext, event: Event) -> Next {
        let Event::Response { call, result, .. } = event else {
            return Ok(Machine::Add(Box::new(self)));
        };
        if call != self.call {
            return Ok(Machine::Add(Box::new(self)));
        }
        if let api::Response::MemberAdd(answer) = result.map_err(error)? {
            context.out(context.printer.member_add(&answer)?);
            if context.printer.format == Format::Simple {
                let id = answer.member.as_ref().map_or(0, |member| member.id);
                context.out(self.environment(id, &answer.members));
            }
        }
        Ok(over(context))
    }

    /// What the new member's process is to be started with.
    fn environment(&self, id: u64, members: &[api::Member]) -> String {
        let named = members.iter().flat_map(|member| {
            let name = if member.id == id {
                &self.name
            } else {
                &member.name
            };
            let urls = member.peer_urls.iter();
            urls.map(move |url| format!("{name}={url}"))
        });
        let cluster = named.collect::<Vec<_>>().join(",");
        let [name, cluster, peers] =
            [&self.name, &cluster, &self.peer_urls].map(|text| quote(text.as_bytes()));
        format!(
            "\nETCD_NAME={name}\nETCD_INITIAL_CLUSTER={cluster}\n\
             ETCD_INITIAL_ADVERTISE_PEER_URLS={peers}\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\n"
        )
    }
}

/// The one argument of the other commands: an id in hex.
fn member_id(invocation: &Invocation) -> Result<u64, Failure> {
    let [text] = invocation.args() else {
        return Err(bad_args("member ID is not provided"));
    };
    let bad = |error| bad_args(format!("bad member ID arg ({error}), expecting ID in Hex"));
    parse_uint(text, 16).map_err(bad)
}

/// `member remove ID`.
pub(super) fn remove(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let id = member_id(&invocation)?;
    let timeout = invocation.timeout();
    invocation.connect(context)?;
    let request = api::Request::MemberRemove(api::MemberIdRequest { id });
    unary::call(context, request, timeout, Purpose::MemberRemove { id })
}

/// `member promote ID`.
pub(super) fn promote(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let id = member_id(&invocation)?;
    let timeout = invocation.timeout();
    invocation.connect(context)?;
    let request = api::Request::MemberPromote(api::MemberIdRequest { id });
    unary::call(context, request, timeout, Purpose::MemberPromote { id })
}

/// `member update ID --peer-urls=URLS`.
pub(super) fn update(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let id = member_id(&invocation)?;
    let (_, list) = peer_urls(&invocation)?;
    let timeout = invocation.timeout();
    invocation.connect(context)?;
    let peer_urls = api::check_urls(&list).map_err(error)?;
    let request = api::Request::MemberUpdate(api::MemberUpdateRequest { id, peer_urls });
    unary::call(context, request, timeout, Purpose::MemberUpdate { id })
}

/// A `move-leader`: each endpoint is asked whether it leads, by a client of its own.
#[derive(Clone, Debug, PartialEq)]
pub struct MoveLeader {
    invocation: Invocation,
    target: u64,
    endpoints: Vec<String>,
    /// How many of them were asked.
    asked: usize,
    /// Rings as soon as the first client is there, which only knows the endpoints.
    ready: u32,
    call: u32,
    /// What is left of the one deadline of all calls.
    timeout: Micros,
    /// The leader, once it is found.
    leader: Option<u64>,
}

/// `move-leader ID`.
pub(super) fn move_leader(mut invocation: Invocation, context: &mut JobContext) -> Next {
    let [text] = invocation.args() else {
        return Err(bad_args("move-leader command needs 1 argument"));
    };
    let target = parse_uint(text, 16).map_err(bad_args)?;
    let timeout = invocation.timeout();
    invocation.connect(context)?;
    Ok(Machine::MoveLeader(Box::new(MoveLeader {
        invocation,
        target,
        endpoints: context.endpoints.clone(),
        asked: 0,
        ready: context.timer(Micros::ZERO),
        call: 0,
        timeout,
        leader: None,
    })))
}

impl MoveLeader {
    /// Asks the next endpoint.
    fn ask(mut self: Box<Self>, context: &mut JobContext) -> Next {
        let Some(endpoint) = self.endpoints.get(self.asked).cloned() else {
            let endpoints = self.endpoints.join(" ");
            return Err(bad_args(format!(
                "no leader endpoint given at [{endpoints}]"
            )));
        };
        self.asked += 1;
        if context.manner().one_login {
            context.endpoints = vec![endpoint];
        } else {
            self.invocation.connect_to(context, &endpoint)?;
        }
        let request = api::Request::Status(api::StatusRequest {});
        self.call = context.call(request, self.timeout);
        Ok(Machine::MoveLeader(self))
    }

    pub(super) fn step(mut self: Box<Self>, context: &mut JobContext, event: Event) -> Next {
        let (result, took) = match event {
            Event::Timer { timer } if timer == self.ready => return self.ask(context),
            Event::Response { call, result, took } if call == self.call => (result, took),
            _ => return Ok(Machine::MoveLeader(self)),
        };
        self.timeout = Micros(self.timeout.0.saturating_sub(took.0));
        match (result.map_err(error)?, self.leader) {
            (api::Response::MoveLeader(answer), Some(leader)) => {
                context.out(context.printer.move_leader(leader, self.target, &answer)?);
                return Ok(over(context));
            }
            (api::Response::Status(status), _)
                if status.header.unwrap_or_default().member_id == status.leader =>
            {
                self.leader = Some(status.leader);
                let target_id = self.target;
                let request = api::Request::MoveLeader(api::MoveLeaderRequest { target_id });
                self.call = context.call(request, self.timeout);
            }
            _ => return self.ask(context),
        }
        Ok(Machine::MoveLeader(self))
    }
}
