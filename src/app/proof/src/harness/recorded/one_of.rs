//! Implements `@one-of`, which compares a result that varies between runs with the set of possible
//! results. It must not depend on how the results were produced.

use super::transcript::{Block, CommandResult, PrintedText};

/// The results of a case so far, after masking, and the ones that the next result may equal.
#[derive(Default)]
pub(super) struct PossibleResults {
    /// The transcript lines of each result, without the header.
    results: Vec<Vec<String>>,
    /// The number of latest results that the next one may equal.
    candidates: usize,
}

impl PossibleResults {
    /// Allows the next result to equal any of the latest `count` results.
    pub(super) fn expect_one_of(&mut self, count: usize) -> Result<(), String> {
        if count > self.results.len() {
            return Err(format!("@one-of needs {count} earlier results"));
        }
        self.candidates = count;
        Ok(())
    }

    /// Stores the result of a step, and replaces it with a placeholder if it is one of the expected
    /// results. Any other result stays, so that a comparison shows it.
    pub(super) fn record(&mut self, block: &mut Block) {
        let count = std::mem::take(&mut self.candidates);
        let result = block.to_transcript_lines().split_off(1);
        if self.results[self.results.len() - count..].contains(&result) {
            let placeholder = format!("<ONE OF THE PREVIOUS {count} RESULTS>\n");
            block.result = Some(CommandResult {
                stdout: PrintedText::from_bytes(placeholder.as_bytes()),
                ..CommandResult::default()
            });
        }
        self.results.push(result);
    }
}

#[cfg(test)]
mod tests {
    use super::{Block, CommandResult, PossibleResults, PrintedText};

    fn block(exit: i32, stdout: &str) -> Block {
        Block {
            head: format!("{exit} $ {stdout}"),
            result: Some(CommandResult {
                exit,
                stdout: PrintedText::from_bytes(stdout.as_bytes()),
                ..CommandResult::default()
            }),
            sorted: false,
        }
    }

    /// Records three results, and then returns the transcript of `last` under `@one-of 2`.
    fn record_last(mut last: Block) -> Option<CommandResult> {
        let mut results = PossibleResults::default();
        for mut earlier in [block(0, "too early"), block(0, "OK"), block(1, "")] {
            results.record(&mut earlier);
        }
        results.expect_one_of(2).expect("there are enough results");
        results.record(&mut last);
        last.result
    }

    #[test]
    fn possible_results_have_the_same_transcript() {
        assert_eq!(record_last(block(0, "OK")), record_last(block(1, "")));
    }

    #[test]
    fn other_results_are_left_unchanged() {
        for other in [block(0, "too early"), block(1, "OK")] {
            assert_eq!(record_last(other.clone()), other.result);
        }
    }

    #[test]
    fn directive_needs_enough_results_and_applies_to_one_step() {
        let mut results = PossibleResults::default();
        assert!(results.expect_one_of(1).is_err());
        results.record(&mut block(0, "OK"));
        results.expect_one_of(1).expect("there is a result");
        results.record(&mut block(0, "OK"));
        let mut third = block(0, "OK");
        results.record(&mut third);
        assert_eq!(third, block(0, "OK"));
    }
}
