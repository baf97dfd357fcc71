//! Strings for the legend's section about the store diagram.

ui_base::texts! {
    pub struct StoreLegend;

    legend: &'static str = "Revisions", "revision";
    is_current: &'static str = "current value", "当前值";
    is_earlier: &'static str = "earlier value", "较早的值";
    /// The legend label of a tombstone.
    is_tombstone: &'static str = "tombstone", "墓碑";

    compacted: &'static str = "compacted", "已压缩";

    leases: &'static str = "Leases: time left", "租约：剩余时间";
}
