//! Rewrites an etcdctl command line.

use ::shell::ParsedCommand;

/// Adds `--rev` to a watch command so that it starts at `revision`. Returns `None` for any other
/// command, and for a watch that sets `--rev`, is interactive or runs a program.
pub(crate) fn watch_with_start_revision(command: &ParsedCommand, revision: u64) -> Option<String> {
    let watch = command.simple().filter(|each| each.is_etcdctl("watch"))?;
    let (before, after) = command.text().split_at(watch.flags_end);
    let runs_program = watch
        .operands
        .iter()
        .any(|range| range.start > watch.flags_end);
    let can_rewrite = !(watch.has_flag("rev") || watch.has_flag("interactive") || runs_program);
    can_rewrite.then(|| format!("{before} --rev={revision}{after}"))
}
