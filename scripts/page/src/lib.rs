//! Build helpers for the web app.
//!
//! `build_web_app` builds the app from `index.html` as Trunk does, but without content hashes,
//! minification or external tools. It follows the same `data-trunk` attributes, and expects one
//! element per line. It must not depend on the contents of the files it copies.
//!
//! `parts` derives partial wasm modules, so that the app can start before all of it has
//! downloaded.

pub mod parts;

use std::{error::Error, fs, path::Path, thread};

use wasm_bindgen_cli_support::Bindgen;

/// The result of a build step.
pub type BuildResult<T = ()> = Result<T, Box<dyn Error>>;

/// Builds the web app in `out_dir` from `./index.html` and the compiled binaries in `wasm_dir`.
pub fn build_web_app(wasm_dir: &Path, out_dir: &Path) -> BuildResult {
    fs::create_dir_all(out_dir)?;
    let source = fs::read_to_string("index.html")?;
    // Process the lines in parallel, because each wasm binary takes seconds.
    let lines: Result<Vec<String>, String> = thread::scope(|scope| {
        let spawn = |line| {
            scope.spawn(move || {
                process_html_line(line, wasm_dir, out_dir).map_err(|each| each.to_string())
            })
        };
        let handles: Vec<_> = source.lines().map(spawn).collect();
        handles
            .into_iter()
            .map(|each| each.join().map_err(|_| "a build thread panicked")?)
            .collect()
    });
    fs::write(out_dir.join("index.html"), lines?.join("\n") + "\n")?;
    Ok(())
}

/// Builds or copies the asset that a `data-trunk` line refers to, and returns the HTML that
/// replaces the line. Other lines are returned unchanged.
fn process_html_line(line: &str, wasm_dir: &Path, out_dir: &Path) -> BuildResult<String> {
    if !line.contains("data-trunk") {
        return Ok(line.to_owned());
    }
    let attribute = |name: &str| {
        attribute_value(line, name).ok_or_else(|| format!("missing attribute {name} in: {line}"))
    };
    if line.contains("<script") {
        let name = copy_file(attribute("src")?, out_dir)?;
        return Ok(format!(r#"<script src="./{name}" defer></script>"#));
    }
    match attribute("rel")? {
        "css" => Ok(format!(
            r#"<link rel="stylesheet" href="./{}">"#,
            copy_file(attribute("href")?, out_dir)?
        )),
        "copy-file" => copy_file(attribute("href")?, out_dir).map(|_| String::new()),
        "copy-dir" => copy_directory(attribute("href")?, out_dir).map(|()| String::new()),
        "rust" => generate_wasm_bindings(
            attribute("data-bin")?,
            attribute("data-type")?,
            wasm_dir,
            out_dir,
        ),
        other => Err(format!("unsupported rel=\"{other}\" in: {line}").into()),
    }
}

/// Returns the value of the double-quoted HTML attribute `name` in `line`, if present.
fn attribute_value<'a>(line: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = line.split_once(&format!(" {name}=\""))?;
    rest.split_once('"').map(|(value, _)| value)
}

/// Copies a file into `out` and returns its file name.
fn copy_file<'a>(path: &'a str, out: &Path) -> BuildResult<&'a str> {
    let name = path.rsplit_once('/').map_or(path, |(_, name)| name);
    fs::copy(path, out.join(name)).map_err(|error| format!("{path}: {error}"))?;
    Ok(name)
}

/// Copies a directory into `out`. The directory must not have subdirectories.
fn copy_directory(path: &str, out: &Path) -> BuildResult {
    let name = path.rsplit_once('/').map_or(path, |(_, name)| name);
    copy_files(Path::new(path), &out.join(name))
}

fn copy_files(from: &Path, to: &Path) -> BuildResult {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from).map_err(|error| format!("{}: {error}", from.display()))? {
        let entry = entry?;
        fs::copy(entry.path(), to.join(entry.file_name()))?;
    }
    Ok(())
}

/// Runs wasm-bindgen on a binary and copies the module and its JavaScript glue to `out_dir`.
/// Returns the preload links from `Trunk.toml` for the main binary, and an empty string for a
/// worker.
fn generate_wasm_bindings(
    name: &str,
    kind: &str,
    wasm_dir: &Path,
    out_dir: &Path,
) -> BuildResult<String> {
    let wasm_file = wasm_dir.join(format!("{name}.wasm"));
    // Cache the output, because a change to the UI usually leaves the other binaries unchanged.
    let cache_dir = wasm_dir.join("made").join(name);
    let modified_time = |path: &Path| {
        fs::metadata(path)
            .and_then(|metadata| metadata.modified())
            .ok()
    };
    if modified_time(&cache_dir) < modified_time(&wasm_file) {
        drop(fs::remove_dir_all(&cache_dir));
        Bindgen::new()
            .input_path(wasm_file)
            .web(true)?
            .typescript(false)
            // Function names are not needed in this development build.
            .remove_name_section(true)
            .demangle(false)
            .generate(&cache_dir)?;
    }
    copy_files(&cache_dir, out_dir)?;
    if kind != "main" {
        return Ok(String::new());
    }
    let trunk_config = fs::read_to_string("Trunk.toml")?;
    let links = trunk_config
        .split("\"\"\"")
        .nth(1)
        .ok_or("Trunk.toml has no pattern_preload")?;
    let links = links
        .replace("{base}", "./")
        .replace("{js}", &format!("{name}.js"));
    Ok(links.replace("{wasm}", &format!("{name}_bg.wasm")))
}
