//! The shells, each hanging from the member it is connected to.

use yew::prelude::*;

use super::scene::Backdrop;
use crate::{
    browser,
    geometry::{
        number,
        stage::{CHIP, chip, chip_room, chips_max},
        text::shorten,
    },
    terminal::tab_id,
};
use session::view::Client;

/// What a stack shows in one place.
enum Shown<'a> {
    /// One shell.
    Client(&'a Client),
    /// Several that don't fit.
    More(usize),
}

/// A title in so many squares: a Go program is known by its name.
fn brief(title: &str, room: usize) -> String {
    match title.strip_suffix(".go") {
        Some(stem) if stem.len() > room => {
            let head: String = stem.chars().take(room - 1).collect();
            head + "…"
        }
        stem => shorten(stem.unwrap_or(title), room),
    }
}

/// One place of a stack.
fn place(
    backdrop: &Backdrop,
    member: usize,
    (nth, count): (usize, usize),
    shown: &Shown<'_>,
) -> Html {
    let chip = chip(&backdrop.layout, member, nth, count);
    let name = backdrop.view.name(member);
    let room = chip_room(&backdrop.layout);
    let (title, text, busy) = match shown {
        Shown::Client(client) => {
            let title = match &client.shell {
                Some(shell) => backdrop.words.shell_title(shell, &client.title),
                None => client.title.clone(),
            };
            let text = brief(&title, room);
            (title, text, client.busy)
        }
        Shown::More(more) => {
            let title = (backdrop.words.stage.more_clients)(*more);
            (title, format!("+{more}"), true)
        }
    };
    // What its tab does; the keyboard has that.
    let onclick = match shown {
        Shown::Client(client) => client.shell.as_deref(),
        Shown::More(_) => None,
    };
    let onclick = onclick.map(|shell| browser::selector("id", &tab_id(shell)));
    let onclick = onclick.map(|tab| Callback::from(move |_: MouseEvent| browser::press(&tab)));
    let middle = chip.at.moved(backdrop.layout.chip / 2.0, CHIP / 2.0 + 4.0);
    html! {
        <g class="client" role="img" data-busy={busy.to_string()}
            aria-label={(backdrop.words.stage.client)(&title, name)} {onclick}>
            <path class="client-thread" d={chip.thread.path()} />
            <rect x={number(chip.at.x)} y={number(chip.at.y)} rx="4"
                width={number(backdrop.layout.chip)} height={number(CHIP)} />
            <text x={number(middle.x)} y={number(middle.y)} text-anchor="middle">
                { text }
            </text>
        </g>
    }
}

/// One member's shells.
fn of_member(backdrop: &Backdrop, member: usize) -> Html {
    let own: Vec<&Client> = backdrop
        .view
        .clients
        .iter()
        .filter(|client| client.member == Some(member))
        .collect();
    let most = chips_max(&backdrop.layout, member);
    if most == 0 {
        return Html::default();
    }
    let fits = own.len() <= most;
    let (shown, more) = own.split_at(if fits { own.len() } else { most - 1 });
    let mut places: Vec<Shown<'_>> = shown.iter().map(|client| Shown::Client(client)).collect();
    if !more.is_empty() {
        places.push(Shown::More(more.len()));
    }
    let count = places.len();
    let places = places
        .iter()
        .enumerate()
        .map(|(nth, shown)| place(backdrop, member, (nth, count), shown));
    html! { { for places } }
}

/// All shells.
pub fn clients(backdrop: &Backdrop) -> Html {
    if backdrop.layout.chip <= 0.0 {
        return html! {};
    }
    let members = 0..backdrop.view.members.len();
    html! { <g class="clients">{ for members.map(|member| of_member(backdrop, member)) }</g> }
}

#[cfg(test)]
mod tests {
    use super::brief;

    #[test]
    fn a_program_is_known_by_its_name() {
        let brief = |title| brief(title, 7);
        assert_eq!(brief("discovery.go"), "discov…");
        assert_eq!(brief("lock.go"), "lock");
        assert_eq!(brief("终端 1"), "终端 1");
        assert_eq!(brief("watch a/b/c"), "wat…b/c");
    }
}
