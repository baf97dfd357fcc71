//! Looks up explanations of errors in the catalog of [`lesson::errors`]. The catalog is fetched
//! when the user first asks for it or a command fails.

use std::{cell::RefCell, rc::Rc};

use lesson::errors::{KnownError, find, read};
use ui_base::{assets, name_map::NameMap};

/// The attribute of an element that shows an error's explanation when clicked. Its value is the
/// error's name.
pub const ERROR_ATTRIBUTE: &str = "data-error";

/// The selector for elements that show an error's explanation when clicked.
pub const ERROR_SELECTOR: &str = "[data-error]";

/// The number of command outputs whose lookup is cached. The cache is cleared when it is full.
const MAX_CACHED_OUTPUTS: usize = 500;

#[derive(Default)]
struct ErrorCache {
    catalog: Option<Rc<Vec<KnownError>>>,
    /// The name of the error found in each output, keyed by the output's text.
    outputs: NameMap<Option<String>>,
}

thread_local! {
    static CACHE: RefCell<ErrorCache> = RefCell::default();
}

/// Returns the error catalog if it has been loaded.
pub fn catalog() -> Option<Rc<Vec<KnownError>>> {
    CACHE.with_borrow(|cache| cache.catalog.clone())
}

/// Returns the error catalog, fetching it if necessary. Returns `None` if it can't be fetched or
/// parsed.
pub async fn load_catalog() -> Option<Rc<Vec<KnownError>>> {
    if let Some(table) = catalog() {
        return Some(table);
    }
    let text = assets::fetch_text("./errors/errors.txt").await?;
    let table = Rc::new(read(&text).ok()?);
    CACHE.with_borrow_mut(|cache| cache.catalog = Some(table.clone()));
    Some(table)
}

/// Returns the catalog entry for the error with this name.
pub fn find_by_name(table: &[KnownError], name: &str) -> Option<Rc<KnownError>> {
    let mut errors = table.iter();
    errors
        .find(|error| error.name == name)
        .cloned()
        .map(Rc::new)
}

/// Returns the name of the known error in a command's output. Returns `None` if there is none or
/// the catalog isn't loaded.
pub fn error_name_in_output(output: &str) -> Option<String> {
    let table = catalog()?;
    CACHE.with_borrow_mut(|cache| {
        if let Some(name) = cache.outputs.get(output) {
            return name.clone();
        }
        if cache.outputs.iter().count() >= MAX_CACHED_OUTPUTS {
            cache.outputs = NameMap::default();
        }
        let found = find(&table, output).into_iter().find(|found| found.whole);
        let name = found.map(|found| found.error.name.clone());
        cache.outputs.entry(output).clone_from(&name);
        name
    })
}
