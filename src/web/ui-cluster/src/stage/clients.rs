//! Draws each client as a small chip, joined by a line to the member that it is connected to.

use yew::prelude::*;

use super::scene::Backdrop;
use session::view::Client;
use ui_base::{
    command::UiCommand,
    drawing::geometry::{
        stage::{CHIP_HEIGHT, client_box_text_capacity, lay_out_client_box, max_client_boxes},
        svg_number,
        text::elide_middle,
    },
};

/// The content of one of the small boxes beside a member that represent its connected clients.
enum ChipContent<'a> {
    /// A single client.
    Client(&'a Client),
    /// The number of additional clients that don't fit.
    More(usize),
}

/// Shortens a client's title to `max_columns` columns. A Go program loses its `.go` extension and
/// keeps the start of its name.
fn shorten_title(title: &str, max_columns: usize) -> String {
    match title.strip_suffix(".go") {
        Some(stem) if stem.len() > max_columns => {
            let head: String = stem.chars().take(max_columns - 1).collect();
            head + "…"
        }
        stem => elide_middle(stem.unwrap_or(title), max_columns),
    }
}

/// Renders one chip in a member's stack of clients, with its connecting line.
fn render_client_chip(
    backdrop: &Backdrop,
    member: usize,
    (index, count): (usize, usize),
    content: &ChipContent<'_>,
) -> Html {
    let chip = lay_out_client_box(&backdrop.layout, member, index, count);
    let name = backdrop.view.member_name(member);
    let max_columns = client_box_text_capacity(&backdrop.layout);
    let (title, text, busy) = match content {
        ChipContent::Client(client) => {
            let title = match &client.shell {
                Some(shell) => backdrop.strings.shell_tab_title(shell, &client.title),
                None => client.title.clone(),
            };
            let text = shorten_title(&title, max_columns);
            (title, text, client.busy)
        }
        ChipContent::More(more) => {
            let title = (backdrop.strings.stage.more_clients)(*more);
            (title, format!("+{more}"), true)
        }
    };
    // A click selects the shell's tab. Keyboard users can use the tab itself.
    let onclick = match content {
        ChipContent::Client(client) => client.shell.as_deref(),
        ChipContent::More(_) => None,
    };
    let onclick = onclick.map(|shell| UiCommand::SelectShell(shell.to_owned()).on_click());
    let middle = chip
        .top_left
        .translated(backdrop.layout.chip_width / 2.0, CHIP_HEIGHT / 2.0 + 4.0);
    html! {
        <g class="client" role="img" data-busy={busy.to_string()}
            aria-label={(backdrop.strings.stage.client)(&title, name)} {onclick}>
            <path class="client-thread" d={chip.connector.svg_path()} />
            <rect x={svg_number(chip.top_left.x)} y={svg_number(chip.top_left.y)} rx="4"
                width={svg_number(backdrop.layout.chip_width)} height={svg_number(CHIP_HEIGHT)} />
            <text x={svg_number(middle.x)} y={svg_number(middle.y)} text-anchor="middle">
                { text }
            </text>
        </g>
    }
}

/// Renders the clients that are connected to one member. If they don't all fit, the last chip shows
/// a count of the rest.
fn render_member_clients(backdrop: &Backdrop, member: usize) -> Html {
    let connected: Vec<&Client> = backdrop
        .view
        .clients
        .iter()
        .filter(|client| client.member == Some(member))
        .collect();
    let max_chips = max_client_boxes(&backdrop.layout, member);
    if max_chips == 0 {
        return Html::default();
    }
    let fits = connected.len() <= max_chips;
    let (shown, more) = connected.split_at(if fits { connected.len() } else { max_chips - 1 });
    let mut chips: Vec<ChipContent<'_>> = shown
        .iter()
        .map(|client| ChipContent::Client(client))
        .collect();
    if !more.is_empty() {
        chips.push(ChipContent::More(more.len()));
    }
    let count = chips.len();
    let chips = chips
        .iter()
        .enumerate()
        .map(|(index, shown)| render_client_chip(backdrop, member, (index, count), shown));
    html! { { for chips } }
}

/// Renders the clients of all members, unless the layout has no space for them.
pub fn render_clients(backdrop: &Backdrop) -> Html {
    if backdrop.layout.chip_width <= 0.0 {
        return html! {};
    }
    let members = 0..backdrop.view.members.len();
    html! { <g class="clients">{ for members.map(|member| render_member_clients(backdrop, member)) }</g> }
}

#[cfg(test)]
mod tests {
    use super::shorten_title;

    #[test]
    fn shortened_client_title_drops_go_extension_and_fits_the_width() {
        let brief = |title| shorten_title(title, 7);
        assert_eq!(brief("discovery.go"), "discov…");
        assert_eq!(brief("lock.go"), "lock");
        assert_eq!(brief("终端 1"), "终端 1");
        assert_eq!(brief("watch a/b/c"), "wat…b/c");
    }
}
