//! Blocks of code from pages: what runs elsewhere is told, and the page's own signs are taken off.

use super::*;

/// The commands of a block with what each needs and what stands beneath it as its output.
fn commands(text: &str) -> Vec<(String, Option<String>, String)> {
    let mut found: Vec<(String, Option<String>, String)> = Vec::new();
    for piece in read_block(text, false) {
        match piece.part {
            Part::Command(command) => found.push((command.line, command.needs, String::new())),
            Part::Output => found.last_mut().expect("a command first").2 += &piece.text,
            Part::Aside => {}
        }
    }
    found
}

#[test]
fn what_needs_another_machine_is_told_with_its_output() {
    for (line, needs) in [
        ("kubectl get pods -A", "kubectl"),
        ("kubectl -n kube-system logs etcd-0 | tail -1", "kubectl"),
        ("sudo systemctl status etcd", "systemctl"),
        ("crictl ps | grep etcd", "crictl"),
        ("docker ps", "docker"),
        ("ssh node1", "ssh"),
        ("wget https://example.org/etcd.tar.gz", "wget"),
        ("curl -LO https://example.org/etcd.tar.gz", "example.org"),
        ("watch \"crictl ps | grep etcd\"", "watch"),
        ("watch -n 1 etcdctl endpoint status", "watch"),
    ] {
        let text = format!("$ etcdctl put a 1\nOK\n$ {line}\nsome output\n$ etcdctl get a\na\n1\n");
        let found = commands(&text);
        let shown: Vec<_> = found
            .iter()
            .map(|(line, _, rest)| (line.as_str(), rest.as_str()))
            .collect();
        let wanted = [
            ("etcdctl put a 1", "OK"),
            (line, "some output"),
            ("etcdctl get a", "a\n1"),
        ];
        assert_eq!(shown, wanted);
        assert_eq!(found[1].1.as_deref(), Some(needs));
        assert_eq!(
            commands(&format!("etcdctl put a 1\n{line}\n"))[1]
                .1
                .as_deref(),
            Some(needs)
        );
        // Who pastes it into a shell has nothing to do there.
        assert!(
            read(line)
                .iter()
                .all(|piece| !matches!(piece.part, Part::Command(_))),
            "{line}"
        );
    }
}

#[test]
fn what_leads_elsewhere_prints_for_no_other_command() {
    for line in [
        "cd /opt",
        "exit",
        "docker exec -it etcd sh",
        "",
        "# a remark",
    ] {
        let text = format!("~ $ etcdctl put a 1\nOK\n~ $ {line}\nbye\n~ $ etcdctl get a\n");
        let found = commands(&text);
        assert_eq!(found.len(), 2, "{line}: {found:?}");
        assert_eq!(found[0].2, "OK", "{line}");
    }
}

#[test]
fn signs_for_the_return_key_are_empty_lines() {
    let wanted = "value(\"a\") = \"b\"\n\ndel a\n\nput a c\n\nEOF";
    for sign in [
        "⏎",
        "↵",
        "<Enter>",
        "[Enter]",
        "(empty line)",
        "<回车>",
        "（空行）",
        "",
    ] {
        for mark in ["", "# ", "#", "// "] {
            let typed = format!(
                "{mark}compares:\nvalue(\"a\") = \"b\"\n{sign}\n\
                 {mark}success requests (get, put, del):\ndel a\n{sign}\n\
                 {mark}failure requests (get, put, delete):\nput a c\n{sign}\n"
            );
            let asked = commands(&format!("$ etcdctl txn -i\n{typed}SUCCESS\n\n1\n"));
            assert_eq!(asked.len(), 1);
            assert!(asked[0].0.ends_with(wanted), "{typed}{}", asked[0].0);
            assert!(asked[0].2.starts_with("SUCCESS"), "{typed}{}", asked[0].2);
            let handed = commands(&format!("$ etcdctl txn <<EOF\n{typed}EOF\nSUCCESS\n"));
            assert!(handed[0].0.ends_with(wanted), "{typed}{}", handed[0].0);
            assert_eq!(handed[0].2, "SUCCESS");
        }
    }
    let bare = "value(\"a\") = \"b\"⏎\n⏎\ndel a\n⏎\nput a c\n⏎\n";
    assert!(
        commands(&format!("$ etcdctl txn -i\n{bare}SUCCESS\n"))[0]
            .0
            .ends_with(wanted)
    );
    assert_eq!(input("put a 1\n<Enter>\n").as_deref(), Some("put a 1\n\n"));
}

#[test]
fn a_line_that_goes_on_is_one_command() {
    let wanted = "etcdctl snapshot save s.db";
    for text in [
        "$ etcdctl snapshot save s.db \\\n>  --cacert=a \\\n>  --cert=b\n",
        "C:\\> etcdctl snapshot save s.db\n",
        "sudo ETCDCTL_API=3 etcdctl snapshot save s.db \\\n  --cacert=a\n",
    ] {
        assert_eq!(commands(text)[0].0, wanted, "{text}");
    }
    let zsh = "❯ etcdctl put a 'one\nquote> two'\nOK\n❯ cat <<EOF\nheredoc> x\nheredoc> EOF\nx\n";
    let found = commands(zsh);
    assert_eq!(found[0].0, "etcdctl put a 'one\ntwo'");
    assert_eq!(
        (found[1].0.as_str(), found[1].2.as_str()),
        ("cat <<EOF\nx\nEOF", "x")
    );
    let json = "$ etcdctl get a -w json | python3 -m json.tool\n";
    assert_eq!(
        commands(json)[0].0,
        "etcdctl get a -w json | jq --indent 4 ."
    );
}
