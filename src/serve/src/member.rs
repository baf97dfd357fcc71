//! A member's port. It is as its process is: one that runs answers, one that is stopped takes
//! connections and says nothing, one that is gone refuses; connections end with their process.

use std::{
    convert::Infallible,
    io,
    net::{Ipv4Addr, TcpListener as Bound},
    pin::pin,
    sync::Arc,
    time::Duration,
};

use hyper::{Request, Response, body::Incoming, header::CONTENT_TYPE, service::service_fn};
use hyper_util::{
    rt::{TokioExecutor, TokioIo},
    server::conn::auto::Builder,
};
use ports::{Port, Standing};
use tokio::{
    net::{TcpListener, TcpStream},
    sync::{OwnedSemaphorePermit, Semaphore, watch},
};
use tonic::body::Body;

use crate::{
    call::{self, Asker, Visit},
    http, process,
};

/// How long a port is left alone that somebody else has taken meanwhile.
const TAKEN: Duration = Duration::from_millis(200);

/// Connections to one member: those to all fit into what a program may open on most machines.
const CONNECTIONS_MAX: usize = 300;

/// What a program may send before it is read.
const WINDOW: u32 = 4 << 20;

/// One member among all.
#[derive(Clone, Debug)]
struct Member {
    place: usize,
    all: watch::Receiver<Vec<Standing>>,
    ports: Ports,
}

/// How the members' ports are. They follow the members, a moment later.
#[derive(Clone, Debug, Default)]
pub(crate) struct Ports(watch::Sender<Vec<Option<Standing>>>);

/// Nobody waits longer for a port that somebody else may have taken.
const FOLLOWS: Duration = Duration::from_secs(1);

impl Ports {
    fn set(&self, place: usize, standing: &Standing) {
        self.0.send_modify(|ports| {
            ports.resize(ports.len().max(place + 1), None);
            ports[place] = Some(standing.clone());
        });
    }

    /// Waits until they are as the members are now.
    pub(crate) async fn follow(&self, all: &watch::Receiver<Vec<Standing>>) {
        let wanted: Vec<Option<Standing>> = all.borrow().iter().cloned().map(Some).collect();
        let mut ports = self.0.subscribe();
        let followed = ports.wait_for(|ports| *ports == wanted);
        // Whoever asked goes on in any case.
        let _in_time = tokio::time::timeout(FOLLOWS, followed).await.is_ok();
    }
}

/// Listens for each member, also for those that join later; the first ones' ports are open.
pub(crate) async fn listen(
    mut all: watch::Receiver<Vec<Standing>>,
    visit: Visit,
    ports: Ports,
    bound: Vec<Bound>,
) {
    let (mut bound, mut known) = (bound.into_iter(), 0);
    loop {
        let members = all.borrow_and_update().len();
        for place in known..members {
            let (all, ports) = (all.clone(), ports.clone());
            let member = Member { place, all, ports };
            tokio::spawn(member.listen(visit.clone(), bound.next()));
        }
        known = members;
        if all.changed().await.is_err() {
            return;
        }
    }
}

impl Member {
    /// How it is now.
    fn now(&self) -> Standing {
        self.all.borrow()[self.place].clone()
    }

    /// Waits until it is otherwise than it was; never, once the visit is over.
    async fn changes(&mut self, from: &Standing) -> Standing {
        let place = self.place;
        let changed = self.all.wait_for(|all| all[place] != *from).await;
        let now = changed.ok().map(|all| all[place].clone());
        match now {
            Some(now) => now,
            None => std::future::pending().await,
        }
    }

    /// Listens where the member does, for as long as the visit lasts. Its first port may be open
    /// already.
    async fn listen(mut self, visit: Visit, mut first: Option<Bound>) {
        let room = Arc::new(Semaphore::new(CONNECTIONS_MAX));
        loop {
            let mut standing = self.now();
            if standing.port == Port::Closed {
                first = None;
                self.ports.set(self.place, &standing);
                self.changes(&standing).await;
                continue;
            }
            let Ok(listener) = open(&standing.address, first.take()).await else {
                tokio::time::sleep(TAKEN).await;
                continue;
            };
            let run = (standing.epoch, standing.visit);
            while standing.port != Port::Closed && (standing.epoch, standing.visit) == run {
                self.ports.set(self.place, &standing);
                tokio::select! {
                    now = self.changes(&standing) => standing = now,
                    // The machine takes connections for a process that is stopped.
                    taken = listener.accept(), if standing.port == Port::Answers => {
                        // Beyond the limit a connection ends at once; the others go on.
                        let room = Arc::clone(&room).try_acquire_owned();
                        if let (Ok((stream, _)), Ok(room)) = (taken, room) {
                            tokio::spawn(self.clone().connected(visit.clone(), stream, room));
                        }
                    }
                }
            }
        }
    }

    /// Serves a connection until its program leaves or the member's process ends.
    async fn connected(mut self, visit: Visit, stream: TcpStream, _room: OwnedSemaphorePermit) {
        let mut standing = self.now();
        let run = (standing.epoch, standing.visit);
        let _connected = visit.connect();
        let at = Asker {
            endpoint: standing.address.clone(),
            process: process::behind(&stream).await,
        };
        // Answers are small, and waited for.
        let _is_quick = stream.set_nodelay(true);
        let mut server = Builder::new(TokioExecutor::new());
        let mut http2 = server.http2();
        http2.max_concurrent_streams(None);
        http2.initial_connection_window_size(WINDOW);
        http2.initial_stream_window_size(WINDOW);
        let service = service_fn(move |request| answer(visit.clone(), at.clone(), request));
        let mut served = pin!(server.serve_connection(TokioIo::new(stream), service));
        while standing.port != Port::Closed && (standing.epoch, standing.visit) == run {
            tokio::select! {
                now = self.changes(&standing) => standing = now,
                // Who is stopped neither reads nor writes, not even the answer to a ping.
                _ended = served.as_mut(), if standing.port == Port::Answers => return,
            }
        }
    }
}

/// Opens a member's port, on this machine alone, whatever address a visit gives it.
async fn open(address: &str, first: Option<Bound>) -> io::Result<TcpListener> {
    if let Some(bound) = first {
        return TcpListener::from_std(bound);
    }
    let port = address
        .rsplit(':')
        .next()
        .and_then(|port| port.parse().ok());
    let port: u16 = port.ok_or(io::ErrorKind::AddrNotAvailable)?;
    TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await
}

async fn answer(
    visit: Visit,
    at: Asker,
    request: Request<Incoming>,
) -> Result<Response<Body>, Infallible> {
    let kind = request.headers().get(CONTENT_TYPE);
    let is_grpc = kind.is_some_and(|kind| kind.as_bytes().starts_with(b"application/grpc"));
    Ok(match is_grpc {
        true => call::serve(visit, at, request).await,
        false => http::serve(visit, at, request).await,
    })
}
