//! The text of the lab sheets, and of the teacher's table of submissions.

use session::sheet::{Sheet, SubmissionErrorKind};
use units::Say as _;

/// The text of one lab sheet, which is a student assignment to predict and measure the result of an
/// experiment. `labels` is in the order of [`Sheet::measures`].
#[derive(Clone, Copy, Debug)]
pub struct LabSheetText {
    /// The claim that the experiment tests.
    pub claim: &'static str,
    /// Describes one run of the experiment.
    pub procedure: &'static str,
    pub labels: &'static [&'static str],
    /// The question that the student answers after measuring.
    pub question: &'static str,
}

ui_base::texts! {
    pub struct Sheets;

    /// The heading of the lab sheets section in the lesson catalog.
    heading: &'static str = "Lab sheets", "实验单";

    about: &'static str =
        "Predict a result, measure it, explain the difference, and submit your work.",
        "先预测结果，再测量，解释两者的差异，最后提交。";

    experiments: [LabSheetText; 4] = [
        LabSheetText {
            claim: "Test this claim: when the leader is killed, another member takes over \
                    immediately. The heartbeat interval is 100 ms, and the election timeout is \
                    1000 ms.",
            procedure: "Each run kills the leader of a three-member cluster at a random time and \
                   waits until a new leader is elected.",
            labels: &["How long is the cluster without a leader?"],
            question: "Why does the election take this long, and why does the time vary between runs?",
        },
        LabSheetText {
            claim: "Test this claim: once a write returns `OK`, every member has the new value.",
            procedure: "Messages from the leader to one follower are delayed by 50 ms. A client \
                   writes a number. Up to 100 ms later, another client reads it from that \
                   follower with a serializable read (`--consistency=s`). Each run repeats this \
                   20 times.",
            labels: &["How many of the 20 reads return a stale value?"],
            question: "What determines whether a read is stale? What would change without \
                  `--consistency=s`?",
        },
        LabSheetText {
            claim: "Test this claim: during a network partition, the side with the leader keeps \
                    working and the other side has to wait.",
            procedure: "Each run isolates the leader from the other two members. For 10 s, a client \
                   on each side writes a new key every second, with a timeout of 0.9 s. Then the \
                   partition heals, and TCP delivers the messages that were waiting on the cut links.",
            labels: &[
                "How many of the 10 writes sent to the isolated leader are never committed?",
                "How many of the 10 writes sent to the other side are never committed?",
                "Writes that returned OK but were lost",
            ],
            question: "The first write on each side times out. Why is one of them committed anyway, and \
                  the other not? If a client doesn't receive `OK`, what does it know about its write?",
        },
        LabSheetText {
            claim: "Test this claim: a write that returned `OK` is never lost.",
            procedure: "Three of five members are in one building, and two are in another. A client \
                   writes keys one after another. A fire cuts the link between the buildings. \
                   Up to half a second later, the fire destroys the three members in the first \
                   building. The surviving member with the newest data is then restarted as a \
                   single-member cluster with `--force-new-cluster`.",
            labels: &["How many writes that returned OK are lost?"],
            question: "Which members had the lost writes when the building burned down? How would you \
                  distribute five members across sites?",
        },
    ], [
        LabSheetText {
            claim: "验证这个说法：Leader 被杀掉后，另一个成员会立即接替。心跳间隔为 100 ms，\
                    选举超时为 1000 ms。",
            procedure: "每次运行都会在随机时刻杀掉三成员集群的 Leader，然后等待选出新的 Leader。",
            labels: &["集群有多长时间没有 Leader？"],
            question: "选举为什么需要这么久？为什么每次耗时不同？",
        },
        LabSheetText {
            claim: "验证这个说法：写入返回 `OK` 后，每个成员上都有这条数据。",
            procedure: "Leader 发往某个 Follower 的消息会延迟 50 ms。一个客户端写入一个数，最多 100 \
                   ms 之后，另一个客户端从该 Follower 进行串行化读取（`--consistency=s`）。\
                   每次运行重复 20 遍。",
            labels: &["20 次读取中，有几次读到过时的值？"],
            question: "什么决定了读到的值是否过时？去掉 `--consistency=s` 会怎样？",
        },
        LabSheetText {
            claim: "验证这个说法：网络分区时，有 Leader 的一侧照常工作，另一侧只能等待。",
            procedure: "每次运行都会把 Leader 与另外两个成员隔离。随后 10 秒内，\
                   两侧各有一个客户端每秒写入一个新 key，超时时间为 0.9 秒。然后网络恢复，\
                   TCP 会把滞留在链路上的消息送达。",
            labels: &[
                "发给被隔离 Leader 的 10 次写入，有几次始终未提交？",
                "发给另一侧的 10 次写入，有几次始终未提交？",
                "返回了 OK 却丢失的写入",
            ],
            question: "两侧的第一次写入都超时了，为什么一个最终仍被提交，另一个却没有？\
                  客户端没有收到 `OK` 时，能确定写入的结果吗？",
        },
        LabSheetText {
            claim: "验证这个说法：返回 `OK` 的写入永远不会丢失。",
            procedure: "五个成员中，三个在一栋楼里，两个在另一栋。客户端逐个写入 key。\
                   随后第一栋楼失火：网络先中断，最多半秒后机器也被烧毁。\
                   幸存成员中数据较新的一个用 `--force-new-cluster` 重启为单成员集群。",
            labels: &["返回 OK 的写入，丢失了几次？"],
            question: "大楼烧毁时，哪些成员上有这些丢失的写入？你会如何把五个成员分布到不同机房？",
        },
    ];

    /// The text of a lab sheet that contains a challenge.
    exercise: LabSheetText = LabSheetText {
        claim: "Find out what is wrong with a broken cluster and fix it, without hints. Your \
                submission includes the result, the time taken and any damage that you caused.",
        procedure: "",
        labels: &[
            "unmet goals", "seconds taken", "keys lost", "healthy members removed",
            "seconds of write downtime",
        ],
        question: "What was wrong, and how did you find out? What would you do differently next time?",
    }, LabSheetText {
        claim: "在没有提示的情况下，找出集群的故障并修复。提交的内容包括结果、用时，\
                以及操作造成的损失。",
        procedure: "",
        labels: &["未达成的目标", "用时（秒）", "丢失的 key", "被误移除的成员", "无法写入的秒数"],
        question: "问题出在哪里？你是如何发现的？下次会怎样改进？",
    };

    /// Shown above the lab sheets that contain a challenge.
    exercises: &'static str =
        "Lab sheets with a challenge (each student gets a different variant):",
        "包含挑战的实验单（每位学生的题目各不相同）：";

    /// The button that starts the lab sheet's challenge.
    begin: &'static str = "Begin", "开始";

    too_long: &'static str =
        "This attempt is too long to fit in a lab sheet. Start over.",
        "这次尝试太长，实验单无法容纳。请重新开始。";

    predict: &'static str = "Predict", "预测";

    prediction_note: &'static str =
        "Enter your prediction first. You can't change it after you click Measure.",
        "请先填写预测值，测量后将无法修改。";

    student: &'static str = "Your name", "你的名字";

    run: &'static str = "Measure", "测量";

    /// Explains how the experiment is repeated. Takes the number of runs.
    runs: fn(usize) -> String =
        |runs| format!("The experiment runs {runs} times, with random seeds derived from your \
                        name."),
        |runs| format!("实验会运行 {runs} 次，随机种子根据你的名字生成。");

    stop: &'static str = "Stop", "停止";

    progress: fn(u64, usize) -> String =
        |done, all| format!("{done} of {all} runs"),
        |done, all| format!("已运行 {done} / {all} 次");

    no_worker: &'static str =
        "Couldn't start the measurement. Try again, or reload the page.",
        "无法开始测量。请重试，或重新加载页面。";

    observe: &'static str = "Observe", "观察";

    /// Summarizes the measurements. Takes the median, minimum and maximum of all runs, each with
    /// its unit.
    result_summary: fn(&str, &str, &str) -> String =
        |middle, least, most| match least == most {
            true => format!("{middle} in every run"),
            false => format!("median {middle}, range {least} to {most}"),
        },
        |middle, least, most| match least == most {
            true => format!("每次都是 {middle}"),
            false => format!("中位数 {middle}，范围 {least} 至 {most}"),
        };

    predicted: fn(&str) -> String =
        |value| format!("predicted: {value}"),
        |value| format!("预测：{value}");

    explain: &'static str = "Explain", "解释";

    explanation: &'static str = "Your explanation", "你的解释";

    save: &'static str = "Save lab sheet", "保存实验单";

    copy: &'static str = "Copy link", "复制链接";

    copied: &'static str = "Link copied.", "链接已复制。";

    start_over: &'static str = "Start over…", "重新开始…";
    start_over_about: &'static str =
        "This deletes your prediction, measurement and explanation. Save the lab sheet first to keep them.",
        "这会删除你的预测、测量结果和解释。如果想保留，请先保存实验单。";
    confirm_start_over: &'static str = "Yes, delete them", "确认删除";
    keep_sheet: &'static str = "Keep my lab sheet", "保留我的实验单";

    files: &'static str = "Open files…", "打开文件…";

    open_directory: &'static str = "Open a directory…", "打开目录…";

    links: &'static str = "Or paste links or text", "或粘贴链接、文本";

    columns: [&'static str; 6] =
        ["Name", "Lab sheet", "Predicted", "Measured", "Rerun", "Explanation"],
        ["名字", "实验单", "预测", "测量", "重新运行", "解释"];

    /// The CSV column that says whether the rerun matches.
    result_column: &'static str = "Result", "结果";

    same: &'static str = "matches", "一致";

    other: &'static str = "differs", "不一致";

    /// The option that labels each point of the chart with the student's name.
    names: &'static str = "Show names", "显示名字";

    /// The chart's caption. Takes the number of students, the median prediction and the median
    /// measurement.
    chart_caption: fn(usize, &str, &str) -> String =
        |count, guess, measured| {
            format!("Predictions: {count}. Median predicted: {guess}. Median measured: \
                     {measured}. Points on the diagonal are exact predictions.")
        },
        |count, guess, measured| {
            format!("共 {count} 人预测，预测值中位数 {guess}，测量值中位数 {measured}。\
                     对角线上的点表示预测准确。")
        };

    pending: &'static str = "…", "…";

    /// The progress of checking submissions. Takes the total, the number checked, and the number
    /// that differ or can't be read.
    count: fn(usize, usize, usize) -> String =
        |all, done, wrong| format!("{done} of {all} checked, {wrong} with problems"),
        |all, done, wrong| format!("已检查 {done} / {all} 份，{wrong} 份有问题");

    save_table: &'static str = "Save every file's details", "保存每份文件的明细";

    /// Formats an error in a lab sheet. Takes the line number and the error.
    line_error: fn(usize, &SubmissionErrorKind) -> String =
        |line, wrong| format!("line {line}: {wrong}"),
        |line, wrong| format!("第 {line} 行：{}", wrong.chinese());
}

impl Sheets {
    /// Returns the text of the given lab sheet. All sheets that contain a challenge share one text.
    pub fn text_for(&self, sheet: Sheet) -> &LabSheetText {
        let index = Sheet::ALL.iter().position(|candidate| *candidate == sheet);
        index.map_or(&self.exercise, |index| &self.experiments[index])
    }
}
