//! The card that challenges a friend. It suits a screenshot, and gives no move away.

use yew::prelude::*;

use super::{
    level::LevelScreen,
    links::{CopyButton, decode_moves, share_url},
    map::render_stars,
};
use crate::{i18n::FeatureStrings as _, share::QrCodeButton};
use ui_base::platform::route::Param;

impl LevelScreen<'_> {
    pub(super) fn render_share_card(&self, is_fix: bool) -> Html {
        let (lesson, record, words) = (self.game.lesson(), &self.state.record, self.words);
        let moves = decode_moves(self.game.puzzle(), &record.attack);
        let headline = (words.labels.text)(self.game.step().lost.first().unwrap_or(&lesson.title));
        let (boast, attached) = match is_fix {
            true => (
                words.puzzle().break_my_fix.to_owned(),
                (Param::Fix, self.state.own_code()),
            ),
            false => (
                (words.puzzle().boast)(moves.len()),
                (Param::Moves, record.attack.as_str()),
            ),
        };
        let link = share_url(&lesson.name, Some(attached));
        let subject = format!(
            "etcdscope {} · {}",
            words.learn().puzzles,
            words.puzzle().chapters[self.game.puzzle().chapter() as usize][0]
        );
        let text = format!(
            "{subject}\n{} {headline}\n{boast}\n{link}",
            "⭐".repeat(record.stars())
        );
        html! {
            <div class="panel puzzle-share">
                <p>{ subject }</p>
                <h2>{ headline }</h2>
                { render_stars(record.stars(), words) }
                <p>{ boast }</p>
                <div class="puzzle-actions"><CopyButton {words} label={words.puzzle().copy_challenge} {text} /></div>
                <QrCodeButton {words} {link} is_open=true />
            </div>
        }
    }
}
