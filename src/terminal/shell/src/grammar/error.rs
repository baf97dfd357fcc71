//! Shell parse errors. Each message says what to type instead.

use units::sentences;

sentences! {
    /// A parse error in a script.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum ParseError;

    More
        "unexpected end of input: add the missing closing quote, done, fi or )",
        "输入不完整：请补上缺少的引号、done、fi 或 )";
    Stray(sign: String)
        "syntax error near {sign}: if you meant literal text, put it in quotes",
        "{sign} 附近有语法错误；如果是普通文本，请加上引号";
    TooDeep
        "brackets are nested too deeply, at over 100 levels: move the inner part into a variable",
        "括号嵌套过深，超过了 100 层：请把内层部分存入变量";
    TooLong
        "the script is too long: the limits are 4 MiB, and 100,000 words from braces. Split it into smaller parts",
        "脚本太长：上限是 4 MiB，花括号最多展开为 100,000 个词。请分几次输入";
    /// An error in a multi-line script, with the line's number and text.
    Line(line: usize, words: String, snag: Box<Self>) [line, words, snag = **snag]
        "line {line} ({words}): {snag}; no commands were run",
        "第 {line} 行（{words}）：{snag}；未执行任何命令";
}

impl std::error::Error for ParseError {}
