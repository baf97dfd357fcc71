//! The words of what must hold, and of what clients were told.

use super::properties;
use proof::linear::Misfit;
use units::Say as _;

texts! {
    /// Texts of the checks.
    pub struct Checks;

    title: &'static str = "Checks", "检查";

    /// The heading over the judge's verdict; how many properties there are.
    hold: fn(usize) -> String =
        |count| format!("{count} properties, checked after every event"),
        |count| format!("{count} 条性质，每个事件之后都检查");

    /// What one would see if a property broke, by its name.
    broken: fn(&str) -> &'static str =
        |name| properties::broken(name).map_or("", |row| row.0),
        |name| properties::broken(name).map_or("", |row| row.1);

    /// Opens the list of properties.
    all: &'static str =
        "What must hold, and what you would see if it broke",
        "必须成立的性质，以及违反时会看到什么";

    /// The heading over the clients' answers.
    told: &'static str = "What clients were told", "客户端收到的响应";

    /// One order explains all of them.
    explained: &'static str =
        "Linearizable: one order explains every answer, each operation between its question \
         and its answer.",
        "线性一致：有一个顺序能解释所有响应，每个操作都落在请求与响应之间。";

    /// None does, and why.
    never: fn(&Misfit) -> String =
        |why| match why {
            Misfit::OutOfTime => "Not linearizable: a marked answer shows the store as it was \
                before a write that had already been answered.".to_owned(),
            Misfit::BelowZero | Misfit::MadeFirst => {
                format!("Not linearizable: no order explains the marked answer, which {why}.")
            }
            why => format!("Not linearizable: no order explains the marked answers: {why}."),
        },
        |why| match why {
            Misfit::OutOfTime => "不满足线性一致：标出的一个响应仍是旧的数据，而之后的写入早已得到响应。".to_owned(),
            why => format!("不满足线性一致：没有任何顺序能解释标出的响应：{}。", why.chinese()),
        };

    /// It can't be told.
    unknown: &'static str =
        "Only the last requests are kept here, or something else wrote too, so no order is \
         claimed.",
        "这里只保留最近的请求，或者还有别的写入，因此无法给出顺序。";

    columns: [&'static str; 5] =
        ["Order", "Client", "Operation", "From question to answer", "Revision"],
        ["顺序", "客户端", "操作", "从请求到响应", "Revision"];

    /// An operation without an answer.
    open: &'static str = "no answer", "没有响应";

    /// An operation that was refused.
    refused: &'static str = "refused", "被拒绝";

    /// From when to when, in words.
    span: fn(&str, Option<&str>) -> String =
        |from, to| match to {
            Some(to) => format!("asked at {from}, answered at {to}"),
            None => format!("asked at {from}, not answered"),
        },
        |from, to| match to {
            Some(to) => format!("{from} 发出，{to} 收到响应"),
            None => format!("{from} 发出，尚无响应"),
        };

    /// No client asked anything: what will be here, and what to do.
    nothing: [&'static str; 2] =
        ["Every request with its answer, in the order that explains them all.", "Run this:"],
        ["每个请求和它的响应，按能解释它们的顺序排列。", "运行："];

    /// Opens the settings of a new cluster.
    settings: &'static str = "New cluster: PreVote and other settings…", "新集群：预投票等设置……";
}
