//! What is wrong with a member. A challenge shows this as its label.

use super::{ClusterRenderer, captions::Part};
use session::task::TaskKind;
use ui_base::{
    drawing::{
        geometry::{Rect, members::MIN_FONT, text::sans_width},
        svg,
    },
    platform::route::Screen,
};

const BYTES_PER_KB: u64 = 1_000;

impl ClusterRenderer<'_> {
    pub(super) fn condition(&self, kind: TaskKind, member: usize) -> Option<Part<'_>> {
        // A lab sheet is graded, and finding the problem is part of it.
        if let Some(Screen::Sheet(_)) = self.pane.host.page() {
            return None;
        }
        let disk = self.cluster.members[member].disk;
        let (label, filled) = match kind {
            TaskKind::Full => self.describe_database_size(member)?,
            _ if disk.wiped => (self.words.empty_disk.to_owned(), 0.0),
            _ if disk.damaged => (self.words.damaged_log.to_owned(), 0.0),
            _ => return None,
        };
        let class = match kind == TaskKind::Full && filled <= 0.5 {
            true => "member-condition",
            false => "member-condition member-condition--bad",
        };
        let width = sans_width(&label, MIN_FONT) + 8.0;
        let draw = move |area: Rect| {
            let gauge = Rect {
                w: area.w * filled,
                ..area
            };
            let parts = vec![
                svg::rect("member-condition__box", area, 4.0),
                svg::rect("member-condition__gauge", gauge, 4.0),
                svg::text("middle", area.center(), MIN_FONT, label),
            ];
            svg::group(class, parts)
        };
        Some(Part(width, Box::new(draw)))
    }

    /// Returns a label with the size of the member's database, and the share of the quota that it uses.
    fn describe_database_size(&self, member: usize) -> Option<(String, f64)> {
        let (size, quota) = self.pane.host.read(|session| {
            let world = session.world();
            let size = world.node(member)?.state().file_bytes();
            Some((size, world.config().flags.quota()))
        })?;
        // etcdctl rounds too.
        let kilobytes = |bytes| (bytes + BYTES_PER_KB / 2) / BYTES_PER_KB;
        let label = format!("{} / {} kB", kilobytes(size), kilobytes(quota));
        Some((label, (size as f64 / quota as f64).min(1.0)))
    }
}
