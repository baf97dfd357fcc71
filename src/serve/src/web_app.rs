//! Serves the web app and its WebSocket. To get access, a local browser must first open the URL
//! printed at startup, which contains a secret and sets a cookie. Other sites in that browser have
//! no access, because they have a different origin and lack the cookie.

use std::{convert::Infallible, fs, path::PathBuf, sync::Arc};

use futures_util::{FutureExt as _, TryFutureExt as _};
use hyper::{
    Method, Request, Response, StatusCode,
    body::Incoming,
    header::{
        CACHE_CONTROL, CONTENT_TYPE, COOKIE, HeaderValue, LOCATION, ORIGIN, SEC_WEBSOCKET_KEY,
        SET_COOKIE,
    },
    server::conn::http1,
    service::service_fn,
};
use hyper_util::rt::TokioIo;
use tokio::{net::TcpListener, sync::mpsc::Sender};
use tokio_tungstenite::{WebSocketStream, tungstenite::protocol::Role};
use tonic::body::Body;
use tower_http::services::ServeDir;
use tracing::warn;

use crate::{
    access::has_foreign_host,
    connection,
    websocket::{self, Socket},
};

const WEBSOCKET_PATH: &str = "/ports";

/// The name of the URL query parameter that carries the secret.
const SECRET_QUERY_PARAM: &str = "key";

/// The text to find in `index.html` and the start of its replacement. The added attributes give the
/// app its WebSocket path and its public URL.
const HTML_TAG_REWRITE: (&str, &str) = ("<html ", "<html data-ports=\"");

/// The Content-Security-Policy directive to which the WebSocket URLs are appended. Not all browsers
/// count same-host WebSockets as `'self'`.
const CSP_CONNECT_SRC: &str = "connect-src 'self'";

/// The HTTP server for the web app's files and its WebSocket.
pub(crate) struct WebAppServer {
    /// The directory of the built web app, as produced by `scripts/build`.
    pub(crate) directory: PathBuf,
    pub(crate) port: u16,
    pub(crate) secret: String,
    /// The base URL for share links (`--public-url`). Empty if none was given.
    pub(crate) public_url: String,
    pub(crate) sockets: Sender<Socket>,
}

impl WebAppServer {
    /// Whether the request has a cookie with the secret.
    fn is_authenticated(&self, request: &Request<Incoming>) -> bool {
        let expected = format!("{}={}", self.cookie_name(), self.secret);
        let cookies = request.headers().get_all(COOKIE).into_iter();
        let cookies = cookies.filter_map(|cookies| cookies.to_str().ok());
        cookies
            .flat_map(|cookies| cookies.split("; "))
            .any(|cookie| cookie == expected)
    }

    /// Returns the name of the authentication cookie. It includes the port, because browsers share
    /// cookies between all ports of a host.
    fn cookie_name(&self) -> String {
        format!("etcdscope-{}", self.port)
    }

    async fn handle_request(self: Arc<Self>, request: Request<Incoming>) -> Response<Body> {
        if has_foreign_host(&request) {
            return text_response(
                StatusCode::FORBIDDEN,
                "the app is only available at localhost or 127.0.0.1",
            );
        }
        if let Some(response) = self.exchange_secret_for_cookie(&request) {
            return response;
        }
        if !self.is_authenticated(&request) {
            let message = "access denied: open the URL that etcdscope-serve printed at startup";
            return text_response(StatusCode::FORBIDDEN, message);
        }
        match request.uri().path() {
            WEBSOCKET_PATH => self.upgrade_to_websocket(request),
            "/" | "/index.html" if request.method() == Method::GET => self.serve_index(),
            // The service worker would keep serving the app after this server has exited.
            "/sw.js" => text_response(
                StatusCode::NOT_FOUND,
                "etcdscope-serve does not support offline caching",
            ),
            _ => {
                let mut files = ServeDir::new(&self.directory);
                let result = files.try_call(request).await;
                result.map_or_else(
                    |error| text_response(StatusCode::INTERNAL_SERVER_ERROR, &error.to_string()),
                    |result| result.map(Body::new),
                )
            }
        }
    }

    /// Validates the secret in the request's URL, stores the secret in a cookie, and redirects to
    /// the same query without the secret, so that the address is safe to share. Returns `None` if
    /// the URL has no secret.
    fn exchange_secret_for_cookie(&self, request: &Request<Incoming>) -> Option<Response<Body>> {
        let params = request.uri().query()?.split('&');
        let (key, rest): (Vec<&str>, Vec<&str>) =
            params.partition(|param| param.split('=').next() == Some(SECRET_QUERY_PARAM));
        let is_valid = key.first()?.split_once('=')?.1 == self.secret;
        if !is_valid {
            let message =
                "this URL is no longer valid: open the URL that etcdscope-serve printed at startup";
            return Some(text_response(StatusCode::FORBIDDEN, message));
        }
        let cookie = format!(
            "{}={}; Path=/; HttpOnly; SameSite=Lax",
            self.cookie_name(),
            self.secret
        );
        let location = match rest.join("&") {
            rest if rest.is_empty() => "/".to_owned(),
            rest => format!("/?{rest}"),
        };
        let mut response = text_response(StatusCode::SEE_OTHER, "");
        for (name, value) in [(SET_COOKIE, cookie), (LOCATION, location)] {
            response
                .headers_mut()
                .insert(name, HeaderValue::try_from(value).ok()?);
        }
        Some(response)
    }

    /// Serves `index.html`, patched with the WebSocket path and the public URL.
    fn serve_index(&self) -> Response<Body> {
        let text = fs::read_to_string(self.directory.join("index.html"))
            .inspect_err(|error| warn!(%error, "cannot read index.html"));
        let Ok(text) = text else {
            return text_response(
                StatusCode::NOT_FOUND,
                "cannot read index.html in the app's directory",
            );
        };
        let public_url = self.public_url.replace('&', "&amp;").replace('"', "&quot;");
        let html_tag = format!(
            "{}{WEBSOCKET_PATH}\" data-published=\"{public_url}\" ",
            HTML_TAG_REWRITE.1
        );
        let policy = format!(
            "{CSP_CONNECT_SRC} ws://127.0.0.1:{0} ws://localhost:{0}",
            self.port
        );
        let text =
            text.replacen(HTML_TAG_REWRITE.0, &html_tag, 1)
                .replacen(CSP_CONNECT_SRC, &policy, 1);
        let mut response = text_response(StatusCode::OK, &text);
        let html = HeaderValue::from_static("text/html; charset=utf-8");
        response.headers_mut().insert(CONTENT_TYPE, html);
        response
    }

    /// Upgrades the request to a WebSocket, provided that its origin is this server.
    fn upgrade_to_websocket(&self, mut request: Request<Incoming>) -> Response<Body> {
        let headers = request.headers();
        let origin = headers
            .get(ORIGIN)
            .and_then(|origin| origin.to_str().ok())
            .unwrap_or_default();
        let allowed = ["127.0.0.1", "localhost"].map(|host| format!("http://{host}:{}", self.port));
        let key = headers.get(SEC_WEBSOCKET_KEY).cloned();
        let (Some(key), true) = (key, allowed.iter().any(|allowed| allowed == origin)) else {
            return text_response(
                StatusCode::FORBIDDEN,
                "only WebSocket connections from the etcdscope app are accepted",
            );
        };
        let sockets = self.sockets.clone();
        tokio::spawn(async move {
            let upgraded = hyper::upgrade::on(&mut request)
                .await
                .inspect_err(|error| warn!(%error, "cannot upgrade the connection to a WebSocket"));
            if let Ok(upgraded) = upgraded {
                let stream = TokioIo::new(upgraded);
                let socket = WebSocketStream::from_raw_socket(stream, Role::Server, None).await;
                // Sending fails only if the server is shutting down.
                let _sent = sockets.send(socket).await;
            }
        });
        websocket::accept_response(key.as_bytes())
    }
}

fn text_response(status: StatusCode, text: &str) -> Response<Body> {
    let body = http_body_util::Full::from(text.to_owned());
    let mut response = Response::new(Body::new(body));
    *response.status_mut() = status;
    let headers = response.headers_mut();
    let plain = HeaderValue::from_static("text/plain; charset=utf-8");
    headers.insert(CONTENT_TYPE, plain);
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    response
}

pub(crate) async fn listen(listener: TcpListener, server: Arc<WebAppServer>) {
    loop {
        let (stream, peer) = connection::accept(&listener, "app").await;
        let server = Arc::clone(&server);
        let service = service_fn(move |request| {
            let server = Arc::clone(&server);
            async move { Ok::<_, Infallible>(server.handle_request(request).await) }
        });
        let served = http1::Builder::new().serve_connection(TokioIo::new(stream), service);
        let served = served.with_upgrades().map_err(anyhow::Error::new);
        tokio::spawn(served.map(move |result| connection::log_closed(peer, result)));
    }
}
