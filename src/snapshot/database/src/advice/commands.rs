//! The commands that shrink a database, in order, and whether they are needed.

use units::sentences;

use super::DatabaseSize;
use crate::{Advice, Report};

/// Cleanup is recommended only if it frees at least the file size divided by this number.
const MIN_SAVINGS_DIVISOR: u64 = 10;

/// The shell command that points etcdctl at kubeadm's default endpoint and certificates.
const KUBEADM_CONNECTION_COMMAND: &str = "export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 \
                            ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt \
                            ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt \
                            ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key";

sentences! {
    /// The explanation shown next to a recommended cleanup command. There is one variant per
    /// command.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
    #[serde(rename_all = "camelCase")]
    pub enum Step;

    /// Explains the command that sets the certificate paths. Used if the members use TLS.
    Connect
        "this cluster uses TLS; these are kubeadm's default certificate paths",
        "这个集群启用了 TLS；这些是 kubeadm 默认的证书路径";
    /// Explains the command that sets the credentials. Used if authentication is enabled.
    LogIn
        "authentication is enabled, so these commands need the root user: replace PASSWORD",
        "集群启用了认证，这些命令需要 root 用户：请替换 PASSWORD";
    /// Explains the `etcdctl compaction` command.
    #[default]
    Compact
        "permanently discards old values and deleted objects, up to the cluster's current \
         revision. Keep this snapshot in case you need them later. `--physical` waits for the \
         compaction to finish. If etcd says that the revision has been compacted, continue",
        "永久丢弃集群当前 revision 之前的旧值和已删除的对象，如果以后可能用到，请保留这份快照；`--physical` \
         会等待压缩完成。如果 etcd 提示该 revision 已被压缩，继续下一步即可";
    /// Explains the `etcdctl defrag` command for a single-member cluster.
    Defragment
        "shrinks the file. The member can't serve requests during defragmentation. The long \
         timeout keeps etcdctl from giving up early",
        "缩小文件；执行期间该成员无法处理请求，较长的超时可避免 etcdctl 提前退出";
    /// Explains the command that runs `etcdctl defrag` on each member in turn.
    DefragmentAll
        "defragments one member at a time, with the leader last. All members must be up, because \
         a member can't serve requests while it is being defragmented. The long timeout lets \
         each member finish before the next one starts",
        "逐个成员做碎片整理，Leader 放在最后。整理期间该成员无法处理请求，因此所有成员都必须在线。\
         较长的超时保证前一个完成后才开始下一个";
    /// Explains the `etcdctl alarm disarm` command.
    Disarm
        "clears the NOSPACE alarm so that clients can write again",
        "解除 NOSPACE 告警，恢复写入";
}

sentences! {
    /// The recommendation in the report's summary.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Remedy;

    /// The database is full. The fields are the number of cleanup commands and the file size after
    /// running them.
    Frees(lines: u64, size: String)
        "Run {lines} cleanup {lines|commands|command|commands} to shrink the file to {size}.",
        "执行 {lines} 条清理命令，可将文件缩小到 {size}。";
    /// The database isn't full, but could be smaller.
    Could(size: String)
        "No action is needed, but compaction and defragmentation would shrink the file to {size}.",
        "无需处理；压缩和碎片整理可将文件缩小到 {size}。";
    /// The NOSPACE alarm is raised, but cleanup would free little.
    InUse
        "Compaction would free little. The file does not record the quota, so compare its size with \
         `--quota-backend-bytes`, which is 2 GiB by default. If every member has room, run \
         `etcdctl alarm disarm`. Otherwise, delete the keys you don't need, then compact, defragment and disarm the alarm. Deleting alone does not shrink the \
         file. After you delete the keys, save and open a new snapshot to see the exact commands. \
         Alternatively, restart each member with a larger `--quota-backend-bytes`, then run \
         `etcdctl alarm disarm`. That clears every alarm, so first check that `etcdctl alarm list` shows only NOSPACE.",
        "压缩释放不了多少空间。文件里没有记录配额，请把它的大小与 `--quota-backend-bytes`（默认 2 GiB）\
         比较。如果每个成员都还有余量，执行 `etcdctl alarm disarm` 即可。否则，请删除不需要的 key，再压缩、整理碎片并解除告警。\
         只删除不会让文件变小；删除后重新保存并打开快照，即可看到具体命令。也可以用更大的 \
         `--quota-backend-bytes` 重启每个成员，再执行 `etcdctl alarm disarm`。它会清除所有告警，所以请先确认 `etcdctl alarm list` 只列出 NOSPACE。";
    /// Too little of the file has been read so far.
    Unknown
        "Recommendations will appear when more of the file has been read.",
        "读取更多内容后会给出建议。";
    /// The file is damaged, or the CORRUPT alarm is raised, so no recommendation can be made.
    Damaged "Part of the file can't be read.", "文件的部分内容无法读取。";
    Nothing "No action is needed.", "无需处理。";
}

/// The current size of a database, and its predicted size after compaction and after
/// defragmentation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SizeForecast {
    pub now: DatabaseSize,
    pub compacted: DatabaseSize,
    pub defragmented: DatabaseSize,
}

/// Returns whether a NOSPACE alarm is active, in which case etcd rejects writes.
pub fn has_nospace_alarm(report: &Report) -> bool {
    let mut alarms = report.alarms.iter();
    alarms.any(|alarm| alarm.alarm == "NOSPACE")
}

/// Returns whether a CORRUPT alarm is active. etcd then rejects a compaction, and disarming NOSPACE would
/// clear this alarm too.
pub(crate) fn has_corrupt_alarm(report: &Report) -> bool {
    report.alarms.iter().any(|alarm| alarm.alarm == "CORRUPT")
}

/// Returns whether the file is at least four fifths of etcd's default quota, which is 2 GiB.
pub(crate) const fn is_near_default_quota(report: &Report) -> bool {
    report.file_bytes >= (2 << 30) / 5 * 4
}

/// The facts about a cluster that determine which commands are recommended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClusterInfo {
    pub count: u64,
    /// Whether any member serves clients over TLS.
    pub is_secure: bool,
    /// Whether authentication is enabled.
    pub has_auth: bool,
}

/// Returns the commands that shrink the database, in the order to run them. The list is empty if
/// the file is damaged or was not read in full, if the CORRUPT alarm is raised, or if cleanup would free less than a tenth of the file.
pub fn cleanup_commands(
    report: &Report,
    members: ClusterInfo,
    sizes: &SizeForecast,
) -> Vec<Advice> {
    let SizeForecast {
        now,
        compacted,
        defragmented,
    } = *sizes;
    let freed = now.bytes.saturating_sub(defragmented.bytes);
    if freed * MIN_SAVINGS_DIVISOR < now.bytes
        || !report.is_intact()
        || has_corrupt_alarm(report)
        || report.has_unread_records()
    {
        return Vec::new();
    }
    let line = |step, line: String, size_after: DatabaseSize| Advice {
        step,
        line,
        leaves_bytes: size_after.bytes,
        leaves_in_use_bytes: size_after.in_use_bytes,
    };
    let mut lines = Vec::new();
    if members.is_secure {
        lines.push(line(
            Step::Connect,
            KUBEADM_CONNECTION_COMMAND.to_owned(),
            now,
        ));
    }
    if members.has_auth {
        lines.push(line(Step::LogIn, runbook::command("log-in", &[]), now));
    }
    if report.revision > report.compacted && compacted.in_use_bytes < now.in_use_bytes {
        // Not the file's revision, which a live cluster may have compacted since.
        let compaction = runbook::command("reclaim-space/compact", &[]);
        lines.push(line(Step::Compact, compaction, compacted));
    }
    let step = match members.count {
        0 | 1 => Step::Defragment,
        _ => Step::DefragmentAll,
    };
    // The command covers all members, because one that isn't defragmented raises the alarm again,
    // and members may have been added since the snapshot.
    let defrag = runbook::command("reclaim-space/defragment", &[]);
    lines.push(line(step, defrag, defragmented));
    if has_nospace_alarm(report) {
        let disarm = runbook::command("reclaim-space/disarm", &[]);
        lines.push(line(Step::Disarm, disarm, defragmented));
    }
    lines
}

/// Returns the shell command that points etcdctl at etcd on a kubeadm control plane. Returns `None`
/// unless the database belongs to Kubernetes and the report recommends commands that don't already
/// include this one.
pub fn kubeadm_connection_hint(report: &Report) -> Option<&'static str> {
    let connects = |advice: &Advice| advice.step == Step::Connect;
    let is_kubernetes = report.groups.iter().any(|group| !group.resource.is_empty());
    let lacks_connect_step = !report.advice.is_empty() && !report.advice.iter().any(connects);
    (is_kubernetes && lacks_connect_step).then_some(KUBEADM_CONNECTION_COMMAND)
}

/// Returns the recommendation for the report's summary. [`crate::text::headline`] replaces it for a file
/// that is near the default quota.
pub fn summarize_remedy(report: &Report) -> Remedy {
    let size =
        |advice: &Advice| crate::figures::format_estimated_size(advice.leaves_bytes, report.exact);
    if !report.is_intact() || has_corrupt_alarm(report) {
        return Remedy::Damaged;
    }
    match report.advice.last() {
        Some(last) if has_nospace_alarm(report) => {
            Remedy::Frees(report.advice.len() as u64, size(last))
        }
        Some(last) => Remedy::Could(size(last)),
        None if !report.exact || report.has_unread_records() => Remedy::Unknown,
        None if has_nospace_alarm(report) => Remedy::InUse,
        None => Remedy::Nothing,
    }
}
