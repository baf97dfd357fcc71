//! A minimal HTTP/1.1 client for the JSON gateway and the control API.

use bytes::Bytes;
use http_body_util::{BodyExt, Full};
use hyper::{Method, Request, body::Incoming, client::conn::http1};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;

use super::grpc::CONNECTION_LOST;

pub(super) struct Response {
    pub(super) status: u16,
    body: Incoming,
    buffer: String,
}

impl Response {
    /// Returns the next line of the body, or why there is none.
    pub(super) async fn line(&mut self) -> Result<String, String> {
        loop {
            if let Some(end) = self.buffer.find('\n') {
                return Ok(self.buffer.drain(..=end).collect());
            }
            match self.body.frame().await {
                Some(Ok(frame)) => {
                    let data = frame.into_data().unwrap_or_default();
                    self.buffer.push_str(&String::from_utf8_lossy(&data));
                }
                Some(Err(_)) => return Err(CONNECTION_LOST.to_owned()),
                None if self.buffer.is_empty() => return Err("end of body".to_owned()),
                None => return Ok(std::mem::take(&mut self.buffer)),
            }
        }
    }
}

pub(super) async fn post(
    port: u16,
    path: &str,
    headers: &[(&str, &str)],
    body: &str,
) -> Result<Response, String> {
    send(Method::POST, port, path, headers, body).await
}

pub(super) async fn send(
    method: Method,
    port: u16,
    path: &str,
    headers: &[(&str, &str)],
    body: &str,
) -> Result<Response, String> {
    let stream = TcpStream::connect(("127.0.0.1", port)).await;
    let stream = TokioIo::new(stream.map_err(|_| "connection refused")?);
    let (mut sender, connection) = http1::handshake(stream)
        .await
        .map_err(|_| CONNECTION_LOST)?;
    tokio::spawn(connection);
    let mut request = Request::builder().method(method).uri(path);
    for (name, value) in [&[("host", "localhost")], headers].concat() {
        request = request.header(name, value);
    }
    let request = request.body(Full::<Bytes>::from(body.to_owned()));
    let response = sender.send_request(request.expect("the request is valid"));
    let response = response.await.map_err(|_| CONNECTION_LOST)?;
    Ok(Response {
        status: response.status().as_u16(),
        body: response.into_body(),
        buffer: String::new(),
    })
}

/// Summarizes one JSON message of the gateway: its error, or else the names of its fields.
pub(super) fn summarize(json: &str) -> String {
    let Ok(value) = serde_json::from_str::<serde_json::Value>(json) else {
        return json.trim().to_owned();
    };
    let value = value.get("result").or(value.get("error")).unwrap_or(&value);
    if let Some((code, message)) = value.get("code").zip(value.get("message")) {
        return format!("code {code} {message}");
    }
    let mut fields: Vec<&String> = value
        .as_object()
        .into_iter()
        .flat_map(|object| object.keys())
        .collect();
    fields.sort();
    format!("{fields:?}").replace('"', "")
}
