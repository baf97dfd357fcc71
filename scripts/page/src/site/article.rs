//! A lesson as an article: the short answer first, then a section with a figure for each step.

use super::{
    Content,
    document::{
        Page, Section, app_url, lesson_link, render_figure, render_heading, render_references,
    },
    errors,
    language::{Language, escape},
};
use lesson::{Lesson, LessonLine, Question, Step, merged_into};

/// Returns the page for the lesson at `index`.
pub(super) fn page(language: Language, content: &Content, index: usize) -> Page {
    let (lesson, summary) = (&content.lessons[index], &content.summaries[index]);
    let (english, chinese) = summary.track.titles();
    let label = format!(
        "{} · {}",
        language.pick(english, chinese),
        language.minutes(summary.estimated_minutes())
    );
    let mut body = render_heading(
        &label,
        &language.html(&lesson.title),
        &language.html(&lesson.about),
    );
    if let Some(merged) = merged_into(&lesson.name).and_then(|name| content.lesson(name).ok()) {
        let label = language.pick("This lesson is now part of: ", "本课已并入：");
        body += &format!(
            "<p class=\"note\">{label}{}</p>\n",
            lesson_link(merged, language)
        );
    }
    for (number, step) in (1..).zip(&lesson.steps) {
        body += &render_step(language, lesson, step, number);
    }
    for part in content
        .lessons
        .iter()
        .filter(|part| merged_into(&part.name) == Some(&lesson.name))
    {
        let label = language.pick("See also: ", "另见：");
        body += &format!(
            "<p class=\"note\">{label}{}</p>\n",
            lesson_link(part, language)
        );
    }
    body += &errors::render_lesson_errors(language, &content.errors, &lesson.name);
    body += &render_references(&lesson.references, language);
    if let Some(next) = content.lessons[index + 1..]
        .iter()
        .find(|next| merged_into(&next.name).is_none())
    {
        let label = language.pick("Next: ", "下一课：");
        body += &format!(
            "<p class=\"next\">{label}{}</p>\n",
            lesson_link(next, language)
        );
    }
    Page {
        section: Section::Lessons,
        name: lesson.name.clone(),
        language,
        title: language.plain(&lesson.title),
        description: language.plain(&lesson.about),
        body,
    }
}

fn render_step(language: Language, lesson: &Lesson, step: &Step, number: usize) -> String {
    let mut html = format!(
        "<section id=\"step-{number}\">\n<h2><span class=\"number\">{number}</span> \
         <span>{}</span></h2>\n",
        language.html(&step.title)
    );
    html += &language.paragraphs(&step.says);
    if let Some(question) = &step.question {
        html += &render_question(language, question);
    }
    let query = format!("mode=learn&lesson={}&goto={number}", lesson.name);
    html += &render_figure(
        &format!("data-step=\"{number}\""),
        &render_commands(&step.lines),
        &app_url(&query, language),
        language,
    );
    html += &language.paragraphs(&step.then);
    if !step.go.is_empty() {
        html += &format!(
            "<details class=\"code\"><summary>{}</summary><pre lang=\"en\">{}</pre></details>\n",
            language.pick("The same in Go", "对应的 Go 代码"),
            escape(&step.go.join("\n"))
        );
    }
    html + "</section>\n"
}

/// Renders commands without their output, for builds that have no illustrations.
pub(super) fn render_commands<'a>(lines: impl IntoIterator<Item = &'a LessonLine>) -> String {
    let command = |line: &LessonLine| match &line.shell {
        Some(shell) => format!("[{shell}] $ {}", line.text),
        None => format!("$ {}", line.text),
    };
    let commands: Vec<String> = lines.into_iter().map(command).collect();
    match commands.is_empty() {
        true => String::new(),
        false => format!("<pre lang=\"en\">{}</pre>\n", escape(&commands.join("\n"))),
    }
}

/// Renders a quiz with its answer hidden. Lesson files list the correct choice first.
fn render_question(language: Language, question: &Question) -> String {
    let choices: String = question
        .shuffled_choices()
        .map(|(_, choice)| format!("<li>{}</li>\n", language.html(&choice.text)))
        .collect();
    let answer = question.choices.first();
    format!(
        "<div class=\"quiz\">\n<p><b>{}</b></p>\n<ul>\n{choices}</ul>\n\
         <details><summary>{}</summary><p>{}</p></details>\n</div>\n",
        language.html(&question.text),
        language.pick("Show the answer", "查看答案"),
        answer.map_or_else(String::new, |choice| language.html(&choice.text))
    )
}
