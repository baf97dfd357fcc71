//! The tour's arrangement. The picture that a stage is about is the large one, or the only one.

use super::{
    Guided, Place,
    arranger::{Arranger, height_of},
    guided::Shape,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tour {
    pub is_about_cluster: bool,
    /// Whether the text points at the cluster, although it may be about the store.
    pub points_at_cluster: bool,
    /// Whether no command has run, so that the console is only its prompt.
    pub is_untouched: bool,
}

/// The height from which an upright window has room for both pictures.
const BOTH_PICTURES_HEIGHT: i32 = 760;

impl Arranger<Guided> {
    pub(super) fn tour(&mut self, tour: Tour, shape: Shape) {
        let picture = match tour.is_about_cluster || tour.points_at_cluster {
            true => Place::Members,
            false => Place::Store,
        };
        let (guide, console) = match shape {
            Shape::Upright => return self.upright_tour(tour, picture),
            Shape::Laptop => ((300, [328, 464]), (365, [176, 272])),
            Shape::Projector => ((335, [240, 640]), (300, [112, 272])),
            Shape::Sideways => (
                (460, [240, 460]),
                (200, [height_of(Place::Transcript), 160]),
            ),
        };
        let rest = self.guide_on_left(guide.0, guide.1);
        let Some(pictures) = self.console_below(rest, console.0, console.1) else {
            return;
        };
        let is_square = 2 * self.size.width < 3 * self.size.height;
        let shares = match tour.is_about_cluster {
            true => [250, 565],
            false => [400, 765],
        };
        match shape {
            Shape::Laptop if is_square => {
                self.stack(&pictures, shares[0], Place::Store, Place::Members);
            }
            Shape::Laptop => self.pair(&pictures, shares[1], Place::Store, Place::Members),
            _ => self.put(picture, pictures),
        }
    }

    fn upright_tour(&mut self, tour: Tour, picture: Place) {
        let least = Some(height_of(Place::Store));
        self.add_row(Place::Guide, None, 0);
        if self.size.height >= BOTH_PICTURES_HEIGHT && !tour.is_about_cluster {
            self.add_row(Place::Members, least, 1);
            self.add_row(Place::Store, least, 2);
        } else {
            self.add_row(picture, least, 1);
        }
        self.add_row(Place::Transcript, (!tour.is_untouched).then_some(108), 0);
    }
}
