//! A temporary directory with the sample files that documented commands refer to.

use std::{
    env, fs,
    io::Read as _,
    path::Path,
    process::{Command, Stdio},
};

use flate2::read::GzDecoder;
use tempfile::TempDir;

pub(crate) const REPOSITORY: &str = env!("CARGO_MANIFEST_DIR");

const SNAPSHOTS: [(&str, &str); 3] = [
    ("snapshot.db", "kubernetes-after-3.6.db.gz"),
    ("old.db", "kubernetes-before-3.5.db.gz"),
    ("new.db", "kubernetes-after-3.6.db.gz"),
];

#[derive(Debug)]
pub(crate) struct Output {
    pub(crate) stdout: String,
    pub(crate) stderr: String,
    pub(crate) code: i32,
}

pub(crate) struct Workspace(TempDir);

impl Workspace {
    pub(crate) fn new() -> Self {
        let workspace = Self(TempDir::new().expect("a directory can be created"));
        let copied = workspace.run(r#"cp -R "$REPO/tests/data/cli/files/." ."#);
        assert_eq!(copied.code, 0, "{copied:?}");
        for (name, source) in SNAPSHOTS {
            let packed = fs::File::open(format!("{REPOSITORY}/tests/data/snapshots/{source}"));
            let mut bytes = Vec::new();
            let read = GzDecoder::new(packed.expect(source)).read_to_end(&mut bytes);
            read.expect("the snapshot is gzipped");
            fs::write(workspace.0.path().join(name), bytes).expect("the snapshot can be written");
        }
        workspace
    }

    /// Runs a bash command, with this build's `etcdscope` in `PATH`.
    pub(crate) fn run(&self, command: &str) -> Output {
        let binary = Path::new(env!("CARGO_BIN_EXE_etcdscope"));
        self.run_with(binary.parent().expect("it is in a directory"), command)
    }

    /// Runs a bash command, with the directory `binaries` first in `PATH`.
    pub(crate) fn run_with(&self, binaries: &Path, command: &str) -> Output {
        let path = env::var("PATH").expect("PATH is set");
        let output = Command::new("bash")
            .args(["-o", "pipefail", "-c", command])
            .current_dir(self.0.path())
            .env("PATH", format!("{}:{path}", binaries.display()))
            .env("REPO", REPOSITORY)
            .env_remove("NO_COLOR")
            .env_remove("CLICOLOR_FORCE")
            .stdin(Stdio::null())
            .output()
            .expect("bash can be started");
        Output {
            stdout: String::from_utf8_lossy(&output.stdout).into_owned(),
            stderr: String::from_utf8_lossy(&output.stderr).into_owned(),
            code: output.status.code().expect("bash exits normally"),
        }
    }
}
