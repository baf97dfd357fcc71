//! The text of the lesson editor.

ui_base::texts! {
    pub struct Editor;

    from_session: &'static str = "Turn this session into a lesson", "把本次会话变成一课";
    nothing_to_draft: &'static str =
        "This session has no commands to make steps from. Run some in the playground first.",
        "本次会话中没有可以生成步骤的命令。请先在“自由练习”中运行几条。";
    saved: &'static str = "Autosaves to My work", "自动保存到“我的作品”";
    /// Takes the number of the lesson format.
    passed: &'static str = "No errors. Every step works when its commands are run.", "没有错误，每一步都能用它的命令完成。";
    /// The label and the text of each example that a teacher can start from.
    examples: [(&'static str, &'static str); 2] =
        [("New task", include_str!("examples/task.en.story")), ("New puzzle", include_str!("examples/puzzle.en.story"))],
        [("新建任务", include_str!("examples/task.zh.story")), ("新建谜题", include_str!("examples/puzzle.zh.story"))];
    copy_link: &'static str = "Copy practice link", "复制练习链接";
    check_first: &'static str = "Available once the text has passed its check", "文本通过检查后即可使用";
    stale_preview: &'static str = "This is the last version without a syntax error.", "这是上一个没有语法错误的版本。";
    side_panel: &'static str = "Preview and keywords", "预览和关键字";
    preview: &'static str = "Preview", "预览";
    reference: &'static str = "Keyword reference", "关键字参考";
    no_preview: &'static str = "The preview appears once the text has no syntax errors.", "文本没有语法错误后，这里会显示预览。";
    /// Precedes the names of a step's pictures.
    pictures: &'static str = "Pictures: ", "配图：";
    more_keywords: &'static str =
        "Lines that start with # are comments. For puzzles, translations and Go programs, see the ",
        "以 # 开头的行是注释。谜题、双语文本和 Go 程序的写法见";

    /// The keyword reference. Each section is a heading, and rows of an example and its meaning.
    keywords: &'static str = include_str!("keywords.en.txt"), include_str!("keywords.zh.txt");
}
