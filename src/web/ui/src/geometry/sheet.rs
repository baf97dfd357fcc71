//! The sheets that the cluster and its log are drawn on: a panel of any size shows the one that
//! fits, enlarged. So there are few of each drawing, and the build can make the first ones for
//! every window (`src/web/ui/src/first.js` chooses among them by the same rule).

use super::{Size, number};

/// Each an eighth more than the one before.
const WIDTHS: [f64; 11] = [
    260.0, 300.0, 340.0, 385.0, 435.0, 490.0, 560.0, 640.0, 740.0, 860.0, 1_000.0,
];
/// No text needs to be larger than this.
const SCALE_MAX: f64 = 2.5;

/// The sheets of one drawing: each width with each height.
#[derive(Clone, Debug, PartialEq)]
pub struct Sheets<'a> {
    /// What shows everything; a panel with more room has larger text instead.
    pub own: Size,
    pub heights: &'a [f64],
}

/// The last of the steps that is no longer than this.
fn step(steps: &[f64], length: f64) -> f64 {
    let fits = steps.iter().rfind(|step| **step <= length);
    fits.or(steps.first()).copied().unwrap_or(length)
}

impl Sheets<'_> {
    /// The sheet for a panel.
    #[must_use]
    pub fn for_panel(&self, panel: Size) -> Size {
        let fits = (panel.w / self.own.w).min(panel.h / self.own.h);
        let scale = fits.clamp(1.0, SCALE_MAX);
        Size::new(
            step(&WIDTHS, panel.w / scale),
            step(self.heights, panel.h / scale),
        )
    }

    /// The rule's numbers, as JSON for `src/web/ui/src/first.js`.
    #[must_use]
    pub fn words(&self) -> String {
        let list = |all: &[f64]| {
            let all: Vec<String> = all.iter().copied().map(number).collect();
            all.join(",")
        };
        let own = list(&[self.own.w, self.own.h, SCALE_MAX]);
        format!("[[{own}],[{}],[{}]]", list(&WIDTHS), list(self.heights))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_panel_shows_most_of_its_sheet_and_none_is_made_smaller() {
        let sheets = Sheets {
            own: Size::new(560.0, 230.0),
            heights: &[100.0, 130.0, 175.0, 230.0, 275.0, 330.0, 400.0, 480.0],
        };
        for w in (260..1_600).step_by(7) {
            for h in (100..900).step_by(7) {
                let panel = Size::new(f64::from(w), f64::from(h));
                let sheet = sheets.for_panel(panel);
                let scale = (panel.w / sheet.w).min(panel.h / sheet.h);
                assert!(scale >= 1.0, "{panel:?} shows {sheet:?} smaller");
                assert!(
                    scale < 1.4 * SCALE_MAX,
                    "{panel:?} shows {sheet:?} too large"
                );
            }
        }
    }
}
