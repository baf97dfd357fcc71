//! Tests for the kubelet's handling of edited manifests, and for the hints and errors that common
//! mistakes produce.

use super::*;

const MANIFEST: &str = "/etc/kubernetes/manifests/etcd.yaml";

/// Runs a command that edits manifests, and waits until the kubelet has applied the change.
fn edit_manifests(session: &mut Session, line: &str) {
    stdout_of(session, line);
    advance(session, Micros::from_secs(20));
}

fn add_flag_to_etcd_manifest(session: &mut Session, flag: &str) {
    edit_manifests(
        session,
        &format!(r"sed -i 's/^    - etcd$/&\n    - {flag}/' {MANIFEST}"),
    );
}

/// Runs a command in the first shell and returns its hint's explanation followed by the suggested
/// command. Returns an empty string if there is no hint.
fn hint_for_command(session: &mut Session, line: &str) -> String {
    submit(session, SHELL, line);
    advance(session, Micros::from_secs(8));
    let lines = session.shell_lines_from(SHELL, 0);
    let typed = lines.iter().rfind(|row| row.kind == LineKind::Command);
    let hint = session.hint(SHELL, typed.expect("the transcript has the command").id);
    hint.map(|hint| format!("{} {}", hint.why, hint.line.unwrap_or_default()))
        .unwrap_or_default()
}

#[test]
fn kubelet_uses_the_alphabetically_last_manifest_when_two_define_the_same_pod() {
    let get = format!("etcdctl {TLS_FLAGS} get done --print-value-only");
    for (copy, expected) in [("etcd.yaml.bak", "after\n"), ("etcd-old.yaml", "before\n")] {
        let mut session = control_plane_session(Release::V3_7);
        edit_manifests(
            &mut session,
            &format!(
                "etcdctl {TLS_FLAGS} put done before && etcdctl {TLS_FLAGS} snapshot save \
                 /opt/a.db && etcdctl {TLS_FLAGS} put done after && etcdutl snapshot restore \
                 /opt/a.db --data-dir /var/lib/b && cp {MANIFEST} /etc/kubernetes/manifests/{copy}"
            ),
        );
        edit_manifests(
            &mut session,
            &format!("sed -i 's#path: /var/lib/etcd$#path: /var/lib/b#' {MANIFEST}"),
        );
        assert_eq!(combined_output(&mut session, &get), expected, "{copy}");
        let screen = terminal_text(&session);
        assert_eq!(screen.matches("define the same Pod").count(), 1, "{screen}");
    }
}

#[test]
fn adding_a_manifest_comment_does_not_restart_the_pod() {
    let mut session = control_plane_session(Release::V3_7);
    let container = combined_output(&mut session, "crictl ps -q --name etcd");
    edit_manifests(&mut session, &format!("echo '# note' >> {MANIFEST}"));
    assert_eq!(
        combined_output(&mut session, "crictl ps -q --name etcd"),
        container
    );
}

#[test]
fn size_limits_in_the_manifest_take_effect() {
    let put = format!("head -c 3000 /dev/zero | etcdctl {TLS_FLAGS} put a");
    for (flag, expected) in [
        ("--quota-backend-bytes=100000", "database space exceeded"),
        ("--max-request-bytes=2000", "request is too large"),
        ("--quota-backend-bytes=8589934592", "OK"),
    ] {
        let mut session = control_plane_session(Release::V3_7);
        add_flag_to_etcd_manifest(&mut session, flag);
        let printed = combined_output(&mut session, &put);
        assert!(printed.contains(expected), "{flag}: {printed}");
        assert!(!terminal_text(&session).contains("not simulated"), "{flag}");
    }
    let mut session = control_plane_session(Release::V3_7);
    add_flag_to_etcd_manifest(&mut session, "--quota-backend-bytes=8Gi");
    let logs = "crictl logs $(crictl ps -aq --name 'etcd|nothing' | head -1)";
    let error = "invalid value \"8Gi\" for flag -quota-backend-bytes: parse error\n";
    assert_eq!(combined_output(&mut session, logs), error);
}

#[test]
fn manifest_turns_on_automatic_compaction() {
    let mut session = control_plane_session(Release::V3_7);
    let store = |session: &Session| {
        let member = session.world().node(0).expect("the node has a member");
        member.state().store.clone()
    };
    add_flag_to_etcd_manifest(&mut session, "--auto-compaction-retention=1m");
    stdout_of(&mut session, &format!("etcdctl {TLS_FLAGS} put a 1"));
    let revision = store(&session).revision().cast_signed();
    assert!(store(&session).compacted() < revision);
    advance(&mut session, Micros::from_secs(130));
    assert_eq!(store(&session).compacted(), revision);
    assert!(!terminal_text(&session).contains("not simulated"));

    add_flag_to_etcd_manifest(&mut session, "--auto-compaction-mode=daily");
    let logs = "crictl logs $(crictl ps -aq --name 'etcd|nothing' | head -1)";
    let logs = combined_output(&mut session, logs);
    assert!(
        logs.contains(r#"unknown auto-compaction-mode \"daily\""#),
        "{logs}"
    );
}

#[test]
fn manifest_flags_that_are_not_simulated_are_reported() {
    let mut session = control_plane_session(Release::V3_7);
    add_flag_to_etcd_manifest(&mut session, "--max-learners=2");
    edit_manifests(
        &mut session,
        &format!("sed -i '/listen-metrics/d' {MANIFEST}"),
    );
    let api_server = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    edit_manifests(&mut session, &format!("sed -i s/2379/2479/ {api_server}"));
    let screen = terminal_text(&session);
    for flag in ["--max-learners", "--listen-metrics-urls", "--etcd-servers"] {
        let reports = |line: &str| line.contains(flag) && line.contains("not simulated");
        assert!(screen.lines().any(reports), "{flag}: {screen}");
    }
}

#[test]
fn client_cert_auth_or_trusted_ca_file_alone_makes_etcd_require_a_client_certificate() {
    let anonymous = "etcdctl --endpoints=https://127.0.0.1:2379 \
                     --cacert=/etc/kubernetes/pki/etcd/ca.crt put a 1";
    let signed = format!("etcdctl {TLS_FLAGS} put a 1");
    for (removed, accepted) in [
        ("/--client-cert-auth/d", [false, true]),
        // Certificates are then checked against the system's roots, which lack kubeadm's CA.
        ("/--trusted-ca-file/d", [false, false]),
        ("/--client-cert-auth/d; /--trusted-ca-file/d", [true, true]),
    ] {
        let mut session = control_plane_session(Release::V3_7);
        edit_manifests(&mut session, &format!("sed -i '{removed}' {MANIFEST}"));
        let results =
            [anonymous, &signed].map(|line| combined_output(&mut session, line) == "OK\n");
        assert_eq!(results, accepted, "{removed}");
    }
}

#[test]
fn hint_points_out_brackets_around_an_ipv4_endpoint() {
    let mut session = control_plane_session(Release::V3_7);
    let flags = TLS_FLAGS.replace("127.0.0.1", "[127.0.0.1]");
    let hint = hint_for_command(&mut session, &format!("etcdctl {flags} snapshot save a.db"));
    assert!(hint.contains("square brackets"), "{hint}");
    assert!(hint.ends_with(&format!("etcdctl {TLS_FLAGS} snapshot save a.db")));
    let waiting = session.shells().into_iter().find_map(|shell| shell.waiting);
    let waiting = waiting
        .expect("the command hangs, as real etcdctl does")
        .to_string();
    assert!(!waiting.contains("certificate"), "{waiting}");
}

#[test]
fn certificate_hint_adds_no_flag_whose_variable_is_exported() {
    for variable in [
        "ETCDCTL_ENDPOINTS=https://127.0.0.1:2379",
        "ETCDCTL_ENDPOINTS=http://127.0.0.1:2379",
        "ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt",
    ] {
        let mut session = control_plane_session(Release::V3_7);
        submit(&mut session, SHELL, &format!("export {variable}"));
        submit(&mut session, SHELL, "etcdctl put a 1");
        advance(&mut session, Micros::from_secs(8));
        let lines = session.shell_lines_from(SHELL, 0);
        let typed = lines.iter().rfind(|row| row.kind == LineKind::Command);
        let hint = session.hint(SHELL, typed.expect("the transcript has the command").id);
        let suggested = hint.and_then(|hint| hint.line).expect(variable);
        let output = combined_output(&mut session, &format!("export {variable}; {suggested}"));
        assert_eq!(output, "OK\n", "{suggested}");
    }
}

#[test]
fn hint_for_etcdctl_snapshot_status_suggests_etcdutl() {
    for line in [
        "etcdctl snapshot status a.db".to_owned(),
        "ETCDCTL_API=3 etcdctl --write-out=table snapshot status a.db".to_owned(),
        "etcdctl -w table snapshot status a.db".to_owned(),
        format!("etcdctl {TLS_FLAGS} snapshot status a.db"),
    ] {
        let mut session = control_plane_session(Release::V3_7);
        stdout_of(
            &mut session,
            &format!("etcdctl {TLS_FLAGS} snapshot save a.db"),
        );
        let hint = hint_for_command(&mut session, &line);
        let suggested = hint.rfind(" etcdutl ").map(|at| &hint[at..]);
        stdout_of(
            &mut session,
            suggested.unwrap_or_else(|| panic!("{line}: {hint}")),
        );
    }
}

#[test]
fn unsupported_command_error_names_the_unsimulated_part() {
    let mut session = control_plane_session(Release::V3_7);
    for (line, part) in [
        ("kubectl delete deployment web -n shop", "kubectl delete"),
        ("kubectl delete pod a --force", "kubectl delete"),
        (
            "kubectl get secret -n shop -o jsonpath='{.data}'",
            "kubectl -o jsonpath",
        ),
        ("kubectl get pods --watch", "kubectl --watch"),
        ("crictl images", "crictl images"),
        ("systemctl restart etcd", "systemctl restart etcd"),
    ] {
        let error = stderr_of(&mut session, line);
        let expected = format!("{part} is not simulated");
        assert!(error.starts_with(&expected), "{line}: {error}");
    }
}

#[test]
fn kubectl_output_is_not_compared_with_another_etcd_release() {
    let mut session = control_plane_session(Release::V3_7);
    advance(&mut session, Micros::from_secs(1));
    submit(&mut session, SHELL, "kubectl get nodes");
    advance(&mut session, Micros::from_secs(1));
    let line = session.shell_lines_from(SHELL, 0)[0].id;
    assert_eq!(
        session.output_on_other_release(SHELL, line, Release::V3_5),
        None
    );
}
