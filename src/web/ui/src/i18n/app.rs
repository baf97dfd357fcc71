//! The words of the page's frame.

texts! {
    /// Texts of the page's frame.
    pub struct App;

    title: &'static str = "etcdscope: an etcd cluster in this page", "etcdscope：网页里的 etcd 集群";

    /// Region: the cluster.
    cluster: &'static str = "Cluster", "集群";

    /// Region: the inspector.
    inspector: &'static str = "Inspector", "详情";

    /// Tabs of the inspector.
    instruments: &'static str = "Instruments", "视图";

    /// Tab: revisions.
    revisions: &'static str = "Revisions", "版本历史";

    /// Tab: leases.
    leases: &'static str = "Leases", "租约";

    /// The row that brings panels into sight.
    views: &'static str = "Views", "页面";

    /// View: the replicated log.
    log: &'static str = "Log", "日志";

    /// What a tap does: brings a panel into sight.
    show: fn(&str) -> String = |panel| format!("Show {panel}"), |panel| format!("显示{panel}");

    /// Lets it cover all others.
    enlarge: fn(&str) -> String =
        |panel| format!("Make {panel} large"),
        |panel| format!("放大{panel}");

    /// Brings the others back.
    all_back: fn(&str) -> String = |_| "Show all panels again".to_owned(), |_| "恢复所有面板".to_owned();

    /// Ends that the inspector stands in the middle.
    smaller: &'static str = "Smaller", "缩小";

    smaller_how: &'static str = "Back beneath the terminal, with the cluster in the middle",
        "放回终端下方，集群回到中间";

    /// The seams between panels, by [`crate::seams::Seam`].
    seams: [&'static str; 4] =
        [
            "Width of the course",
            "Width of terminal and inspector",
            "Size of the terminal",
            "Height of the timeline",
        ],
        ["教程宽度", "终端和详情宽度", "终端大小", "时间轴高度"];

    /// What a seam can do.
    seam_help: &'static str =
        "Arrow keys or dragging resize, Delete or a double-click resets, Enter folds",
        "按方向键或拖动调整大小，按 Delete 或双击复位，按 Enter 折叠";

    /// Gives all panels their first sizes.
    reset_panels: &'static str = "Reset panel sizes", "重置面板大小";

    /// View: the lessons.
    lesson: &'static str = "Course", "教程";

    /// View: the time axis.
    time: &'static str = "Time", "时间";

    /// What this is and is not.
    footer: &'static str =
        "etcd's behaviour, re-implemented and held to recordings. \
                 Not affiliated with etcd or the CNCF.",
        "按 etcd 的行为重新实现，并与真实录制逐字对照。与 etcd、CNCF 无隶属关系。";
}
