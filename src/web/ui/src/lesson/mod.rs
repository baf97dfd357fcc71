//! The lesson: the map of all lessons; in a lesson's world its steps, each with prose, a question,
//! the Go call and lines to run.
//!
//! Whether a step is done is read from the session at the moment looked at; only which step is
//! open, what was guessed and how many hints were asked for live here.

mod acts;
mod behind;
mod chip;
mod done;
mod doors;
mod error;
mod figure;
mod files;
mod map;
mod moment;
mod own;
mod panel;
mod progress;
pub mod prose;
mod question;
mod seek;
mod sought;
mod step;
mod task;
mod texts;

use std::{cell::RefCell, rc::Rc};

use yew::prelude::*;

use super::{
    Pane,
    article::{Still, door},
    browser,
    by_name::ByName,
    host::{Host, Session},
    prefs,
    rest::use_rest,
    sheet::Class,
    still::Latest,
    terminal::tab_id,
    terms::Explanation,
};
use ::article::Doctor;
use acts::{Act, Hands, Showing};
use done::StepsDone;
use own::Own;
use panel::{Look, Panel, Time, Written};
use progress::Progress;
use session::{
    errors::KnownError,
    lesson::{Door, Head, Lesson, LessonWorld, heads},
    task::Verdict,
};
use texts::Texts;

/// Where the focus goes in what shows anew.
const SHOWN: &str = ".lesson [aria-current] h3 button, .lesson .course button, \
     .lesson .sheet h2, .lesson .error h2, .lesson .task h2, \
     .lesson .figures h3 button";

/// What the panel remembers.
#[derive(Default)]
struct LessonState {
    heads: Rc<Vec<Head>>,
    texts: Texts,
    done: Rc<StepsDone>,
    progress: Progress,
    /// Whether the panel is more than its rail.
    open: bool,
    look: Look,
    /// The figures of the Raft paper, once they were fetched.
    figures: Rc<Vec<Rc<Lesson>>>,
    /// The door that is open.
    door: Option<Door>,
    /// Whether what is behind no door shows beside it.
    all: bool,
    /// The step chosen.
    at: Option<usize>,
    /// What was answered, by [`question_name`].
    guesses: ByName<Option<usize>>,
    /// Hints asked for in the step that shows.
    hints: usize,
    /// The step whose lines run by themselves.
    showing: Option<(usize, Showing)>,
    /// The text whose error is sought.
    sought: AttrValue,
    /// What was found for it.
    found: Option<Rc<Vec<KnownError>>>,
    /// What is known of the text of a lesson of one's own.
    own: Own,
    /// How the task stood when it was handed in.
    handed: Option<Rc<Verdict>>,
    /// Whether one way that solves it was shown.
    gave_up: bool,
    /// The visit of that moment, as a link packs it.
    result: Option<Vec<u8>>,
    /// Whether a link to it was copied, once that was asked.
    copied: Option<bool>,
    /// What is wrong with what was to be opened.
    trouble: Option<String>,
    /// The shell to choose once it is drawn, and whether it has its place beside the first.
    shell: Option<(String, bool)>,
    /// Where the focus goes once it is drawn.
    goes: Option<&'static str>,
    /// The step whose end was brought into sight.
    ended: Option<usize>,
}

impl LessonState {
    fn new() -> Self {
        Self {
            heads: Rc::new(heads()),
            done: Rc::new(StepsDone::find()),
            door: prefs::door(),
            // Wide windows show it beside the cluster, telephones as a view of its own.
            open: !browser::media("(min-width: 641px) and (max-width: 1199px)"),
            ..Self::default()
        }
    }
}

/// The lesson's panel.
#[component]
pub fn LessonPanel(pane: &Pane) -> Html {
    let redraw = use_force_update();
    let state = use_mut_ref(LessonState::new);
    let hands = Hands {
        pane: pane.clone(),
        state: state.clone(),
        redraw,
    };
    use_ways_in(&hands);
    {
        let (state, hands) = (state.clone(), hands.clone());
        use_effect(move || {
            after_drawing(&state);
            hands.show_on();
        });
    }
    let explains = use_rest();
    let told = pane.host.read(Session::lesson);
    let lesson = told
        .as_ref()
        .and_then(|told| state.borrow_mut().texts.of(told));
    let article = pane.host.read(Doctor::text_of);
    let missing = told.clone().filter(|_| lesson.is_none());
    {
        let hands = hands.clone();
        use_effect_with(missing.clone(), move |missing| {
            if let Some(LessonWorld::Course(name)) = missing {
                hands.fetch(name.clone());
            }
        });
    }
    let mut state = state.borrow_mut();
    let at = state.at;
    let seen = state.progress.read(&pane.host, lesson.as_deref(), at);
    if let Some(LessonWorld::Course(name)) = &told {
        let steps = seen.done.iter().filter(|yes| **yes).count();
        if steps > state.done.of(name) {
            Rc::make_mut(&mut state.done).note(name, steps);
        }
    }
    let guess = lesson.as_ref().and_then(|lesson| {
        let name = question_name(&lesson.name, seen.shown);
        *state.guesses.get(&name)?
    });
    let comes = missing.is_some() && state.trouble.is_none();
    let whole = pane.host.whole();
    // One child whether it is there or not: another one would make the others anew.
    let later = if explains {
        later(&hands, &state.heads)
    } else {
        Html::default()
    };
    html! {
        <>
            <Panel words={pane.words} open={state.open} look={state.look.clone()} {whole}
                heads={state.heads.clone()} figures={state.figures.clone()}
                done={state.done.clone()} {comes} {lesson} {seen}
                {article} host={Still(pane.host.clone())} {guess} hints={state.hints}
                shows={state.showing.is_some()} trouble={state.trouble.clone()}
                past={pane.host.read(Session::past)} door={state.door} all={state.all}
                sought={state.sought.clone()} found={state.found.clone()}
                task={pane.host.read(Session::task)} handed={state.handed.clone()}
                copied={state.copied} gave_up={state.gave_up} own={written(&state, &pane.host)}
                time={Time::of(&pane.host.clock())}
                act={Latest(Callback::from(move |act: Act| hands.act(act)))} />
            <Class words={pane.words} />
            { later }
        </>
    }
}

/// The lesson of one's own, while its text shows.
fn written(state: &LessonState, host: &Host) -> Written {
    if state.look != Look::Own {
        return Written::default();
    }
    Written {
        text: own::text(host).into(),
        told: state.own.told.clone(),
    }
}

/// What comes from outside the panel: files, errors of other panels, the page's address.
#[hook]
fn use_ways_in(hands: &Hands) {
    files::use_drops(hands);
    seek::use_causes(hands);
    {
        let hands = hands.clone();
        use_effect_with(hands.pane.host.visit(), move |_| hands.judge_arrived());
    }
    {
        let hands = hands.clone();
        let teaches = hands.state.borrow().door == Some(Door::Teach);
        use_effect_with(teaches, move |teaches| {
            if *teaches {
                hands.list_figures();
            }
        });
    }
    let hands = hands.clone();
    // What opens something comes later than the page.
    use_effect_with((), move |()| {
        if acts::OPENS
            .iter()
            .any(|name| browser::parameter(name).is_some())
        {
            hands.follow_address();
        }
    });
}

/// What nobody needs before the program's second part is here.
fn later(hands: &Hands, heads: &Rc<Vec<Head>>) -> Html {
    let learns = hands.clone();
    let learn = Latest(Callback::from(move |name: String| learns.learn(name)));
    html! {
        <>
            { for_articles(hands) }
            <Explanation words={hands.pane.words} heads={heads.clone()} {learn} />
        </>
    }
}

/// The way in for an article.
fn for_articles(hands: &Hands) -> Html {
    let (of_text, of_file) = (hands.clone(), hands.clone());
    let text = Latest(Callback::from(move |text| of_text.bring(Act::Text(text))));
    let file = Latest(Callback::from(move |value| of_file.bring(Act::File(value))));
    html! { <door::Door words={hands.pane.words} {text} {file} /> }
}

/// The name of a step's question.
fn question_name(lesson: &str, step: usize) -> String {
    format!("{lesson} {step}")
}

/// What is chosen, focused or brought into sight once it is there.
fn after_drawing(state: &RefCell<LessonState>) {
    let (shell, goes, ends) = {
        let mut state = state.borrow_mut();
        let said = state.progress.seen().said;
        let ends = said.is_some() && state.ended != said;
        state.ended = said;
        (state.shell.take(), state.goes.take(), ends)
    };
    if let Some((shell, beside)) = shell {
        show_shell(&shell, beside);
    }
    if let Some(place) = goes {
        browser::go_to(place);
    } else if ends {
        browser::scroll_to(step::THEN, ".lesson-body");
    }
}

/// Chooses the tab of a shell; one of a line's own shows beside the first, where there is room.
fn show_shell(shell: &str, beside: bool) {
    browser::press(&browser::selector("id", &tab_id(shell)));
    if beside && browser::media("(min-width: 1200px)") {
        browser::press(".terminal .tools [aria-pressed=\"false\"]");
    }
}
