//! What the user is told about a fragment, in English and Chinese. Each note starts a line.

pub(super) const SAMPLE_CALLS: (&str, &str) = (
    "note: this code has no main function, so it runs as: ",
    "注意：这段代码没有 main 函数，实际运行的是：",
);
pub(super) const NOTHING_TO_CALL: (&str, &str) = (
    "note: this code has nothing to call. Later Go code can use its declarations",
    "注意：这段代码没有可调用的函数。后面的 Go 代码可以使用其中的声明",
);
pub(super) const SAMPLE_VALUE: (&str, &str) = (
    "note: this code gets a sample value: ",
    "注意：这段代码使用了示例值：",
);
pub(super) const NEW_CONTEXT: (&str, &str) = (
    "note: the ctx of earlier Go code has ended, so this code gets context.Background()",
    "注意：前面 Go 代码中的 ctx 已经结束，这段代码改用 context.Background()",
);
pub(super) const ONLY_COMMENTS: (&str, &str) = (
    "note: this code has only comments, so it is an illustration. To run a line, remove its //",
    "注意：这段代码只有注释，仅作示意。要运行某一行，请删除行首的 //",
);
pub(super) const ILLUSTRATION: (&str, &str) = (
    "note: this code cannot run. It may be only an illustration, because it needs declarations that no earlier Go code has",
    "注意：这段代码无法运行。它需要的声明在前面的 Go 代码中都没有，可能仅作示意",
);

const ALL: [(&str, &str); 6] = [
    SAMPLE_CALLS,
    NOTHING_TO_CALL,
    SAMPLE_VALUE,
    NEW_CONTEXT,
    ONLY_COMMENTS,
    ILLUSTRATION,
];

/// Whether a line of output is a note about a fragment, and not the fragment's own output.
pub fn is_fragment_note(line: &str) -> bool {
    ALL.iter().any(|(english, _)| line.starts_with(english))
}

/// Translates a note about a fragment into Chinese. Returns `None` for any other line.
pub fn translate_fragment_note(line: &str) -> Option<String> {
    ALL.iter()
        .find_map(|(english, chinese)| Some(format!("{chinese}{}", line.strip_prefix(english)?)))
}
