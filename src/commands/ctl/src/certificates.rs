//! The flags that name files for TLS, and what a client has of them (`client/pkg/transport`,
//! `newClientCfg`). It must not know any one command.

use std::sync::Arc;

use super::context::{Failure, JobContext};
use super::globals::Invocation;
use etcd::tls::{self, Certificate, Client};
use units::Files;

/// The flags that name files for TLS.
pub const CERTIFICATES: [&str; 3] = ["cert", "key", "cacert"];

fn refused(text: impl std::fmt::Display) -> Failure {
    Failure::new(Failure::BAD_ARGS, text)
}

fn read(files: &Files, path: &[u8]) -> Result<bytes::Bytes, Failure> {
    let path_text = String::from_utf8_lossy(path);
    let found = files.read(path);
    found.map_err(|why| refused(format!("open {path_text}: {why}")))
}

impl Invocation {
    pub(super) fn check_certificates(&self) -> Result<(), Failure> {
        for name in CERTIFICATES {
            if self.flags.changed(name) && self.flags.text(name).is_empty() {
                let text = format!("empty string is passed to --{name} option");
                return Err(refused(text));
            }
        }
        Ok(())
    }

    /// Reads the files for TLS that the flags name, with `dest-` before their names or nothing.
    pub(crate) fn read_files(&self, files: &Files, before: &str) -> Result<Client, Failure> {
        let named = |name| self.flags.text(&format!("{before}{name}"));
        let [cert, key, cacert] = CERTIFICATES.map(named);
        let shows = match (cert, key) {
            (b"", b"") => None,
            (b"", _) | (_, b"") => {
                let [cert, key] = [cert, key].map(String::from_utf8_lossy);
                let text = format!("[key: {key}, cert: {cert}]");
                let text = format!("KeyFile and CertFile must both be present{text}");
                return Err(refused(text));
            }
            (cert, key) => {
                let (cert, key) = (read(files, cert)?, read(files, key)?);
                Some(tls::pair(&cert, &key).map_err(refused)?)
            }
        };
        let trusts: Vec<Certificate> = match cacert {
            b"" => Vec::new(),
            path => tls::authorities(&read(files, path)?).map_err(refused)?,
        };
        Ok(Client {
            trusts,
            shows,
            skips: false,
        })
    }

    /// Gives the client a TLS configuration if anything asks for one.
    pub(super) fn secure(&self, context: &mut JobContext) -> Result<(), Failure> {
        let client = self.read_files(&context.files, "")?;
        let skips = self.flags.bool("insecure-skip-tls-verify");
        let named = |name: &&str| !self.flags.text(name).is_empty();
        let wanted = CERTIFICATES.iter().any(named)
            || !self.flags.bool("insecure-transport")
            || (skips && context.manner().skipping_means_tls);
        context.tls = wanted.then(|| Arc::new(Client { skips, ..client }));
        Ok(())
    }
}
