//! The introductory tour as an article, with a figure for each stage.

use super::{
    article::render_commands,
    document::{Page, Section, TOUR, app_url, page_url, render_figure, render_heading},
    language::Language,
};
use lesson::{Lesson, Stage, StageAction};

/// Descriptions of the stage variables. The illustrated page has their real values instead.
const VARIABLES: [(&str, &str, &str); 5] = [
    ("$LEADER", "the new leader", "新 Leader"),
    ("$CANDIDATE", "A follower", "一个 Follower"),
    ("$DOWN", "the dead server", "宕机的服务器"),
    ("$ISOLATED", "the old leader", "旧 Leader"),
    ("$LETTER", "A", "A"),
];

pub(super) fn page(language: Language, tour: &Lesson) -> Page {
    let title = language.pick(
        "What is etcd, and how does it work?",
        "etcd 是什么？它是怎样工作的？",
    );
    let description = language.pick(
        "etcd is a key-value store that keeps working when a server dies. It numbers every \
         change, can expire keys and notify clients, and commits a write once a majority of its \
         servers have it on disk.",
        "etcd 是一个键值存储，坏掉一台服务器也照样工作。它为每次修改编号，能让 key 自动过期、\
         向客户端推送变化；多数服务器写入磁盘后，写入才算提交。",
    );
    let label = format!(
        "{} · {}",
        language.pick("Tour", "导览"),
        language.minutes(5)
    );
    let mut body = render_heading(&label, title, description);
    body += language.pick(
        "<p class=\"note\">The figures on this page are still images. Where the text asks you to \
         drag or press something, choose <i>Run this live</i> first.</p>\n",
        "<p class=\"note\">本页的插图是静态的。文中提到拖动或点击时，请先点“在线运行”。</p>\n",
    );
    let mut stage_index = 0;
    for (number, step) in (1..).zip(&tour.steps) {
        body += &format!(
            "<section id=\"step-{number}\">\n<h2><span class=\"number\">{number}</span> \
             <span>{}</span></h2>\n",
            language.html(&step.title)
        );
        for stage in &step.stages {
            body += &render_stage(language, stage, stage_index);
            stage_index += 1;
        }
        body += "</section>\n";
    }
    body += &format!(
        "<p class=\"next\">{}<a href=\"{}\">{}</a></p>\n",
        language.pick("Next: ", "接下来："),
        page_url(Section::Lessons, "", language),
        language.pick("all lessons", "全部课程")
    );
    Page {
        section: Section::Lessons,
        name: TOUR.to_owned(),
        language,
        title: title.to_owned(),
        description: description.to_owned(),
        body,
    }
}

fn render_stage(language: Language, stage: &Stage, index: usize) -> String {
    let describe = |html: String, (name, english, chinese): (&str, &str, &str)| {
        html.replace(name, language.pick(english, chinese))
    };
    let text = VARIABLES
        .into_iter()
        .fold(language.paragraphs(&stage.says), describe);
    let commands = stage.actions.iter().filter_map(|action| match action {
        StageAction::Run(line) => Some(line),
        _ => None,
    });
    let figure = match stage.has_playback() {
        true => render_figure(
            "data-tour",
            &render_commands(commands),
            &app_url(&format!("mode=learn&stage={}", index + 1), language),
            language,
        ),
        false => String::new(),
    };
    format!(
        "<div data-stage=\"{index}\">\n<h3>{}</h3>\n<div>\n{text}</div>\n{figure}</div>\n",
        language.html(&stage.title)
    )
}
