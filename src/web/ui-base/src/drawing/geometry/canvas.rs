//! The fixed canvas sizes on which the cluster diagram with every message is drawn. A panel shows the canvas
//! that fits it, scaled up. Because there are few sizes, tests can check each for overlaps.

use super::Size;

/// The available canvas widths. Each is roughly 15% larger than the previous one.
const CANVAS_WIDTHS: [f64; 11] = [
    260.0, 300.0, 340.0, 385.0, 435.0, 490.0, 560.0, 640.0, 740.0, 860.0, 1_000.0,
];
/// The largest scale factor used to choose a canvas. A still larger panel gets a larger canvas
/// rather than larger text.
const MAX_SCALE: f64 = 2.5;

/// The canvas sizes available for one diagram: every standard width combined with each of
/// `heights`.
#[derive(Clone, Debug, PartialEq)]
pub struct CanvasSizes<'a> {
    /// The size at which the diagram shows all details. In a larger panel, the diagram is scaled up
    /// by as much as `MAX_SCALE` before a larger canvas is chosen.
    pub natural_size: Size,
    pub heights: &'a [f64],
}

/// Returns the largest of the ascending `steps` that doesn't exceed `length`, or the smallest if
/// none fits.
fn largest_fitting_step(steps: &[f64], length: f64) -> f64 {
    // A length that was scaled to equal a step can be off by a rounding error.
    let fits = steps.iter().rfind(|step| **step <= length + 1e-6);
    fits.or(steps.first()).copied().unwrap_or(length)
}

impl CanvasSizes<'_> {
    /// Returns the canvas size to use for a panel of this size.
    #[must_use]
    pub fn for_panel(&self, panel: Size) -> Size {
        let fits = (panel.w / self.natural_size.w).min(panel.h / self.natural_size.h);
        let scale = fits.clamp(1.0, MAX_SCALE);
        Size::new(
            largest_fitting_step(&CANVAS_WIDTHS, panel.w / scale),
            largest_fitting_step(self.heights, panel.h / scale),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn panel_above_the_natural_size_keeps_all_details() {
        let sizes = CanvasSizes {
            natural_size: Size::new(560.0, 230.0),
            heights: &[175.0, 230.0],
        };
        let canvas = sizes.for_panel(Size::new(768.0, 265.5));
        assert_eq!(canvas, Size::new(640.0, 230.0));
    }

    #[test]
    fn canvas_is_never_shrunk_or_enlarged_excessively() {
        let sizes = CanvasSizes {
            natural_size: Size::new(560.0, 230.0),
            heights: &[100.0, 130.0, 175.0, 230.0, 275.0, 330.0, 400.0, 480.0],
        };
        for w in (260..1_600).step_by(7) {
            for h in (100..900).step_by(7) {
                let panel = Size::new(f64::from(w), f64::from(h));
                let canvas = sizes.for_panel(panel);
                let scale = (panel.w / canvas.w).min(panel.h / canvas.h);
                assert!(scale >= 1.0, "{panel:?} shows {canvas:?} smaller");
                assert!(
                    scale < 1.4 * MAX_SCALE,
                    "{panel:?} shows {canvas:?} too large"
                );
            }
        }
    }
}
