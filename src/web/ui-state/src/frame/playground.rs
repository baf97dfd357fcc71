//! The playground's arrangement.
//!
//! A wide window has the console on the left, and the tabs, their picture, the cluster and the time bar on the
//! right. A narrow one has the pictures above the console. If two pictures do not fit, the cluster becomes a tab.
//! A demonstration's player lies below all of them.

use super::{
    Area, Frame, GAP, Place, Sheet, Size,
    arranger::{Arranger, LAPTOP_WIDTH, TABLET_WIDTH, TWO_COLUMNS_WIDTH, height_of, width_of},
    geometry::Divider,
};
use crate::{
    layout::{Alone, Layout, PictureTab, Typing},
    targets::Splitter,
};

/// The width from which the right column has room for all of the time bar's controls.
const ROOMY_TIME_BAR_WIDTH: i32 = 560;

/// The height of a player that has its caption above its buttons, and the window width up to which it does.
const STACKED_PLAYER_HEIGHT: i32 = 108;
const STACKED_PLAYER_WIDTH: i32 = 751;

/// What the playground has open.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Contents {
    pub layout: Layout,
    pub has_editor: bool,
    pub has_inspector: bool,
    /// Whether the inspector has more to show than a lowered sheet holds, as it has for a key or a member.
    pub is_inspector_long: bool,
    pub has_explanation: bool,
    pub has_player: bool,
}

impl Contents {
    /// Returns the height of the toolbar or the time bar. The player replaces both.
    const fn bar_height(self, bar: Place) -> i32 {
        if self.has_player { 0 } else { height_of(bar) }
    }

    /// Returns the least height of what a single column has below its pictures.
    const fn lower_height(self) -> i32 {
        self.bar_height(Place::TimeBar)
            + self.bar_height(Place::Toolbar)
            + height_of(Place::Console)
    }
}

pub(super) fn arrange(contents: Contents, window: Size) -> Frame {
    let Size { width, height } = window;
    let typing = contents.layout.typing.filter(|_| width < LAPTOP_WIDTH);
    let has_two_columns = width >= LAPTOP_WIDTH
        || (width >= TWO_COLUMNS_WIDTH && width > height)
        || (width >= TABLET_WIDTH && contents.has_editor);
    let player_height = match width {
        _ if !contents.has_player || typing.is_some() => 0,
        ..=STACKED_PLAYER_WIDTH => STACKED_PLAYER_HEIGHT,
        _ => height_of(Place::Player) + GAP,
    };
    let least_height = player_height
        + match (typing, contents.layout.alone) {
            (Some(_), _) => 0,
            (None, None) if !has_two_columns => PICTURE_HEIGHT + contents.lower_height(),
            (None, _) => PICTURE_HEIGHT + height_of(Place::TimeBar),
        };
    let mut arranger = Arranger::new(contents, window, typing.is_some(), least_height);
    (arranger.frame.tab, arranger.frame.has_cluster_tab) = (contents.layout.tab, true);
    let mut whole = Area::WHOLE;
    if player_height > 0 {
        let mut player = whole.take_bottom(player_height);
        if arranger.frame.margin > 0 {
            player.take_top(GAP);
        }
        arranger.put(Place::Player, player);
    }
    match (typing, contents.layout.alone) {
        (Some(Typing::Code), _) => arranger.put(Place::Editor, Area::WHOLE),
        (Some(Typing::Command), _) => arranger.above_keyboard(has_two_columns),
        (None, Some(alone)) => arranger.alone(whole, alone, has_two_columns),
        (None, None) if has_two_columns => arranger.two_columns(whole),
        (None, None) => arranger.one_column(&whole),
    }
    arranger.frame
}

/// The least height of the tabs with their picture.
const PICTURE_HEIGHT: i32 = height_of(Place::Tabs) + height_of(Place::Picture);

impl Arranger<Contents> {
    /// Takes the toolbar or the time bar off an area, unless the player replaces it.
    fn put_bar(&mut self, bar: Place, area: &mut Area, take: fn(&mut Area, i32) -> Area) {
        if !self.contents.has_player {
            self.put(bar, take(area, height_of(bar)));
        }
    }

    fn selected_picture(&mut self, area: Area) {
        match self.frame.tab {
            PictureTab::Cluster => self.put(Place::Cluster, area),
            _ => self.put(Place::Picture, area),
        }
    }

    /// Puts the tabs and their picture, and below them the cluster if `share` gives its position.
    fn pictures(&mut self, mut area: Area, share: Option<i32>) {
        if let Some(share) = share {
            let room = [PICTURE_HEIGHT, height_of(Place::Cluster)];
            let [upper, seam, lower] =
                area.divide_rows(Divider::movable(Splitter::Store, share, room));
            self.put(Place::Seam(Splitter::Store), seam);
            self.put(Place::Cluster, lower);
            self.frame.has_cluster_tab = false;
            if self.frame.tab == PictureTab::Cluster {
                self.frame.tab = PictureTab::Store;
            }
            area = upper;
        }
        self.put(Place::Tabs, area.take_top(height_of(Place::Tabs)));
        self.selected_picture(area);
    }

    fn two_columns(&mut self, mut whole: Area) {
        let Contents {
            layout, has_editor, ..
        } = self.contents;
        let left_width = width_of(Place::Console);
        let (right_width, bar) = (
            self.size.width - left_width - GAP,
            self.contents.bar_height(Place::TimeBar),
        );
        let has_cluster = right_width >= width_of(Place::Cluster)
            && self.size_of(&whole).height
                >= PICTURE_HEIGHT + GAP + height_of(Place::Cluster) + bar;
        let has_wide_bar = right_width < ROOMY_TIME_BAR_WIDTH;
        if has_wide_bar {
            self.put_bar(Place::TimeBar, &mut whole, Area::take_bottom);
        }
        let widest = match (has_cluster, has_wide_bar) {
            (true, _) => Place::Cluster,
            (false, false) => Place::TimeBar,
            (false, true) => Place::Picture,
        };
        let (splitter, share) = match has_editor {
            true => (Splitter::Editor, 460),
            false => (Splitter::Console, 350),
        };
        let divider = Divider::movable(splitter, share, [left_width, width_of(widest)]);
        let [mut left, seam, right] = whole.divide_columns(divider);
        self.put(Place::Seam(splitter), seam);

        let mut pictures = right.clone();
        if !has_wide_bar {
            self.put_bar(Place::TimeBar, &mut pictures, Area::take_bottom);
        }
        self.pictures(pictures.clone(), has_cluster.then_some(480));

        self.put_bar(Place::Toolbar, &mut left, Area::take_top);
        let (upper, share) = match (has_editor, self.contents.has_inspector) {
            (true, false) => (Some(Place::Editor), 800),
            (true, true) => (Some(Place::Inspector), 800),
            (false, true) => (Some(Place::Inspector), 610),
            (false, false) => (None, 0),
        };
        // The inspector takes the editor's place, so it has the editor's limits.
        let highest = if has_editor {
            Place::Editor
        } else {
            Place::Inspector
        };
        match upper.filter(|_| self.has_room_for(&left, highest, Place::Console)) {
            Some(upper) => {
                let room = [highest, Place::Console].map(height_of);
                let [above, _, below] = left.divide_rows(Divider::fixed(share, room));
                self.put(upper, above);
                self.put(Place::Console, below);
            }
            None => {
                let shows_code = has_editor && !layout.shows_result;
                let place = if shows_code {
                    Place::Editor
                } else {
                    Place::Console
                };
                self.put(place, left);
                if self.contents.has_inspector {
                    self.cover(Place::Inspector, pictures);
                }
            }
        }
        if self.contents.has_explanation {
            self.cover(Place::Explanation, right);
        }
    }

    fn one_column(&mut self, whole: &Area) {
        let lower_height = self.contents.lower_height();
        let both = PICTURE_HEIGHT + GAP + height_of(Place::Cluster);
        let has_cluster =
            self.frame.margin > 0 && self.size_of(whole).height >= both + lower_height;
        let (share, upper_height) = match has_cluster {
            true => (620, both),
            false => (480, PICTURE_HEIGHT),
        };
        let divider = Divider::fixed(share, [upper_height, lower_height]).without_gap();
        let [upper, _, mut lower] = whole.divide_rows(divider);
        self.pictures(upper, has_cluster.then_some(340));
        self.put_bar(Place::TimeBar, &mut lower, Area::take_top);
        let mut console = lower.clone();
        self.put_bar(Place::Toolbar, &mut console, Area::take_top);
        self.put(Place::Console, console);

        if self.contents.has_explanation {
            self.sheet(Place::Explanation, lower, true);
        } else if self.contents.has_editor && !self.contents.layout.shows_result {
            self.cover(Place::Editor, whole.clone());
        } else if self.contents.has_inspector {
            // The inspector's buttons put their commands at the prompt.
            let prompt = lower.take_bottom(height_of(Place::Console));
            self.frame.places.pop();
            self.put(Place::Console, prompt);
            self.sheet(Place::Inspector, lower, self.contents.is_inspector_long);
        }
    }

    /// Puts a sheet that has the area `lowered` until it is pulled up to the frame's top.
    fn sheet(&mut self, place: Place, lowered: Area, starts_raised: bool) {
        let fits = self.size_of(&lowered).contains(place.minimum());
        let chosen = self.contents.layout.is_sheet_raised;
        let is_raised = !fits || chosen.unwrap_or(starts_raised);
        self.frame.sheet = fits.then_some(Sheet { place, is_raised });
        match is_raised {
            true => self.cover(place, Area::WHOLE.down_to(&lowered)),
            false => self.cover(place, lowered),
        }
    }

    /// Leaves the prompt with the newest output, and the picture that previews the command.
    fn above_keyboard(&mut self, has_two_columns: bool) {
        let [picture, console] = if has_two_columns {
            let room = [Place::Console, Place::Picture].map(width_of);
            let [left, _, right] = Area::WHOLE.divide_columns(Divider::fixed(560, room));
            [right, left]
        } else {
            let room = [Place::Picture, Place::Console].map(height_of);
            let [upper, _, lower] =
                Area::WHOLE.divide_rows(Divider::fixed(440, room).without_gap());
            [upper, lower]
        };
        self.selected_picture(picture);
        self.put(Place::Console, console);
    }

    fn alone(&mut self, mut area: Area, alone: Alone, has_two_columns: bool) {
        self.put_bar(Place::TimeBar, &mut area, Area::take_bottom);
        if self.contents.has_explanation {
            return self.put(Place::Explanation, area);
        }
        let has_inspector = self.contents.has_inspector && alone != Alone::Editor;
        match alone {
            Alone::Editor => self.put(Place::Editor, area),
            Alone::Console => {
                self.put_bar(Place::Toolbar, &mut area, Area::take_top);
                match has_inspector && self.has_room_for(&area, Place::Inspector, Place::Console) {
                    true => self.stack(&area, 500, Place::Inspector, Place::Console),
                    false => self.put(Place::Console, area),
                }
            }
            Alone::Picture | Alone::Pictures => {
                if has_inspector {
                    area = self.put_inspector_beside(&area, has_two_columns);
                }
                let both = Size::new(
                    width_of(Place::Cluster),
                    PICTURE_HEIGHT + GAP + height_of(Place::Cluster),
                );
                let has_both = alone == Alone::Pictures && self.size_of(&area).contains(both);
                if has_both && self.frame.tab == PictureTab::Cluster {
                    self.frame.tab = PictureTab::Logs;
                }
                self.pictures(area, has_both.then_some(420));
            }
        }
    }

    /// Puts the inspector on the left of an area, or else below it. Returns the rest.
    fn put_inspector_beside(&mut self, area: &Area, has_two_columns: bool) -> Area {
        let [inspector, rest] = if has_two_columns {
            let room = [Place::Inspector, Place::Picture].map(width_of);
            let [left, _, right] = area.divide_columns(Divider::fixed(380, room));
            [left, right]
        } else {
            let room = [PICTURE_HEIGHT, height_of(Place::Inspector)];
            let [upper, _, lower] = area.divide_rows(Divider::fixed(480, room));
            [lower, upper]
        };
        self.put(Place::Inspector, inspector);
        rest
    }
}
