//! A lesson as an article: a section with a figure for each step, then the recap.

use super::{
    Content,
    document::{
        Page, Section, app_url, lesson_link, page_url, render_figure, render_heading,
        render_references,
    },
    errors,
    language::{Language, escape},
};
use lesson::{Lesson, LessonLine, Question, Step, Task, Text};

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
        &summary.skill().map_or_else(
            || {
                language
                    .pick(
                        "Predict each result, or skip to <a href=\"#recap\">the short answer</a>.",
                        "建议边读边猜结果，也可以直接看<a href=\"#recap\">结论</a>。",
                    )
                    .to_owned()
            },
            |skill| language.html(skill),
        ),
    );
    for (number, step) in (1..).zip(&lesson.steps) {
        body += &render_step(language, lesson, step, number);
    }
    body += &format!(
        "<div id=\"recap\">\n<h2>{}</h2>\n{}</div>\n",
        language.pick("In short", "本课回顾"),
        render_list(language, lesson.closing_points())
    );
    body += &errors::render_lesson_errors(language, &content.errors, &lesson.name);
    body += &render_references(&lesson.references, language);
    if let Some(next) = content.lessons.get(index + 1) {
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

/// Returns the HTML that forwards the URL of a retired lesson's article to its successor's.
pub(crate) fn redirect(successor: &Lesson, language: Language) -> String {
    format!(
        "<!doctype html>\n<html lang=\"{}\">\n<meta charset=\"utf-8\">\n\
         <meta http-equiv=\"refresh\" content=\"0; url={}\">\n<title>{}</title>\n{}\n</html>\n",
        language.tag(),
        page_url(Section::Lessons, &successor.name, language),
        escape(&language.plain(&successor.title)),
        lesson_link(successor, language)
    )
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
    if let Some(task) = &step.task {
        html += &render_task(language, step, task, &app_url(&query, language));
        html += &format!(
            "<details class=\"solution\"><summary>{}</summary>\n",
            language.pick("Show a solution", "查看参考答案")
        );
    }
    html += &render_figure(
        &format!("data-step=\"{number}\""),
        &render_commands(&step.lines),
        &app_url(&query, language),
        language,
    );
    html += &language.paragraphs(&step.then);
    if step.task.is_some() {
        html += "</details>\n";
    }
    if !step.go.is_empty() {
        html += &format!(
            "<details class=\"code\"><summary>{}</summary><pre lang=\"en\">{}</pre></details>\n",
            language.pick("The same in Go", "对应的 Go 代码"),
            escape(&step.go.join("\n"))
        );
    }
    html + "</section>\n"
}

fn render_list(language: Language, items: &[Text]) -> String {
    let items: String = items
        .iter()
        .map(|item| format!("<li>{}</li>\n", language.html(item)))
        .collect();
    format!("<ul>\n{items}</ul>\n")
}

/// Renders a task's goals, its hidden hints, and a link to `url`, where the reader can solve it.
fn render_task(language: Language, step: &Step, task: &Task, url: &str) -> String {
    let hint = |(number, hint): (usize, &Text)| {
        format!(
            "<details><summary>{} {number}</summary>{}</details>\n",
            language.pick("Hint", "提示"),
            language.html(hint)
        )
    };
    format!(
        "<div class=\"task\">\n<p><b>{}</b> <a href=\"{url}\">{}</a></p>\n{}{}</div>\n",
        language.pick("Your turn.", "轮到你了。"),
        language.pick("Solve it in the simulator", "到模拟器里做这道题"),
        render_list(language, &task.goals),
        (1..).zip(&step.hints).map(hint).collect::<String>()
    )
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
    let explained = question
        .choices
        .iter()
        .filter(|choice| !choice.feedback.en.is_empty());
    let feedback: String = explained
        .map(|choice| {
            format!(
                "<div><s>{}</s> {}</div>",
                language.html(&choice.text),
                language.html(&choice.feedback)
            )
        })
        .collect();
    format!(
        "<div class=\"quiz\">\n<p><b>{}</b></p>\n<ul>\n{choices}</ul>\n\
         <details><summary>{}</summary><p>{}</p>{feedback}</details>\n</div>\n",
        language.html(&question.text),
        language.pick("Show the answer", "查看答案"),
        answer.map_or_else(String::new, |choice| language.html(&choice.text))
    )
}
