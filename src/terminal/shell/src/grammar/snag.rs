//! Why a script cannot be read, said so that one knows what to type instead.

use units::sentences;

sentences! {
    /// What is wrong with a script.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Snag;

    More
        "this ends in the middle: add what closes it, such as done, fi or )",
        "脚本没有写完：请补上 done、fi 或 ) 这样的结尾";
    Stray(sign: String)
        "{sign} stands where no command expects it: quote '{sign}' to mean the text",
        "{sign} 不能出现在这里；如果只是要这段文字，请写成 '{sign}'";
    TooDeep "too many brackets lie in each other: use a variable", "括号套得太深：请借助变量";
    TooLong "this is too long for one script: type it in parts", "脚本太长：请分几次输入";
    /// Where it is in a text of several lines.
    Line(line: usize, words: String, snag: Box<Self>) [line, words, snag = **snag]
        "line {line}, {words}: {snag}; nothing of this text ran",
        "第 {line} 行 {words}：{snag}；这段文本一行也没有执行";
}

impl std::error::Error for Snag {}
