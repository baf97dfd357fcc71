//! The text of the playground's layout: panel names, panel controls and the footer.

texts! {
    pub struct App;

    title: &'static str =
        "etcdscope: an etcd cluster in your browser",
        "etcdscope：浏览器里的 etcd 集群";

    /// The cluster panel's name.
    cluster: &'static str = "Cluster", "集群";

    /// The name of the tabs above the picture.
    pictures: &'static str = "Pictures", "图";
    /// The menu item that shows those tabs for a lesson's cluster.
    look_inside: &'static str = "Look inside", "查看内部";

    /// The switch that shows every message and timer.
    messages: &'static str = "Messages", "消息";
    messages_help: &'static str =
        "Show every Raft message, timer and log entry, and act on links and messages",
        "显示每条 Raft 消息、计时器和日志条目，并可操作链路和消息";

    show_all: &'static str = "Show all panels", "恢复所有面板";
    back_to_lesson: &'static str = "Back to the lesson", "返回课程";
    /// The labels of a sheet's handle, in order: while it is down, while it is up.
    sheet_handle: [&'static str; 2] = ["Enlarge", "Shrink"], ["展开", "收起"];

    /// The accessible names of the panel dividers, indexed by [`crate::command::Splitter`].
    dividers: [&'static str; 3] =
        ["Console width", "Editor and console width", "Picture height"],
        ["控制台宽度", "编辑器和控制台宽度", "上方图的高度"];

    /// A divider's tooltip.
    edge_help: &'static str =
        "Drag or use the arrow keys to resize. Double-click or press Delete to reset.",
        "拖动或按方向键调整大小，双击或按 Delete 重置。";

    lesson: &'static str = "Lessons", "课程";

    timeline: &'static str = "Timeline", "时间线";

    footer: &'static str =
        "A reimplementation, tested against real etcd. Not affiliated with etcd or the CNCF.",
        "独立实现，已对照真实 etcd 测试。与 etcd、CNCF 无隶属关系。";

    /// Reports a command that was skipped because of a placeholder. Takes the command.
    unfilled: fn(&str) -> String =
        |line| format!("Not run, because a placeholder needs a value: {line}"),
        |line| format!("占位符尚未填写，因此未运行：{line}");

    /// The link from an empty console to the lessons on operating a cluster.
    broken_cluster: &'static str = "My cluster is broken", "我的集群出故障了";
}
