//! A control plane's node: who is let in, and what runs follows the manifests.

mod exam;
mod manifests;

use super::*;
use etcdscope::units::Release;

/// Where the exam's lines find everything.
const CERTIFICATES: &str = "--endpoints=https://127.0.0.1:2379 \
    --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt \
    --key=/etc/kubernetes/pki/etcd/server.key";

/// A small Kubernetes' control plane.
fn plane(release: Release) -> Session {
    let mut config = Config::tutorial();
    config.members = vec![Config::control_plane()];
    config.kubeadm = true;
    config.flags.release = release;
    let file = include_bytes!("../../../../src/app/session/src/lesson/course/shop.db.gz");
    let mut database = Vec::new();
    let mut unpacked = flate2::read::GzDecoder::new(&file[..]);
    std::io::Read::read_to_end(&mut unpacked, &mut database).expect("it is whole");
    Session::play(config, "shop.db", database.into()).expect("it is a snapshot")
}

fn out(session: &mut Session, line: &str) -> String {
    let report = run(session, line);
    String::from_utf8_lossy(&[report.stdout, report.stderr].concat()).into_owned()
}

#[test]
fn only_who_shows_the_right_certificate_is_let_in() {
    for release in [Release::V3_5, Release::V3_7] {
        let mut session = plane(release);
        let line = format!("etcdctl {CERTIFICATES} put a 1");
        assert_eq!(out(&mut session, &line), "OK\n");
        let known = "--cacert /etc/kubernetes/pki/etcd/ca.crt";
        let pair = |name: &str| {
            format!("--cert /etc/kubernetes/pki/{name}.crt --key /etc/kubernetes/pki/{name}.key")
        };
        let at = "--endpoints https://127.0.0.1:2379";
        // Recorded from both releases with certificates that openssl made.
        for (flags, let_in) in [
            (
                format!("{at} {known} {}", pair("etcd/healthcheck-client")),
                true,
            ),
            (format!("{known} {}", pair("etcd/server")), true),
            (
                format!("{at} --insecure-skip-tls-verify {}", pair("etcd/peer")),
                true,
            ),
            (
                format!(
                    "--endpoints http://127.0.0.1:2379 {known} {}",
                    pair("etcd/server")
                ),
                false,
            ),
            (format!("{at} {known}"), false),
            (format!("{at} {}", pair("etcd/server")), false),
            (format!("{at} --insecure-skip-tls-verify"), false),
            (
                format!("{at} {known} {}", pair("apiserver-kubelet-client")),
                false,
            ),
            (
                format!(
                    "{at} --cacert /etc/kubernetes/pki/ca.crt {}",
                    pair("etcd/peer")
                ),
                false,
            ),
            (String::new(), false),
        ] {
            let said = out(&mut session, &format!("etcdctl {flags} get a"));
            let expected = if let_in {
                "a\n1\n"
            } else {
                "context deadline exceeded\n"
            };
            assert!(said.ends_with(expected), "{flags}: {said}");
        }
        let said = out(&mut session, &format!("etcdctl {CERTIFICATES}x get a"));
        assert!(
            said.contains("server.keyx: no such file or directory"),
            "{said}"
        );
        let said = out(
            &mut session,
            &format!("etcdctl {CERTIFICATES} endpoint health"),
        );
        assert!(said.contains("https://127.0.0.1:2379 is healthy"), "{said}");
        let said = out(
            &mut session,
            &format!("etcdctl {CERTIFICATES} get /registry/pods --prefix --keys-only"),
        );
        assert!(said.contains("/registry/pods/shop/web-"), "{said}");
    }
}

/// Waits until the member serves what a line reads as, a minute at most.
fn comes_to(session: &mut Session, line: &str, expected: &str) {
    let mut said = String::new();
    for _ in 0..12 {
        said = out(session, line);
        if said == expected {
            return;
        }
        advance(session, Micros::from_secs(5));
    }
    panic!("{line}: {said}");
}

#[test]
fn a_static_pod_follows_its_manifest() {
    let manifest = "/etc/kubernetes/manifests/etcd.yaml";
    let get = format!("etcdctl {CERTIFICATES} get done --print-value-only");
    let save = format!(
        "etcdctl {CERTIFICATES} put done before && etcdctl {CERTIFICATES} snapshot save /opt/a.db \
         && etcdctl {CERTIFICATES} put done after"
    );
    let restore = "etcdutl snapshot restore /opt/a.db --data-dir";
    for lines in [
        // The whole manifest names another folder.
        format!("{restore} /var/lib/b && sed -i 's#/var/lib/etcd#/var/lib/b#' {manifest}"),
        // Only the volume does.
        format!(
            "{restore} /var/lib/b && sed -i 's#path: /var/lib/etcd#path: /var/lib/b#' {manifest}"
        ),
        // The Pod is away while its folder is filled.
        format!(
            "mv {manifest} /tmp/ && sleep 10 && mv /var/lib/etcd /var/lib/old && {restore} \
             /var/lib/etcd && mv /tmp/etcd.yaml {manifest}"
        ),
    ] {
        let mut session = plane(Release::V3_7);
        let saved = run(&mut session, &save);
        assert_eq!(saved.exit, Some(0), "{saved:?}");
        assert_eq!(out(&mut session, &get), "after\n");
        let done = run(&mut session, &lines);
        assert_eq!(done.exit, Some(0), "{lines}: {done:?}");
        advance(&mut session, Micros::from_secs(10));
        comes_to(&mut session, &get, "before\n");
    }
}

/// What `line` prints within the time that a Pod needs to be back.
fn told(session: &mut Session, line: &str, expected: &str) {
    let mut said = String::new();
    for _ in 0..24 {
        said = out(session, line);
        if said.contains(expected) {
            return;
        }
        advance(session, Micros::from_secs(5));
    }
    panic!("{line}: {said}");
}

#[test]
fn the_nodes_programs_tell_what_runs() {
    let mut session = plane(Release::V3_7);
    let pods = out(&mut session, "kubectl get pods -A");
    for word in [
        "NAMESPACE     NAME  ",
        "kube-system   etcd-controlplane ",
        "1/1     Running   0          ",
        "shop          web-",
    ] {
        assert!(pods.contains(word), "{word}: {pods}");
    }
    let said = out(
        &mut session,
        "kubectl -n shop get deploy,svc -o wide; kubectl get nodes",
    );
    for word in [
        "deployment.apps/web",
        "service/web",
        "ClusterIP",
        "controlplane   Ready    control-plane",
    ] {
        assert!(said.contains(word), "{word}: {said}");
    }
    let said = out(
        &mut session,
        "kubectl get cm settings -n shop -o yaml | grep greeting",
    );
    assert!(said.contains("greeting: "), "{said}");
    let said = out(
        &mut session,
        "kubectl describe pod etcd-controlplane -n kube-system | grep ca.crt",
    );
    assert!(
        said.contains("--trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt"),
        "{said}"
    );
    let said = out(&mut session, "kubectl delete pod a");
    assert!(
        said.starts_with("kubectl delete is not simulated"),
        "{said}"
    );

    let manifest = "/etc/kubernetes/manifests/etcd.yaml";
    told(&mut session, "crictl ps | grep -c Running", "4");
    run(
        &mut session,
        &format!("cp {manifest} /tmp/ && sed -i 's/^spec:/spec/' {manifest}"),
    );
    advance(&mut session, Micros::from_secs(10));
    assert_eq!(out(&mut session, "crictl ps -q --name etcd"), "");
    let said = out(&mut session, "kubectl get pods");
    assert!(
        said.contains("The connection to the server 203.0.113.10:6443 was refused"),
        "{said}"
    );
    let said = out(&mut session, "systemctl status kubelet");
    assert!(said.contains("etcd.yaml: yaml: line"), "{said}");
    run(
        &mut session,
        &format!("cp /tmp/etcd.yaml {manifest}; systemctl restart kubelet"),
    );
    told(&mut session, "kubectl get pods -A", "etcd-controlplane");
    let said = out(&mut session, "kubectl get pods -n shop");
    assert!(said.contains("web-"), "{said}");
}

#[test]
fn a_name_alone_tells_no_object_of_many_namespaces() {
    let mut session = plane(Release::V3_7);
    for line in [
        "get cm settings -A",
        "get cm/settings -A",
        "describe pod a -A",
    ] {
        let said = out(&mut session, &format!("kubectl {line} 2>&1; echo $?"));
        let error = "error: a resource cannot be retrieved by name across all namespaces\n1\n";
        assert_eq!(said, error, "{line}");
    }
    // Nodes lie in none.
    let said = out(&mut session, "kubectl get node controlplane -A");
    assert!(said.contains("Ready"), "{said}");
}

/// As systemctl 252 says it.
#[test]
fn systemctl_refuses_what_it_does_not_know() {
    let mut session = plane(Release::V3_7);
    for (line, said) in [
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
            out(&mut session, &format!("systemctl {line}")),
            said,
            "{line}"
        );
    }
    assert_eq!(
        run(&mut session, "systemctl -z restart kubelet").exit,
        Some(1)
    );
}

#[test]
fn etcd_is_started_as_its_flags_and_folders_say() {
    let manifest = "/etc/kubernetes/manifests/etcd.yaml";
    let get = format!("etcdctl {CERTIFICATES} get /registry/pods --prefix --count-only -w fields");
    for (change, said, pods) in [
        // A folder without anything in it is a new cluster.
        (
            "s#path: /var/lib/etcd$#path: /var/lib/other#",
            "",
            "\"Count\" : 0",
        ),
        // The flag leads beside the volume: into the container.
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
        let mut session = plane(Release::V3_7);
        told(&mut session, &get, "\"Count\" : 2");
        run(&mut session, &format!("sed -i '{change}' {manifest}"));
        advance(&mut session, Micros::from_secs(10));
        if pods.is_empty() {
            let logs = "crictl logs $(crictl ps -a -q --name etcd | head -1)";
            told(&mut session, logs, said);
            told(&mut session, "crictl ps -a --name etcd", "Exited");
        } else {
            told(&mut session, &get, pods);
        }
    }
}

#[test]
fn a_killed_member_begins_again() {
    let mut session = plane(Release::V3_5);
    run(&mut session, &format!("etcdctl {CERTIFICATES} put a 1"));
    run(&mut session, "sim kill controlplane");
    advance(&mut session, Micros::from_secs(10));
    comes_to(
        &mut session,
        &format!("etcdctl {CERTIFICATES} get a --print-value-only"),
        "1\n",
    );
    let said = out(&mut session, "crictl ps --name etcd");
    assert!(said.contains("etcd                1  "), "{said}");
}

#[test]
fn a_line_without_certificates_is_offered_with_them() {
    let mut session = plane(Release::V3_7);
    for line in [
        "etcdctl get /registry/pods --prefix --keys-only",
        "etcdctl --endpoints https://127.0.0.1:2379 get /registry/pods --prefix --keys-only",
        "etcdctl --cacert=/etc/kubernetes/pki/ca.cert get /registry/pods --prefix --keys-only",
        "etcdctl --endpoints=https://127.0.0.1:2379 snapshot save /tmp/a.db",
    ] {
        submit(&mut session, SHELL, line);
        advance(&mut session, Micros::from_secs(8));
        let lines = session.lines(SHELL, 0);
        let typed = lines.iter().rev().find(|row| row.kind == LineKind::Command);
        let hint = session.hint(SHELL, typed.expect("it was typed").id);
        let offered = hint.and_then(|hint| hint.line).unwrap_or_default();
        assert!(
            offered.starts_with("etcdctl --endpoints=https://127.0.0.1:2379 --cacert="),
            "{line}: {offered}"
        );
        let shell = SHELL.to_owned();
        session
            .apply(Action::Interrupt { shell })
            .expect("it is there");
        let said = run(&mut session, &offered);
        assert_eq!(said.exit, Some(0), "{offered}: {said:?}");
    }
}

/// Elsewhere members speak http, and a line that asks for TLS says so while it waits.
#[test]
fn tls_where_there_is_none_is_told() {
    let mut session = ready();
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
    let typed = session.lines(SHELL, 0)[0].id;
    let offered = session.hint(SHELL, typed).and_then(|hint| hint.line);
    let expected = "etcdctl --endpoints=http://127.0.0.1:2379 snapshot save a.db";
    assert_eq!(offered.as_deref(), Some(expected));
}

/// What etcd's guide wants where API servers and controllers remember revisions.
#[test]
fn a_restore_can_count_on_later() {
    let mut session = ready();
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
    // As 3.7.4 answered.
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
        assert_eq!(out(&mut session, line), expected, "{line}");
    }
}

#[test]
fn a_restored_folder_is_put_into_the_manifest() {
    let mut session = plane(Release::V3_7);
    submit(
        &mut session,
        SHELL,
        &format!("etcdctl {CERTIFICATES} snapshot save /opt/a.db"),
    );
    advance(&mut session, Micros::from_secs(1));
    submit(
        &mut session,
        SHELL,
        "etcdctl snapshot restore /opt/a.db --data-dir /var/lib/b",
    );
    advance(&mut session, Micros::from_secs(1));
    let offered = |session: &Session| {
        let lines = session.lines(SHELL, 0);
        let typed = lines.iter().rev().find(|row| row.kind == LineKind::Command);
        let hint = session.hint(SHELL, typed.expect("it was typed").id);
        hint.and_then(|hint| hint.line).unwrap_or_default()
    };
    let line = offered(&session);
    assert_eq!(
        line,
        "etcdutl snapshot restore /opt/a.db --data-dir /var/lib/b"
    );
    submit(&mut session, SHELL, &line);
    advance(&mut session, Micros::from_secs(1));
    let line = offered(&session);
    assert!(
        line.starts_with("sed -i 's#path: /var/lib/etcd$#path: /var/lib/b#' /etc/"),
        "{line}"
    );
}

/// As curl 7.88 said it to both releases.
#[test]
fn curl_shows_certificates_too() {
    let pki = "/etc/kubernetes/pki/etcd";
    let at = "https://127.0.0.1:2379/version";
    let known = format!("--cacert {pki}/ca.crt");
    let own = format!("--cert {pki}/server.crt --key {pki}/server.key");
    for (release, version, nobody) in [
        (Release::V3_5, "3.5.1", "35) OpenSSL/3.0.19: error:0A000410"),
        (Release::V3_7, "3.7.4", "56) OpenSSL SSL_read"),
    ] {
        let mut session = plane(release);
        for (line, expected) in [
            (format!("{known} {own} {at}"), version),
            (format!("-k {own} {at}"), version),
            (format!("{known} {at}"), nobody),
            (at.to_owned(), "(60) SSL certificate problem"),
            (
                "http://127.0.0.1:2379/version".to_owned(),
                "(52) Empty reply",
            ),
            (
                "http://127.0.0.1:2381/health".to_owned(),
                "\"health\":\"true\"",
            ),
            (
                format!("--cacert {pki}/no.crt {at}"),
                "(77) error setting certificate file",
            ),
            (
                format!("{known} --cert {pki}/server.crt {at}"),
                "(58) unable to set private key",
            ),
        ] {
            let said = out(&mut session, &format!("curl -sS {line}"));
            assert!(said.contains(expected), "{line}: {said}");
        }
    }
}
