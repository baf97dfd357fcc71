//! The design system's components. `style/components.css` styles them, and `?gallery` shows them all.
//!
//! A component's look is chosen by its typed properties. It has no outer margin, so its parent spaces it.

mod button;
mod card;
pub mod code_editor;
mod control;
mod dialog;
mod field;
pub mod frame;
mod menu;
mod notice;
mod page;
mod panel;
mod progress;
mod shown;
mod tabs;

pub use button::{Button, FileButton, IconButton, Size, Variant};
pub use card::{Card, ListRow};
pub use control::Target;
pub use dialog::Dialog;
pub use field::Field;
pub use menu::{Menu, MenuItem, anchor_menu, handle_menu_key};
pub use notice::{Notice, Tone};
pub use page::{Page, section_title};
pub use panel::{Caption, Panel};
pub use progress::{GoalState, goal_mark, progress_bar};
pub use shown::Shown;
pub use tabs::{Segmented, Tabs, select_tab_by_key};
