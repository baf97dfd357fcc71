//! The index of the Raft paper's figures. Each figure is shown with its description, its rule, the
//! etcd source that implements the rule, and a link to each step.

use super::{
    document::{Page, Section, app_url, lesson_link, render_heading},
    language::{Language, escape},
};
use lesson::{Figure, Lesson};

pub(super) fn page(language: Language, lessons: &[Lesson]) -> Page {
    let title = language.pick("The Raft paper, figure by figure", "Raft 论文，逐图演示");
    let description = language.pick(
        "Each numbered link opens a simulated etcd cluster at that step of the figure, with the \
         same terms and log entries as in the paper.",
        "每个带编号的链接都会打开一个模拟 etcd 集群，停在图中对应的步骤，任期和日志条目与论文一致。",
    );
    let mut body = render_heading("Raft", title, description);
    for lesson in lessons {
        if let Some(figure) = &lesson.figure {
            body += &render_section(language, lesson, figure);
        }
    }
    Page {
        section: Section::Paper,
        name: String::new(),
        language,
        title: title.to_owned(),
        description: description.to_owned(),
        body,
    }
}

fn render_section(language: Language, lesson: &Lesson, figure: &Figure) -> String {
    let name = &lesson.name;
    let mut html = format!(
        "<section id=\"{name}\">\n<h2>{}</h2>\n<p>{}</p>\n<div data-cover=\"{name}\"></div>\n<ol>\n",
        lesson_link(lesson, language),
        language.html(&lesson.about)
    );
    for (number, step) in (1..).zip(&lesson.steps) {
        let question = step.question.as_ref();
        html += &format!(
            "<li><a href=\"{}\">{}</a>{}</li>\n",
            app_url(&format!("lesson={name}&goto={number}"), language),
            language.html(&step.title),
            question.map_or_else(String::new, |question| {
                format!("<br>{}", language.html(&question.text))
            })
        );
    }
    html += &format!(
        "</ol>\n<p><b>{}</b> ({}): {}</p>\n",
        language.pick("The rule", "规则"),
        language.html(&figure.place),
        language.html(&figure.rule)
    );
    if let Some(step) = lesson.steps.iter().find(|step| !step.lost.is_empty()) {
        let lost: Vec<String> = step.lost.iter().map(|text| language.html(text)).collect();
        html += &format!(
            "<p><a href=\"{}\">{}</a> {}</p>\n",
            app_url(&format!("lesson={name}-without"), language),
            language.pick(
                "See what goes wrong without this rule.",
                "看看没有这条规则会出什么问题。"
            ),
            lost.join(" ")
        );
    }
    for text in &figure.differs {
        let label = language.pick("How etcd differs:", "etcd 的不同之处：");
        html += &format!("<p><b>{label}</b> {}</p>\n", language.html(text));
    }
    let sources: Vec<String> = figure.sources.iter().map(|file| escape(file)).collect();
    html + &format!(
        "<p class=\"note\">{}<code>{}</code></p>\n</section>\n",
        language.pick("In etcd's source: ", "在 etcd 源码中："),
        sources.join("</code>, <code>")
    )
}
