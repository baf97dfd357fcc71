//! The certificates that kubeadm makes for a control plane's node (`cmd/kubeadm/app/phases/certs`).

use super::{Certificate, Client, Listener, authorities, pair, pem::written};

/// The node.
pub const NODE: &str = "controlplane";

/// Where others reach it.
pub const NODE_ADDRESS: &str = "203.0.113.10";

/// Where its certificates lie.
pub const PKI: &str = "/etc/kubernetes/pki";

/// File, subject, who signed it, whom it is for.
const TABLE: [(&str, &str, &str, &str); 11] = [
    ("ca", "kubernetes", "kubernetes", ""),
    ("apiserver", "kube-apiserver", "kubernetes", "servers"),
    (
        "apiserver-kubelet-client",
        "kube-apiserver-kubelet-client",
        "kubernetes",
        "clients",
    ),
    ("front-proxy-ca", "front-proxy-ca", "front-proxy-ca", ""),
    (
        "front-proxy-client",
        "front-proxy-client",
        "front-proxy-ca",
        "clients",
    ),
    ("etcd/ca", "etcd-ca", "etcd-ca", ""),
    ("etcd/server", NODE, "etcd-ca", "servers clients"),
    ("etcd/peer", NODE, "etcd-ca", "servers clients"),
    (
        "etcd/healthcheck-client",
        "kube-etcd-healthcheck-client",
        "etcd-ca",
        "clients",
    ),
    (
        "apiserver-etcd-client",
        "kube-apiserver-etcd-client",
        "etcd-ca",
        "clients",
    ),
    // What service accounts' tokens are signed with is a key without a certificate.
    ("sa", "", "", ""),
];

/// All files with their texts, by their path below [`PKI`].
pub fn files() -> impl Iterator<Item = (String, String)> {
    TABLE.iter().flat_map(|(file, subject, issuer, purpose)| {
        let secret = format!("secret of: {file}\n");
        let key = (format!("{file}.key"), written("RSA PRIVATE KEY", &secret));
        let shown = if subject.is_empty() {
            let public = format!("key: {file}\n");
            (format!("{file}.pub"), written("PUBLIC KEY", &public))
        } else {
            let text = format!(
                "etcdscope's stand-in for a certificate\nsubject: {subject}\nissuer: {issuer}\n\
                 key: {file}\nfor: {purpose}\nhosts: {NODE} localhost 127.0.0.1 {NODE_ADDRESS}\n"
            );
            (format!("{file}.crt"), written("CERTIFICATE", &text))
        };
        [shown, key]
    })
}

fn file(name: &str) -> String {
    let mut all = files();
    let found = all.find(|(path, _)| path == name);
    found.map(|(_, text)| text).unwrap_or_default()
}

fn shown(name: &str) -> Certificate {
    let [certificate, key] = ["crt", "key"].map(|end| file(&format!("{name}.{end}")));
    pair(certificate.as_bytes(), key.as_bytes()).unwrap_or_default()
}

fn trusted() -> Vec<Certificate> {
    authorities(file("etcd/ca.crt").as_bytes()).unwrap_or_default()
}

impl Client {
    /// The API server, and whoever else may speak with that member.
    #[must_use]
    pub fn kubeadm() -> Self {
        Self {
            trusts: trusted(),
            shows: Some(shown("apiserver-etcd-client")),
            skips: false,
        }
    }
}

impl Listener {
    /// How the member of such a node listens.
    #[must_use]
    pub fn kubeadm() -> Self {
        Self {
            shows: shown("etcd/server"),
            asks: trusted(),
        }
    }
}
