//! Enforces etcd's limit on HTTP/2 pings, which disconnects clients whose keepalive settings are too
//! aggressive (`handlePing` in grpc-go's `http2_server.go`).
//!
//! The HTTP/2 library answers pings without reporting them. So [`PingLimited`] sits between it and
//! the socket, and reads the header of each frame that passes.

use std::{
    io::{self, IoSlice},
    pin::Pin,
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering},
    },
    task::{Context, Poll, ready},
    time::{Duration, Instant},
};

use tokio::{
    io::{AsyncRead, AsyncWrite, ReadBuf},
    net::TcpStream,
};

/// What a client sends first on an HTTP/2 connection.
const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

const FRAME_HEADER_BYTES: usize = 9;
const DATA: u8 = 0;
const HEADERS: u8 = 1;
const PING: u8 = 6;
const GOAWAY: u8 = 7;
const ACK_FLAG: u8 = 1;
const ENHANCE_YOUR_CALM: u32 = 11;

/// The number of early pings that are tolerated between two responses (`maxPingStrikes`).
const MAX_STRIKES: u32 = 2;

/// The minimum time between pings on a connection without calls (`defaultPingTimeout`).
const MIN_IDLE_INTERVAL: Duration = Duration::from_secs(2 * 3_600);

/// Tracks whether a connection has open gRPC streams.
#[derive(Clone, Debug, Default)]
pub(crate) struct OpenStreams(Arc<AtomicUsize>);

/// Counts as one open stream until it is dropped.
pub(crate) struct OpenStream(OpenStreams);

impl OpenStreams {
    pub(crate) fn open(&self) -> OpenStream {
        self.0.fetch_add(1, Ordering::Relaxed);
        OpenStream(self.clone())
    }

    fn is_empty(&self) -> bool {
        self.0.load(Ordering::Relaxed) == 0
    }
}

impl Drop for OpenStream {
    fn drop(&mut self) {
        self.0.0.fetch_sub(1, Ordering::Relaxed);
    }
}

/// Finds the frame headers in one direction of an HTTP/2 connection.
#[derive(Default)]
struct FrameScanner {
    /// The part of the next header that has arrived.
    header: Vec<u8>,
    payload_remaining: usize,
}

impl FrameScanner {
    /// Calls `on_frame` with the type, flags and stream ID of each frame whose header ends in `bytes`.
    fn scan(&mut self, mut bytes: &[u8], mut on_frame: impl FnMut(u8, u8, u32)) {
        while !bytes.is_empty() {
            let skipped = self.payload_remaining.min(bytes.len());
            self.payload_remaining -= skipped;
            let missing = FRAME_HEADER_BYTES - self.header.len();
            let (header, rest) = bytes[skipped..].split_at(missing.min(bytes.len() - skipped));
            self.header.extend_from_slice(header);
            bytes = rest;
            if let [l0, l1, l2, kind, flags, s0, s1, s2, s3] = self.header[..] {
                self.payload_remaining = u32::from_be_bytes([0, l0, l1, l2]) as usize;
                self.header.clear();
                on_frame(kind, flags, u32::from_be_bytes([s0, s1, s2, s3]));
            }
        }
    }

    const fn is_between_frames(&self) -> bool {
        self.header.is_empty() && self.payload_remaining == 0
    }
}

/// A client's socket, which fails once the client has sent too many pings.
pub(crate) struct PingLimited {
    socket: TcpStream,
    /// The part of the preface that has not arrived yet, or `None` if the client speaks HTTP/1.
    preface: Option<&'static [u8]>,
    inbound: FrameScanner,
    outbound: FrameScanner,
    last_stream_id: u32,
    policy: Policy,
}

struct Policy {
    min_interval: Duration,
    streams: OpenStreams,
    last_ping: Option<Instant>,
    strikes: u32,
    /// Whether the server has sent headers or data since the last ping. Clients ping after receiving
    /// data in order to measure the connection, which is always allowed.
    has_responded: bool,
}

impl Policy {
    fn on_ping(&mut self) {
        let now = Instant::now();
        let min_interval = match self.streams.is_empty() {
            true => MIN_IDLE_INTERVAL,
            false => self.min_interval,
        };
        let last_ping = self.last_ping.replace(now);
        if std::mem::take(&mut self.has_responded) {
            self.strikes = 0;
        } else if last_ping.is_some_and(|last_ping| now - last_ping < min_interval) {
            self.strikes += 1;
        }
    }
}

impl PingLimited {
    pub(crate) fn new(socket: TcpStream, min_interval: Duration, streams: &OpenStreams) -> Self {
        Self {
            socket,
            preface: Some(PREFACE),
            inbound: FrameScanner::default(),
            outbound: FrameScanner::default(),
            last_stream_id: 0,
            policy: Policy {
                min_interval,
                streams: streams.clone(),
                last_ping: None,
                strikes: 0,
                has_responded: false,
            },
        }
    }

    fn on_read(&mut self, bytes: &[u8]) {
        let Some(preface) = self.preface else { return };
        let (start, frames) = bytes.split_at(preface.len().min(bytes.len()));
        self.preface = preface.strip_prefix(start);
        if self.preface.is_some() {
            self.inbound
                .scan(frames, |kind, flags, stream_id| match kind {
                    PING if flags & ACK_FLAG == 0 => self.policy.on_ping(),
                    HEADERS => self.last_stream_id = self.last_stream_id.max(stream_id),
                    _ => {}
                });
        }
    }

    fn on_written(&mut self, bytes: &[u8]) {
        if self.preface.is_some() {
            self.outbound.scan(bytes, |kind, _, _| {
                self.policy.has_responded |= matches!(kind, DATA | HEADERS);
            });
        }
    }

    /// Tells the client why it is disconnected, if the socket can take that without waiting.
    fn send_goaway(&self) {
        const REASON: &[u8] = b"too_many_pings";
        let header = [0, 0, 8 + REASON.len() as u8, GOAWAY, 0, 0, 0, 0, 0];
        let fields = [self.last_stream_id, ENHANCE_YOUR_CALM].map(u32::to_be_bytes);
        if self.outbound.is_between_frames() {
            let _written = self
                .socket
                .try_write(&[&header, fields.as_flattened(), REASON].concat());
        }
    }
}

impl AsyncRead for PingLimited {
    fn poll_read(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        let start = buffer.filled().len();
        ready!(Pin::new(&mut self.socket).poll_read(cx, buffer))?;
        self.on_read(&buffer.filled()[start..]);
        if self.policy.strikes > MAX_STRIKES {
            self.send_goaway();
            return Poll::Ready(Err(io::Error::other(
                "the client sent too many pings (see --grpc-keepalive-min-time)",
            )));
        }
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for PingLimited {
    fn poll_write(
        self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.poll_write_vectored(cx, &[IoSlice::new(bytes)])
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        slices: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let written = ready!(Pin::new(&mut self.socket).poll_write_vectored(cx, slices))?;
        let mut remaining = written;
        for slice in slices {
            let length = slice.len().min(remaining);
            self.on_written(&slice[..length]);
            remaining -= length;
        }
        Poll::Ready(Ok(written))
    }

    fn is_write_vectored(&self) -> bool {
        true
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.socket).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_are_found_however_the_bytes_are_split() {
        let data = [
            &[0, 0, 9, DATA, 0, 0, 0, 0, 3][..],
            &[0, 0, 0, PING, 0, 0, 0, 0, 0],
        ]
        .concat();
        let ping = [&[0, 0, 8, PING, ACK_FLAG, 0, 0, 0, 0][..], &[0; 8]].concat();
        let bytes = [data, vec![0, 0, 0, HEADERS, 4, 0, 0, 1, 1], ping].concat();
        for size in 1..=bytes.len() {
            let (mut scanner, mut frames) = (FrameScanner::default(), Vec::new());
            for chunk in bytes.chunks(size) {
                scanner.scan(chunk, |kind, flags, stream| {
                    frames.push((kind, flags, stream));
                });
            }
            assert_eq!(
                frames,
                [(DATA, 0, 3), (HEADERS, 4, 257), (PING, ACK_FLAG, 0)]
            );
            assert!(scanner.is_between_frames());
        }
    }
}
