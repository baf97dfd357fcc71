//! Writes files without overwriting anything, because the name may be that of a backup.

use std::{
    fs::File,
    io::{self, ErrorKind, Write as _},
    path::Path,
};

/// Who may read a new file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Readers {
    /// The umask decides.
    Default,
    /// Mode 0600, as `etcdctl snapshot save` uses.
    Owner,
}

/// Writes a file, or fails with [`ErrorKind::AlreadyExists`] if it has contents. An empty file,
/// such as that of `mktemp`, and a device such as `/dev/stdout` have nothing to lose.
pub(super) fn write(path: &Path, bytes: &[u8], readers: Readers) -> io::Result<()> {
    let has_contents = |file: std::fs::Metadata| file.is_file() && file.len() > 0;
    if path.metadata().is_ok_and(has_contents) {
        let advice = "the file exists. Choose another name, or delete it first";
        return Err(io::Error::new(ErrorKind::AlreadyExists, advice));
    }
    let mut options = File::options();
    // Appending cannot destroy what another process has written since the check.
    options.append(true).create(true);
    #[cfg(unix)]
    if readers == Readers::Owner {
        std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    }
    let mut file = options.open(path)?;
    #[cfg(unix)]
    if readers == Readers::Owner && file.metadata()?.is_file() {
        file.set_permissions(std::os::unix::fs::PermissionsExt::from_mode(0o600))?;
    }
    file.write_all(bytes)
}
