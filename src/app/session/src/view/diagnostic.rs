//! Errors that the simulator's shell prints when it does not run a command. See [`super`].

use crate::{Refusal, commands::CommandError};
use ::shell::grammar::CommandWarning;
use etcd::backend::BadBackend;
use sim::{BootRefusal, Exit};
use units::{FileError, sentences};

/// The reason why a command did not run. `Display` writes the shell's own message, never a
/// program's output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Diagnostic {
    /// The command is invalid.
    Mistake(CommandError),
    /// The command parses, but is probably a typo.
    Doubt(CommandWarning),
    /// The action was rejected. The first field is the program name to prefix, if any.
    Refused(Option<&'static str>, Refusal),
    /// A member's process exited right after it started.
    Exited(String, Exit),
    /// A member's process exited right after it started, while the user is solving a challenge. The
    /// message omits the usual recovery advice.
    ExitedInChallenge(String, Exit),
    /// A new member's process exited because it was started on a removed member's data directory.
    StaleData(String, Exit),
    /// An added member was not started, because its flags would not let it join.
    Join(JoinError),
    /// `sim boot` cannot start a member from this data directory.
    Folder(String, DataDirError),
    /// `sim restore` cannot start members with this file.
    Snapshot(String, SnapshotFileError),
    /// `sim boot` cannot start the given members together as one cluster.
    Boot(BootRefusal),
}

impl From<CommandError> for Diagnostic {
    fn from(error: CommandError) -> Self {
        Self::Mistake(error)
    }
}

sentences! { Diagnostic:
    Self::Mistake(mistake) => [mistake] "{mistake}";
    Self::Doubt(doubt) => [doubt] "{doubt}";
    Self::Refused(None, refusal) => [refusal] "{refusal}";
    Self::Refused(Some(who), refusal) => [who, refusal] "{who}: {refusal}", "{who}：{refusal}";
    Self::Exited(name, exit) => [name, exit, remedy = Remedy(name, *exit)]
        "{name} exited: {exit}\n{remedy}",
        "{name} 退出：{exit}\n{remedy}";
    Self::ExitedInChallenge(name, exit) => [name, exit]
        "{name} exited: {exit}\nrun help sim to list the commands for managing a member's process \
         and disk",
        "{name} 退出：{exit}\n输入 help sim 可查看管理成员进程和磁盘的命令";
    Self::StaleData(name, exit) => [name, exit]
        "{name} exited: {exit}\nits data directory still holds data from a member that was \
         removed. Empty the directory with sim disk {name} wipe, then start {name} again",
        "{name} 退出：{exit}\n它的数据目录里还是已移除成员的数据。请先用 sim disk {name} wipe 清空，再启动 {name}";
    Self::Join(why) => [why] "{why}";
    Self::Folder(folder, why) => [folder, why]
        "sim boot: {folder}: {why}",
        "sim boot：{folder}：{why}";
    Self::Snapshot(path, why) => [path, why]
        "sim restore: {path}: {why}",
        "sim restore：{path}：{why}";
    Self::Boot(why) => [why] "sim boot: {why}", "sim boot：{why}";
}

sentences! {
    /// The reason why an added member's flags do not let it join the cluster.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum JoinError;

    /// Real etcd would exit or run with a different cluster ID with these flags. The simulation
    /// supports only one cluster.
    NewCluster(name: String)
        "{name} was not started: without --initial-cluster-state=existing it would fail to \
         join the cluster. Run sim start {name}, or start etcd with the settings printed by \
         etcdctl member add",
        "{name} 没有启动：缺少 --initial-cluster-state=existing，它无法加入集群。请把 member add \
         输出的设置传给 etcd，或者输入 sim start {name}，效果相同";
    /// etcd rejects the flags. Holds the member's name and etcd's error message.
    Rejected(name: String, error: String) "{name} exited: {error}", "{name} 退出：{error}";
}

sentences! {
    /// The reason why a member cannot be started from a data directory.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum DataDirError;

    /// A file in the directory cannot be opened.
    File(path: String, why: FileError)
        "open {path}: {why}. Create a data directory with etcdutl snapshot restore",
        "打不开 {path}：{why}；数据目录由 etcdutl snapshot restore 生成";
    /// The database in the directory cannot be read.
    Contents(why: BadBackend) "{why}";
}

sentences! {
    /// The reason why a snapshot file cannot be restored.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum SnapshotFileError;

    File(why: FileError)
        "{why}. Create a snapshot with etcdctl snapshot save FILE",
        "{why}；etcdctl snapshot save FILE 可生成快照";
    Contents(why: BadBackend) "{why}";
}

/// Formats advice on how to recover a member whose process exited. Holds the member's name and the
/// exit reason.
pub(crate) struct Remedy<'a>(pub &'a str, pub Exit);

sentences! { Remedy<'_>:
    Self(name, Exit::Killed | Exit::Stopped | Exit::PowerLost) => [name]
        "start it with sim restart {name}",
        "输入 sim restart {name} 启动它";
    Self(name, Exit::Removed) => [name]
        "to add it back, run sim disk {name} wipe, then etcdctl member add {name} --peer-urls=…, \
         then sim start {name}",
        "要把它重新加入集群，请依次运行 sim disk {name} wipe、etcdctl member add {name} \
         --peer-urls=… 和 sim start {name}";
    Self(name, Exit::WalFull | Exit::BackendFull) => [name]
        "free up disk space with sim disk {name} free, then run sim restart {name}",
        "请先腾出空间：sim disk {name} free，再输入 sim restart {name}";
    Self(name, Exit::Bootstrapped(id)) => [name, id]
        "this member has lost its data and must not rejoin with its old ID. To replace it, run \
         etcdctl member remove {id}, then etcdctl member add {name} --peer-urls=…, then sim start \
         {name}",
        "这个成员的数据已丢失，不应再用原来的 ID 加入集群。请依次运行 etcdctl member remove {id}、\
         etcdctl member add {name} --peer-urls=… 和 sim start {name} 来替换它";
    Self(name, Exit::LogDamaged) => [name]
        "this member's data is corrupt. To rebuild it from the other members, run etcdctl member \
         remove ID, then sim disk {name} wipe once that has succeeded, then etcdctl member add \
         {name} --peer-urls=…, then sim start {name}",
        "这个成员的数据已损坏。要从其他成员重建它，请先运行 etcdctl member remove ID，成功后再依次运行 \
         sim disk {name} wipe、etcdctl member add {name} --peer-urls=… 和 sim start {name}";
    Self(name, Exit::LogShort { .. }) => [name]
        "this member's log is missing entries that its database has already applied. To recover, \
         rebuild the cluster: restart another member with --force-new-cluster, or run etcdutl \
         snapshot restore on a copy of {name}'s member/snap/db",
        "这个成员的日志缺少数据库已应用的条目。请重建集群：用 --force-new-cluster 重启另一个成员，\
         或者对 {name} 的 member/snap/db 副本运行 etcdutl snapshot restore";
    Self(_, Exit::LogLost { .. }) =>
        "this member's log is missing entries that it had acknowledged. Remove the member and add \
         it again, or restart it after a different leader is elected",
        "这个成员的日志丢失了已确认的条目。请移除后重新加入，或等 Leader 换成别的成员后再重启它";
}
