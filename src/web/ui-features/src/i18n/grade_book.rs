//! The text of the grade book. The columns of its details are in [`super::teaching`].

ui_base::texts! {
    pub struct GradeBook;

    about: &'static str =
        "Add the files, links or text that your students sent. Each one is checked once, in this browser, and its score is stored. Nothing is uploaded.",
        "添加学生发来的文件、链接或文本。每一份都在本浏览器里检查一次，成绩随即保存，不会上传。";
    keep_files: &'static str =
        "Keep the files: Safari may delete this page's data after seven days without a visit.",
        "请保留原文件：连续七天未访问，Safari 可能会删除此页的数据。";
    empty: &'static str = "Drop submissions here", "把提交的文件拖到这里";
    rules_heading: &'static str = "How scores work", "计分规则";
    rules: [&'static str; 4] = [
        "A right answer and a solved task earn one point each. Pressing Run earns nothing.",
        "If a student hands in several times, the highest score counts.",
        "A submission belongs to the name and student ID inside it, ignoring case and spaces. File names and copies change nothing.",
        "A lesson without questions or tasks earns one point when finished, a challenge when solved, and a lab sheet when measured and explained.",
    ], [
        "每答对一题、每完成一个任务得 1 分。只点“运行”不得分。",
        "同一名学生多次提交时，取最高分。",
        "提交归属于其中写的名字和学号（不区分大小写和空格）。文件名和副本不影响成绩。",
        "没有题目和任务的课程，学完得 1 分；挑战解决后得 1 分；实验单完成测量并写了解释得 1 分。",
    ];
    summary: &'static str =
        "One point for each right answer and solved task. A student's best submission counts. Select a score to see the work.",
        "每答对一题、每完成一个任务得 1 分，取每名学生的最高分。点分数可以查看作答。";
    grades: &'static str = "Grades", "成绩";
    save: &'static str = "Save grades as CSV", "保存成绩（CSV）";
    total: &'static str = "Total", "总分";
    score: &'static str = "Score", "得分";
    out_of: fn(usize) -> String = |points| format!("out of {points}"), |points| format!("满分 {points}");
    not_handed_in: &'static str = "Not handed in", "未交";
    submissions: fn(usize) -> String = |count| format!("{count} submissions"), |count| format!("提交 {count} 次");
    hints: fn(usize) -> String =
        |count| format!("{count} hint{}", if count == 1 { "" } else { "s" }),
        |count| format!("{count} 次提示");
    hints_column: &'static str = "Hints", "提示";
    handed_in: &'static str = "Handed in", "提交时间";
    /// Takes the other students' names.
    shared_with: fn(&str) -> String = |names| format!("same attempt as {names}"), |names| format!("与 {names} 是同一次作答");
    replaced: &'static str = "another submission counts", "另一份提交计入成绩";
    copies: &'static str = "Identical files", "内容相同的文件";
    copies_about: &'static str =
        "These files have the same contents. The work counts once, for the student named inside.",
        "这些文件的内容相同。成绩只计一次，归属于其中写的名字。";
    problems_about: &'static str =
        "Edited or unreadable files earn no points. The others keep their points until you remove them. Anyone can type a name into a file, so check who sent it.",
        "被修改过或无法读取的文件不得分。其余文件在你移除之前仍然计分。文件里的名字谁都能填，请核实是谁发来的。";
    not_reproduced: &'static str =
        "the measurements can't be reproduced: they were edited, or made under another name",
        "测量结果无法重现：被修改过，或者是用别的名字测的";
    needs_answer_key: &'static str =
        "not marked yet, because only your lesson has the right answers: add its .story file",
        "尚未批改：只有你的课程里才有正确答案，请添加它的 .story 文件";
    not_rechecked: &'static str = "not re-checked", "未重新检查";
    /// Takes the version of etcdscope.
    recorded_by: fn(&str) -> String =
        |release| format!("not re-checked: recorded by release {release}"),
        |release| format!("未重新检查：由 {release} 版记录");
    checked_by: fn(&str) -> String =
        |release| format!("Checked by release {release}"),
        |release| format!("由 {release} 版检查");
    unreadable: &'static str =
        "The stored grade book is damaged, or is from a newer version of etcdscope. It is left as it is, so what you add here will not survive a reload.",
        "已保存的成绩册已损坏，或来自更新版本的 etcdscope。它不会被改动，所以在这里添加的内容重新加载后会丢失。";
    statistics: &'static str = "Each student's counted submission is included once.", "每名学生只统计计入成绩的那一份。";
}
