//! The lesson catalog: the lessons of each track, and short answers to other common questions.

use super::{
    Content,
    document::{Page, Section, lesson_link, render_heading, render_references},
    language::Language,
};
use lesson::Track;

pub(super) fn page(language: Language, content: &Content) -> Result<Page, String> {
    let title = language.pick("etcd lessons", "etcd 课程");
    let description = language.pick(
        "Illustrated answers to common questions about etcd. Each lesson also runs on a \
         simulated cluster in your browser, with nothing to install.",
        "图解 etcd 的常见问题。每一课都可以在浏览器里的模拟集群上运行，无需安装。",
    );
    let count = content.summaries.len();
    let label = format!("{count} {}", language.pick("lessons", "节课"));
    let mut body = render_heading(&label, title, description);
    let link = |track: Track| {
        let (english, chinese) = track.titles();
        let title = language.pick(english, chinese);
        format!("<li><a href=\"#{}\">{title}</a></li>\n", track.as_str())
    };
    body += &format!(
        "<ul class=\"tracks\">\n{}</ul>\n",
        Track::ALL.map(link).concat()
    );
    for track in Track::ALL {
        body += &render_track(language, content, track);
    }
    body += &format!(
        "<section id=\"answers\">\n<h2>{}</h2>\n",
        language.pick("More questions", "更多问题")
    );
    for answer in &content.answers {
        body += &format!(
            "<h3>{}</h3>\n{}<p class=\"note\">{}{}</p>\n{}",
            language.html(&answer.title),
            language.paragraphs(&answer.says),
            language.pick("Related lesson: ", "相关课程："),
            lesson_link(content.lesson(&answer.lesson)?, language),
            render_references(&answer.references, language)
        );
    }
    Ok(Page {
        section: Section::Lessons,
        name: String::new(),
        language,
        title: title.to_owned(),
        description: description.to_owned(),
        body: body + "</section>\n",
    })
}

fn render_track(language: Language, content: &Content, track: Track) -> String {
    let all = content.lessons.iter().zip(&content.summaries);
    let lessons: Vec<_> = all.filter(|(_, summary)| summary.track == track).collect();
    let (english, chinese) = track.titles();
    let mut html = format!(
        "<section id=\"{}\">\n<h2>{}</h2>\n<dl>\n",
        track.as_str(),
        language.pick(english, chinese)
    );
    for (lesson, summary) in &lessons {
        html += &format!(
            "<dt>{}</dt><dd>{}</dd>\n",
            lesson_link(lesson, language),
            summary.skill().map_or_else(
                || language.minutes(summary.estimated_minutes()),
                |skill| language.html(skill)
            )
        );
    }
    let first = lessons.first().map_or("", |(lesson, _)| &lesson.name);
    html + &format!("</dl>\n<div data-cover=\"{first}\"></div>\n</section>\n")
}
