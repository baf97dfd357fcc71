//! Starts the listeners and the session of `etcdscope-serve`, and saves the recording on shutdown.

use std::{
    io::{self, Write as _},
    net::TcpListener as Bound,
    process::ExitCode,
    sync::{Arc, mpsc},
    thread,
};

use anyhow::{Result, anyhow, bail};
use clap::Parser as _;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use server_protocol::MemberPortStatus;
use session::script;
use tokio::{
    net::TcpListener,
    sync::{oneshot, watch},
};
use tracing::warn;

use crate::{
    access, control,
    engine::Engine,
    flags::{self, AppConfig, Cli, ServerConfig},
    logging,
    member::Members,
    pending::{PendingRequests, SessionRequest},
    record,
    session_handle::SessionHandle,
    tab::TabBridge,
    web_app::{self, WebAppServer},
};

pub(crate) fn main() -> ExitCode {
    let cli = Cli::parse();
    if let Some(shell) = cli.completions {
        print(flags::completions(shell));
        return ExitCode::SUCCESS;
    }
    let options = match logging::init().and_then(|()| ServerConfig::new(cli.args)) {
        Ok(options) => options,
        Err(error) => {
            eprintln!("etcdscope-serve: {error:#}");
            return ExitCode::from(2);
        }
    };
    match serve(options) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("etcdscope-serve: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// Writes to standard output. Unlike `print!`, this does not panic if the reader has closed the
/// pipe.
fn print(text: impl AsRef<[u8]>) {
    match io::stdout().write_all(text.as_ref()) {
        Err(error) if error.kind() != io::ErrorKind::BrokenPipe => {
            warn!(%error, "cannot write to standard output");
        }
        _ => {}
    }
}

/// Binds a port. The error message says which flag changes it.
fn bind_port(port: u16, flag: &str) -> Result<(Bound, u16)> {
    let describe_error = |error: io::Error| {
        anyhow!(
            "cannot listen on port {port}: {error}\nStop the program that uses the port, or choose \
             another one with {flag}. 0 picks a free port."
        )
    };
    let bound = Bound::bind(("127.0.0.1", port)).map_err(describe_error)?;
    bound.set_nonblocking(true).map_err(describe_error)?;
    let port = bound.local_addr().map_err(describe_error)?.port();
    Ok((bound, port))
}

// One thread for the network is enough, and is faster than several that wake each other up.
#[tokio::main(flavor = "current_thread")]
async fn serve(mut options: ServerConfig) -> Result<()> {
    if let Some(path) = &options.record {
        record::check_destination(path)?;
    }
    let key = access::generate_key()?;
    let mut listeners = Vec::new();
    for (port, member) in options.ports.iter().zip(&mut options.cluster.members) {
        let (bound, port) = bind_port(*port, "--ports")?;
        member.client_url = format!("http://127.0.0.1:{port}");
        listeners.push(bound);
    }
    let (control, control_port) = bind_port(options.control_port, "--control-port")?;
    let control = TcpListener::from_std(control)?;

    let member_configs = options.cluster.members.clone();
    let (session, statuses, url) = match options.app.take() {
        None => start_headless(options.cluster),
        Some(app) => {
            // Member ports stay closed until a browser tab runs the cluster.
            listeners.clear();
            start_with_web_app(app, &options.cluster, options.is_custom, key.clone())?
        }
    };
    let members = Members {
        session: session.clone(),
        statuses,
        limits: options.limits,
        has_web_app: url.is_some(),
        listeners: watch::Sender::default(),
    };
    tokio::spawn(members.clone().listen(listeners));
    tokio::spawn(control::listen(control, members, key.as_str().into()));

    for member in member_configs {
        print(format!("{}  {}\n", member.name, member.client_url));
    }
    print(format!("control http://127.0.0.1:{control_port}/{key}\n"));
    if let Some(url) = url {
        print(format!("open    {url}\n"));
    }
    print("ready\n");
    wait_for_shutdown_signal().await;
    if let Some(path) = options.record {
        let (sender, receiver) = oneshot::channel();
        session.send(SessionRequest::GetRecording(sender));
        let (script, exit_code) = receiver.await?;
        if exit_code != 0 {
            bail!("{}: {}", path.display(), script.trim_end());
        }
        record::save(&path, &script)?;
    }
    Ok(())
}

/// The handle to the session, a subscription to the members' status, and the web app's URL if it is
/// served.
type Backend = (
    SessionHandle,
    watch::Receiver<Vec<MemberPortStatus>>,
    Option<String>,
);

/// Runs the session on a thread of this process, without the web app.
fn start_headless(config: sim::Config) -> Backend {
    let engine = Engine::new(config);
    let members = engine.subscribe_to_port_statuses();
    let (request_sender, request_receiver) = mpsc::channel();
    thread::spawn(move || engine.run(&request_receiver));
    let session = SessionHandle::new(move |request| request_sender.send(request).is_ok());
    (session, members, None)
}

/// Starts serving the web app. The session runs in the browser tab that opens it.
fn start_with_web_app(
    options: AppConfig,
    config: &sim::Config,
    is_custom: bool,
    secret: String,
) -> Result<Backend> {
    let (listener, port) = bind_port(options.port, "--app-port")?;
    let listener = TcpListener::from_std(listener)?;
    let mut url = format!("http://127.0.0.1:{port}/?key={secret}");
    if is_custom {
        url.push_str("&world=");
        url.extend(utf8_percent_encode(
            &script::format_config(config, false),
            NON_ALPHANUMERIC,
        ));
    }
    let (sockets, socket_receiver) = tokio::sync::mpsc::channel(1);
    let (request_sender, request_receiver) = tokio::sync::mpsc::unbounded_channel();
    let session = SessionHandle::new(move |request| request_sender.send(request).is_ok());
    let pending = PendingRequests::new(Vec::new());
    let members = pending.subscribe_to_port_statuses();
    let tab = TabBridge {
        sockets: socket_receiver,
        requests: request_receiver,
        pending,
        connection_count: session.connection_count(),
    };
    tokio::spawn(tab.run());
    let server = WebAppServer {
        directory: options.directory,
        port,
        secret,
        public_url: options.public_url,
        sockets,
    };
    tokio::spawn(web_app::listen(listener, Arc::new(server)));
    Ok((session, members, Some(url)))
}

/// Waits for Ctrl-C or, on Unix, `SIGTERM`.
async fn wait_for_shutdown_signal() {
    #[cfg(unix)]
    {
        use tokio::signal::unix::{SignalKind, signal};
        let sigterm = signal(SignalKind::terminate())
            .inspect_err(|error| warn!(%error, "cannot listen for SIGTERM"));
        if let Ok(mut sigterm) = sigterm {
            tokio::select! {
                () = wait_for_ctrl_c() => return,
                _ = sigterm.recv() => return,
            }
        }
    }
    wait_for_ctrl_c().await;
}

async fn wait_for_ctrl_c() {
    if let Err(error) = tokio::signal::ctrl_c().await {
        warn!(%error, "cannot listen for Ctrl-C, shutting down");
    }
}
