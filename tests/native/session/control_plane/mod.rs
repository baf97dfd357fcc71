//! Tests for the simulated Kubernetes control plane node: TLS client authentication, static Pods
//! that follow their manifests, and the node's command-line tools.

mod exam_procedures;
mod manifests;

use super::*;
use units::Release;

/// The endpoint and certificate flags that etcdctl needs on a kubeadm node, as used in
/// certification exams.
const TLS_FLAGS: &str = "--endpoints=https://127.0.0.1:2379 \
    --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt \
    --key=/etc/kubernetes/pki/etcd/server.key";

/// Starts a session on a kubeadm control plane node that holds a small Kubernetes cluster's data.
fn control_plane_session(release: Release) -> Session {
    let mut config = Config::tutorial();
    config.members = vec![Config::control_plane_member()];
    config.kubeadm = true;
    config.flags.release = release;
    let file = include_bytes!("../../../../src/app/lesson/src/course/shop.db.gz");
    let mut database = Vec::new();
    let mut unpacked = flate2::read::GzDecoder::new(&file[..]);
    std::io::Read::read_to_end(&mut unpacked, &mut database).expect("the gzip file is valid");
    Session::from_snapshot(config, "shop.db", database.into())
        .expect("the file is a valid snapshot")
}

fn combined_output(session: &mut Session, line: &str) -> String {
    let report = run(session, line);
    String::from_utf8_lossy(&[report.stdout, report.stderr].concat()).into_owned()
}

#[test]
fn only_clients_with_valid_certificates_can_connect() {
    for release in [Release::V3_5, Release::V3_7] {
        let mut session = control_plane_session(release);
        let line = format!("etcdctl {TLS_FLAGS} put a 1");
        assert_eq!(combined_output(&mut session, &line), "OK\n");
        let ca_flag = "--cacert /etc/kubernetes/pki/etcd/ca.crt";
        let cert_flags = |name: &str| {
            format!("--cert /etc/kubernetes/pki/{name}.crt --key /etc/kubernetes/pki/{name}.key")
        };
        let endpoint = "--endpoints https://127.0.0.1:2379";
        // The expected results were recorded from both etcd releases, with certificates generated
        // by openssl.
        for (flags, is_accepted) in [
            (
                format!(
                    "{endpoint} {ca_flag} {}",
                    cert_flags("etcd/healthcheck-client")
                ),
                true,
            ),
            (format!("{ca_flag} {}", cert_flags("etcd/server")), true),
            (
                format!(
                    "{endpoint} --insecure-skip-tls-verify {}",
                    cert_flags("etcd/peer")
                ),
                true,
            ),
            (
                format!(
                    "--endpoints http://127.0.0.1:2379 {ca_flag} {}",
                    cert_flags("etcd/server")
                ),
                false,
            ),
            (format!("{endpoint} {ca_flag}"), false),
            (format!("{endpoint} {}", cert_flags("etcd/server")), false),
            (format!("{endpoint} --insecure-skip-tls-verify"), false),
            (
                format!(
                    "{endpoint} {ca_flag} {}",
                    cert_flags("apiserver-kubelet-client")
                ),
                false,
            ),
            (
                format!(
                    "{endpoint} --cacert /etc/kubernetes/pki/ca.crt {}",
                    cert_flags("etcd/peer")
                ),
                false,
            ),
            (String::new(), false),
        ] {
            let output = combined_output(&mut session, &format!("etcdctl {flags} get a"));
            let expected = if is_accepted {
                "a\n1\n"
            } else {
                "context deadline exceeded\n"
            };
            assert!(output.ends_with(expected), "{flags}: {output}");
        }
        let output = combined_output(&mut session, &format!("etcdctl {TLS_FLAGS}x get a"));
        assert!(
            output.contains("server.keyx: no such file or directory"),
            "{output}"
        );
        let output = combined_output(
            &mut session,
            &format!("etcdctl {TLS_FLAGS} endpoint health"),
        );
        assert!(
            output.contains("https://127.0.0.1:2379 is healthy"),
            "{output}"
        );
        let output = combined_output(
            &mut session,
            &format!("etcdctl {TLS_FLAGS} get /registry/pods --prefix --keys-only"),
        );
        assert!(output.contains("/registry/pods/shop/web-"), "{output}");
    }
}

/// Reruns `line` every 5 simulated seconds until its output equals `expected`. Panics after 12
/// attempts.
fn wait_for_exact_output(session: &mut Session, line: &str, expected: &str) {
    let mut output = String::new();
    for _ in 0..12 {
        output = combined_output(session, line);
        if output == expected {
            return;
        }
        advance(session, Micros::from_secs(5));
    }
    panic!("{line}: {output}");
}

#[test]
fn etcd_pod_uses_restored_data_after_its_manifest_changes() {
    let manifest = "/etc/kubernetes/manifests/etcd.yaml";
    let get = format!("etcdctl {TLS_FLAGS} get done --print-value-only");
    let save = format!(
        "etcdctl {TLS_FLAGS} put done before && etcdctl {TLS_FLAGS} snapshot save /opt/a.db \
         && etcdctl {TLS_FLAGS} put done after"
    );
    let restore = "etcdutl snapshot restore /opt/a.db --data-dir";
    for lines in [
        // Change the data directory everywhere in the manifest.
        format!("{restore} /var/lib/b && sed -i 's#/var/lib/etcd#/var/lib/b#' {manifest}"),
        // Change only the volume's host path.
        format!(
            "{restore} /var/lib/b && sed -i 's#path: /var/lib/etcd#path: /var/lib/b#' {manifest}"
        ),
        // Stop the Pod, restore into the original directory, and start the Pod again.
        format!(
            "mv {manifest} /tmp/ && sleep 10 && mv /var/lib/etcd /var/lib/old && {restore} \
             /var/lib/etcd && mv /tmp/etcd.yaml {manifest}"
        ),
    ] {
        let mut session = control_plane_session(Release::V3_7);
        let saved = run(&mut session, &save);
        assert_eq!(saved.exit, Some(0), "{saved:?}");
        assert_eq!(combined_output(&mut session, &get), "after\n");
        let done = run(&mut session, &lines);
        assert_eq!(done.exit, Some(0), "{lines}: {done:?}");
        advance(&mut session, Micros::from_secs(10));
        wait_for_exact_output(&mut session, &get, "before\n");
    }
}

/// Reruns `line` every 5 simulated seconds until its output contains `expected`. Panics after 24
/// attempts, which is long enough for a Pod to restart.
fn wait_for_output_containing(session: &mut Session, line: &str, expected: &str) {
    let mut output = String::new();
    for _ in 0..24 {
        output = combined_output(session, line);
        if output.contains(expected) {
            return;
        }
        advance(session, Micros::from_secs(5));
    }
    panic!("{line}: {output}");
}

#[test]
fn kubectl_crictl_and_systemctl_report_the_node_state() {
    let mut session = control_plane_session(Release::V3_7);
    let pods = combined_output(&mut session, "kubectl get pods -A");
    for expected in [
        "NAMESPACE     NAME  ",
        "kube-system   etcd-controlplane ",
        "1/1     Running   0          ",
        "shop          web-",
    ] {
        assert!(pods.contains(expected), "{expected}: {pods}");
    }
    let output = combined_output(
        &mut session,
        "kubectl -n shop get deploy,svc -o wide; kubectl get nodes",
    );
    for expected in [
        "deployment.apps/web",
        "service/web",
        "ClusterIP",
        "controlplane   Ready    control-plane",
    ] {
        assert!(output.contains(expected), "{expected}: {output}");
    }
    let output = combined_output(
        &mut session,
        "kubectl get cm settings -n shop -o yaml | grep greeting",
    );
    assert!(output.contains("greeting: "), "{output}");
    let output = combined_output(
        &mut session,
        "kubectl describe pod etcd-controlplane -n kube-system | grep ca.crt",
    );
    assert!(
        output.contains("--trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt"),
        "{output}"
    );
    let output = combined_output(&mut session, "kubectl delete pod a");
    assert!(
        output.starts_with("kubectl delete is not simulated"),
        "{output}"
    );

    let manifest = "/etc/kubernetes/manifests/etcd.yaml";
    wait_for_output_containing(&mut session, "crictl ps | grep -c Running", "4");
    run(
        &mut session,
        &format!("cp {manifest} /tmp/ && sed -i 's/^spec:/spec/' {manifest}"),
    );
    advance(&mut session, Micros::from_secs(10));
    assert_eq!(
        combined_output(&mut session, "crictl ps -q --name etcd"),
        ""
    );
    let output = combined_output(&mut session, "kubectl get pods");
    assert!(
        output.contains("The connection to the server 203.0.113.10:6443 was refused"),
        "{output}"
    );
    let output = combined_output(&mut session, "systemctl status kubelet");
    assert!(output.contains("etcd.yaml: yaml: line"), "{output}");
    run(
        &mut session,
        &format!("cp /tmp/etcd.yaml {manifest}; systemctl restart kubelet"),
    );
    wait_for_output_containing(&mut session, "kubectl get pods -A", "etcd-controlplane");
    let output = combined_output(&mut session, "kubectl get pods -n shop");
    assert!(output.contains("web-"), "{output}");
}

#[test]
fn kubectl_rejects_lookup_by_name_across_all_namespaces() {
    let mut session = control_plane_session(Release::V3_7);
    for line in [
        "get cm settings -A",
        "get cm/settings -A",
        "describe pod a -A",
    ] {
        let output = combined_output(&mut session, &format!("kubectl {line} 2>&1; echo $?"));
        let error = "error: a resource cannot be retrieved by name across all namespaces\n1\n";
        assert_eq!(output, error, "{line}");
    }
    // Nodes are not namespaced, so `-A` is accepted.
    let output = combined_output(&mut session, "kubectl get node controlplane -A");
    assert!(output.contains("Ready"), "{output}");
}

/// `systemctl` rejects unknown options with the same messages as the real systemctl 252.
#[test]
fn systemctl_rejects_unknown_options() {
    let mut session = control_plane_session(Release::V3_7);
    for (line, expected) in [
        (
            "--frobnicate status kubelet",
            "systemctl: unrecognized option '--frobnicate'\n",
        ),
        ("-z restart kubelet", "systemctl: invalid option -- 'z'\n"),
        ("--now -q enable kubelet", ""),
        ("-ln 5 is-active kubelet --no-pager", "active\n"),
        ("is-active kubelet --output=cat", "active\n"),
    ] {
        assert_eq!(
            combined_output(&mut session, &format!("systemctl {line}")),
            expected,
            "{line}"
        );
    }
    assert_eq!(
        run(&mut session, "systemctl -z restart kubelet").exit,
        Some(1)
    );
}

#[test]
fn etcd_starts_with_the_flags_and_volumes_in_its_manifest() {
    let manifest = "/etc/kubernetes/manifests/etcd.yaml";
    let get = format!("etcdctl {TLS_FLAGS} get /registry/pods --prefix --count-only -w fields");
    for (change, expected_log, expected_count) in [
        // An empty data directory starts a new cluster.
        (
            "s#path: /var/lib/etcd$#path: /var/lib/other#",
            "",
            "\"Count\" : 0",
        ),
        // The flag points outside the mounted volume, to an empty directory in the container.
        (
            "s#data-dir=/var/lib/etcd#data-dir=/var/lib/new#",
            "",
            "\"Count\" : 0",
        ),
        (
            "s#etcd/server.key#etcd/sever.key#",
            "etcd/sever.key: no such file",
            "",
        ),
        (
            "s#--data-dir#--datadir#",
            "flag provided but not defined: -datadir",
            "",
        ),
        ("s#=controlplane=#=master=#", "", "\"Count\" : 2"),
    ] {
        let mut session = control_plane_session(Release::V3_7);
        wait_for_output_containing(&mut session, &get, "\"Count\" : 2");
        run(&mut session, &format!("sed -i '{change}' {manifest}"));
        advance(&mut session, Micros::from_secs(10));
        if expected_count.is_empty() {
            let logs = "crictl logs $(crictl ps -a -q --name etcd | head -1)";
            wait_for_output_containing(&mut session, logs, expected_log);
            wait_for_output_containing(&mut session, "crictl ps -a --name etcd", "Exited");
        } else {
            wait_for_output_containing(&mut session, &get, expected_count);
        }
    }
}

#[test]
fn killed_etcd_pod_is_restarted_with_its_data() {
    let mut session = control_plane_session(Release::V3_5);
    run(&mut session, &format!("etcdctl {TLS_FLAGS} put a 1"));
    run(&mut session, "sim kill controlplane");
    advance(&mut session, Micros::from_secs(10));
    wait_for_exact_output(
        &mut session,
        &format!("etcdctl {TLS_FLAGS} get a --print-value-only"),
        "1\n",
    );
    let output = combined_output(&mut session, "crictl ps --name etcd");
    assert!(output.contains("etcd                1  "), "{output}");
}

#[test]
fn hint_adds_missing_certificate_flags() {
    let mut session = control_plane_session(Release::V3_7);
    for line in [
        "etcdctl get /registry/pods --prefix --keys-only",
        "etcdctl --endpoints https://127.0.0.1:2379 get /registry/pods --prefix --keys-only",
        "etcdctl --cacert=/etc/kubernetes/pki/ca.cert get /registry/pods --prefix --keys-only",
        "etcdctl --endpoints=https://127.0.0.1:2379 snapshot save /tmp/a.db",
    ] {
        submit(&mut session, SHELL, line);
        advance(&mut session, Micros::from_secs(8));
        let lines = session.shell_lines_from(SHELL, 0);
        let typed = lines.iter().rev().find(|row| row.kind == LineKind::Command);
        let hint = session.hint(SHELL, typed.expect("the transcript has the command").id);
        let suggested = hint.and_then(|hint| hint.line).unwrap_or_default();
        assert!(
            suggested.starts_with("etcdctl --endpoints=https://127.0.0.1:2379 --cacert="),
            "{line}: {suggested}"
        );
        let shell = SHELL.to_owned();
        session
            .apply_input(Input::Interrupt { shell })
            .expect("the shell exists");
        let output = run(&mut session, &suggested);
        assert_eq!(output.exit, Some(0), "{suggested}: {output:?}");
    }
}

#[test]
fn each_tls_mistake_gets_its_own_diagnosis() {
    use session::view::TlsHint;
    let (https, pki) = ("--endpoints=https://127.0.0.1:2379", "/etc/kubernetes/pki");
    let ca = format!("--cacert={pki}/etcd/ca.crt");
    let pair = |name: &str| format!("--cert={pki}/{name}.crt --key={pki}/{name}.key");
    let (good, bad) = (pair("etcd/server"), pair("apiserver-kubelet-client"));
    for (flags, expected) in [
        (format!("{https} {ca} {good}"), None),
        (format!("--endpoints=127.0.0.1:2379 {ca} {good}"), None),
        (
            format!("--endpoints=https://127.0.0.1:2399 {ca} {good}"),
            None,
        ),
        (String::new(), Some(TlsHint::PlainHttp)),
        (
            format!("--endpoints=http://127.0.0.1:2379 {ca} {good}"),
            Some(TlsHint::PlainHttp),
        ),
        (
            format!("{https} --cacert={pki}/ca.crt {good}"),
            Some(TlsHint::UntrustedServer),
        ),
        (format!("{https} {good}"), Some(TlsHint::UntrustedServer)),
        (format!("{https} {ca}"), Some(TlsHint::NoClientCertificate)),
        (
            format!("{https} {ca} {bad}"),
            Some(TlsHint::UntrustedClient),
        ),
    ] {
        for command in ["member list", "snapshot save /tmp/a.db"] {
            let mut session = control_plane_session(Release::V3_7);
            submit(&mut session, SHELL, &format!("etcdctl {flags} {command}"));
            advance(&mut session, Micros::from_secs(1));
            let waiting = session.shells().into_iter().find_map(|shell| shell.waiting);
            let blames_tls = matches!(waiting, Some(Waiting::Tls { .. }));
            assert_eq!(blames_tls, expected.is_some(), "{flags} {command}");
            advance(&mut session, Micros::from_secs(7));
            let lines = session.shell_lines_from(SHELL, 0);
            let typed = lines.iter().rev().find(|row| row.kind == LineKind::Command);
            let hint = session.tls_hint(SHELL, typed.expect("the transcript has the command").id);
            assert_eq!(hint.map(|(why, _)| why), expected, "{flags} {command}");
        }
    }
    // With both mistakes, etcdctl 3.7.4 reports the host name.
    let session = control_plane_session(Release::V3_7);
    assert_eq!(
        session.world().tls_handshake(0, None, "https://other:2379"),
        Some(Err(etcd::tls::HandshakeError::Host))
    );
}

/// Outside the control plane node, members serve plain HTTP. A command that uses an `https`
/// endpoint reports the TLS mismatch while it waits.
#[test]
fn hint_suggests_http_when_members_do_not_use_tls() {
    let mut session = ready_session();
    let line = "etcdctl --endpoints=https://127.0.0.1:2379 snapshot save a.db";
    submit(&mut session, SHELL, line);
    advance(&mut session, Micros::from_secs(3));
    let waiting = session.shells().into_iter().find_map(|shell| shell.waiting);
    assert!(
        matches!(
            waiting,
            Some(Waiting::Tls {
                ends: false,
                asks: false,
                ..
            })
        ),
        "{waiting:?}"
    );
    let typed = session.shell_lines_from(SHELL, 0)[0].id;
    let suggested = session.hint(SHELL, typed).and_then(|hint| hint.line);
    let expected = "etcdctl --endpoints=http://127.0.0.1:2379 snapshot save a.db";
    assert_eq!(suggested.as_deref(), Some(expected));
}

/// etcd's recovery guide recommends `--bump-revision` and `--mark-compacted` when clients cache
/// revisions, as Kubernetes API servers and controllers do.
#[test]
fn restore_with_bump_revision_raises_the_revision_and_marks_it_compacted() {
    let mut session = ready_session();
    for line in [
        "put a 1",
        "put b 2",
        "put a 3",
        "del b",
        "snapshot save s.db",
    ] {
        run(&mut session, line);
    }
    let line = "etcdutl snapshot restore s.db --data-dir r --bump-revision 1000 --mark-compacted";
    assert_eq!(run(&mut session, line).exit, Some(0));
    run(&mut session, "sim boot r");
    advance(&mut session, Micros::from_secs(5));
    // The expected output was recorded from etcd 3.7.4.
    for (line, expected) in [
        (
            "get a -w json | jq -c '[.header.revision, .kvs[0].mod_revision]'",
            "[1005,4]\n",
        ),
        ("get '' --from-key --keys-only", "a\n\n"),
        (
            "get a --rev 5 2>&1 | tail -1",
            "Error: etcdserver: mvcc: required revision has been compacted\n",
        ),
        ("endpoint hashkv | cut -d' ' -f2-", "4091983411, 1005\n"),
        ("put c 1 -w json | jq .header.revision", "1006\n"),
    ] {
        assert_eq!(combined_output(&mut session, line), expected, "{line}");
    }
}

#[test]
fn hint_after_restore_suggests_pointing_the_manifest_at_the_new_directory() {
    let mut session = control_plane_session(Release::V3_7);
    submit(
        &mut session,
        SHELL,
        &format!("etcdctl {TLS_FLAGS} snapshot save /opt/a.db"),
    );
    advance(&mut session, Micros::from_secs(1));
    submit(
        &mut session,
        SHELL,
        "etcdctl snapshot restore /opt/a.db --data-dir /var/lib/b",
    );
    advance(&mut session, Micros::from_secs(1));
    let suggested = |session: &Session| {
        let lines = session.shell_lines_from(SHELL, 0);
        let typed = lines.iter().rev().find(|row| row.kind == LineKind::Command);
        let hint = session.hint(SHELL, typed.expect("the transcript has the command").id);
        hint.and_then(|hint| hint.line).unwrap_or_default()
    };
    let line = suggested(&session);
    assert_eq!(
        line,
        "etcdutl snapshot restore /opt/a.db --data-dir /var/lib/b"
    );
    submit(&mut session, SHELL, &line);
    advance(&mut session, Micros::from_secs(1));
    let line = suggested(&session);
    assert!(
        line.starts_with("sed -i 's#path: /var/lib/etcd$#path: /var/lib/b#' /etc/"),
        "{line}"
    );
}

/// On a kubeadm node, `curl` can reach etcd's client port only with valid certificates. The
/// expected messages were recorded from curl 7.88 against etcd 3.5 and 3.7.
#[test]
fn curl_needs_valid_certificates_on_the_client_port() {
    let pki = "/etc/kubernetes/pki/etcd";
    let endpoint = "https://127.0.0.1:2379/version";
    let ca_flag = format!("--cacert {pki}/ca.crt");
    let cert_flags = format!("--cert {pki}/server.crt --key {pki}/server.key");
    for (release, version, no_cert_error) in [
        (Release::V3_5, "3.5.1", "35) OpenSSL/3.0.19: error:0A000410"),
        (Release::V3_7, "3.7.4", "56) OpenSSL SSL_read"),
    ] {
        let mut session = control_plane_session(release);
        for (line, expected) in [
            (format!("{ca_flag} {cert_flags} {endpoint}"), version),
            (format!("-k {cert_flags} {endpoint}"), version),
            (format!("{ca_flag} {endpoint}"), no_cert_error),
            (endpoint.to_owned(), "(60) SSL certificate problem"),
            (
                "http://127.0.0.1:2379/version".to_owned(),
                "(52) Empty reply",
            ),
            (
                "http://127.0.0.1:2381/health".to_owned(),
                "\"health\":\"true\"",
            ),
            (
                format!("--cacert {pki}/no.crt {endpoint}"),
                "(77) error setting certificate file",
            ),
            (
                format!("{ca_flag} --cert {pki}/server.crt {endpoint}"),
                "(58) unable to set private key",
            ),
        ] {
            let output = combined_output(&mut session, &format!("curl -sS {line}"));
            assert!(output.contains(expected), "{line}: {output}");
        }
    }
}

#[test]
fn kubectl_applies_or_rejects_every_label_selector() {
    let mut session = control_plane_session(Release::V3_7);
    let get = |selector: &str| format!("kubectl get pods -n kube-system -l '{selector}' -o name");
    for (selector, expected) in [
        ("component==etcd", [true, false]),
        (
            "tier = control-plane, component != kube-scheduler",
            [true, false],
        ),
        ("component in (kube-scheduler, other),tier", [false, true]),
        ("component notin (etcd)", [false, true]),
        ("absent!=x,!absent", [true, true]),
        ("!tier", [false, false]),
        ("", [true, true]),
    ] {
        let names = stdout_of(&mut session, &get(selector));
        let found = ["pod/etcd-", "pod/kube-scheduler-"].map(|name| names.contains(name));
        assert_eq!(found, expected, "{selector}: {names}");
    }
    for selector in ["tier>1", "tier=~control", "tier in (a", "a=b,"] {
        assert!(stderr_of(&mut session, &get(selector)).contains(selector));
    }
}
