//! Connects etcd's container to the simulated member: starts the member from the container's flags
//! and the node's files, and exports its data directory back to those files.

use bytes::Bytes;

use super::{
    Container, ContainerRun, Kubelet, Pod,
    flags::{apply_size_flags, flag_value},
    furnish,
    manifest::ContainerSpec,
};
use crate::{scene::Scene, view::FaultEvent};
use etcd::{
    AutoCompaction,
    backend::{Boot, DataDir, LOG_NAME, Restore, bootstrap_empty_cluster, export_data_dir},
    tls::{Certificate, Listener, parse_ca_certificates, parse_key_pair},
};
use sim::{Fault, Limits, Power, ProcessFault};
use units::{Entry, Files, Release};

/// The index of the node's etcd member, which is the only one in the cluster.
const MEMBER_INDEX: usize = 0;

/// The line that etcd logs when it is ready to serve.
const READY_LOG_LINE: &str = "{\"level\":\"info\",\"msg\":\"ready to serve client requests\"}\n";

/// The location and contents of the member's data directory when it was last exported to the node's
/// files.
#[derive(Clone, Debug)]
pub(super) struct DataDirExport {
    directory: String,
    database: Bytes,
    wal: Bytes,
    /// The member's change counter at the time of the export.
    member_version: u64,
}

impl DataDirExport {
    pub(super) fn directory(&self) -> &str {
        &self.directory
    }

    /// Returns whether the directory still has the exported files.
    pub(super) fn is_intact(&self, files: &Files) -> bool {
        matches!(
            read_data_dir(files, &self.directory),
            Ok(Some((database, wal))) if database == self.database && wal == self.wal
        )
    }
}

/// The contents of a data directory's database file and WAL file, in that order.
type DataDirFiles = (Bytes, Bytes);

/// Reads a file regardless of its permissions, because containers run as root.
fn read_file(files: &Files, path: &str) -> Option<Bytes> {
    match files.entry(path.as_bytes()) {
        Ok(Entry::File(bytes)) => Some(bytes),
        Ok(Entry::Folder) | Err(_) => None,
    }
}

/// Reads the database and WAL from a data directory. Returns `Ok(None)` if both are missing, and
/// etcd's error if only one is.
fn read_data_dir(files: &Files, directory: &str) -> Result<Option<DataDirFiles>, String> {
    let logs = files.list_recursive(format!("{directory}/member/wal").as_bytes());
    let log = logs.iter().find(|name| name.ends_with(b".wal"));
    let log = log.and_then(|name| {
        let name = String::from_utf8_lossy(name);
        read_file(files, &format!("{directory}/member/wal/{name}"))
    });
    let database = read_file(files, &format!("{directory}/member/snap/db"));
    match (database, log) {
        (None, None) => Ok(None),
        (Some(database), Some(log)) => Ok(Some((database, log))),
        (None, Some(_)) => Err("failed to recover v3 backend from snapshot".to_owned()),
        (Some(_), None) => {
            Err("failed to open database: the write-ahead log is missing".to_owned())
        }
    }
}

/// Formats the JSON log line that etcd prints for a fatal error.
fn fatal_log_line(message: &str, error: &str) -> String {
    format!("{{\"level\":\"fatal\",\"msg\":\"{message}\",\"error\":\"{error}\"}}\n")
}

/// Returns whether etcd has a flag called `name` in this release.
pub(crate) fn is_known_etcd_flag(release: Release, name: &str) -> bool {
    let text = include_str!("manifests/etcd-flags.txt");
    let mut lines = furnish::render_template(release, text);
    lines.push('\n');
    lines.lines().any(|known| known == name)
}

impl Scene {
    /// Starts the etcd member for a newly started container. If that fails, the container exits
    /// immediately.
    pub(super) fn start_member(
        &mut self,
        kubelet: &mut Kubelet,
        spec: &ContainerSpec,
        container: &mut Container,
    ) {
        // At the start of the simulation, the member is already running.
        let is_initial_start = self.world.event_count() == 0;
        let started = if is_initial_start {
            Ok(())
        } else {
            self.launch_member(kubelet, spec)
        };
        let now = self.world.now();
        match started {
            Ok(()) => {
                let epoch = self.world.node(MEMBER_INDEX).map(sim::Node::epoch);
                if let Some(run) = container.runs.last_mut() {
                    run.epoch = epoch;
                    run.log = READY_LOG_LINE.to_owned();
                }
                let directory = spec.to_host_path(data_dir_from_flags(&spec.flags()));
                kubelet.data_dir_export = None;
                if let Some(directory) = directory {
                    self.export_data_dir(kubelet, directory);
                }
            }
            Err(output) => container.record_exit(now, 1, &output),
        }
    }

    fn launch_member(&mut self, kubelet: &mut Kubelet, spec: &ContainerSpec) -> Result<(), String> {
        let flags = spec.flags();
        let release = self.release();
        if let Some((name, _)) = flags
            .iter()
            .find(|(name, _)| !is_known_etcd_flag(release, name))
        {
            return Err(format!("flag provided but not defined: -{name}\n"));
        }
        let limits = apply_size_flags(&flags, Limits::from_flags(&self.world.config().flags))?;
        self.world.set_limits(MEMBER_INDEX, limits);
        let values = AutoCompaction::FLAGS.map(|name| flag_value(&flags, name));
        let compaction = AutoCompaction::from_flags(values)
            .map_err(|error| fatal_log_line("discovery failed", &error.replace('"', "\\\"")))?;
        self.world.set_auto_compaction(MEMBER_INDEX, compaction);
        for (path, kind) in spec.host_path_volumes() {
            self.prepare_host_path(path, kind);
        }
        let listener = self.build_tls_listener(spec, &flags)?;
        let directory = spec.to_host_path(data_dir_from_flags(&flags));
        let found = directory.map_or(Ok(None), |directory| read_data_dir(&self.files, &directory));
        let found = found.map_err(|error| fatal_log_line("discovery failed", &error))?;
        let matches_export = |export: &super::DataDirExport| {
            let existing = found.as_ref();
            existing
                .is_some_and(|(database, log)| *database == export.database && *log == export.wal)
        };
        if kubelet.data_dir_export.as_ref().is_some_and(matches_export) {
            let fault = Fault::Process(MEMBER_INDEX, ProcessFault::Restart);
            self.apply_faults(&[fault])
                .map_err(|error| format!("{error}\n"))?;
            self.world.set_tls_listener(MEMBER_INDEX, listener);
            return Ok(());
        }
        let is_empty = found.is_none();
        let mut boot = self.build_member_boot_state(found, &flags)?;
        kubelet.started_empty |= is_empty;
        flag_value(&flags, "name")
            .unwrap_or("default")
            .clone_into(&mut boot.member.name);
        let name = boot.member.name.clone();
        let booted = self.world.restart_cluster_from_data_dirs(vec![boot]);
        booted.map_err(|error| fatal_log_line("discovery failed", &error.to_string()))?;
        self.world.set_tls_listener(MEMBER_INDEX, listener);
        self.announce_fault_event(FaultEvent::Booted(vec![name]));
        Ok(())
    }

    /// Returns the state that the member boots from: the existing data if there is any, or else a
    /// new single-member cluster.
    fn build_member_boot_state(
        &self,
        found: Option<DataDirFiles>,
        flags: &[(&str, &str)],
    ) -> Result<Boot, String> {
        let min_ttl = self.world.config().flags.minimum_ttl();
        if let Some((database, log)) = found {
            let boot = Boot::read(database, &log, min_ttl);
            return boot
                .map_err(|error| fatal_log_line("failed to open database", &error.to_string()));
        }
        let name = flag_value(flags, "name").unwrap_or("default");
        let cluster =
            flag_value(flags, "initial-cluster").unwrap_or("default=http://localhost:2380");
        let members = cluster.split(',').filter_map(|entry| entry.split_once('='));
        let matching = members.filter(|(known, _)| *known == name);
        let urls: Vec<String> = matching.map(|(_, url)| url.to_owned()).collect();
        if urls.is_empty() {
            let error = format!(
                "couldn't find local name \\\"{name}\\\" in the initial cluster configuration"
            );
            return Err(fatal_log_line("discovery failed", &error));
        }
        let token = flag_value(flags, "initial-cluster-token").unwrap_or("etcd-cluster");
        let plan = Restore {
            name: name.to_owned(),
            members: vec![(name.to_owned(), urls)],
            token: token.to_owned(),
            bump: 0,
        };
        let boots = bootstrap_empty_cluster(&plan, min_ttl).map_err(|error| error.to_string())?;
        let mut boots = boots.into_iter();
        boots
            .next()
            .ok_or_else(|| fatal_log_line("discovery failed", "no member"))
    }

    /// Creates a missing directory or file for a `hostPath` volume, if the volume's type requires
    /// that (for example `DirectoryOrCreate`).
    fn prepare_host_path(&mut self, path: &str, kind: &str) {
        let missing = !self.files.exists(path.as_bytes());
        // If the file system is full, etcd later reports the missing path itself.
        let _made = match kind {
            "DirectoryOrCreate" | "" if missing => self.files.create_dir_all(path.as_bytes()),
            "FileOrCreate" if missing => self.files.write(path.as_bytes(), Bytes::new()),
            _ => Ok(()),
        };
    }

    /// Builds the member's client TLS configuration from the files that its flags name. Returns
    /// `Ok(None)` if it serves plain HTTP.
    fn build_tls_listener(
        &self,
        spec: &ContainerSpec,
        flags: &[(&str, &str)],
    ) -> Result<Option<std::sync::Arc<Listener>>, String> {
        let failed = |error: &str| fatal_log_line("listener failed", error);
        let read = |path: &str| {
            let found = spec.to_host_path(path);
            let found = found.and_then(|path| read_file(&self.files, &path));
            found.ok_or_else(|| failed(&format!("open {path}: no such file or directory")))
        };
        for (_, path) in flags.iter().filter(|(name, _)| name.ends_with("-file")) {
            read(path)?;
        }
        let client_urls =
            flag_value(flags, "listen-client-urls").unwrap_or("http://localhost:2379");
        if !client_urls.contains("https://") {
            return Ok(None);
        }
        let named = ["cert-file", "key-file"].map(|name| flag_value(flags, name));
        let [Some(certificate), Some(key)] = named else {
            return Err(failed("KeyFile and CertFile are not presented"));
        };
        let server_certificate =
            parse_key_pair(&read(certificate)?, &read(key)?).map_err(|error| failed(&error))?;
        // Either flag alone makes etcd require a client certificate (`TLSInfo.ServerConfig`).
        let requires_client_cert = flag_value(flags, "client-cert-auth") == Some("true");
        let client_cas = match flag_value(flags, "trusted-ca-file") {
            Some(path) => parse_ca_certificates(&read(path)?).map_err(|error| failed(&error))?,
            // This stands for the system's roots, which signed none of the node's certificates.
            None if requires_client_cert => vec![Certificate::default()],
            None => Vec::new(),
        };
        Ok(Some(std::sync::Arc::new(Listener {
            shows: server_certificate,
            asks: client_cas,
        })))
    }

    /// Checks whether the etcd member has exited, or was restarted by something other than the
    /// kubelet. If so, records the exit on `container`, and adds a new run if the member is up
    /// again.
    pub(super) fn sync_member_container(
        &mut self,
        kubelet: &mut Kubelet,
        container: &mut Container,
    ) {
        let Some((power, epoch, exit)) = self
            .world
            .node(MEMBER_INDEX)
            .map(|node| (node.power(), node.epoch(), node.exit()))
        else {
            return;
        };
        let now = self.world.now();
        let run = container.current_run();
        let is_same = run.is_some_and(|run| run.epoch == Some(epoch));
        if power != Power::Down && is_same {
            return;
        }
        self.refresh_data_dir(kubelet);
        let code = match exit {
            Some(sim::Exit::Stopped) => 0,
            Some(exit) if exit.is_self_initiated() => 1,
            _ => 137,
        };
        let output = exit.map_or_else(String::new, |exit| format!("{exit}\n"));
        container.record_exit(now, code, &output);
        if power != Power::Down {
            let attempt = container.runs.last().map_or(0, |run| run.attempt + 1);
            kubelet.containers_created += 1;
            container.runs.push(ContainerRun {
                epoch: Some(epoch),
                ..ContainerRun::new(kubelet.containers_created, attempt, now)
            });
        }
    }

    /// Gracefully stops the etcd member of a Pod that is being removed. Returns whether the member
    /// is still shutting down.
    pub(super) fn poll_member_shutdown(&mut self, kubelet: &mut Kubelet, pod: &Pod) -> bool {
        let programs = pod.manifest.containers.iter().zip(&pod.containers);
        let mut members = programs.filter(|(spec, container)| {
            spec.executable_name() == "etcd" && container.current_run().is_some()
        });
        if members.next().is_none() {
            return false;
        }
        let power = self.world.node(MEMBER_INDEX).map(sim::Node::power);
        if power.is_some_and(|power| power != Power::Down) {
            if !self.world.is_stopping(MEMBER_INDEX) {
                let stop = Fault::Process(MEMBER_INDEX, ProcessFault::Stop);
                // Ignore the error. The member's state is checked below.
                let _asked = self.apply_faults(&[stop]);
            }
            let power = self.world.node(MEMBER_INDEX).map(sim::Node::power);
            if power != Some(Power::Down) {
                return true;
            }
        }
        self.refresh_data_dir(kubelet);
        false
    }

    /// Rewrites the data directory's files if the member has changed since they were last written.
    /// Does nothing if the database file has since been replaced or removed.
    pub(super) fn refresh_data_dir(&mut self, kubelet: &mut Kubelet) {
        let Some(export) = &kubelet.data_dir_export else {
            return;
        };
        let touched = self.world.node(MEMBER_INDEX).map(sim::Node::change_stamp);
        if touched == Some(export.member_version) {
            return;
        }
        let path = format!("{}/member/snap/db", export.directory);
        if read_file(&self.files, &path).is_some_and(|database| database == export.database) {
            let directory = export.directory.clone();
            self.export_data_dir(kubelet, directory);
        }
    }

    fn export_data_dir(&mut self, kubelet: &mut Kubelet, directory: String) {
        let Some(node) = self.world.node(MEMBER_INDEX) else {
            return;
        };
        let DataDir {
            database,
            log,
            snapshot: (name, snapshot),
        } = export_data_dir(node.identity(), node.state(), node.disk().hard_state());
        let touched = node.change_stamp();
        let export = DataDirExport {
            database: database.into(),
            wal: log.into(),
            member_version: touched,
            directory,
        };
        let member_path = |path: &str| format!("{}/member/{path}", export.directory).into_bytes();
        let files = &mut self.files;
        // If the file system is full, the export is incomplete. The member is unaffected, because
        // it has its own simulated disk.
        let _gone = files.remove_all(&member_path("snap"));
        let result = files.create_dir_all(&member_path("snap")).and_then(|()| {
            files.create_dir_all(&member_path("wal"))?;
            files.write(&member_path("snap/db"), export.database.clone())?;
            files.write(&member_path(&format!("snap/{name}")), snapshot)?;
            files.write(&member_path(&format!("wal/{LOG_NAME}")), export.wal.clone())
        });
        for (path, mode) in [
            ("", 0o700),
            ("snap", 0o700),
            ("wal", 0o700),
            ("snap/db", 0o600),
        ] {
            let _set = files.set_mode(&member_path(path), mode);
        }
        let _set = files.set_mode(export.directory.as_bytes(), 0o700);
        kubelet.data_dir_export = result.is_ok().then_some(export);
    }
}

pub(super) fn data_dir_from_flags<'a>(flags: &[(&str, &'a str)]) -> &'a str {
    flag_value(flags, "data-dir").unwrap_or("default.etcd")
}
