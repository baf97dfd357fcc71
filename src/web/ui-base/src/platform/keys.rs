//! Reads key events. Every key handler goes through this module, so that none of them acts on a key
//! that belongs to an input method (IME). `src/web/ui/src/keys.js` does the same for JavaScript.

use web_sys::KeyboardEvent;

/// The key code that browsers report for every key press that an input method handles.
const IME_KEY_CODE: u32 = 229;

/// The name that the UI Events standard gives to such a key press.
pub const IME_KEY: &str = "Process";

/// Returns the name of the pressed key, or [`IME_KEY`] if an input method handles it. For example,
/// Enter then confirms the composed text, and Escape discards it.
pub fn key_name(event: &KeyboardEvent) -> String {
    // Safari ends the composition before it reports the key (WebKit bug 165004).
    if event.is_composing() || event.key_code() == IME_KEY_CODE {
        return IME_KEY.to_owned();
    }
    event.key()
}
