//! Where visits are kept. Each tab has its own, which a reload finds; the browser has that of the
//! tab that was closed last, for the next new tab, and the newest of all in case it crashes.
//!
//! It must not know what a text says.

use js_sys::{Array, Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue, closure::Closure};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::Storage;

use crate::browser;

/// This tab's visit.
const MINE: &str = "etcdscope.visit";
/// Those that this tab showed before and could show again, the newest first.
const EARLIER: &str = "etcdscope.earlier";
/// It is being played, or its page stopped: it is not played unasked.
const TROUBLE: &str = "etcdscope.trouble";
/// The visit of the tab that was closed last.
const CLOSED: &str = "etcdscope.closed";
/// What stood there before this tab was closed, or only loaded again.
const BEFORE: &str = "etcdscope.before";
/// The newest visit of any tab, behind the name of that tab's lock.
const OPEN: &str = "etcdscope.open";

/// Ends each entry where several are one text: in a script such characters are always escaped.
const ENTRY: char = '\u{1c}';

/// So many earlier visits are kept.
const EARLIER_MAX: usize = 4;

/// What a visit is found with: the world that the address asked for, and its link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Address {
    asked: String,
    link: String,
}

impl Address {
    pub(super) fn here() -> Self {
        let asked = ["members", "world"].map(|text| browser::parameter(text).unwrap_or_default());
        Self {
            asked: asked.join(" ").trim().to_owned(),
            link: browser::fragment().unwrap_or_default(),
        }
    }
}

/// A visit that was found.
#[derive(Clone, Debug)]
pub(super) enum Found {
    /// It comes back by itself; whether it is what the address links to.
    Comes(String, bool),
    /// It can be asked for; whether it stopped its page.
    Waits(bool),
}

/// The storage of this tab, or of all.
fn storage(all: bool) -> Option<Storage> {
    let window = browser::window()?;
    let storage = if all {
        window.local_storage()
    } else {
        window.session_storage()
    };
    storage.ok()?
}

/// Frames of one tab share what it stores: each has names of its own.
fn name(of: &str) -> String {
    let place = || {
        let window = browser::window()?;
        let parent = window.parent().ok()??;
        let here: &JsValue = window.as_ref();
        let is_here =
            |number: &u32| Reflect::get_u32(&parent, *number).is_ok_and(|value| value == *here);
        (parent != window).then(|| (0..parent.length()).find(is_here))?
    };
    place().map_or_else(|| of.to_owned(), |place| format!("{of}.{place}"))
}

fn read(all: bool, key: &str) -> Option<String> {
    storage(all)?.get_item(&name(key)).ok()?
}

/// Stores a text, or forgets it. Where there is no room, what stood there stays, and this is false.
fn write(all: bool, key: &str, text: Option<&str>) -> bool {
    let Some(storage) = storage(all) else {
        return false;
    };
    let written = match text {
        Some(text) => storage.set_item(&name(key), text),
        None => storage.remove_item(&name(key)),
    };
    written.is_ok()
}

/// The entries of the earlier visits.
fn earlier() -> Vec<String> {
    let all = read(false, EARLIER).unwrap_or_default();
    all.split_terminator(ENTRY).map(str::to_owned).collect()
}

/// Keeps as many of these as there is room for.
fn set_earlier(mut entries: Vec<String>) {
    while !entries.is_empty() {
        let text: String = entries
            .iter()
            .map(|entry| format!("{entry}{ENTRY}"))
            .collect();
        if write(false, EARLIER, Some(&text)) {
            return;
        }
        entries.pop();
    }
    write(false, EARLIER, None);
}

/// What a closed tab leaves to the next one: its visit, and the earlier ones behind it.
fn legacy(mine: &str) -> String {
    format!("{mine}{ENTRY}{}", read(false, EARLIER).unwrap_or_default())
}

/// A text with the address that it was found with.
fn entry(address: &Address, text: &str) -> String {
    format!("{}\n{}\n{text}", address.asked, address.link)
}

fn parted(entry: &str) -> Option<(Address, &str)> {
    let (asked, rest) = entry.split_once('\n')?;
    let (link, text) = rest.split_once('\n')?;
    let (asked, link) = (asked.to_owned(), link.to_owned());
    Some((Address { asked, link }, text))
}

/// What this tab showed last, else what the tab showed that was closed last.
pub(super) fn find() -> Option<Found> {
    let here = Address::here();
    let mine = read(false, MINE);
    let trouble = read(false, TROUBLE).is_some();
    if let Some(mine) = &mine {
        let is_mine = |text: String| text.split(ENTRY).next() == Some(mine.as_str());
        if read(true, CLOSED).is_some_and(is_mine) {
            // It was only loaded again.
            write(true, CLOSED, read(false, BEFORE).as_deref());
        }
        let (was, text) = parted(mine)?;
        if trouble || (!here.asked.is_empty() && here.asked != was.asked) {
            part();
            return Some(Found::Waits(trouble));
        }
        let linked = !here.link.is_empty() && here.link == was.link;
        return Some(Found::Comes(text.to_owned(), linked));
    }
    if has_earlier() {
        begins(false);
        return Some(Found::Waits(trouble));
    }
    let closed = read(true, CLOSED).filter(|_| is_open_to_all(&here))?;
    let (mine, earlier) = closed.split_once(ENTRY).unwrap_or((&closed, ""));
    let (was, text) = parted(mine)?;
    if !here.asked.is_empty() && here.asked != was.asked {
        return None;
    }
    write(true, CLOSED, None);
    write(false, MINE, Some(mine));
    write(
        false,
        EARLIER,
        Some(earlier).filter(|text| !text.is_empty()),
    );
    Some(Found::Comes(text.to_owned(), false))
}

/// Whether a new tab takes what another one left: not in a frame, nor where a link shows its own.
fn is_open_to_all(here: &Address) -> bool {
    !browser::framed() && here.link.is_empty()
}

/// The visit of a tab that is gone without having been closed.
pub(super) async fn find_crashed() -> Option<String> {
    let here = Address::here();
    let open = read(true, OPEN).filter(|_| is_open_to_all(&here) && here.asked.is_empty())?;
    let (tab, entry) = open.split_once('\n')?;
    if is_held(tab).await? {
        return None;
    }
    write(true, OPEN, None);
    write(false, MINE, Some(entry));
    Some(parted(entry)?.1.to_owned())
}

/// Whether there is an earlier visit.
pub(super) fn has_earlier() -> bool {
    read(false, EARLIER).is_some()
}

/// Whether there are several.
pub(super) fn has_several() -> bool {
    earlier().len() > 1
}

/// The newest of the earlier visits.
pub(super) fn newest_earlier() -> Option<String> {
    let earlier = earlier();
    Some(parted(earlier.first()?)?.1.to_owned())
}

/// That one is this tab's again, or stays if it came back in part; the one that showed instead
/// waits behind the others.
pub(super) fn take_earlier(instead: Option<&str>, whole: bool) {
    let mut all = earlier();
    if all.is_empty() {
        return;
    }
    let mine = all.remove(0);
    all.extend(instead.map(|text| entry(&Address::here(), text)));
    if whole {
        write(false, MINE, Some(&mine));
    } else {
        all.push(mine);
    }
    set_earlier(all);
}

/// The newest of the earlier visits waits behind the others.
pub(super) fn postpone() {
    let mut all = earlier();
    if !all.is_empty() {
        all.rotate_left(1);
        set_earlier(all);
    }
}

/// One more can be asked for, behind the others.
pub(super) fn lay_by(text: &str) {
    let mut all = earlier();
    all.push(entry(&Address::here(), text));
    set_earlier(all);
}

/// This tab's visit is played: if that stops the page, it isn't played again unasked.
pub(super) fn begins(plays: bool) {
    write(false, TROUBLE, plays.then_some("1"));
}

/// This tab begins another visit; the one it had can be asked for.
pub(super) fn part() {
    if let Some(mine) = read(false, MINE) {
        // Its room is needed where there is little.
        write(false, MINE, None);
        let mut all = earlier();
        all.insert(0, mine);
        all.truncate(EARLIER_MAX);
        set_earlier(all);
    }
    begins(false);
}

/// Keeps a visit; `tab` is the name that [`hold`] holds.
pub(super) fn keep(text: &str, tab: &str, closes: bool) {
    let entry = entry(&Address::here(), text);
    write(false, MINE, Some(&entry));
    if browser::framed() {
        return;
    }
    let is_mine = |text: &String| text.split('\n').next() == Some(tab);
    if closes {
        write(false, BEFORE, read(true, CLOSED).as_deref());
        if !write(true, CLOSED, Some(&legacy(&entry))) {
            write(true, CLOSED, Some(&entry));
        }
        if read(true, OPEN).as_ref().is_some_and(is_mine) {
            write(true, OPEN, None);
        }
    } else {
        write(true, OPEN, Some(&format!("{tab}\n{entry}")));
    }
}

/// The browser's locks, where it has them: only where the page is served securely.
fn locks() -> Option<JsValue> {
    let navigator = browser::window()?.navigator();
    let locks = Reflect::get(&navigator, &"locks".into()).ok();
    locks.filter(JsValue::is_object)
}

/// Holds a name for as long as the tab lives, however it ends.
pub(super) fn hold(tab: &str) {
    let Some(locks) = locks() else { return };
    let never: Closure<dyn Fn() -> Promise> = Closure::new(|| Promise::new(&mut |_, _| {}));
    let request = Reflect::get(&locks, &"request".into()).ok();
    if let Some(request) = request.and_then(|request| request.dyn_into::<Function>().ok()) {
        let held = request.call2(&locks, &tab.into(), &never.into_js_value());
        if let Some(held) = held.ok().and_then(|value| value.dyn_into::<Promise>().ok()) {
            // Some frames are refused one: the visit is kept all the same.
            spawn_local(async { drop(JsFuture::from(held).await) });
        }
    }
}

/// Whether a living tab holds a name; none where nobody can say.
async fn is_held(tab: &str) -> Option<bool> {
    let query = browser::call(&locks()?, "query", &JsValue::UNDEFINED)?;
    let all = JsFuture::from(query.dyn_into::<Promise>().ok()?)
        .await
        .ok()?;
    let held = Reflect::get(&all, &"held".into()).ok()?;
    let held: Array = held.dyn_into().ok()?;
    let is = |value: JsValue| Reflect::get(&value, &"name".into()).is_ok_and(|value| value == tab);
    Some(held.iter().any(is))
}
