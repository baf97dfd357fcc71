// Reads key events, as src/web/ui-base/src/platform/keys.rs does for Rust.

/** Safari ends a composition before it reports the key, so only this code identifies the input method. */
const IME_KEY_CODE = 229;

/** Returns the name of the pressed key, or "Process" if an input method (IME) handles it. @param {KeyboardEvent} event */
export const keyName = (event) => (event.isComposing || event.keyCode === IME_KEY_CODE ? "Process" : event.key);
