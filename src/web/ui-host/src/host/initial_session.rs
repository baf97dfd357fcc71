//! Creates the session that the URL asks for. For a kubeadm control plane node
//! (`?world=kubeadm=true`), the cluster starts from a snapshot of a small Kubernetes, which is
//! fetched on demand.

use std::cell::RefCell;

use bytes::Bytes;
use wasm_bindgen_futures::spawn_local;

use crate::host::{Host, OpenStatus, Session};
use session::script::{SettingProblem, parse_config, usable_settings};
use ui_base::{
    assets,
    platform::route::{Param, Route},
};

/// The snapshot file that a kubeadm cluster starts from. The Kubernetes lessons use the same one.
const KUBERNETES_SNAPSHOT_FILE: &str = "shop.db";

thread_local! {
    /// The contents of the Kubernetes snapshot. Empty until it has been fetched.
    static KUBERNETES_SNAPSHOT: RefCell<Bytes> = RefCell::default();
}

/// Creates a session with the cluster settings from the URL.
pub fn new_session() -> Session {
    let config = config_from_url();
    let snapshot = KUBERNETES_SNAPSHOT.with_borrow(Bytes::clone);
    let from_snapshot = (config.kubeadm && !snapshot.is_empty())
        .then(|| Session::from_snapshot(config.clone(), KUBERNETES_SNAPSHOT_FILE, snapshot).ok());
    from_snapshot
        .flatten()
        .unwrap_or_else(|| Session::with_ready_cluster(config))
}

/// Returns the cluster settings for the introductory tour, which are the defaults used when the URL
/// has no parameters.
pub fn tour_config() -> sim::Config {
    parse_config("").unwrap_or_else(|_| sim::Config::tutorial())
}

/// If the URL asks for a kubeadm node, fetches the Kubernetes snapshot and restarts the session
/// from it. A user who has already typed something keeps the empty cluster.
pub fn load_kubernetes_snapshot(host: &Host) {
    if !config_from_url().kubeadm {
        return;
    }
    let host = host.clone();
    spawn_local(async move {
        let Some(file) = assets::fetch_lesson_database(KUBERNETES_SNAPSHOT_FILE).await else {
            return;
        };
        let file = Bytes::from(file);
        KUBERNETES_SNAPSHOT.set(file.clone());
        host.cache_file(file);
        let is_kubeadm = host.read(|session| session.world().config().kubeadm);
        if is_kubeadm && host.input_count() == 0 && !host.is_foreign_session() {
            host.replace_session(new_session());
        }
    });
}

/// Returns the cluster settings from the URL, which uses script syntax: `?members=5` or
/// `?world=members=5+snapshot-count=10`. Settings that cannot be used are left out. The etcd release is
/// the current one unless the URL names another.
pub fn config_from_url() -> sim::Config {
    parse_config(&settings_from_url().0).unwrap_or_else(|_| sim::Config::tutorial())
}

fn settings_from_url() -> (String, Vec<SettingProblem>) {
    let members = Route::current()
        .get(Param::Members)
        .map(|count| format!("members={count}"));
    let settings = [members, Route::current().get(Param::World)];
    let settings: Vec<String> = settings.into_iter().flatten().collect();
    usable_settings(&settings.join(" "))
}

/// Shows a notice if a cluster setting in the URL does not take effect as written.
pub fn report_unusable_settings(host: &Host) {
    let (_, problems) = settings_from_url();
    if !problems.is_empty() && host.open_status() == OpenStatus::Idle {
        host.set_open_status(OpenStatus::UnusableSettings(problems));
    }
}
