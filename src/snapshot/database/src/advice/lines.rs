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
    /// Credentials, where authentication is enabled.
    LogIn
        "authentication is enabled, so these commands need the root user: replace PASSWORD",
        "集群启用了认证，这些命令需要 root 用户：请替换 PASSWORD";
    /// `compaction`
    #[default]
    Compact
        "discards old values and deleted objects for good, so first copy what you want to recover, \
         or keep this snapshot; `--physical` waits until their pages are free",
        "永久丢弃旧值和已删除的对象，请先复制需要找回的内容，或者保留这份快照；`--physical` 会等到空间真正腾出";
    /// `defrag`
    Defragment
        "shrinks the file; the member serves no requests meanwhile, and the long timeout lets \
         etcdctl wait for it",
        "缩小文件；执行期间该成员不响应请求，较长的超时让 etcdctl 等它完成";
    /// `defrag` at each member.
    DefragmentAll
        "shrinks the file of one member at a time, the leader last, after `compaction 0` has waited \
         for that member's compaction; a member serves no requests meanwhile, so all must be up, \
         and the long timeout lets each finish before the next begins",
        "逐个成员缩小文件，Leader 放在最后，`compaction 0` 用来等待该成员完成压缩；执行期间该成员不响应请求，\
         所以所有成员都要在线，较长的超时保证前一个完成后才开始下一个";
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
        "Compaction frees nothing, because live data fills the file. Either delete what you don't \
         need, then compact, defragment and disarm the alarm: deleting alone does not shrink the \
         file, and the report of a new snapshot lists the commands. Or restart each member with a \
         larger `--quota-backend-bytes`, then run `etcdctl alarm disarm`.",
        "占满文件的是现有数据，压缩无法释放空间。可以删除不需要的数据，再压缩、整理碎片并解除告警：\
         只删除不会让文件变小，新快照的报告会列出这些命令。也可以用更大的 `--quota-backend-bytes` \
         重启每个成员，再执行 `etcdctl alarm disarm`。";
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
    /// Authentication is enabled.
    pub has_auth: bool,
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
    if members.has_auth {
        lines.push(line(Step::LogIn, runbook::command("log-in", &[]), now));
    }
    if report.revision > report.compacted && compacted.in_use_bytes < now.in_use_bytes {
        let revision = report.revision.to_string();
        let compaction = runbook::command("reclaim-space/compact", &[("REVISION", &revision)]);
        lines.push(line(Step::Compact, compaction, compacted));
    }
    let step = match members.count {
        0 | 1 => Step::Defragment,
        _ => Step::DefragmentAll,
    };
    // One that isn't defragmented raises the alarm again, and the cluster may have grown since.
    let defrag = runbook::command("reclaim-space/defragment", &[]);
    lines.push(line(step, defrag, defragmented));
    if is_full(report) {
        let disarm = runbook::command("reclaim-space/disarm", &[]);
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
