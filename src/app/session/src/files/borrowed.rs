//! Files that a session references by size and SHA-256 without including their contents. The user
//! who replays the session supplies the file. This module must not depend on where the file is
//! stored.

use std::fmt::Write;

use bytes::Bytes;

use etcd::backend::{SHA256_BYTES, sha256};
use units::sentences;

/// The punctuation characters that need no shell quoting in a file name.
const SHELL_SAFE_PUNCTUATION: [char; 3] = ['.', '_', '-'];

/// A file that a session references by path, size and SHA-256. `content` is `None` until the user
/// supplies the file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Borrowed {
    pub path: String,
    pub size: u64,
    pub sha256: [u8; SHA256_BYTES],
    pub content: Option<Bytes>,
}

sentences! {
    /// The reason that a supplied file does not match the file that the session references.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum AnotherFile;

    Size(path: String, wanted: u64, got: u64)
        "{path} is {wanted} bytes, but this file is {got} bytes. Choose the file that the session \
         was started with",
        "{path} 有 {wanted} 字节，而这个文件有 {got} 字节：请选择会话开始时用的文件";
    Digest(path: String)
        "this file is the same size as {path}, but its SHA-256 differs. Choose the file that the \
         session was started with",
        "这个文件与 {path} 大小相同，但 SHA-256 不同：请选择会话开始时用的文件";
}

impl Borrowed {
    /// Creates a reference to a file with known contents. `name` is sanitized so that it needs no
    /// shell quoting.
    #[must_use]
    pub fn new(name: &str, content: Bytes) -> Self {
        let is_safe = |character: char| {
            character.is_alphanumeric() || SHELL_SAFE_PUNCTUATION.contains(&character)
        };
        let parts = name.split(|character| !is_safe(character));
        let parts: Vec<&str> = parts.filter(|part| !part.is_empty()).collect();
        let path = match parts.as_slice() {
            [] => "snapshot.db".to_owned(),
            parts => parts.join("-"),
        };
        Self {
            path,
            size: content.len() as u64,
            sha256: sha256(&content),
            content: Some(content),
        }
    }

    /// Stores `file` as the contents if its size and SHA-256 match.
    ///
    /// # Errors
    /// Returns an error that says whether the size or the digest differs.
    pub fn attach_content(&mut self, file: &Bytes) -> Result<(), AnotherFile> {
        let size = file.len() as u64;
        if size != self.size {
            return Err(AnotherFile::Size(self.path.clone(), self.size, size));
        }
        if sha256(file) != self.sha256 {
            return Err(AnotherFile::Digest(self.path.clone()));
        }
        self.content = Some(file.clone());
        Ok(())
    }

    /// Returns the file's SHA-256 in hex.
    pub fn sha256_hex(&self) -> String {
        let mut text = String::new();
        for byte in self.sha256 {
            // Writing to a string cannot fail.
            let _done = write!(text, "{byte:02x}");
        }
        text
    }

    /// Parses a SHA-256 digest from hex. Returns `None` if `text` is malformed.
    pub(crate) fn parse_digest(text: &str) -> Option<[u8; SHA256_BYTES]> {
        let digits = text.as_bytes();
        let mut digest = [0; SHA256_BYTES];
        if digits.len() != 2 * SHA256_BYTES {
            return None;
        }
        for (byte, pair) in digest.iter_mut().zip(digits.as_chunks::<2>().0) {
            *byte = u8::from_str_radix(str::from_utf8(pair).ok()?, 16).ok()?;
        }
        Some(digest)
    }
}
