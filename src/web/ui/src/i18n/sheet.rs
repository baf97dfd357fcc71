//! The words of the lab sheets: what each says to the student, and the teacher's table.

use session::sheet::{Sheet, Wrong};
use units::Say as _;

/// What one sheet says; its labels stand in the order of its measures.
#[derive(Clone, Copy, Debug)]
pub struct Paper {
    pub title: &'static str,
    /// What may be true.
    pub claim: &'static str,
    /// What is done in each run.
    pub deed: &'static str,
    pub labels: &'static [&'static str],
    /// What is to be explained.
    pub why: &'static str,
}

texts! {
    /// Texts of the lab sheets.
    pub struct Sheets;

    /// The map's part.
    heading: &'static str = "Lab sheets", "实验单";

    about: &'static str =
        "Predict a number, measure it, explain the difference, hand it in.",
        "先预测一个数，再测量，解释差别，然后交上来。";

    papers: [Paper; 4] = [
        Paper {
            title: "No leader",
            claim: "When the leader is killed, another member takes its place at once: all of \
                    them hear a heartbeat every 100 ms, and the election timeout is 1000 ms.",
            deed: "Kills the leader of three members at some moment and waits for the next one.",
            labels: &["How long is there no leader?"],
            why: "Why does it take so long, and not equally long each time?",
        },
        Paper {
            title: "Old answers",
            claim: "What was answered `OK` is on every member.",
            deed: "What the leader sends to one member takes 50 ms longer. A client writes a \
                   number, and after up to 100 ms another reads it at that member, with \
                   `--consistency=s`: 20 times.",
            labels: &["Of 20 reads, how many give an older number than was answered OK?"],
            why: "What decides whether an answer is old? What would change without the flag?",
        },
        Paper {
            title: "Lost writes",
            claim: "In a partition the side with the leader goes on, and the other side waits.",
            deed: "Cuts the leader off from the two others. For 10 s a client on each side \
                   writes a new key every second, and waits 0.9 s for its answer. Then the links \
                   are healed.",
            labels: &[
                "Of 10 writes at the leader, how many are missing in the end?",
                "Of 10 writes at the two others, how many are missing in the end?",
                "Answered OK, and missing all the same",
            ],
            why: "Why does each side lose what it loses? What does a client know that heard no \
                  `OK`?",
        },
        Paper {
            title: "After a fire",
            claim: "What was answered `OK` is never lost.",
            deed: "Three of five members stand in one building, two in another. A client writes \
                   one key after another. Then the first building burns down: first the cable, \
                   and up to half a second later the machines. The better of the other two \
                   members goes on alone, with `--force-new-cluster`.",
            labels: &["How many writes that were answered OK are lost?"],
            why: "Where were these writes when the building burnt down? Where would you put five \
                  members?",
        },
    ], [
        Paper {
            title: "没有 Leader 的时间",
            claim: "Leader 被 kill 后，另一个成员会马上接替：每个成员每 100 ms 都会收到心跳，\
                    选举超时是 1000 ms。",
            deed: "在某个时刻 kill 三个成员中的 Leader，等待下一个 Leader。",
            labels: &["有多长时间没有 Leader？"],
            why: "为什么要这么久？为什么每次不一样长？",
        },
        Paper {
            title: "过时的结果",
            claim: "返回 `OK` 的写入，每个成员上都有了。",
            deed: "Leader 发给某个成员的消息多花 50 ms。一个客户端写入一个数，最多 100 ms 之后，\
                   另一个客户端用 `--consistency=s` 从那个成员读取：共 20 次。",
            labels: &["20 次读取中，有几次读到的数比已返回 OK 的更旧？"],
            why: "结果是否过时由什么决定？不带这个参数会怎样？",
        },
        Paper {
            title: "丢失的写入",
            claim: "网络分区时，有 Leader 的一边照常工作，另一边只能等待。",
            deed: "切断 Leader 与另外两个成员的联系。10 秒内，两边各有一个客户端每秒写入一个新 key，\
                   最多等 0.9 秒的响应。然后网络恢复。",
            labels: &[
                "在 Leader 一边的 10 次写入，最后缺少几次？",
                "在另外两个成员一边的 10 次写入，最后缺少几次？",
                "返回了 OK，却仍然缺少",
            ],
            why: "两边为什么各自丢失这些写入？没有收到 `OK` 的客户端能知道什么？",
        },
        Paper {
            title: "火灾之后",
            claim: "返回 `OK` 的写入，永远不会丢失。",
            deed: "五个成员中，三个在一栋楼里，两个在另一栋。一个客户端依次写入一个个 key。然后第一栋楼\
                   烧毁了：先烧断光缆，最多半秒之后机器也没了。另外两个成员中数据较新的一个用 \
                   `--force-new-cluster` 单独继续。",
            labels: &["返回 OK 的写入，丢失了几次？"],
            why: "大楼烧毁时，这些写入在哪里？五个成员，你会怎样安排位置？",
        },
    ];

    /// What a sheet with a task says.
    exercise: Paper = Paper {
        title: "",
        claim: "A cluster is broken, and nobody tells you how. Bring it in order. You hand in the \
                verdict, the time it took, and what was lost on the way.",
        deed: "",
        labels: &[
            "still missing", "seconds", "keys lost", "good members thrown out",
            "seconds in which nobody could write",
        ],
        why: "What was wrong, and what showed it? What would you do otherwise next time?",
    }, Paper {
        title: "",
        claim: "有一个集群出了故障，但没有人告诉你原因。请把它修好。交上来的是结果、用时，以及过程中的损失。",
        deed: "",
        labels: &["还缺少", "秒数", "丢失的 key", "被误移出的成员", "无法写入的秒数"],
        why: "问题出在哪里？你是怎么看出来的？下一次会有什么不同的做法？",
    };

    /// Above the sheets with a task.
    exercises: &'static str =
        "Or a task without help, another one for each name:",
        "或者没有提示的题目，每个名字各不相同：";

    /// Opens the task.
    begin: &'static str = "Begin", "开始";

    too_long: &'static str =
        "More was done here than a sheet can hold: start over.",
        "这里做的事情太多，实验单放不下：请重新开始。";

    predict: &'static str = "Predict", "预测";

    honest: &'static str =
        "Write it down before you measure. Nobody checks that but you.",
        "请在测量之前写下。是否如此，只有你自己知道。";

    student: &'static str = "Your name", "你的名字";

    run: &'static str = "Measure", "测量";

    /// How often, and with which chance.
    runs: fn(usize) -> String =
        |runs| format!("{runs} runs, each with chance of its own, drawn from your name."),
        |runs| format!("运行 {runs} 次，每次的随机数都由你的名字产生。");

    stop: &'static str = "Stop", "停止";

    progress: fn(u64, usize) -> String =
        |done, all| format!("{done} of {all} runs"),
        |done, all| format!("已运行 {done} / {all} 次");

    no_worker: &'static str =
        "The program that measures did not start. Try again, or reload the page.",
        "用于测量的程序没有启动。请重试，或重新加载页面。";

    /// What is still to be filled in.
    first: &'static str = "First your name and a whole number.", "请先填写名字和一个整数。";

    observe: &'static str = "Observe", "观察";

    /// The middle of all runs, the least and the most, with their unit.
    spread: fn(&str, &str, &str) -> String =
        |middle, least, most| match least == most {
            true => format!("{middle} in every run"),
            false => format!("{middle} in the middle, {least} to {most}"),
        },
        |middle, least, most| match least == most {
            true => format!("每次都是 {middle}"),
            false => format!("中位数 {middle}，从 {least} 到 {most}"),
        };

    predicted: fn(&str) -> String =
        |value| format!("predicted: {value}"),
        |value| format!("预测：{value}");

    explain: &'static str = "Explain", "解释";

    explanation: &'static str = "Your explanation", "你的解释";

    save: &'static str = "Save the sheet", "保存实验单";

    copy: &'static str = "Copy the link", "复制链接";

    copied: &'static str = "The link is copied.", "链接已复制。";

    not_copied: &'static str =
        "The browser refused the clipboard: save the sheet instead.",
        "浏览器不允许使用剪贴板：请改为保存实验单。";

    anew: &'static str = "Start over", "重新开始";

    /// Opens the teacher's table.
    class: &'static str = "A class's sheets…", "全班的实验单…";

    class_title: &'static str = "A class's sheets", "全班的实验单";

    class_about: &'static str =
        "Each sheet is measured again here, under its student's name. Nothing is sent anywhere.",
        "每份实验单都会在这里用学生的名字重新测量。不会发送任何内容。";

    files: &'static str = "Open files…", "打开文件…";

    folder: &'static str = "Open a folder…", "打开文件夹…";

    links: &'static str = "Or paste links", "或粘贴链接";

    columns: [&'static str; 6] =
        ["Name", "Sheet", "Predicted", "Measured", "Measured again", "Explanation"],
        ["名字", "实验单", "预测", "测量", "重新测量", "解释"];

    /// The column of what became of a sheet.
    verdict: &'static str = "Verdict", "结论";

    same: &'static str = "the same", "一致";

    other: &'static str = "differs", "不一致";

    /// Shows whose guess a dot is.
    names: &'static str = "Show names", "显示名字";

    /// Under a picture: how many students, the middle of their guesses and of their measurements.
    guessed: fn(usize, &str, &str) -> String =
        |count, guess, measured| {
            format!("{count} guessed, {guess} in the middle; measured: {measured}. On the line, \
                     both are the same.")
        },
        |count, guess, measured| {
            format!("{count} 人预测，中位数 {guess}；测量结果 {measured}。落在线上表示两者相同。")
        };

    /// What came out instead.
    differs: fn(&str) -> String =
        |found| format!("differs: {found}"),
        |found| format!("不一致：{found}");

    unread: &'static str = "not read", "无法读取";

    waits: &'static str = "…", "…";

    /// Sheets, those measured again, and those that differ or cannot be read.
    count: fn(usize, usize, usize) -> String =
        |all, done, wrong| format!("{done} of {all} measured again, {wrong} wrong"),
        |all, done, wrong| format!("已重新测量 {done} / {all} 份，{wrong} 份有问题");

    save_table: &'static str = "Save as CSV", "保存为 CSV";

    /// A file that is too long, or a link that is not whole.
    no_sheet: &'static str = "this is no lab sheet", "这不是实验单";

    /// A line, and what is wrong with it.
    mistake: fn(usize, &Wrong) -> String =
        |line, wrong| format!("line {line}: {wrong}"),
        |line, wrong| format!("第 {line} 行：{}", wrong.chinese());
}

impl Sheets {
    /// What a sheet says.
    pub fn paper(&self, sheet: Sheet) -> &Paper {
        let place = Sheet::ALL.iter().position(|candidate| *candidate == sheet);
        place.map_or(&self.exercise, |place| &self.papers[place])
    }
}
