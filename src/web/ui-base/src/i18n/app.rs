//! The text of the Workbench layout: panel names, panel controls and the footer.

texts! {
    pub struct App;

    title: &'static str =
        "etcdscope: an etcd cluster in your browser",
        "etcdscope：浏览器里的 etcd 集群";

    /// The cluster panel's name.
    cluster: &'static str = "Cluster", "集群";

    /// The inspector panel's name.
    inspector: &'static str = "Inspector", "详情";

    /// The accessible name of the inspector's tab list.
    inspector_tabs: &'static str = "Inspector tabs", "详情标签页";

    /// The title of the inspector's Revisions tab.
    revisions: &'static str = "Revisions", "版本历史";

    /// The title of the inspector's Leases tab.
    leases: &'static str = "Leases", "租约";

    /// The accessible name of the row of panel buttons at the bottom.
    views: &'static str = "Views", "页面";

    /// The button for the Raft log panel.
    log: &'static str = "Log", "日志";

    /// A panel button's tooltip while the panel is hidden.
    show: fn(&str) -> String = |panel| format!("Show {panel}"), |panel| format!("显示{panel}");
    hide: fn(&str) -> String = |panel| format!("Hide {panel}"), |panel| format!("隐藏{panel}");

    /// A panel button's tooltip while the panel is visible.
    enlarge: fn(&str) -> String =
        |panel| format!("Maximize {panel}"),
        |panel| format!("放大{panel}");

    /// A panel button's tooltip while the panel is maximized.
    show_all: fn(&str) -> String = |_| "Show all panels".to_owned(), |_| "恢复所有面板".to_owned();

    /// The accessible names of the panel dividers, indexed by
    /// [`crate::command::Splitter`].
    dividers: [&'static str; 7] =
        [
            "Lessons panel width",
            "Console and inspector width",
            "Console size",
            "Timeline height",
            "Console width",
            "Editor and console width",
            "Store height",
        ],
        [
            "课程面板宽度",
            "控制台和详情宽度",
            "控制台大小",
            "时间线高度",
            "控制台宽度",
            "编辑器和控制台宽度",
            "存储图高度",
        ];

    /// The tooltip of a divider whose panel can't be collapsed.
    edge_help: &'static str =
        "Drag or use the arrow keys to resize. Double-click or press Delete to reset.",
        "拖动或按方向键调整大小，双击或按 Delete 重置。";

    /// A divider's tooltip.
    divider_help: &'static str =
        "Drag or use the arrow keys to resize. Double-click or press Delete to reset. Press Enter \
         to collapse.",
        "拖动或按方向键调整大小，双击或按 Delete 重置，按 Enter 折叠。";

    /// The menu item that resets the panel sizes.
    reset_panels: &'static str = "Reset panel sizes", "重置面板大小";

    /// The button for the lessons panel.
    lesson: &'static str = "Lessons", "课程";

    /// The button for the timeline panel.
    time: &'static str = "Time", "时间";

    footer: &'static str =
        "A reimplementation, tested against real etcd. Not affiliated with etcd or the CNCF.",
        "独立实现，已对照真实 etcd 测试。与 etcd、CNCF 无隶属关系。";

    /// Reports a command that was skipped because of a placeholder. Takes the command.
    unfilled: fn(&str) -> String =
        |line| format!("Not run, because a placeholder needs a value: {line}"),
        |line| format!("占位符尚未填写，因此未运行：{line}");

    /// The link from the Workbench's terminal to the lessons on operating a cluster.
    broken_cluster: &'static str = "My cluster is broken", "我的集群出故障了";
}
