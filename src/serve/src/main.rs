//! `etcdscope-serve` exposes the simulated cluster to real clients on etcd's usual ports.
//!
//! Without the web app, one thread owns the session ([`engine`]) and advances it with the wall
//! clock. With the web app ([`web_app`]), the session runs in a browser tab and is reached over a
//! WebSocket ([`tab`]). Each member has a listener ([`member`]) and connections
//! ([`member_connection`]) that mirror its state: serving, unresponsive, shutting down or closed.
//! Calls arrive over [`grpc`], [`http`] or [`websocket`] and are forwarded to the session as raw
//! bytes ([`call`]), so the network code never decodes an etcd message.

#[cfg(not(target_arch = "wasm32"))]
mod access;
#[cfg(not(target_arch = "wasm32"))]
mod args;
#[cfg(not(target_arch = "wasm32"))]
mod call;
#[cfg(not(target_arch = "wasm32"))]
mod connection;
#[cfg(not(target_arch = "wasm32"))]
mod control;
#[cfg(not(target_arch = "wasm32"))]
mod engine;
#[cfg(not(target_arch = "wasm32"))]
mod etcd_flags;
#[cfg(not(target_arch = "wasm32"))]
mod flags;
#[cfg(not(target_arch = "wasm32"))]
mod framing;
#[cfg(not(target_arch = "wasm32"))]
mod grpc;
#[cfg(not(target_arch = "wasm32"))]
mod grpc_metrics;
#[cfg(not(target_arch = "wasm32"))]
mod http;
#[cfg(not(target_arch = "wasm32"))]
mod logging;
#[cfg(not(target_arch = "wasm32"))]
mod member;
#[cfg(not(target_arch = "wasm32"))]
mod member_connection;
#[cfg(not(target_arch = "wasm32"))]
mod pending;
#[cfg(not(target_arch = "wasm32"))]
mod pings;
#[cfg(not(target_arch = "wasm32"))]
mod process;
#[cfg(not(target_arch = "wasm32"))]
mod record;
#[cfg(not(target_arch = "wasm32"))]
mod run;
#[cfg(not(target_arch = "wasm32"))]
mod session_handle;
#[cfg(not(target_arch = "wasm32"))]
mod tab;
#[cfg(not(target_arch = "wasm32"))]
mod web_app;
#[cfg(not(target_arch = "wasm32"))]
mod websocket;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    run::main()
}

/// Does nothing, because WebAssembly in a browser can't listen on ports.
#[cfg(target_arch = "wasm32")]
fn main() {}
