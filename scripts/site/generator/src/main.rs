//! Writes the lesson files that the web app fetches, and the static site: an article for each
//! lesson and for the tour, the lesson catalog, the error pages, the index of the Raft paper and
//! the manual. Run it in the root of the repository.
//!
//! ```text
//! site-generator OUTPUT_DIR
//! ```

use std::{env, fs, path::Path, process::ExitCode};

mod site;

use lesson::{
    ANSWERS, FILES, TOUR, errors, lesson_summaries, parse, parse_answers, search_index, stored,
};
use site::{Content, Section};

fn main() -> ExitCode {
    let directories: Vec<String> = env::args().skip(1).collect();
    let [output] = directories.as_slice() else {
        eprintln!("usage: site-generator OUTPUT_DIR");
        return ExitCode::from(2);
    };
    match write_all_files(Path::new(output)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("site-generator: {error}");
            ExitCode::FAILURE
        }
    }
}

/// Writes `text` to the file `name` in `directory`, creating the directory if needed.
fn write_file(directory: &Path, name: &str, text: &str) -> Result<(), String> {
    let path = directory.join(name);
    let written = fs::create_dir_all(directory).and_then(|()| fs::write(&path, text));
    written.map_err(|error| format!("{}: {error}", path.display()))
}

fn parse_content() -> Result<Content, String> {
    let parse_lesson = |(file, text): &(&str, &str)| {
        parse(file, text).map_err(|error| format!("{file}: {error:?}"))
    };
    Ok(Content {
        lessons: FILES.iter().map(parse_lesson).collect::<Result<_, _>>()?,
        summaries: lesson_summaries(),
        tour: parse_lesson(&("tour.story", TOUR))?,
        answers: parse_answers(ANSWERS)
            .map_err(|line| format!("answers.txt:{line}: invalid line"))?,
        errors: errors::read(errors::TABLE).map_err(|error| error.to_string())?,
    })
}

fn write_all_files(output: &Path) -> Result<(), String> {
    let directory = |section: Section| output.join(section.directory());
    let (lessons, errors) = (&directory(Section::Lessons), &directory(Section::Errors));
    let content = parse_content()?;
    for (file, text) in FILES {
        write_file(lessons, file, text)?;
    }
    for (file, html) in site::redirects(&content)? {
        write_file(lessons, &file, &html)?;
    }
    write_file(lessons, stored::GRADING_KEYS_FILE, stored::GRADING_KEYS)?;
    write_file(lessons, "answers.txt", ANSWERS)?;
    let index = search_index(&content.lessons, &content.answers);
    write_file(lessons, "search.txt", &index)?;
    write_file(errors, "errors.txt", errors::TABLE)?;
    for page in site::pages(&content)? {
        write_file(&directory(page.section), &page.file_name(), &page.render())?;
    }
    for (name, script) in site::manual::search_indexes()? {
        write_file(&directory(Section::Manual), &name, &script)?;
    }
    Ok(())
}
