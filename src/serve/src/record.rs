//! Saves the session's recording to the file that `--record` names.

use std::{
    fs::{self, File},
    io::{Read as _, Write as _},
    path::Path,
};

use anyhow::{Context as _, Result, bail};

/// The start of every recording.
const HEADER: &[u8] = b"etcdscope ";

/// Fails if saving to `path` would overwrite anything but an earlier recording.
pub(crate) fn check_destination(path: &Path) -> Result<()> {
    if !fs::metadata(path).is_ok_and(|file| file.is_file() && file.len() > 0) {
        return Ok(());
    }
    let mut start = [0; HEADER.len()];
    let read = File::open(path).and_then(|mut file| file.read_exact(&mut start));
    if read.is_err() || start != HEADER {
        bail!(
            "{} exists and is not a recording. Give --record another file",
            path.display()
        );
    }
    Ok(())
}

/// A new file is private, because a recording contains the clients' passwords.
pub(crate) fn save(path: &Path, recording: &str) -> Result<()> {
    check_destination(path)?;
    let mut options = File::options();
    options.write(true).create(true).truncate(true);
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    let file = options.open(path);
    file.and_then(|mut file| file.write_all(recording.as_bytes()))
        .with_context(|| path.display().to_string())
}
