//! Strings for the invariant list and the client history in the Rules tab.

use super::invariants;
use proof::linearizability::Inconsistency;
use units::Say as _;

ui_base::texts! {
    /// Strings for the Rules tab.
    pub struct Checks;

    /// The heading above the check result. Takes the number of invariants.
    invariants_heading: fn(usize) -> String =
        |count| format!("{count} invariants, checked after every event"),
        |count| format!("{count} 条不变量，每个事件之后都检查");

    /// Returns the text that describes what a violation of the named invariant looks like.
    symptom: fn(&str) -> &'static str =
        |name| invariants::violation_symptom(name).map_or("", |row| row.0),
        |name| invariants::violation_symptom(name).map_or("", |row| row.1);

    /// The label that expands the list of invariants.
    all: &'static str =
        "All invariants, and what a violation looks like",
        "全部不变量，以及违反时的表现";

    /// The heading above the table of client requests and responses.
    client_history: &'static str = "Client history", "客户端请求历史";

    /// Shown when the history is linearizable.
    linearizable: &'static str =
        "Linearizable: the responses are consistent with running the operations one at a time, \
         each at some point between its request and its response.",
        "线性一致：所有响应都符合同一个操作顺序，且每个操作都在请求与响应之间生效。";

    /// Shown when the history is not linearizable. Takes the reason.
    not_linearizable: fn(&Inconsistency) -> String =
        |why| match why {
            Inconsistency::OutOfTime => "Not linearizable: a highlighted response is stale. It misses a \
                write that had already completed.".to_owned(),
            why => format!("Not linearizable: no order of operations explains the highlighted \
                responses. Reason: {why}."),
        },
        |why| match why {
            Inconsistency::OutOfTime => "不满足线性一致：标出的响应中有一个已过时，\
                没有反映此前已完成的写入。".to_owned(),
            why => format!("不满足线性一致：没有任何操作顺序能解释标出的响应。\
                原因：{}。", why.chinese()),
        };

    /// Shown when linearizability can't be determined.
    unknown: &'static str =
        "Can't check linearizability because the client history is incomplete. Older requests were \
         discarded, or something else changed the data, such as a snapshot restore.",
        "客户端请求历史不完整，无法检查线性一致性：较早的请求已被丢弃，\
         或者数据被其他操作修改过（如从快照恢复）。";

    columns: [&'static str; 5] =
        ["Order", "Client", "Operation", "Request to response", "Revision"],
        ["顺序", "客户端", "操作", "从请求到响应", "Revision"];

    /// Marks an operation that has no response, or whose outcome is unknown.
    no_response: &'static str = "no response", "没有响应";

    /// Marks an operation that was rejected.
    rejected: &'static str = "rejected", "被拒绝";

    /// Describes an operation's time span. Takes the request time and the response time, if any.
    span: fn(&str, Option<&str>) -> String =
        |from, to| match to {
            Some(to) => format!("sent at {from}, response at {to}"),
            None => format!("sent at {from}, no response"),
        },
        |from, to| match to {
            Some(to) => format!("{from} 发出，{to} 收到响应"),
            None => format!("{from} 发出，尚无响应"),
        };

    /// The empty state: what the table will show, and the prompt before a sample command.
    empty_state: [&'static str; 2] =
        ["Client requests and responses appear here in the order they took effect.", "Run this:"],
        ["这里会按生效顺序列出客户端的请求和响应。", "运行："];

}
