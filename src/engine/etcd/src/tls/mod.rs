//! Who may speak with a member over TLS (`client/pkg/transport`, `crypto/tls`). It must not know
//! files, nor how a member is reached.
//!
//! Nothing is encrypted and no key signs anything: a certificate says in plain text what it is, and
//! both ends look at that as they would at a real one.

mod kubeadm;
mod pem;

pub use kubeadm::{NODE, NODE_ADDRESS, PKI, files};

use pem::{Block, blocks};

/// What a certificate says of itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Certificate {
    pub subject: String,
    /// Whose key signed it; its own where it is an authority.
    issuer: String,
    /// The name of its key.
    key: String,
    for_servers: bool,
    for_clients: bool,
    /// The hosts that it stands for.
    hosts: Vec<String>,
}

/// How a client speaks TLS.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Client {
    /// Its own authorities; without any it trusts the machine's, who know nobody here.
    pub trusts: Vec<Certificate>,
    /// What it shows of itself.
    pub shows: Option<Certificate>,
    /// It takes any server for the right one.
    pub skips: bool,
}

/// How a member listens for TLS.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Listener {
    pub shows: Certificate,
    /// Who has to have signed what a client shows; without any nothing has to be shown.
    pub asks: Vec<Certificate>,
}

/// Why two don't come together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refusal {
    /// The client doesn't know who signed the server's certificate, or it is for clients alone.
    Unknown,
    /// The server's certificate is for other hosts.
    Host,
    /// The server wants a certificate, and the client shows none.
    Missing,
    /// The server doesn't know who signed the client's, or it is for servers alone.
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
    /// Whether a client and this member come together at that host.
    ///
    /// # Errors
    /// Who turns the other away, and why.
    pub fn greet(&self, client: &Client, host: &str) -> Result<(), Refusal> {
        if !client.skips {
            if !self.shows.for_servers || !self.shows.is_signed_by(&client.trusts) {
                return Err(Refusal::Unknown);
            }
            if !self.shows.hosts.iter().any(|known| known == host) {
                return Err(Refusal::Host);
            }
        }
        match &client.shows {
            _ if self.asks.is_empty() => Ok(()),
            None => Err(Refusal::Missing),
            Some(shown) => {
                let fits = shown.for_clients || shown.is_authority();
                let known = fits && shown.is_signed_by(&self.asks);
                known.then_some(()).ok_or(Refusal::Bad)
            }
        }
    }
}

/// The certificates in the text of a file of authorities; one without any trusts nobody.
///
/// # Errors
/// Go's words for what is no certificate.
pub fn authorities(text: &[u8]) -> Result<Vec<Certificate>, String> {
    let read = |block: Block| pem::certificate(&block).ok_or_else(|| MALFORMED.to_owned());
    blocks(text).into_iter().map(read).collect()
}

/// The certificate of a pair of files, its key being the one that belongs to it.
///
/// # Errors
/// Go's words for what is wrong with them (`crypto/tls`, `X509KeyPair`).
pub fn pair(certificate: &[u8], key: &[u8]) -> Result<Certificate, String> {
    let found = blocks(certificate);
    let Some(own) = found.iter().find(|block| block.label == "CERTIFICATE") else {
        return Err(match &labels(&found)[..] {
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
    let found = blocks(key);
    let Some(secret) = found
        .iter()
        .find(|block| block.label.ends_with("PRIVATE KEY"))
    else {
        return Err(match &labels(&found)[..] {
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
    let own = pem::certificate(own).ok_or(MALFORMED)?;
    let key = pem::key(secret).ok_or("tls: failed to parse private key")?;
    if own.key == key {
        Ok(own)
    } else {
        Err("tls: private key does not match public key".to_owned())
    }
}

/// Go's word for a certificate that is none.
const MALFORMED: &str = "x509: malformed tbs certificate";

fn labels(blocks: &[Block]) -> Vec<&str> {
    blocks.iter().map(|block| block.label.as_str()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(name: &str) -> Vec<u8> {
        let mut all = files();
        let found = all.find(|(path, _)| path == name);
        found.expect("kubeadm makes it").1.into_bytes()
    }

    fn client(name: &str, authority: &str) -> Client {
        let shows = pair(&file(&format!("{name}.crt")), &file(&format!("{name}.key")));
        Client {
            trusts: authorities(&file(authority)).expect("a certificate"),
            shows: Some(shows.expect("they belong together")),
            skips: false,
        }
    }

    #[test]
    fn only_who_is_known_is_let_in() {
        let listener = Listener::kubeadm();
        let greet = |client: &Client| listener.greet(client, "127.0.0.1");
        for name in ["server", "peer", "healthcheck-client", "ca"] {
            let client = client(&format!("etcd/{name}"), "etcd/ca.crt");
            assert_eq!(greet(&client), Ok(()), "{name}");
        }
        assert_eq!(
            greet(&client("apiserver-etcd-client", "etcd/ca.crt")),
            Ok(())
        );
        assert_eq!(
            greet(&client("etcd/server", "ca.crt")),
            Err(Refusal::Unknown)
        );
        let stranger = client("apiserver-kubelet-client", "etcd/ca.crt");
        assert_eq!(greet(&stranger), Err(Refusal::Bad));
        let nobody = Client {
            shows: None,
            ..stranger
        };
        assert_eq!(greet(&nobody), Err(Refusal::Missing));
        assert_eq!(greet(&Client::default()), Err(Refusal::Unknown));
        let known = client("etcd/server", "etcd/ca.crt");
        assert_eq!(listener.greet(&known, "192.0.2.1"), Err(Refusal::Host));
    }

    #[test]
    fn files_are_told_from_each_other() {
        let (certificate, key) = (file("etcd/server.crt"), file("etcd/server.key"));
        assert!(pair(&certificate, &key).is_ok());
        for (one, other, word) in [
            (&key, &key, "switched"),
            (&certificate, &certificate, "rather than a key"),
            (&certificate, &file("etcd/peer.key"), "does not match"),
            (&b"hello".to_vec(), &key, "any PEM data"),
        ] {
            let complaint = pair(one, other).expect_err("they don't belong together");
            assert!(complaint.contains(word), "{complaint}");
        }
        assert_eq!(authorities(b"hello"), Ok(Vec::new()));
        assert!(authorities(&key).is_err());
    }
}
