//! Brings visits back by playing them: what is soon played is there before the page is drawn, the
//! rest comes in slices while the page can be used.

use std::cell::Cell;

use wasm_bindgen_futures::spawn_local;

use super::{
    store,
    text::{self, each, read_words},
};
use crate::{
    browser, fetched,
    host::{Host, Kept, ReplayedVisit, Return, SLICE_MS, absent},
};
use session::script::{Playback, ScriptError};

/// So long may the page wait to be drawn.
const FIRST_MS: f64 = 400.0;

/// So long it plays at once while nobody has begun anything meanwhile: what took hours comes back
/// sooner, and what is typed still shows at once.
const ALONE_MS: f64 = 40.0;

/// Events played before the wall's clock is looked at.
const PIECE: u64 = 500;

/// Visits on their way.
struct Playing {
    host: Host,
    /// Those that come later, the next one last.
    texts: Vec<String>,
    now: Playback,
    /// Its text.
    text: String,
    played: Vec<ReplayedVisit>,
    /// Texts that cannot be read, of visits beside the one that showed.
    unread: Vec<String>,
    /// How the one that showed came out.
    how: Return,
    asked: VisitWanted,
}

/// Whether the visitor asked for a visit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum VisitWanted {
    No,
    /// It then shows instead of what was begun meanwhile.
    Whole,
    /// The same, up to the line that is wrong.
    UpToError,
}

impl VisitWanted {
    fn playback(self, host: &Host, text: &str) -> Result<Playback, ScriptError> {
        let mut playback = match self {
            Self::No | Self::Whole => Playback::new(text)?,
            Self::UpToError => Playback::up_to_error(text),
        };
        host.lend_to(&mut playback);
        Ok(playback)
    }
}

/// Plays what was kept, and shows it; what it needs is fetched before.
pub(super) fn begin(host: &Host, text: &str, asked: VisitWanted) {
    store::begins(true);
    if !fetched::is_wanted(text) {
        return play(host, text, asked);
    }
    let percent = 0;
    let waits = asked != VisitWanted::No;
    host.set_kept(Kept::Returning {
        percent,
        asked: waits,
    });
    let (host, text) = (host.clone(), text.to_owned());
    spawn_local(async move {
        fetched::for_visit(&host, &text).await;
        if matches!(host.kept(), Kept::Returning { .. }) {
            play(&host, &text, asked);
        }
    });
}

fn play(host: &Host, text: &str, asked: VisitWanted) {
    let first = host.visit() == 0 && !browser::has(".app, .learn");
    let mut texts = each(text);
    texts.reverse();
    let text = texts.pop().unwrap_or_default();
    let playing = asked.playback(host, &text).and_then(|now| {
        let mut playing = Playing {
            host: host.clone(),
            texts,
            now,
            text: text.clone(),
            played: Vec::new(),
            unread: Vec::new(),
            how: Return::AsItWas,
            asked,
        };
        let span = if first { FIRST_MS } else { SLICE_MS };
        let done = playing.go_on(browser::wall_ms() + span)?;
        Ok((playing, done))
    });
    match playing {
        Ok((playing, true)) => show(host, playing, first),
        Ok((playing, false)) => {
            host.set_kept(playing.state());
            spawn_local(go_on(host.clone(), playing));
        }
        Err(error) => give_up(host, asked, &text, &error),
    }
}

async fn go_on(host: Host, mut playing: Playing) {
    loop {
        browser::pause(0).await;
        // Somebody may have stopped it.
        if !matches!(host.kept(), Kept::Returning { .. }) {
            return;
        }
        let slice = if host.inputs() == 0 {
            ALONE_MS
        } else {
            SLICE_MS
        };
        match playing.go_on(browser::wall_ms() + slice) {
            Ok(true) => return show(&host, playing, false),
            Ok(false) => host.set_kept(playing.state()),
            Err(error) => return give_up(&host, playing.asked, &playing.text, &error),
        }
    }
}

/// It cannot be read whole. It stays where it can be asked for, and its text be saved.
fn give_up(host: &Host, asked: VisitWanted, text: &str, error: &ScriptError) {
    if asked == VisitWanted::No {
        store::part();
    } else {
        store::begins(false);
    }
    if let Some(file) = absent(error) {
        host.want(file);
        return host.set_kept(Kept::Wants);
    }
    let before = Playback::up_to_error(text);
    let branches = &before.visit().branches;
    let has_inputs = branches.iter().any(|branch| !branch.inputs.is_empty());
    host.set_kept(Kept::Damaged {
        line: has_inputs.then_some(error.line),
        another: store::has_several(),
    });
}

fn show(host: &Host, playing: Playing, first: bool) {
    let (how, asked) = (playing.how, playing.asked != VisitWanted::No);
    if asked {
        // While one returns nothing is kept.
        host.set_kept(Kept::Nothing);
        let instead = text::told(host, &Cell::default(), true);
        store::take_earlier(instead.as_deref(), playing.asked == VisitWanted::Whole);
    }
    playing.unread.iter().for_each(|text| store::lay_by(text));
    let fresh = asked || host.inputs() == 0;
    let kept = if !host.take_back(playing.played, first, asked) {
        store::part();
        Kept::Waits { trouble: false }
    } else if fresh {
        Kept::Returned {
            inputs: host.inputs(),
            how,
            another: store::has_earlier(),
        }
    } else {
        Kept::Beside
    };
    host.set_kept(kept);
}

impl Playing {
    /// Plays on until a moment of the wall's clock; says whether that was all.
    fn go_on(&mut self, until_ms: f64) -> Result<bool, ScriptError> {
        while browser::wall_ms() < until_ms {
            match self.now.go_on(PIECE) {
                Ok(false) => continue,
                Ok(true) => self.take(),
                Err(error) if self.played.is_empty() => return Err(error),
                Err(_) => self.unread.push(std::mem::take(&mut self.text)),
            }
            if !self.begin_next() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// One was played to its end.
    fn take(&mut self) {
        let (place, drafts) = read_words(&self.now.visit().selection);
        if self.played.is_empty() {
            self.how = Return::of(&self.now);
        }
        let session = self.now.shown().clone();
        self.played.push((place, session, drafts));
    }

    /// The next one, if there is one. What cannot be read takes none of the others with it.
    fn begin_next(&mut self) -> bool {
        while let Some(text) = self.texts.pop() {
            match self.asked.playback(&self.host, &text) {
                Ok(next) => {
                    (self.now, self.text) = (next, text);
                    return true;
                }
                Err(_) => self.unread.push(text),
            }
        }
        false
    }

    /// How far the one is that is played now.
    fn state(&self) -> Kept {
        let (done, all) = self.now.progress();
        Kept::Returning {
            percent: done.0 * 100 / all.0.max(1),
            asked: self.asked != VisitWanted::No,
        }
    }
}
