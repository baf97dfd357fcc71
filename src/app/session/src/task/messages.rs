//! The text of a challenge: its statement, its unmet goals, and the damage that the user caused.

use crate::view::MemberCondition;
use units::sentences;

sentences! {
    /// The problem statement of a challenge.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum TaskStatement;

    Backup(new: &'static str, old: &'static str, object: &'static str)
        "The {object} was deleted. Save a snapshot of this node's etcd to `{new}`. Then restore \
         the earlier snapshot `{old}`. When you finish, all of the node's Pods must be running.",
        "{object} 被删除了。请先把这个节点上 etcd 的快照保存到 `{new}`，再恢复较早的快照 \
         `{old}`。完成后，节点上的所有 Pod 都必须正常运行。";
    /// A member is permanently lost. `down` is set if a second member is stopped with its data
    /// intact.
    Replace(name: String, members: usize, down: bool)
        "The machine that ran `{name}` is permanently lost, along with its disk. {down||Another \
         member is also down. }Bring the cluster back to {members} voting members, all running, \
         without losing any keys.",
        "`{name}` 所在的机器连同磁盘已永久损坏。{down||另有一个成员已停止。}请把集群恢复到 \
         {members} 个投票成员，全部正常运行，且不丢失任何 key。";
    Full(down: bool)
        "The cluster is rejecting writes{down||, and one member is down}. Make it writable again \
         without losing any keys. All 3 members must be running, each with at least half of its \
         storage quota free.",
        "集群正在拒绝写入{down||，并且有一个成员已停止}。请在不丢失任何 key 的前提下恢复写入。3 \
         个成员都必须正常运行，且各自至少空出一半的存储配额。";
    Alone(down: usize, members: usize, goal: usize)
        "{down} of {members} machines have failed, and the cluster can't accept writes. Recover \
         as many keys as possible, and bring the cluster back to at least {goal} voting members, \
         all running.",
        "{members} 台机器中有 {down} 台发生故障，集群无法写入。请尽可能保住所有 key，\
         并把集群恢复到至少 {goal} 个投票成员，全部正常运行。";
    Damaged(members: usize)
        "After a power failure, not all members came back up. Bring the cluster back to \
         {members} voting members, all running, without losing any keys.",
        "断电后，有成员未能恢复运行。请把集群恢复到 {members} 个投票成员，全部正常运行，\
         且不丢失任何 key。";
    Slow(ms: u64, members: usize, several: bool)
        "Write latency is {ms} ms higher than normal because {several|one disk is|two disks are} \
         slow. No replacement disks are available until tomorrow. Make writes fast again. \
         When you finish, all {members} members must be running.",
        "有{several|一|两}块磁盘变慢，导致写入延迟增加了 {ms} 毫秒。磁盘明天才能更换。\
         请让写入延迟恢复正常。完成后，{members} 个成员都必须正常运行。";
}

sentences! {
    /// A goal of a challenge that is not met yet.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum UnmetGoal;

    /// The playhead is before the start, or the user has changed the setup.
    NoStart
        "this history doesn't contain the start of the challenge, so open the challenge again",
        "这段历史里没有挑战的起点，请重新打开挑战";
    LostKeys
        "keys were deleted, overwritten or left behind, so try again without losing any",
        "有 key 被删除、覆盖或遗漏，请再试一次，不要丢失任何 key";
    RuleDisabled
        "a Raft rule was disabled with `sim rule`, which is impossible in real etcd, so try again",
        "用 `sim rule` 禁用过 Raft 规则，真实的 etcd 做不到这一点，请再试一次";
    NoLeader "there is no leader, so the cluster can't accept writes", "没有 Leader，集群无法写入";
    Ails(name: String, what: MemberCondition) "`{name}` is {what}", "`{name}` {what}";
    /// The cluster has the wrong number of voting members. Holds the actual and the required
    /// number.
    Members(are: usize, wanted: usize)
        "the number of voting members is {are}, but should be {wanted}",
        "集群有 {are} 个投票成员，应有 {wanted} 个";
    /// The backup file is missing or is not a valid snapshot.
    NoBackup(file: String) "there is no backup in `{file}`", "`{file}` 里没有备份";
    /// The snapshot was saved after the restore.
    LateBackup(file: String)
        "`{file}` was saved after the restore, but must be saved before it",
        "`{file}` 是在恢复之后保存的，应在恢复之前保存";
    OldBackup(file: String)
        "`{file}` holds the data of the earlier snapshot, but must hold what etcd had before the restore",
        "`{file}` 里是较早那份快照的数据，应保存恢复之前 etcd 中的数据";
    BadChecksum(file: String)
        "`{file}` has no valid checksum, so `snapshot restore` would reject it",
        "`{file}` 没有有效的校验和，`snapshot restore` 会拒绝它";
    IncompleteBackup(file: String)
        "`{file}` lacks data that etcd held at the start",
        "`{file}` 缺少挑战开始时 etcd 中的数据";
    PodDown(name: &'static str) "the Pod `{name}` is not running yet", "Pod `{name}` 还没有运行";
    WrongImage(name: String, image: String)
        "the image `{image}` does not contain `{name}`",
        "镜像 `{image}` 里没有 `{name}`";
    KubeletStopped
        "the kubelet is stopped, so nothing would restart the Pods",
        "kubelet 已停止，Pod 退出后没人重启";
    LostDataDir(directory: String)
        "etcd's files in `{directory}` were removed or replaced, so its data would not survive a restart",
        "`{directory}` 里 etcd 的文件已被删除或替换，重启后数据会丢失";
    Gone(object: String) "the {object} has not been restored yet", "{object} 还没有恢复";
    /// The host directory that backs etcd's volume contained no data.
    Empty(directory: String)
        "etcd started a new, empty cluster because `{directory}` held no data: the `hostPath` in \
         etcd's manifest must point to the restored directory",
        "`{directory}` 里没有数据，所以 etcd 新建了一个空集群：etcd 清单里的 `hostPath` 必须指向恢复出的目录";
    /// `--data-dir` is not inside a mounted volume.
    NotMounted(directory: String)
        "etcd started a new, empty cluster because `--data-dir={directory}` is not under a \
         `mountPath`, so the container cannot see the restored directory",
        "`--data-dir={directory}` 不在任何 `mountPath` 之下，容器看不到恢复出的目录，所以 etcd 新建了一个空集群";
    BadManifest(file: String, error: String)
        "the kubelet cannot parse `{file}`: {error}",
        "kubelet 无法解析 `{file}`：{error}";
    Shadowed(file: String, copy: String)
        "the kubelet ignores `{file}` because `{copy}` in the same directory defines the same Pod",
        "同一目录下的 `{copy}` 定义了同一个 Pod，所以 kubelet 忽略了 `{file}`";
    Crashed(error: String) "etcd's container exits with `{error}`", "etcd 的容器已退出：`{error}`";
    /// A static Pod's manifest is missing from the kubelet's manifest directory.
    Manifest(file: String)
        "`{file}` is missing, so its Pod is not running",
        "缺少 `{file}`，它的 Pod 没有运行";
    AuthEnabled
        "authentication is enabled, so the cluster rejects its existing clients",
        "认证已开启，集群会拒绝现有的客户端";
    FullDisk(name: String)
        "the disk on `{name}` is full, so it will crash as soon as a file must grow",
        "`{name}` 的磁盘已满，文件一增长它就会崩溃";
    Alarm "the cluster still has an active alarm", "集群的告警尚未解除";
    /// A member's database file is larger than half of the quota. The sizes are in kB.
    Large(name: String, size: u64, most: u64)
        "the database on `{name}` is still {size} kB, but must be at most {most} kB (half of the \
         quota)",
        "`{name}` 的数据库仍有 {size} kB，应不超过 {most} kB（配额的一半）";
    SlowLeader(name: String)
        "`{name}` is the leader, so every write waits for its slow disk",
        "Leader 是 `{name}`，每次写入都在等它的慢磁盘";
    SlowQuorum
        "every write still waits for a slow disk or a slow link, because the fast members are not \
         a majority",
        "快的成员不够多数派，每次写入仍要等慢磁盘或慢链路";
    ReplacedDisk(name: String)
        "`{name}` must stay in the cluster with its slow disk, because there is no replacement",
        "没有可更换的磁盘，`{name}` 必须带着它的慢磁盘留在集群中";
    /// The user sped up a slow disk in the simulator at some time.
    Mended(name: String)
        "`sim heal` or `sim disk` sped up the disk on `{name}`, which doesn't count as a fix: a real \
         disk would still be slow, so try again, and heal only links, with `sim heal A B`",
        "`sim heal` 或 `sim disk` 加快了 `{name}` 的磁盘，这不算解决：真实的磁盘仍然会很慢。请再试一次，\
         只恢复链路可以用 `sim heal A B`";
}

sentences! {
    /// Avoidable damage that the user caused while working on a challenge.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Harm;

    /// Keys were lost that could have been saved. Holds their number and one example key.
    Keys(lost: usize, key: String) [lost, key, one = *lost == 1]
        "you lost {one|{lost} keys|a key} that could have been saved{one|, including|:} `{key}`",
        "丢失了 {lost} 个本可以保住的 key{one|，例如|：}`{key}`";
    /// A member with a healthy disk was removed.
    Removed(name: String)
        "`{name}` was removed from the cluster even though its data was intact",
        "`{name}` 的数据完好，却被移出了集群";
    StartedEmpty
        "etcd ran on an empty data directory for a while, so Kubernetes saw a cluster without any \
         objects",
        "etcd 曾在空的数据目录上运行，期间 Kubernetes 看到的是一个没有任何对象的集群";
    /// The cluster had no leader for longer than necessary. Holds the number of seconds.
    Silent(seconds: u64)
        "the cluster couldn't accept writes for {seconds} seconds, which was avoidable",
        "集群有 {seconds} 秒无法写入，而这本可以避免";
}
