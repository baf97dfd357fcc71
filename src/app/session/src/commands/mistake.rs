//! What can be wrong with a line, said so that one knows what to type instead.

use super::{Instead, Usage};
use ::shell::grammar::Snag;
use units::sentences;

sentences! {
    /// Why a line cannot be run.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Mistake;

    Member(word: String, names: Vec<String>)
        "there is no member {word}: name one of {names}",
        "没有成员 {word}：可选 {names}";
    Twice(word: String)
        "{word} is named twice: a member is in one group",
        "{word} 写了两次：一个成员只能在一组里";
    SimWord(word: String)
        "sim knows no word {word}: help sim lists its words",
        "sim 没有 {word} 这个命令：输入 help sim 查看全部";
    Rule(word: String)
        "there is no rule {word}: sim rules lists them",
        "没有规则 {word}：输入 sim rules 查看全部";
    /// How the word is used.
    Usage(usage: Usage) "usage: {usage}", "用法：{usage}";
    /// A clock word where no clock is.
    NoClock
        "this is for the page's clock, on a line of its own: elsewhere sleep 0.5 lets time pass",
        "这个命令控制网页的时钟，须单独一行：在别处请用 sleep 0.5 让时间前进";
    /// A clock word that cannot be read.
    Clock
        "usage: sim play, sim pause, sim step, sim speed 1/20, sim run 500ms, sim seek 15.7s, sim \
         back, sim now, sim fork NAME, sim branch NAME, sim branch rename OLD NEW, sim bench puts \
         100000 --in-flight 100",
        "用法：sim play、sim pause、sim step、sim speed 1/20、sim run 500ms、sim seek 15.7s、\
         sim back、sim now、sim fork NAME、sim branch NAME、sim branch rename OLD NEW、\
         sim bench puts 100000 --in-flight 100";
    NeedsSim(word: String)
        "{word} is a word of the simulation: type sim {word} …",
        "{word} 是控制模拟集群的命令：请输入 sim {word} …";
    /// No such program; the etcdctl command that may have been meant.
    Program(word: String, near: Option<&'static str>)
        [word = word.trim_end_matches(':'), guess = near.is_some(), near = near.unwrap_or_default()]
        "{word}: no such command.{guess|| Did you mean {near}?} help lists what there is",
        "没有命令 {word}。{guess||是不是 {near}？}输入 help 查看全部命令";
    /// Blanks of an input method or a web page, which part no words.
    WideSpace
        "there is a full-width or non-breaking space between these words: type a plain one",
        "两个词之间是全角空格或不换行空格：请改用普通空格";
    /// `goreman start`
    Started
        "the members run already: goreman run status lists them, and goreman run stop infra2 stops \
         one",
        "成员已经在运行：goreman run status 列出它们，goreman run stop infra2 停掉一个";
    /// A program or a word that other shells have.
    Absent(word: String, instead: Instead) "{word} is not here: {instead}", "这里没有 {word}：{instead}";
    /// A subcommand or option that a simulated program lacks.
    NotSimulated(part: String, instead: Instead)
        "{part} is not simulated: {instead}",
        "没有模拟 {part}：{instead}";
    /// The same where a member is down whose machine was sought.
    Down(word: String, name: String)
        "{word} is not here: {name} is down, and sim restart {name} starts it",
        "这里没有 {word}：{name} 已停止，输入 sim restart {name} 启动它";
    Script(snag: Snag) "{snag}";
}

impl std::error::Error for Mistake {}
