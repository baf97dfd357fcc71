//! The catalog of common etcd errors: an index, and a page with the cause and fix of each error.

use super::{
    document::{Page, Section, app_url, lesson_link, page_url, render_heading},
    language::{Language, escape},
};
use lesson::{
    Lesson,
    errors::{KnownError, Mend, Source},
};

pub(super) fn index_page(language: Language, errors: &[KnownError]) -> Page {
    let title = language.pick("etcd errors and their causes", "etcd 报错与原因");
    let description = language.pick(
        "Errors that etcd, etcdctl and Kubernetes print when etcd has a problem, with the cause \
         of each error and the commands that fix it.",
        "etcd 出问题时 etcd、etcdctl 和 Kubernetes 的常见报错，附原因和修复命令。",
    );
    let label = format!("{} {}", errors.len(), language.pick("errors", "条报错"));
    let mut body = render_heading(&label, title, description);
    body += "<div data-cover=\"quorum\"></div>\n";
    body += &render_links(language, errors.iter());
    Page {
        section: Section::Errors,
        name: String::new(),
        language,
        title: title.to_owned(),
        description: description.to_owned(),
        body,
    }
}

/// Renders a section that links to the errors that a lesson explains, or nothing if there are none.
pub(super) fn render_lesson_errors(
    language: Language,
    errors: &[KnownError],
    lesson: &str,
) -> String {
    let explained = errors.iter().filter(|error| error.lesson == lesson);
    if explained.clone().next().is_none() {
        return String::new();
    }
    format!(
        "<section>\n<h2>{}</h2>\n{}</section>\n",
        language.pick("Errors covered in this lesson", "本课涉及的报错"),
        render_links(language, explained)
    )
}

fn render_links<'a>(language: Language, errors: impl Iterator<Item = &'a KnownError>) -> String {
    let item = |error: &KnownError| {
        let url = page_url(Section::Errors, &error.name, language);
        format!("<li><a href=\"{url}\">{}</a></li>\n", escape(error.title()))
    };
    let items: String = errors.map(item).collect();
    format!("<ul class=\"errors\" lang=\"en\">\n{items}</ul>\n")
}

pub(super) fn page(language: Language, error: &KnownError, lesson: &Lesson) -> Page {
    let cause = language.plain(&error.why).replace('\n', " ");
    let mut body = format!(
        "<header>\n<p class=\"label\">{}</p>\n<h1 class=\"message\" lang=\"en\">{}</h1>\n\
         </header>\n<p>{}</p>\n<section>\n<h2>{}</h2>\n",
        language.pick("Cause and fix", "原因与解决方法"),
        escape(error.title()),
        language.html(&error.why).replace('\n', "</p>\n<p>"),
        language.pick("How to fix it", "解决方法")
    );
    body += &render_fix(language, &error.lines);
    body += &format!(
        "<p><a href=\"{}\">{}</a></p>\n</section>\n<section>\n<h2>{}</h2>\n<p>{}</p>\n\
         <div data-cover=\"{}\"></div>\n</section>\n",
        app_url(&format!("error={}", error.name), language),
        language.pick(
            "Open in etcdscope and try it on a simulated cluster",
            "在网页里打开，用模拟集群动手试验"
        ),
        language.pick("Related lesson", "相关课程"),
        lesson_link(lesson, language),
        lesson.name
    );
    for other in error.texts.iter().skip(1).filter(|text| text.is_ascii()) {
        let label = language.pick("Also appears as: ", "其他形式：");
        body += &format!(
            "<p class=\"note\">{label}<code>{}</code></p>\n",
            escape(other)
        );
    }
    body += &format!(
        "<p class=\"note\">{}</p>\n",
        render_source(language, &error.source)
    );
    let suffix = language.pick("cause and fix", "原因与解决方法");
    let mut sentences = cause.split_inclusive(language.pick(". ", "。"));
    Page {
        section: Section::Errors,
        name: error.name.clone(),
        language,
        title: format!("{}: {suffix}", error.title()),
        description: sentences.next().unwrap_or_default().trim().to_owned(),
        body,
    }
}

fn render_fix(language: Language, lines: &[Mend]) -> String {
    let runs_on_host = |line: &Mend| matches!(line, Mend::There(_));
    let mut html = String::new();
    for group in lines.chunk_by(|one, next| runs_on_host(one) == runs_on_host(next)) {
        if group.iter().any(runs_on_host) {
            let label = language.pick("Run on the etcd host:", "在 etcd 所在的主机上运行：");
            html += &format!("<p>{label}</p>\n");
        }
        let commands: Vec<&str> = group
            .iter()
            .map(|(Mend::Here(text) | Mend::There(text))| text.as_str())
            .collect();
        html += &format!("<pre lang=\"en\">{}</pre>\n", escape(&commands.join("\n")));
    }
    html
}

fn render_source(language: Language, source: &Source) -> String {
    match source {
        Source::Recorded(case) => {
            let label = language.pick(
                "This message was recorded from real etcd in the test case",
                "这条报错录制自真实的 etcd，测试用例：",
            );
            format!("{label} <code>{}</code>", escape(case))
        }
        Source::File {
            project,
            release,
            file,
        } => {
            let label = language.pick(
                "This message comes from the source code of",
                "这条报错出自以下项目的源码：",
            );
            format!("{label} {project} {release}: <code>{}</code>", escape(file))
        }
    }
}
