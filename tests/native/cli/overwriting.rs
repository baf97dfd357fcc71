//! No command overwrites its input or a snapshot, and new snapshots are private.

use super::workspace::Workspace;

fn mode(workspace: &Workspace, file: &str) -> String {
    workspace.run(&format!("ls -l {file} | cut -c1-10")).stdout
}

#[test]
fn export_refuses_a_file_that_has_contents() {
    let workspace = Workspace::new();
    let checksums = "cksum snapshot.db session.txt";
    let before = workspace
        .run(&format!("ln -s snapshot.db link; {checksums}"))
        .stdout;
    for format in ["sh", "go", "html", "db"] {
        for file in ["snapshot.db", "./session.txt", "link"] {
            let output = workspace.run(&format!("etcdscope export {format} session.txt {file}"));
            assert!(output.stderr.contains("the file exists"), "{output:?}");
            assert_eq!(output.code, 1);
        }
    }
    assert_eq!(workspace.run(checksums).stdout, before);
}

#[test]
fn exported_snapshot_is_private() {
    let workspace = Workspace::new();
    for file in ["fresh.db", "empty.db"] {
        let output = workspace.run(&format!(
            "umask 022; touch empty.db; etcdscope export db session.txt {file} && etcdscope db {file}"
        ));
        assert_eq!(output.code, 0, "{output:?}");
        assert_eq!(mode(&workspace, file), "-rw-------\n");
    }
}

#[test]
fn run_saves_a_changed_snapshot_beside_the_original() {
    let workspace = Workspace::new();
    let save =
        "umask 022; echo 'etcdctl snapshot save s.db; echo new >notes.txt' | etcdscope run data";
    workspace.run("cp snapshot.db data/s.db");
    for copy in ["data/s.db.1", "data/s.db.2"] {
        let output = workspace.run(save);
        assert!(output.stderr.contains(copy), "{output:?}");
        assert_eq!(output.code, 1);
        assert_eq!(workspace.run(&format!("etcdscope db {copy}")).code, 0);
        assert_eq!(mode(&workspace, copy), "-rw-------\n");
    }
    let output = workspace.run("cmp snapshot.db data/s.db && cat data/notes.txt");
    assert_eq!(output.stdout, "new\n");
}

#[test]
fn run_does_not_rewrite_unchanged_files() {
    let output = Workspace::new().run(
        "touch -t 200001010000 data/notes.txt; touch -t 200101010000 later
         echo true | etcdscope run data && find data -type f -newer later",
    );
    assert_eq!((output.stdout.as_str(), output.code), ("", 0));
}
