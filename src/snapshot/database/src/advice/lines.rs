//! What to type to make a database smaller, in order, and whether it is needed.

use units::sentences;

use super::Size;
use crate::{Advice, Report};

/// Less than this part of a file isn't worth a line.
const WORTH: u64 = 10;

/// Where kubeadm puts what etcd's clients need.
const CERTIFICATES: &str = "export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 \
                            ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt \
                            ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt \
                            ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key";

sentences! {
    /// What a line does.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
    #[serde(rename_all = "camelCase")]
    pub enum Step;

    /// Certificates, where members want them.
    Connect
        "this cluster wants certificates; kubeadm keeps them there",
        "这个集群需要证书，kubeadm 把证书放在这些位置";
    /// `compaction`
    #[default]
    Compact
        "forgets earlier values; their pages become free, the file stays as large as it is",
        "丢弃旧值，腾出空闲页；文件大小不变";
    /// `defrag`
    Defragment
        "gives free pages back to the disk; meanwhile the member answers nobody",
        "把空闲页归还给磁盘；执行期间该成员不响应请求";
    /// `defrag --cluster`
    DefragmentAll
        "gives free pages back to the disk, one member after the other, each of which answers \
         nobody meanwhile; with `--endpoints` you choose the order, the leader last",
        "逐个成员归还空闲页，被处理的成员期间不响应请求；用 `--endpoints` 可以自己安排顺序，leader 留到最后";
    /// `alarm disarm`
    Disarm
        "lets clients write again",
        "恢复写入";
}

sentences! {
    /// Whether there is something to do.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Remedy;

    /// It is full, and lines free so much.
    Frees(lines: u64, size: String)
        "{lines} {lines|lines|line|lines} to type {lines|make|makes|make} it {size}.",
        "执行 {lines} 条命令后为 {size}。";
    /// It isn't full, but could be smaller.
    Could(size: String)
        "Nothing has to be done; compacted and defragmented it would be {size}.",
        "无需处理；压缩并整理碎片后为 {size}。";
    /// Full of what is in use.
    InUse
        "No command frees anything: what fills it is in use. Delete what isn't needed, or start \
         each member with a larger `--quota-backend-bytes`; then `etcdctl alarm disarm`.",
        "没有命令能释放空间：占用空间的都是现有数据。请删除不需要的对象，或用更大的 \
         `--quota-backend-bytes` 启动每个成员，然后执行 `etcdctl alarm disarm`。";
    /// Too little was read yet.
    Unknown "What helps is told once more of it is read.", "读取更多内容后会给出建议。";
    /// What is left of a damaged file tells nothing about the cluster.
    Damaged "Not all of it can be read.", "部分内容无法读取。";
    Nothing "Nothing has to be done.", "无需处理。";
}

/// Sizes of a database now and behind each step.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sizes {
    pub now: Size,
    pub compacted: Size,
    pub defragmented: Size,
}

/// Whether it refuses writes.
pub fn is_full(report: &Report) -> bool {
    let mut alarms = report.alarms.iter();
    alarms.any(|alarm| alarm.alarm == "NOSPACE")
}

/// What is to be known of the members.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Members {
    pub count: u64,
    /// Clients reach them by TLS.
    pub is_secure: bool,
}

/// The lines that help; none if they would free next to nothing.
pub fn lines(report: &Report, members: Members, sizes: &Sizes) -> Vec<Advice> {
    let Sizes {
        now,
        compacted,
        defragmented,
    } = *sizes;
    let freed = now.bytes.saturating_sub(defragmented.bytes);
    if freed * WORTH < now.bytes || !report.damage.is_empty() {
        return Vec::new();
    }
    let line = |step, line: String, left: Size| Advice {
        step,
        line,
        leaves_bytes: left.bytes,
        leaves_in_use_bytes: left.in_use_bytes,
    };
    let mut lines = Vec::new();
    if members.is_secure {
        lines.push(line(Step::Connect, CERTIFICATES.to_owned(), now));
    }
    if report.revision > report.compacted && compacted.in_use_bytes < now.in_use_bytes {
        let compaction = format!("etcdctl compaction {}", report.revision);
        lines.push(line(Step::Compact, compaction, compacted));
    }
    let step = match members.count {
        0 | 1 => Step::Defragment,
        _ => Step::DefragmentAll,
    };
    // One that isn't defragmented raises the alarm again, and the cluster may have grown since.
    let defrag = "etcdctl defrag --cluster".to_owned();
    lines.push(line(step, defrag, defragmented));
    if is_full(report) {
        let disarm = "etcdctl alarm disarm".to_owned();
        lines.push(line(Step::Disarm, disarm, defragmented));
    }
    lines
}

/// What goes first on a kubeadm control plane, where a Kubernetes' members tell of no certificates.
pub fn connection(report: &Report) -> Option<&'static str> {
    let connects = |advice: &Advice| advice.step == Step::Connect;
    let is_kubernetes = report.groups.iter().any(|group| !group.resource.is_empty());
    let is_open = !report.advice.is_empty() && !report.advice.iter().any(connects);
    (is_kubernetes && is_open).then_some(CERTIFICATES)
}

/// Whether there is something to do, in a sentence.
pub fn remedy(report: &Report) -> Remedy {
    let size = |advice: &Advice| crate::figures::about(advice.leaves_bytes, report.exact);
    if !report.damage.is_empty() {
        return Remedy::Damaged;
    }
    match report.advice.last() {
        Some(last) if is_full(report) => Remedy::Frees(report.advice.len() as u64, size(last)),
        Some(last) => Remedy::Could(size(last)),
        None if !report.exact => Remedy::Unknown,
        None if is_full(report) => Remedy::InUse,
        None => Remedy::Nothing,
    }
}
