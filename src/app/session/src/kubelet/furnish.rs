//! The files of a control plane's node as kubeadm leaves them
//! (`cmd/kubeadm/app/phases/{certs,controlplane,etcd}`).

use etcd::tls::{NODE, NODE_ADDRESS, PKI};
use units::{Files, Micros, Release};

/// Where the kubelet looks for static Pods.
pub(super) const MANIFESTS: &str = "/etc/kubernetes/manifests";

/// Each Pod's manifest; a line that begins with a release is that one's alone.
pub(super) const PODS: [(&str, &str); 4] = [
    ("etcd", include_str!("manifests/etcd.yaml")),
    (
        "kube-apiserver",
        include_str!("manifests/kube-apiserver.yaml"),
    ),
    (
        "kube-controller-manager",
        include_str!("manifests/kube-controller-manager.yaml"),
    ),
    (
        "kube-scheduler",
        include_str!("manifests/kube-scheduler.yaml"),
    ),
];

/// Which Kubernetes comes with an etcd.
pub(crate) const fn kubernetes(release: Release) -> &'static str {
    match release {
        Release::V3_5 | Release::Unnamed => "v1.23.17",
        Release::V3_7 => "v1.37.1",
    }
}

/// A text for one release, with the names of this node.
pub(super) fn of(release: Release, text: &str) -> String {
    let own = if release == Release::V3_7 {
        "3.7 "
    } else {
        "3.5 "
    };
    let lines = text
        .lines()
        .filter_map(|line| match line.strip_prefix("3.") {
            Some(_) => line.strip_prefix(own),
            None => Some(line),
        });
    let text: String = lines.flat_map(|line| [line, "\n"]).collect();
    text.replace("ADDRESS", NODE_ADDRESS)
        .replace("NODE", NODE)
        .replace("VERSION", kubernetes(release))
}

/// A file with the access that a context of kubectl's names.
fn access(user: &str) -> String {
    format!(
        "apiVersion: v1\nclusters:\n- cluster:\n    server: https://{NODE_ADDRESS}:6443\n  name: \
         kubernetes\ncontexts:\n- context:\n    cluster: kubernetes\n    user: {user}\n  name: \
         {user}@kubernetes\ncurrent-context: {user}@kubernetes\nkind: Config\nusers:\n- name: \
         {user}\n"
    )
}

/// Writes all of them.
pub(super) fn furnish(files: &mut Files, release: Release, unix: Micros) {
    files.set_clock(unix);
    let mut write = |path: &str, text: String, rights: u16| {
        let folder = path.rsplit_once('/').map_or("", |(folder, _)| folder);
        // A new visit has room for them.
        let made = files
            .make_folders(folder.as_bytes())
            .and_then(|()| files.write(path.as_bytes(), text))
            .and_then(|()| files.set_rights(path.as_bytes(), rights));
        debug_assert_eq!(made, Ok(()), "{path}");
    };
    for (path, text) in etcd::tls::files() {
        let secret = path.ends_with(".key");
        write(
            &format!("{PKI}/{path}"),
            text,
            if secret { 0o600 } else { 0o644 },
        );
    }
    for (name, text) in PODS {
        write(
            &format!("{MANIFESTS}/{name}.yaml"),
            of(release, text),
            0o600,
        );
    }
    for (file, user) in [
        ("admin", "kubernetes-admin"),
        ("controller-manager", "system:kube-controller-manager"),
        ("scheduler", "system:kube-scheduler"),
    ] {
        write(&format!("/etc/kubernetes/{file}.conf"), access(user), 0o600);
    }
    let kubelet = format!(
        "apiVersion: kubelet.config.k8s.io/v1beta1\nclusterDNS:\n- 10.96.0.10\nclusterDomain: \
         cluster.local\nkind: KubeletConfiguration\nstaticPodPath: {MANIFESTS}\n"
    );
    write("/var/lib/kubelet/config.yaml", kubelet, 0o644);
    write("/etc/hostname", format!("{NODE}\n"), 0o644);
    let hosts = format!("127.0.0.1 localhost\n{NODE_ADDRESS} {NODE}\n");
    write("/etc/hosts", hosts, 0o644);
}
