//! How to get a file to open: as the makers of each distribution of Kubernetes describe it.

/// How a snapshot is saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Way {
    /// Empty for any other etcd.
    pub place: &'static str,
    pub line: &'static str,
    /// Where the file then lies, on the machine of that member; empty for the folder one is in.
    pub folder: &'static str,
}

pub const WAYS: [Way; 6] = [
    Way {
        place: "kubeadm",
        line: "kubectl -n kube-system exec etcd-$NODE -- \
               etcdctl --endpoints=https://127.0.0.1:2379 \
               --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt \
               --key=/etc/kubernetes/pki/etcd/server.key snapshot save /var/lib/etcd/snapshot.db",
        folder: "/var/lib/etcd",
    },
    Way {
        place: "k3s",
        line: "k3s etcd-snapshot save",
        folder: "/var/lib/rancher/k3s/server/db/snapshots",
    },
    Way {
        place: "RKE2",
        line: "rke2 etcd-snapshot save",
        folder: "/var/lib/rancher/rke2/server/db/snapshots",
    },
    Way {
        place: "OpenShift",
        line: "oc debug --as-root node/$NODE -- chroot /host /usr/local/bin/cluster-backup.sh \
               /home/core/assets/backup",
        folder: "/home/core/assets/backup",
    },
    Way {
        place: "Talos",
        line: "talosctl -n $NODE etcd snapshot snapshot.db",
        folder: "",
    },
    Way {
        place: "",
        line: "etcdctl snapshot save snapshot.db",
        folder: "",
    },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_has_the_same_lines() {
        let manual = include_str!("../../../../docs/database.md");
        for Way { line, folder, .. } in WAYS {
            assert!(manual.contains(&format!("`{line}`")), "{line}");
            assert!(manual.contains(folder), "{folder}");
        }
    }
}
