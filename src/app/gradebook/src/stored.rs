//! The text in which the app stores and exports a grade book.
//!
//! It is a JSON array: the version, then an object with the results, then an array for each input. That is
//! `[FILE, LABEL, NAME, TEXT]` or, if the input could not be read, `[FILE, LABEL, NAME, ENGLISH, CHINESE]`.
//! Version 1 has no object, so its submissions are graded when it is first opened.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{AnswerKey, Message, Verdict};
use session::homework::Grade;
use units::Map;

const VERSION: u64 = 2;

/// One file, link or line that the teacher gave to the grade book.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Input {
    /// The name of the file that it came from. Empty if it was pasted.
    pub file_name: String,
    /// Text that identifies a link or line, such as the words around it.
    pub label: String,
    /// The student's name in a link that could not be decoded.
    pub student: String,
    /// The text of the submission, or the reason why there is none.
    pub content: Result<String, Message>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredBook {
    /// In the order of import, each with its verdict once it has been checked.
    pub inputs: Vec<(Arc<Input>, Option<Arc<Verdict>>)>,
    /// Oldest first.
    pub keys: Vec<AnswerKey>,
}

#[derive(Default, Serialize, Deserialize)]
struct Results {
    keys: Vec<AnswerKey>,
    /// The text of each different grade.
    grades: Vec<String>,
    /// For each input, its verdict and the index of its grade.
    verdicts: Vec<Option<(Verdict, Option<usize>)>>,
}

impl Input {
    fn from_json(json: &Value) -> Option<Self> {
        let fields = json
            .as_array()?
            .iter()
            .map(|field| field.as_str().map(str::to_owned));
        let mut fields = fields.collect::<Option<Vec<_>>>()?.into_iter();
        Some(Self {
            file_name: fields.next()?,
            label: fields.next()?,
            student: fields.next()?,
            content: match (fields.next()?, fields.next()) {
                (english, Some(chinese)) => Err([english, chinese]),
                (text, None) => Ok(text),
            },
        })
    }

    fn to_json(&self) -> Value {
        let content = self.content.as_ref();
        let content = content.map_or_else(|message| &message[..], std::slice::from_ref);
        let fields = [&self.file_name, &self.label, &self.student].into_iter();
        fields.chain(content).cloned().collect()
    }
}

impl StoredBook {
    /// An empty text is an empty grade book. Returns `None` if the text is damaged or has a later version.
    pub fn parse(text: &str) -> Option<Self> {
        if text.is_empty() {
            return Some(Self::default());
        }
        let json: Value = serde_json::from_str(text).ok()?;
        let (results, inputs) = match &json.as_array()?[..] {
            [version, inputs @ ..] if *version == 1 => (Results::default(), inputs),
            [version, results, inputs @ ..] if *version == VERSION => {
                (Results::deserialize(results).ok()?, inputs)
            }
            _ => return None,
        };
        let grades = results
            .grades
            .iter()
            .map(|text| Grade::parse(text).map(Arc::new));
        let grades = grades.collect::<Option<Vec<_>>>()?;
        let mut verdicts = results.verdicts.into_iter();
        let inputs = inputs.iter().map(|input| {
            let verdict = verdicts.next().flatten().map(|(verdict, index)| Verdict {
                grade: index.and_then(|index| grades.get(index).cloned()),
                ..verdict
            });
            Some((Arc::new(Input::from_json(input)?), verdict.map(Arc::new)))
        });
        Some(Self {
            inputs: inputs.collect::<Option<_>>()?,
            keys: results.keys,
        })
    }

    pub fn to_text(&self) -> String {
        let (mut grades, mut indexes) = (Vec::new(), Map::new());
        let mut index_of = |grade: &Grade| {
            let text = grade.to_string();
            indexes.get(&text).copied().unwrap_or_else(|| {
                indexes.insert(text.clone(), grades.len());
                grades.push(text);
                grades.len() - 1
            })
        };
        let verdicts = self.inputs.iter().map(|(_, verdict)| {
            let verdict = verdict.as_deref()?;
            Some((verdict.clone(), verdict.grade.as_deref().map(&mut index_of)))
        });
        let results = Results {
            verdicts: verdicts.collect(),
            grades,
            keys: self.keys.clone(),
        };
        let results = serde_json::to_value(results).expect("the results have no map");
        let inputs = self.inputs.iter().map(|(input, _)| input.to_json());
        Value::from_iter([VERSION.into(), results].into_iter().chain(inputs)).to_string()
    }
}
