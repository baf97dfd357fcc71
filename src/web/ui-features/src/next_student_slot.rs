//! The place of *Next student* in homework and lab sheets. The screens fill it, because only they know all of
//! a student's work.

use yew::Html;

use ui_base::i18n::Strings;
use ui_host::host::StableHost;

/// Renders *Next student* for the student with this name.
#[derive(Clone, Copy)]
pub struct NextStudentSlot(pub fn(&StableHost, &'static Strings, &str) -> Html);

impl PartialEq for NextStudentSlot {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}
