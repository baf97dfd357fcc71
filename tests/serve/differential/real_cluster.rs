//! Starts a cluster of real etcd processes on free ports.

use std::{
    env, fs,
    net::TcpListener,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
};

/// Three etcd processes, which are killed on drop.
pub(crate) struct RealCluster {
    pub(crate) processes: Vec<Child>,
    /// The client ports.
    pub(crate) ports: Vec<u16>,
    directory: PathBuf,
}

impl RealCluster {
    pub(crate) fn start(etcd: &Path, flags: &[&str]) -> Self {
        let listeners = [(); 6].map(|()| TcpListener::bind("127.0.0.1:0").expect("a port is free"));
        let ports =
            listeners.map(|listener| listener.local_addr().expect("the socket is bound").port());
        let url = |index: usize| format!("http://127.0.0.1:{}", ports[index]);
        let peers = [0, 1, 2].map(|member| format!("infra{member}={}", url(member + 3)));
        let directory = env::temp_dir().join(format!("etcdscope-etcd-{}", ports[0]));
        let spawn = |member: usize| {
            Command::new(etcd)
                .args(["--name", &format!("infra{member}"), "--data-dir"])
                .arg(directory.join(member.to_string()))
                .args(["--listen-client-urls", &url(member)])
                .args(["--advertise-client-urls", &url(member)])
                .args(["--listen-peer-urls", &url(member + 3)])
                .args(["--initial-advertise-peer-urls", &url(member + 3)])
                .args(["--initial-cluster", &peers.join(",")])
                .args(flags)
                .stderr(Stdio::null())
                .spawn()
                .expect("the etcd binary starts")
        };
        Self {
            processes: (0..3).map(spawn).collect(),
            ports: ports[..3].to_vec(),
            directory,
        }
    }
}

impl Drop for RealCluster {
    fn drop(&mut self) {
        for process in &mut self.processes {
            // The scenario may have ended the process already.
            let _killed = process.kill().and_then(|()| process.wait());
        }
        let _removed = fs::remove_dir_all(&self.directory);
    }
}
