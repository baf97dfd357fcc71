//! TLS as curl tells of it, with OpenSSL 3.0: files that it can't use, and who turns whom away. It
//! must not know a member: on a control plane's node one listens as kubeadm leaves it.

use std::sync::Arc;

use super::{options::Options, url::Fault, url::Url};
use ctl::context::JobContext;
use etcd::tls::{self, Client, Listener, Refusal};
use units::Release;

/// Where the member of such a node speaks TLS.
const PORT: u16 = 2379;

/// What curl says below a certificate that it doesn't trust.
const MORE: &str = "More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.";

/// Makes ready for an address, if its server would speak with this client.
pub(super) fn greet(options: &Options, context: &mut JobContext, url: &Url) -> Result<(), Fault> {
    let fault = |code, text: &str| Err((code, text.to_owned()));
    context.tls = None;
    if !context.files.is_folder(tls::PKI.as_bytes()) {
        return match url.secure {
            true => fault(35, "error:0A00010B:SSL routines::wrong version number"),
            false => Ok(()),
        };
    }
    if !url.secure {
        return match url.port {
            PORT => fault(52, "Empty reply from server"),
            _ => Ok(()),
        };
    }
    let client = client(options, context)?;
    let newer = context.release == Release::V3_7;
    match Listener::kubeadm().greet(&client, &url.host) {
        Ok(()) => {
            context.tls = Some(Arc::new(client));
            Ok(())
        }
        Err(Refusal::Unknown) => {
            let text = "SSL certificate problem: unable to get local issuer certificate";
            Err((60, format!("{text}\n{MORE}")))
        }
        Err(Refusal::Host) => {
            let host = &url.host;
            let text = "SSL: no alternative certificate subject name matches target host name";
            Err((60, format!("{text} '{host}'\n{MORE}")))
        }
        // TLS 1.3 asks for it when curl believes that all is done.
        Err(Refusal::Missing) if newer => fault(
            56,
            "OpenSSL SSL_read: OpenSSL/3.0.19: error:0A00045C:SSL routines::tlsv13 alert \
             certificate required, errno 0",
        ),
        Err(Refusal::Missing) => fault(
            35,
            "OpenSSL/3.0.19: error:0A000410:SSL routines::sslv3 alert handshake failure",
        ),
        Err(Refusal::Bad) if newer => fault(
            56,
            "OpenSSL SSL_read: OpenSSL/3.0.19: error:0A000418:SSL routines::tlsv1 alert unknown \
             ca, errno 0",
        ),
        Err(Refusal::Bad) => fault(
            35,
            "OpenSSL/3.0.19: error:0A000418:SSL routines::tlsv1 alert unknown ca",
        ),
    }
}

/// What the options make of it.
fn client(options: &Options, context: &JobContext) -> Result<Client, Fault> {
    let read = |path: &[u8]| context.files.read(path).ok();
    let shown = |path: &[u8]| String::from_utf8_lossy(path).into_owned();
    let [authority, certificate, key] = &options.files;
    let shows = match &certificate[..] {
        b"" => None,
        path => {
            let text = read(path).ok_or_else(|| {
                let text = format!(
                    "could not load PEM client certificate from {}, OpenSSL error \
                     error:80000002:system library::No such file or directory, (no key found, \
                     wrong pass phrase, or wrong file format?)",
                    shown(path)
                );
                (58, text)
            })?;
            let key = if key.is_empty() { path } else { key };
            let pair = tls::pair(&text, &read(key).unwrap_or_default());
            Some(pair.map_err(|_| {
                let text = format!("unable to set private key file: '{}' type PEM", shown(key));
                (58, text)
            })?)
        }
    };
    let trusts = match &authority[..] {
        b"" => Vec::new(),
        path => {
            let known = read(path).and_then(|text| tls::authorities(&text).ok());
            let known = known.filter(|known| !known.is_empty());
            let text = || format!("error setting certificate file: {}", shown(path));
            known.ok_or_else(|| (77, text()))?
        }
    };
    Ok(Client {
        trusts,
        shows,
        skips: options.insecure,
    })
}
