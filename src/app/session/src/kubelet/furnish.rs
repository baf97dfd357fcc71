//! Creates the files that kubeadm leaves on a control plane node
//! (`cmd/kubeadm/app/phases/{certs,controlplane,etcd}`).

use etcd::tls::{NODE, NODE_ADDRESS, PKI};
use units::{Files, Micros, Release};

/// The directory that the kubelet reads static Pod manifests from.
pub(super) const MANIFEST_DIR: &str = "/etc/kubernetes/manifests";

/// The name and manifest template of each static Pod. A line that starts with an etcd release
/// number applies only to that release.
pub(super) const POD_TEMPLATES: [(&str, &str); 4] = [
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

/// Returns the Kubernetes version that is paired with an etcd release.
pub(crate) const fn kubernetes_version(release: Release) -> &'static str {
    match release {
        Release::V3_5 => "v1.23.17",
        Release::V3_7 => "v1.37.1",
    }
}

/// Renders a template: keeps the lines that apply to `release`, and fills in the node's name,
/// address and Kubernetes version.
pub(super) fn render_template(release: Release, template: &str) -> String {
    let release_prefix = if release == Release::V3_7 {
        "3.7 "
    } else {
        "3.5 "
    };
    let lines = template
        .lines()
        .filter_map(|line| match line.strip_prefix("3.") {
            Some(_) => line.strip_prefix(release_prefix),
            None => Some(line),
        });
    let template: String = lines.flat_map(|line| [line, "\n"]).collect();
    template
        .replace("ADDRESS", NODE_ADDRESS)
        .replace("NODE", NODE)
        .replace("VERSION", kubernetes_version(release))
}

/// Returns the text of a kubeconfig file for `user`.
fn kubeconfig(user: &str) -> String {
    format!(
        "apiVersion: v1\nclusters:\n- cluster:\n    server: https://{NODE_ADDRESS}:6443\n  name: \
         kubernetes\ncontexts:\n- context:\n    cluster: kubernetes\n    user: {user}\n  name: \
         {user}@kubernetes\ncurrent-context: {user}@kubernetes\nkind: Config\nusers:\n- name: \
         {user}\n"
    )
}

/// Writes the node's certificates, manifests, kubeconfigs and host configuration to `files`.
pub(super) fn create_node_files(files: &mut Files, release: Release, unix: Micros) {
    files.set_clock(unix);
    let mut write = |path: &str, text: String, mode: u16| {
        let directory = path.rsplit_once('/').map_or("", |(directory, _)| directory);
        // The file system of a new session always has enough space.
        let result = files
            .create_dir_all(directory.as_bytes())
            .and_then(|()| files.write(path.as_bytes(), text))
            .and_then(|()| files.set_mode(path.as_bytes(), mode));
        debug_assert_eq!(result, Ok(()), "{path}");
    };
    for (path, text) in etcd::tls::files() {
        let secret = path.ends_with(".key");
        write(
            &format!("{PKI}/{path}"),
            text,
            if secret { 0o600 } else { 0o644 },
        );
    }
    for (name, text) in POD_TEMPLATES {
        write(
            &format!("{MANIFEST_DIR}/{name}.yaml"),
            render_template(release, text),
            0o600,
        );
    }
    for (file, user) in [
        ("admin", "kubernetes-admin"),
        ("controller-manager", "system:kube-controller-manager"),
        ("scheduler", "system:kube-scheduler"),
    ] {
        write(
            &format!("/etc/kubernetes/{file}.conf"),
            kubeconfig(user),
            0o600,
        );
    }
    let kubelet = format!(
        "apiVersion: kubelet.config.k8s.io/v1beta1\nclusterDNS:\n- 10.96.0.10\nclusterDomain: \
         cluster.local\nkind: KubeletConfiguration\nstaticPodPath: {MANIFEST_DIR}\n"
    );
    write("/var/lib/kubelet/config.yaml", kubelet, 0o644);
    write("/etc/hostname", format!("{NODE}\n"), 0o644);
    let hosts = format!("127.0.0.1 localhost\n{NODE_ADDRESS} {NODE}\n");
    write("/etc/hosts", hosts, 0o644);
}
