//! From the words that the program is started with to its end.

use std::{
    fs,
    net::TcpListener as Bound,
    process::ExitCode,
    sync::{Arc, mpsc},
    thread,
    time::{Duration, SystemTime, UNIX_EPOCH},
};

use ports::Standing;
use session::{Action, Session, script};
use tokio::{
    net::TcpListener,
    sync::{oneshot, watch},
};
use units::Micros;

use crate::{
    call::Visit,
    control::{self, Control},
    engine::Engine,
    flags::{self, USAGE, Wanted, WantedPage},
    member::{self, Ports},
    page::{self, Page},
    tab::Tab,
    waits::{Waits, Wish},
};

/// Members take changes of their cluster once they have been connected for so long.
const TOGETHER: Micros = Micros::from_secs(5);

pub(crate) fn main() -> ExitCode {
    let wanted = match flags::read(lexopt::Parser::from_env()) {
        Ok(Some(wanted)) => wanted,
        Ok(None) => {
            print!("{USAGE}");
            return ExitCode::SUCCESS;
        }
        Err(error) => {
            eprintln!("etcdscope-serve: {error}\n\n{USAGE}");
            return ExitCode::from(2);
        }
    };
    match serve(wanted) {
        Ok(()) => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("etcdscope-serve: {why}");
            ExitCode::FAILURE
        }
    }
}

/// Opens a port, and says what to do if it is taken.
fn open(port: u16, flag: &str) -> Result<(Bound, u16), String> {
    let told = |error: std::io::Error| {
        format!(
            "port {port}: {error}\nend what listens there, or name another with {flag} (0: any)"
        )
    };
    let bound = Bound::bind(("127.0.0.1", port)).map_err(told)?;
    bound.set_nonblocking(true).map_err(told)?;
    let port = bound.local_addr().map_err(told)?.port();
    Ok((bound, port))
}

#[tokio::main]
async fn serve(mut wanted: Wanted) -> Result<(), String> {
    let mut listeners = Vec::new();
    for (port, member) in wanted.ports.iter().zip(&mut wanted.config.members) {
        let (bound, port) = open(*port, "--ports")?;
        member.client_url = format!("http://127.0.0.1:{port}");
        listeners.push(bound);
    }
    let (control, control_port) = open(wanted.control, "--control")?;
    let control = TcpListener::from_std(control).map_err(|error| error.to_string())?;

    let names = wanted.config.members.clone();
    let (visit, members, address) = match wanted.page.take() {
        None => alone(wanted.config),
        Some(page) => {
            // A member's port is open once there is a page.
            listeners.clear();
            with_page(page, &wanted.config, wanted.is_other)?
        }
    };
    let ports = Ports::default();
    let listens = member::listen(members.clone(), visit.clone(), ports.clone(), listeners);
    tokio::spawn(listens);
    let controls = Control {
        visit: visit.clone(),
        members,
        ports,
    };
    tokio::spawn(control::listen(control, controls));

    for member in names {
        println!("{}  {}", member.name, member.client_url);
    }
    println!("control http://127.0.0.1:{control_port}");
    if let Some(address) = address {
        println!("open    {address}");
    }
    println!("ready");
    ended().await;
    if let Some(path) = wanted.visit {
        let (answer, told) = oneshot::channel();
        visit.ask(Wish::Visit(answer));
        let (script, exit) = told.await.map_err(|error| error.to_string())?;
        if exit != 0 {
            return Err(format!("{}: {script}", path.display()));
        }
        fs::write(&path, script).map_err(|error| format!("{}: {error}", path.display()))?;
    }
    Ok(())
}

/// What programs ask, how the members are, and where the page is.
type Served = (Visit, watch::Receiver<Vec<Standing>>, Option<String>);

/// The visit is in this program.
fn alone(config: sim::Config) -> Served {
    let engine = Engine::new(begin(config));
    let members = engine.members();
    let (wishes, wished) = mpsc::channel();
    thread::spawn(move || engine.run(&wished));
    let visit = Visit::new(move |wish| wishes.send(wish).is_ok());
    (visit, members, None)
}

/// The visit is in a page.
fn with_page(wanted: WantedPage, config: &sim::Config, is_other: bool) -> Result<Served, String> {
    let (listener, port) = open(wanted.port, "--page")?;
    let listener = TcpListener::from_std(listener).map_err(|error| error.to_string())?;
    let secret = secret()?;
    let mut address = format!("http://127.0.0.1:{port}/?key={secret}");
    if is_other {
        address.push_str("&world=");
        address.push_str(&escaped(&script::world(config, false)));
    }
    let (sockets, opened) = tokio::sync::mpsc::channel(1);
    let (wishes, wished) = tokio::sync::mpsc::unbounded_channel();
    let visit = Visit::new(move |wish| wishes.send(wish).is_ok());
    let waits = Waits::new(Vec::new());
    let members = waits.members();
    let tab = Tab {
        sockets: opened,
        wishes: wished,
        waits,
        connected: visit.connected(),
        address: address.clone(),
    };
    tokio::spawn(tab.run());
    let page = Page {
        folder: wanted.folder,
        port,
        secret,
        published: wanted.published,
        sockets,
    };
    tokio::spawn(page::listen(listener, Arc::new(page)));
    Ok((visit, members, Some(address)))
}

/// Nobody guesses it.
fn secret() -> Result<String, String> {
    let mut bytes = [0; 16];
    getrandom::fill(&mut bytes).map_err(|error| error.to_string())?;
    Ok(bytes.iter().map(|byte| format!("{byte:02x}")).collect())
}

/// A text as a part of an address.
fn escaped(text: &str) -> String {
    let bytes = text.bytes().map(|byte| match byte {
        byte if byte.is_ascii_alphanumeric() => char::from(byte).to_string(),
        byte => format!("%{byte:02X}"),
    });
    bytes.collect()
}

/// A cluster that is ready, whose clocks show what the wall's do.
fn begin(mut config: sim::Config) -> Session {
    let now = SystemTime::now().duration_since(UNIX_EPOCH);
    let now = now.unwrap_or(Duration::ZERO).as_secs();
    config.unix = Micros::from_secs(now);
    let mut session = Session::ready(config);
    // Nothing forbids time to pass.
    let _passed = session.apply(Action::Advance(TOGETHER));
    session
}

/// Waits until somebody ends the program.
async fn ended() {
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        if let Ok(mut told) = signal(SignalKind::terminate()) {
            tokio::select! {
                _ = tokio::signal::ctrl_c() => return,
                _ = told.recv() => return,
            }
        }
    }
    let _told = tokio::signal::ctrl_c().await;
}
