//! Simulates TLS authentication between a client and a member (`client/pkg/transport`,
//! `crypto/tls`). This module does not depend on files or on the network.
//!
//! There is no real encryption or signing. A certificate lists its properties in plain text, and
//! both sides check them as they would check a real certificate.

mod kubeadm;
mod pem;

pub use kubeadm::{NODE, NODE_ADDRESS, PKI, files};

use pem::{PemBlock, parse_blocks};

/// The properties of a simulated X.509 certificate.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Certificate {
    pub subject: String,
    /// The subject of the signing CA. For a CA certificate, this is its own subject.
    issuer: String,
    /// The name of the matching private key.
    key: String,
    for_servers: bool,
    for_clients: bool,
    /// The host names and IP addresses that the certificate is valid for.
    hosts: Vec<String>,
}

/// The TLS configuration of a client.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Client {
    /// The CA certificates that the client trusts. If empty, it uses the system CAs, which trust no
    /// simulated certificate.
    pub trusts: Vec<Certificate>,
    /// The client certificate to present, if any.
    pub shows: Option<Certificate>,
    /// Whether the client skips verifying the server's certificate.
    pub skips: bool,
}

/// The TLS configuration of a member's client listener.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listener {
    pub shows: Certificate,
    /// The CAs that are trusted to sign client certificates. If empty, no client certificate is
    /// required.
    pub asks: Vec<Certificate>,
}

/// The reason why a TLS handshake failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HandshakeError {
    /// The server's certificate is not signed by a CA that the client trusts, or is not valid for
    /// servers.
    Unknown,
    /// The server's certificate is not valid for the requested host.
    Host,
    /// The server requires a client certificate, but the client presented none.
    Missing,
    /// The client's certificate is not signed by a CA that the server trusts, or is not valid for
    /// clients.
    Bad,
}

impl Certificate {
    fn is_signed_by(&self, authorities: &[Self]) -> bool {
        let signs = |other: &Self| other.is_authority() && other.subject == self.issuer;
        authorities.contains(self) || authorities.iter().any(signs)
    }

    fn is_authority(&self) -> bool {
        self.issuer == self.subject
    }
}

impl Listener {
    /// Simulates the TLS handshake of a client that connects to this listener at `host`.
    ///
    /// # Errors
    /// Returns the reason why one side rejects the other.
    pub fn handshake(&self, client: &Client, host: &str) -> Result<(), HandshakeError> {
        if !client.skips {
            if !self.shows.for_servers || !self.shows.is_signed_by(&client.trusts) {
                return Err(HandshakeError::Unknown);
            }
            if !self.shows.hosts.iter().any(|known| known == host) {
                return Err(HandshakeError::Host);
            }
        }
        match &client.shows {
            _ if self.asks.is_empty() => Ok(()),
            None => Err(HandshakeError::Missing),
            Some(certificate) => {
                let allows_client_auth = certificate.for_clients || certificate.is_authority();
                let known = allows_client_auth && certificate.is_signed_by(&self.asks);
                known.then_some(()).ok_or(HandshakeError::Bad)
            }
        }
    }
}

/// Parses the certificates in a CA file. A file without PEM blocks gives an empty list, which
/// trusts nothing.
///
/// # Errors
/// Returns Go's error message if a PEM block is not a certificate.
pub fn parse_ca_certificates(text: &[u8]) -> Result<Vec<Certificate>, String> {
    let read = |block: PemBlock| {
        pem::parse_certificate(&block).ok_or_else(|| MALFORMED_CERTIFICATE.to_owned())
    };
    parse_blocks(text).into_iter().map(read).collect()
}

/// Parses a certificate file and a key file, checks that they match, and returns the certificate.
///
/// # Errors
/// Returns Go's error message if a file is invalid or the key does not match (`crypto/tls`,
/// `X509KeyPair`).
pub fn parse_key_pair(certificate: &[u8], key: &[u8]) -> Result<Certificate, String> {
    let found = parse_blocks(certificate);
    let Some(own) = found.iter().find(|block| block.label == "CERTIFICATE") else {
        return Err(match &block_labels(&found)[..] {
            [] => "tls: failed to find any PEM data in certificate input".to_owned(),
            [one] if one.ends_with("PRIVATE KEY") => {
                "tls: failed to find certificate PEM data in certificate input, but did find a \
                 private key; PEM inputs may have been switched"
                    .to_owned()
            }
            others => format!(
                "tls: failed to find \"CERTIFICATE\" PEM block in certificate input after \
                 skipping PEM blocks of the following types: [{}]",
                others.join(" ")
            ),
        });
    };
    let found = parse_blocks(key);
    let Some(key_block) = found
        .iter()
        .find(|block| block.label.ends_with("PRIVATE KEY"))
    else {
        return Err(match &block_labels(&found)[..] {
            [] => "tls: failed to find any PEM data in key input".to_owned(),
            ["CERTIFICATE"] => {
                "tls: found a certificate rather than a key in the PEM for the private key"
                    .to_owned()
            }
            others => format!(
                "tls: failed to find PEM block with type ending in \"PRIVATE KEY\" in key input \
                 after skipping PEM blocks of the following types: [{}]",
                others.join(" ")
            ),
        });
    };
    let own = pem::parse_certificate(own).ok_or(MALFORMED_CERTIFICATE)?;
    let key = pem::parse_key_name(key_block).ok_or("tls: failed to parse private key")?;
    if own.key == key {
        Ok(own)
    } else {
        Err("tls: private key does not match public key".to_owned())
    }
}

/// Go's error message for a certificate that can't be parsed.
const MALFORMED_CERTIFICATE: &str = "x509: malformed tbs certificate";

fn block_labels(blocks: &[PemBlock]) -> Vec<&str> {
    blocks.iter().map(|block| block.label.as_str()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn kubeadm_file(name: &str) -> Vec<u8> {
        let mut all = files();
        let found = all.find(|(path, _)| path == name);
        found.expect("kubeadm creates the file").1.into_bytes()
    }

    fn kubeadm_client(name: &str, authority: &str) -> Client {
        let shows = parse_key_pair(
            &kubeadm_file(&format!("{name}.crt")),
            &kubeadm_file(&format!("{name}.key")),
        );
        Client {
            trusts: parse_ca_certificates(&kubeadm_file(authority)).expect("the CA file is valid"),
            shows: Some(shows.expect("the key matches the certificate")),
            skips: false,
        }
    }

    #[test]
    fn handshake_requires_trusted_certificates_on_both_sides() {
        let listener = Listener::kubeadm();
        let connect = |client: &Client| listener.handshake(client, "127.0.0.1");
        for name in ["server", "peer", "healthcheck-client", "ca"] {
            let client = kubeadm_client(&format!("etcd/{name}"), "etcd/ca.crt");
            assert_eq!(connect(&client), Ok(()), "{name}");
        }
        assert_eq!(
            connect(&kubeadm_client("apiserver-etcd-client", "etcd/ca.crt")),
            Ok(())
        );
        assert_eq!(
            connect(&kubeadm_client("etcd/server", "ca.crt")),
            Err(HandshakeError::Unknown)
        );
        let untrusted = kubeadm_client("apiserver-kubelet-client", "etcd/ca.crt");
        assert_eq!(connect(&untrusted), Err(HandshakeError::Bad));
        let anonymous = Client {
            shows: None,
            ..untrusted
        };
        assert_eq!(connect(&anonymous), Err(HandshakeError::Missing));
        assert_eq!(connect(&Client::default()), Err(HandshakeError::Unknown));
        let trusted = kubeadm_client("etcd/server", "etcd/ca.crt");
        assert_eq!(
            listener.handshake(&trusted, "192.0.2.1"),
            Err(HandshakeError::Host)
        );
    }

    #[test]
    fn swapped_or_mismatched_pem_files_are_rejected() {
        let (certificate, key) = (
            kubeadm_file("etcd/server.crt"),
            kubeadm_file("etcd/server.key"),
        );
        assert!(parse_key_pair(&certificate, &key).is_ok());
        for (cert_input, key_input, expected) in [
            (&key, &key, "switched"),
            (&certificate, &certificate, "rather than a key"),
            (
                &certificate,
                &kubeadm_file("etcd/peer.key"),
                "does not match",
            ),
            (&b"hello".to_vec(), &key, "any PEM data"),
        ] {
            let complaint = parse_key_pair(cert_input, key_input)
                .expect_err("the files are not a valid key pair");
            assert!(complaint.contains(expected), "{complaint}");
        }
        assert_eq!(parse_ca_certificates(b"hello"), Ok(Vec::new()));
        assert!(parse_ca_certificates(&key).is_err());
    }
}
