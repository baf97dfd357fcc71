//! The error messages for an invalid lesson, shown by `etcdscope lesson` and by the app.

use super::{LessonError, LessonErrorKind};
use units::sentences;

sentences! { LessonError:
    Self { line, wrong } => [line, wrong] "{line}: {wrong}";
}

impl std::error::Error for LessonError {}

sentences! { LessonErrorKind:
    Self::Keyword(word) => [word]
        "unexpected keyword {word}: use a keyword such as title, step, say, ask, $ or expect",
        "此处不能使用关键字 {word}：请使用 title、step、say、ask、$、expect 等关键字";
    Self::UnknownFormat(number) => [number]
        "unknown lesson format {number}: the lesson may need a newer version of etcdscope",
        "未知的课程格式 {number}：这节课可能需要更新版本的 etcdscope";
    Self::LiteralNumber(placeholder) => [placeholder]
        "a student's extra write would make this number wrong: write {placeholder} instead",
        "学生多写入一次，这个数字就不对了：请改写成 {placeholder}";
    Self::CaptionIsFalse =>
        "this condition does not hold while its text is shown",
        "显示对应文字时，这个条件并不成立";
    Self::MixedPuzzle =>
        "a puzzle must be the file's only step, without a \"database\" or \"time\" line",
        "谜题必须是文件中唯一的步骤，且不能有 database 或 time 行";
    Self::PuzzleNeeds(line) => [line] "a \"{line}\" line is missing here", "这里缺少 {line} 行";
    Self::RightPatches =>
        "exactly one patch must be right: give each of the others an \"attack\" section",
        "正确的补丁必须恰好有一个：请给其余每个补丁添加 attack 部分";
    Self::NotAMove =>
        "this is not a move that the \"moves\" line allows: write moves such as \"step A\" or \"cut 1 2\"",
        "这不是 moves 行允许的操作：请写成 step A、cut 1 2 这样的形式";
    Self::WonEarlier => "the puzzle is already won before this move", "在这一步之前就已经过关";
    Self::AttackFails => "this attack does not break its patch", "这个攻击没有攻破对应的补丁";
    Self::UnexpectedWin(moves) => [moves] "these moves win, but should not: {moves}", "这些操作不应过关，却过关了：{moves}";
    Self::JobFails(line) => [line] "this code fails the job on line {line}", "这段代码没有完成第 {line} 行的 job";
    Self::Unsearchable => "a puzzle whose moves are typed commands cannot be searched", "操作是输入命令的谜题无法搜索";
    Self::NoTask =>
        "this line must be inside a task: add a \"task\" line below \"step\"",
        "这一行必须位于任务内：请在 step 下面添加 task 行";
    Self::MustFollow(keywords) => [keywords]
        "this line needs one of these lines above it: {keywords}",
        "这一行上面需要有以下某一行：{keywords}";
    Self::StepAfterTask =>
        "only tasks can follow a task: move this step up",
        "任务之后只能是任务：请把这一步移到前面";
    Self::MixedTask =>
        "a task cannot have \"ask\", \"stage\" or \"after\" lines",
        "任务中不能使用 ask、stage 或 after";
    Self::TaskReadsOutput =>
        "a task cannot use \"expect printed\", because echo would pass it",
        "任务不能使用 expect printed，否则用 echo 就能通过";
    Self::NoFeedback =>
        "each \"keep\" and \"when\" line of this task needs a \"feedback\" line below it",
        "这个任务的每个 keep 和 when 下面都需要一行 feedback";
    Self::RuleBroken =>
        "the task's setup or solution breaks this rule",
        "任务的 setup 或参考解法违反了这条规则";
    Self::OnSeed(seed, error) => [seed, error = **error]
        "the result depends on luck: with seed={seed}, {error}",
        "结果取决于运气：seed={seed} 时，{error}";
    Self::NoStep =>
        "this line must be inside a step: add a \"step\" line above it",
        "这一行必须位于步骤内：请在上方添加 step 行";
    Self::NoQuestion =>
        "this line must follow a question: add an \"ask\" line above it",
        "这一行缺少对应的问题：请在上方添加 ask 行";
    Self::NoAnswer =>
        "this line must follow an answer choice: add a \"choice\" line above it",
        "这一行缺少对应的选项：请在上方添加 choice 行";
    Self::NoLine =>
        "this line must follow a command: add a \"$ COMMAND\" line above it",
        "这一行必须跟在命令之后：请在上方添加以 $ 开头的命令";
    Self::Text =>
        "the text is empty or has an unmatched backtick",
        "文本为空，或反引号不成对";
    Self::ShellName =>
        "missing ] after the shell name",
        "终端名称后缺少 ]";
    Self::Blank => "missing command after $", "$ 后面缺少命令";
    Self::Quote => "missing closing quote", "引号未闭合";
    Self::Expectation(word) => [word]
        "unknown condition {word}: write, for example, put KEY = VALUE, printed \"OK\" or stopped \
         infra1. The keyword reference lists all conditions",
        "未知的条件 {word}：可以写成 put KEY = VALUE、printed \"OK\" 或 stopped infra1 等，\
         全部条件见关键字参考";
    Self::Form(form) => [form]
        "invalid syntax, expected something like: {form}",
        "语法错误，正确写法示例：{form}";
    Self::DatabaseName =>
        "invalid database name: write \"database NAME.db\", where NAME.db is a file in the \
         lesson's directory",
        "数据库名称无效：请写成 database NAME.db，该文件须与课程位于同一目录";
    Self::Time =>
        "invalid value for \"time\": write \"time flows\" to keep the simulation running while \
         the user reads, or remove this line",
        "time 的值无效：要让模拟在用户阅读时继续运行，请写成 time flows，否则请删除这一行";
    Self::NoSteps =>
        "the lesson has no steps: add a \"step\" line",
        "课程没有步骤：请添加 step 行";
    Self::Untitled =>
        "the lesson has no title: add a \"title\" line before the first step",
        "课程没有标题：请在第一个步骤之前添加 title 行";
    Self::StepUntitled =>
        "this step has no title: add a \"title\" line",
        "这个步骤没有标题：请添加 title 行";
    Self::FewAnswers =>
        "this step's question needs at least two answers: add a \"choice\" line for each",
        "这一步的问题至少需要两个选项：请为每个选项添加 choice 行";
    Self::Unheld =>
        "more than one choice has no \"holds\" line: add one to each choice, or remove every \
         \"holds\" line to make the first choice the correct answer",
        "有多个选项缺少 holds 行：请补上，或删除所有 holds 行（此时第一个选项为正确答案）";
    Self::RunsNothing =>
        "this step has no commands: add a \"$ COMMAND\" line",
        "这一步没有命令：请添加以 $ 开头的命令";
    Self::ExpectsNothing =>
        "this step has no completion condition: add an \"expect\" line",
        "这一步没有完成条件：请添加 expect 行";
    Self::NoWay =>
        "this section has no commands: add a \"$ COMMAND\" line",
        "这一部分没有命令：请添加以 $ 开头的命令";
    Self::World(word) => [word]
        "{word} is not a valid cluster setting: use a setting such as members=5",
        "{word} 不是有效的集群设置：正确写法如 members=5";
    Self::Database(file) => [file]
        "{file} was not found in the lesson's directory; in the browser, only shop.db is available",
        "课程所在目录中找不到 {file}；在浏览器中只能使用 shop.db";
    Self::Program(name) => [name]
        "unknown Go program {name}: use a built-in program such as lock.go",
        "未知的 Go 程序 {name}：请使用内置程序，例如 lock.go";
    Self::Member(name, names) => [name, names]
        "unknown member {name}: use one of {names}",
        "未知的成员 {name}：请使用 {names} 之一";
    Self::Never =>
        "this condition is not met after the step's commands run",
        "运行这一步的命令后，该条件仍未满足";
    Self::NoEvent(events) => [events, none = events.is_empty()]
        "the expected event did not occur; {none|this step's events were {events}|this step had \
         no events}",
        "预期的事件没有发生；{none|这一步发生的事件有 {events}|这一步没有发生任何事件}";
    Self::Early =>
        "this condition is already met before the step's commands run",
        "运行这一步的命令之前，该条件就已满足";
    Self::Idle =>
        "this condition is met even if no commands are run",
        "即使不运行任何命令，该条件也会满足";
    Self::Undone =>
        "this condition is no longer met after a later step",
        "运行后续步骤后，该条件不再满足";
    Self::Answer(None) =>
        "the first choice must be the correct answer, but none of the choices is correct",
        "第一个选项必须是正确答案，但所有选项都不正确";
    Self::Answer(Some(right)) => [right]
        "the first choice must be the correct answer, but the correct answer is “{right}”",
        "第一个选项必须是正确答案，但正确答案是“{right}”";
    Self::AnswerChanges =>
        "a later step changes the correct answer to this question",
        "后续步骤改变了这个问题的正确答案";
    Self::Lease =>
        "this command uses $LEASE, but no lease has been granted yet",
        "这条命令使用了 $LEASE，但此时还没有创建租约";
    Self::Endless =>
        "this command did not finish within a minute: to leave it running in a separate shell, \
         put a shell name in square brackets, as in \"$ [worker] etcdctl watch tea\"",
        "这条命令在一分钟内没有结束：要让它在单独的终端中持续运行，请在方括号中写上终端名称，\
         例如 $ [worker] etcdctl watch tea";
    Self::Refused(why) => [why]
        "this command was rejected: {why}",
        "这条命令无法执行：{why}";
    Self::OpenStep(title) => [title]
        "the commands in the \"another way\" section do not complete the step “{title}”",
        "another way 部分的命令没有完成步骤“{title}”";
    Self::NoStage =>
        "this keyword must be inside a stage: add a \"stage\" line above it",
        "这个关键字必须位于阶段内：请在上方添加 stage 行";
    Self::NoHighlight =>
        "a \"label\" line needs a \"highlight\" line above it",
        "label 上面需要有一行 highlight";
    Self::StageUntitled => "a stage of this step has no title", "这个步骤中有一个阶段没有标题";
    Self::MixedStages =>
        "if a lesson uses stages, every step must put its text and commands inside stages",
        "使用阶段的课程中，每个步骤的文字和命令都要写在阶段里";
    Self::StageFails =>
        "this stage did not finish within 30 seconds: check its commands and its \"until\" line",
        "这个阶段在 30 秒内没有结束：请检查它的命令和 until";
    Self::NotPictured(picture) => [picture]
        "this step does not show the \"{picture}\" picture, so the highlight cannot appear: \
         add \"{picture}\" to the \"show\" line",
        "这一步没有显示 {picture} 图，无法高亮其中的对象：请把 {picture} 加到 show 行";
    Self::NothingToHighlight =>
        "the item to highlight was not found, either before or after the step's commands ran",
        "无论在这一步之前还是之后，图中都没有要高亮的对象";
    Self::PictureNeeds(line) => [line]
        "one of this step's pictures would be empty: add the line \"{line}\"",
        "这一步有一幅图没有内容：请添加 {line} 这一行";
    Self::WrongWay =>
        "the commands in the \"wrong way\" section must fail at least one step, but they \
         complete every step",
        "wrong way 部分的命令应至少有一步无法通过，但实际完成了所有步骤";
}
