//! How the kubelet treats edited manifests, and what the node says about common mistakes.

use super::*;

const MANIFEST: &str = "/etc/kubernetes/manifests/etcd.yaml";

/// Runs a line that edits manifests, and waits until the kubelet has acted on it.
fn edit(session: &mut Session, line: &str) {
    stdout(session, line);
    advance(session, Micros::from_secs(20));
}

fn add_flag(session: &mut Session, flag: &str) {
    edit(
        session,
        &format!(r"sed -i 's/^    - etcd$/&\n    - {flag}/' {MANIFEST}"),
    );
}

/// Types a line into the first shell, and returns its hint with the suggested line.
fn hint(session: &mut Session, line: &str) -> String {
    submit(session, SHELL, line);
    advance(session, Micros::from_secs(8));
    let lines = session.lines(SHELL, 0);
    let typed = lines.iter().rfind(|row| row.kind == LineKind::Command);
    let hint = session.hint(SHELL, typed.expect("it was typed").id);
    hint.map(|hint| format!("{} {}", hint.why, hint.line.unwrap_or_default()))
        .unwrap_or_default()
}

#[test]
fn the_last_manifest_of_a_pod_in_name_order_wins() {
    let get = format!("etcdctl {CERTIFICATES} get done --print-value-only");
    for (copy, expected) in [("etcd.yaml.bak", "after\n"), ("etcd-old.yaml", "before\n")] {
        let mut session = plane(Release::V3_7);
        edit(
            &mut session,
            &format!(
                "etcdctl {CERTIFICATES} put done before && etcdctl {CERTIFICATES} snapshot save \
                 /opt/a.db && etcdctl {CERTIFICATES} put done after && etcdutl snapshot restore \
                 /opt/a.db --data-dir /var/lib/b && cp {MANIFEST} /etc/kubernetes/manifests/{copy}"
            ),
        );
        edit(
            &mut session,
            &format!("sed -i 's#path: /var/lib/etcd$#path: /var/lib/b#' {MANIFEST}"),
        );
        assert_eq!(out(&mut session, &get), expected, "{copy}");
        let screen = screen(&session);
        assert_eq!(screen.matches("define the same Pod").count(), 1, "{screen}");
    }
}

#[test]
fn a_comment_does_not_restart_the_pod() {
    let mut session = plane(Release::V3_7);
    let container = out(&mut session, "crictl ps -q --name etcd");
    edit(&mut session, &format!("echo '# note' >> {MANIFEST}"));
    assert_eq!(out(&mut session, "crictl ps -q --name etcd"), container);
}

#[test]
fn size_limits_in_the_manifest_take_effect() {
    let put = format!("head -c 3000 /dev/zero | etcdctl {CERTIFICATES} put a");
    for (flag, expected) in [
        ("--quota-backend-bytes=100000", "database space exceeded"),
        ("--max-request-bytes=2000", "request is too large"),
        ("--quota-backend-bytes=8589934592", "OK"),
    ] {
        let mut session = plane(Release::V3_7);
        add_flag(&mut session, flag);
        let printed = out(&mut session, &put);
        assert!(printed.contains(expected), "{flag}: {printed}");
        assert!(!screen(&session).contains("not simulated"), "{flag}");
    }
    let mut session = plane(Release::V3_7);
    add_flag(&mut session, "--quota-backend-bytes=8Gi");
    let logs = "crictl logs $(crictl ps -aq --name 'etcd|nothing' | head -1)";
    let error = "invalid value \"8Gi\" for flag -quota-backend-bytes: parse error\n";
    assert_eq!(out(&mut session, logs), error);
}

#[test]
fn flags_without_effect_are_reported() {
    let mut session = plane(Release::V3_7);
    add_flag(&mut session, "--auto-compaction-retention=1h");
    edit(
        &mut session,
        &format!("sed -i '/listen-metrics/d' {MANIFEST}"),
    );
    let api_server = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    edit(&mut session, &format!("sed -i s/2379/2479/ {api_server}"));
    let screen = screen(&session);
    for flag in [
        "--auto-compaction-retention",
        "--listen-metrics-urls",
        "--etcd-servers",
    ] {
        let reports = |line: &str| line.contains(flag) && line.contains("not simulated");
        assert!(screen.lines().any(reports), "{flag}: {screen}");
    }
}

#[test]
fn either_tls_flag_alone_requires_a_client_certificate() {
    let anonymous = "etcdctl --endpoints=https://127.0.0.1:2379 \
                     --cacert=/etc/kubernetes/pki/etcd/ca.crt put a 1";
    let signed = format!("etcdctl {CERTIFICATES} put a 1");
    for (removed, accepted) in [
        ("/--client-cert-auth/d", [false, true]),
        // Certificates are then checked against the system's roots, which lack kubeadm's CA.
        ("/--trusted-ca-file/d", [false, false]),
        ("/--client-cert-auth/d; /--trusted-ca-file/d", [true, true]),
    ] {
        let mut session = plane(Release::V3_7);
        edit(&mut session, &format!("sed -i '{removed}' {MANIFEST}"));
        let results = [anonymous, &signed].map(|line| out(&mut session, line) == "OK\n");
        assert_eq!(results, accepted, "{removed}");
    }
}

#[test]
fn brackets_around_an_ipv4_endpoint_are_named_as_the_cause() {
    let mut session = plane(Release::V3_7);
    let flags = CERTIFICATES.replace("127.0.0.1", "[127.0.0.1]");
    let hint = hint(&mut session, &format!("etcdctl {flags} snapshot save a.db"));
    assert!(hint.contains("square brackets"), "{hint}");
    assert!(hint.ends_with(&format!("etcdctl {CERTIFICATES} snapshot save a.db")));
    let waiting = session.shells().into_iter().find_map(|shell| shell.waiting);
    let waiting = waiting.expect("it hangs, as real etcdctl does").to_string();
    assert!(!waiting.contains("certificate"), "{waiting}");
}

#[test]
fn snapshot_status_points_to_etcdutl() {
    for line in [
        "etcdctl snapshot status a.db".to_owned(),
        "ETCDCTL_API=3 etcdctl --write-out=table snapshot status a.db".to_owned(),
        "etcdctl -w table snapshot status a.db".to_owned(),
        format!("etcdctl {CERTIFICATES} snapshot status a.db"),
    ] {
        let mut session = plane(Release::V3_7);
        stdout(
            &mut session,
            &format!("etcdctl {CERTIFICATES} snapshot save a.db"),
        );
        let hint = hint(&mut session, &line);
        let suggested = hint.rfind(" etcdutl ").map(|at| &hint[at..]);
        stdout(
            &mut session,
            suggested.unwrap_or_else(|| panic!("{line}: {hint}")),
        );
    }
}

#[test]
fn the_part_that_is_not_simulated_is_named() {
    let mut session = plane(Release::V3_7);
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
        let error = stderr(&mut session, line);
        let expected = format!("{part} is not simulated");
        assert!(error.starts_with(&expected), "{line}: {error}");
    }
}

#[test]
fn kubectl_output_is_not_compared_with_another_etcd_release() {
    let mut session = plane(Release::V3_7);
    advance(&mut session, Micros::from_secs(1));
    submit(&mut session, SHELL, "kubectl get nodes");
    advance(&mut session, Micros::from_secs(1));
    let line = session.lines(SHELL, 0)[0].id;
    assert_eq!(session.otherwise(SHELL, line, Release::V3_5), None);
}
