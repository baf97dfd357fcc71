//! Runs the backup and restore procedures that exams and guides teach: save a snapshot, lose data,
//! restore, and check that the data is back. Each procedure is both typed line by line and pasted
//! as a whole.

use super::*;

/// Splits `text` into one command per line, after joining lines that end in a backslash.
fn commands_when_typed(text: &str) -> Vec<String> {
    let text = text.replace("\\\n", "");
    text.lines().map(str::to_owned).collect()
}

fn commands_when_pasted(text: &str) -> Vec<String> {
    let pieces = paste::parse_paste_for_node(text, true).into_iter();
    let commands = pieces.filter_map(|piece| match piece.part {
        paste::PieceKind::Command(command) => Some(command.line),
        paste::PieceKind::Output | paste::PieceKind::Aside => None,
    });
    commands.collect()
}

#[test]
fn exam_backup_and_restore_procedures_work_typed_and_pasted() {
    let delete_pods = format!("etcdctl {TLS_FLAGS} del /registry/pods/shop --prefix");
    let tasks = include_str!("tasks.txt").split("== ").skip(1);
    for task in tasks.filter_map(|task| task.split_once('\n')) {
        let (name, text) = (task.0, task.1.replace("MARK", &delete_pods));
        for lines in [commands_when_typed(&text), commands_when_pasted(&text)] {
            assert_eq!(
                lines.len(),
                commands_when_typed(&text).len(),
                "{name}: {lines:#?}"
            );
            let mut session = control_plane_session(Release::V3_7);
            for line in &lines {
                let report = run(&mut session, line);
                assert_eq!(report.exit, Some(0), "{name}: {line}: {report:?}");
            }
            advance(&mut session, Micros::from_secs(5));
            wait_for_output_containing(&mut session, "kubectl get pods -A", "etcd-controlplane ");
            wait_for_output_containing(&mut session, "kubectl get pods -n shop", "Running");
        }
    }
}
