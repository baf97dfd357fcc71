//! What a task says: what is wanted, what is still missing, and what harm was done on the way.

use crate::view::Ailment;
use units::sentences;

sentences! {
    /// What is wanted.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Wanted;

    Backup(new: &'static str, old: &'static str, object: &'static str)
        "Somebody deleted the {object}. Save a snapshot of this node's etcd to `{new}`. Then \
         restore the earlier snapshot `{old}`, and leave all of the node's Pods running.",
        "先把这个节点的 etcd 现在的数据备份到 `{new}`，再恢复到 `{old}` 保存的状态，\
         并让节点上的 Pod 全部正常运行：在那之后，有人删掉了 {object}。";
    /// Another member may only be down.
    Replace(name: String, members: usize, down: bool)
        "The machine of `{name}` is gone for good, and its disk with it. {down||Another member is \
         down as well. }In the end the member list has {members} voting members, all \
         running, and no key is lost.",
        "`{name}` 的机器连同磁盘都没了。{down||另外还有一个成员停了。}最后成员列表里应有 {members} 个\
         投票成员，全部正常运行，一个 key 也不能丢。";
    Full(down: bool)
        "Every write is refused{down||, and a member is down as well}. Make the cluster writable \
         again, with all 3 members running, half of the quota free on each, and no key lost.",
        "所有写入都被拒绝{down||，还有一个成员停了}。请恢复写入，让 3 个成员全部正常运行，各空出一半配额，\
         一个 key 也不能丢。";
    Alone(down: usize, members: usize, goal: usize)
        "{down} of {members} machines have failed, and nobody can write. Save every key that can \
         be saved. In the end the member list has at least {goal} voting members, all running.",
        "{members} 台机器坏了 {down} 台，谁也不能写入。能保住的 key 都要保住，最后成员列表里至少要有 \
         {goal} 个投票成员，全部正常运行。";
    Damaged(members: usize)
        "After a power failure not all members have come back. In the end the member list has \
         {members} voting members, all running, and no key is lost.",
        "断电之后，有成员没能恢复。最后成员列表里应有 {members} 个投票成员，全部正常运行，一个 key \
         也不能丢。";
    Slow(ms: u64, members: usize, several: bool)
        "Every write takes {ms} ms longer than it should: {several|a disk is|two disks are} slow. \
         Tomorrow they are replaced. Until then make writes fast, with all {members} members \
         running.",
        "每次写入都慢了 {ms} 毫秒：有{several|一|两}块磁盘变慢了。磁盘明天才能更换，在那之前请让写入恢复\
         正常，{members} 个成员都要留在集群里运行。";
}

sentences! {
    /// What is still missing.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Lack;

    NoLeader "nobody leads, so nobody can write", "没有 Leader，谁也不能写入";
    Ails(name: String, what: Ailment) "`{name}` is {what}", "`{name}` {what}";
    /// So many members vote, and so many are wanted.
    Members(are: usize, wanted: usize)
        "the cluster has {are} voting members, and {wanted} are wanted",
        "集群有 {are} 个投票成员，应有 {wanted} 个";
    /// There is no snapshot in this file.
    NoBackup(file: String) "there is no backup in `{file}`", "`{file}` 里没有备份";
    /// It was saved after what it was to save had been replaced.
    LateBackup(file: String)
        "`{file}` was saved too late: it holds what was brought back, not what was there before",
        "`{file}` 备份得太晚：里面是恢复之后的数据，而不是之前的";
    Gone(object: String) "the {object} is not back yet", "{object} 还没有恢复";
    /// The node's directory that etcd's volume leads to held no data.
    Empty(directory: String)
        "etcd started a new, empty cluster because `{directory}` held no data: the `hostPath` in \
         etcd's manifest must name the restored directory",
        "`{directory}` 里没有数据，所以 etcd 新建了一个空集群：etcd 清单里的 `hostPath` 必须指向恢复出的目录";
    /// `--data-dir` leads to no volume.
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
    /// A static Pod's manifest is not where the kubelet looks.
    Manifest(file: String)
        "`{file}` is missing, so its Pod does not run",
        "缺少 `{file}`，它的 Pod 没有运行";
    Alarm "an alarm is on, and every write is refused", "警报还在，所有写入都被拒绝";
    /// A member's file is larger than half of the quota; in kB.
    Large(name: String, size: u64, most: u64)
        "the database of `{name}` still has {size} kB; half of the quota is {most} kB",
        "`{name}` 的数据库还有 {size} kB，配额的一半是 {most} kB";
    SlowLeader(name: String)
        "`{name}` leads, and every write waits for its slow disk",
        "Leader 是 `{name}`，每次写入都在等它的慢磁盘";
    /// A disk is fast, and its member was never replaced.
    Mended(name: String)
        "the disk of `{name}` was made fast with `sim`; a real one would still be slow",
        "`{name}` 的磁盘是用 `sim` 修好的；真实的磁盘还是一样慢";
}

sentences! {
    /// What harm was done on the way.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Harm;

    /// So many keys are gone that could have been kept, this one among them.
    Keys(lost: usize, key: String) [lost, key, one = *lost == 1]
        "{one|{lost} keys that could have been saved are lost, such as|a key that could have been \
         saved is lost:} `{key}`",
        "丢失了 {lost} 个本可以保住的 key{one|，例如|：}`{key}`";
    /// A member was thrown out whose disk was good.
    Removed(name: String)
        "`{name}` was thrown out of the cluster, though its data was good",
        "`{name}` 的数据是好的，却被移出了集群";
    StartedEmpty
        "etcd ran on an empty data directory for a while, so Kubernetes saw a cluster without any \
         objects",
        "etcd 曾在空的数据目录上运行，期间 Kubernetes 看到的是一个没有任何对象的集群";
    /// For so many seconds nobody could write.
    Silent(seconds: u64)
        "for {seconds} seconds nobody could write, and there was no need for that",
        "有 {seconds} 秒谁也不能写入，而这本可以避免";
}
