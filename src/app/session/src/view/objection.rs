//! Why a shell did not do a line, where the shell itself says so. Plain values; see [`super`].

use crate::{Refusal, commands::Mistake};
use ::shell::grammar::Doubt;
use etcd::backend::BadBackend;
use sim::{BootRefusal, Exit};
use units::{FileError, sentences};

/// Why a line was not done. `Display` is what the shell prints; no program's own words are here.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Objection {
    /// The line is none.
    Mistake(Mistake),
    /// It can be read, and hardly was meant so.
    Doubt(Doubt),
    /// What it asks for was refused; who says so, unless that is the page.
    Refused(Option<&'static str>, Refusal),
    /// A member's process was started and ended at once.
    Exited(String, Exit),
    /// The same in a challenge, where the remedy is not shown.
    ExitedInChallenge(String, Exit),
    /// The same for a new member that was started on a removed member's data directory.
    StaleData(String, Exit),
    /// An added member was not started, because its flags would not let it join.
    Join(BadJoin),
    /// `sim boot` cannot start a member from this data directory.
    Folder(String, BadFolder),
    /// `sim restore` cannot start members with this file.
    Snapshot(String, BadSnapshot),
    /// `sim boot` cannot start these members together.
    Boot(BootRefusal),
}

impl From<Mistake> for Objection {
    fn from(mistake: Mistake) -> Self {
        Self::Mistake(mistake)
    }
}

sentences! { Objection:
    Self::Mistake(mistake) => [mistake] "{mistake}";
    Self::Doubt(doubt) => [doubt] "{doubt}";
    Self::Refused(None, refusal) => [refusal] "{refusal}";
    Self::Refused(Some(who), refusal) => [who, refusal] "{who}: {refusal}", "{who}：{refusal}";
    Self::Exited(name, exit) => [name, exit, remedy = Remedy(name, *exit)]
        "{name} exited: {exit}\n{remedy}",
        "{name} 退出：{exit}\n{remedy}";
    Self::ExitedInChallenge(name, exit) => [name, exit]
        "{name} exited: {exit}\nhelp sim lists the commands that act on a member's machine",
        "{name} 退出：{exit}\n输入 help sim 可查看操作成员所在机器的命令";
    Self::StaleData(name, exit) => [name, exit]
        "{name} exited: {exit}\nits data directory still holds the removed member's data. Empty it \
         with sim disk {name} wipe, then start {name} again",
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
    /// Why an added member's flags do not let it join.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum BadJoin;

    /// Real etcd would start, as a cluster of its own. A world holds only one cluster.
    NewCluster(name: String)
        "{name} was not started: without --initial-cluster-state=existing it would create a \
         separate cluster. Pass etcd the settings that member add printed, or type sim start \
         {name}, which does that",
        "{name} 没有启动：缺少 --initial-cluster-state=existing，它会另建一个集群。请把 member add \
         输出的设置传给 etcd，或者输入 sim start {name}，效果相同";
    /// etcd's own error.
    Rejected(name: String, error: String) "{name} exited: {error}", "{name} 退出：{error}";
}

sentences! {
    /// What is wrong with a data directory.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum BadFolder;

    /// A file of it cannot be opened.
    File(path: String, why: FileError)
        "open {path}: {why}; etcdutl snapshot restore makes a data directory",
        "打不开 {path}：{why}；数据目录由 etcdutl snapshot restore 生成";
    /// What is in it cannot be read.
    Contents(why: BadBackend) "{why}";
}

sentences! {
    /// What is wrong with a snapshot.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum BadSnapshot;

    File(why: FileError)
        "{why}; etcdctl snapshot save FILE writes a snapshot",
        "{why}；etcdctl snapshot save FILE 可生成快照";
    Contents(why: BadBackend) "{why}";
}

/// What helps a process that ended by itself: its member's name, and its end.
pub(crate) struct Remedy<'a>(pub &'a str, pub Exit);

sentences! { Remedy<'_>:
    Self(name, Exit::Killed | Exit::Stopped | Exit::PowerLost) => [name]
        "sim restart {name} starts it",
        "输入 sim restart {name} 启动它";
    Self(name, Exit::Removed) => [name]
        "to have it back: sim disk {name} wipe, etcdctl member add {name} --peer-urls=…, then \
         sim start {name}",
        "要让它回来：sim disk {name} wipe，etcdctl member add {name} --peer-urls=…，再输入 \
         sim start {name}";
    Self(name, Exit::WalFull | Exit::BackendFull) => [name]
        "make room first: sim disk {name} free, then sim restart {name}",
        "请先腾出空间：sim disk {name} free，再输入 sim restart {name}";
    Self(name, Exit::Bootstrapped(id)) => [name, id]
        "its peers know it, but it has lost all it promised them. Give it a new id: etcdctl member \
         remove {id}, etcdctl member add {name} --peer-urls=…, then sim start {name}",
        "其他成员认识它，但它的投票和日志都已丢失。请给它新的 ID：etcdctl member remove {id}，\
         etcdctl member add {name} --peer-urls=…，再输入 sim start {name}";
    Self(name, Exit::LogDamaged) => [name]
        "its data is damaged, and the others have it whole. Wipe it, and give it a new id: \
         sim disk {name} wipe, etcdctl member remove ID, etcdctl member add {name} --peer-urls=…, \
         then sim start {name}",
        "它的数据已损坏，其他成员的是完整的。请清空它，再给它新的 ID：sim disk {name} wipe，\
         etcdctl member remove ID，etcdctl member add {name} --peer-urls=…，再输入 \
         sim start {name}";
    Self(name, Exit::LogShort { .. }) => [name]
        "its log lost entries that its database has. Let another member go on alone, or restore a \
         copy of its database: etcdutl snapshot restore of what {name} has in member/snap/db",
        "它的日志缺少数据库里已有的条目。请让别的成员单独继续，或者用 {name} 的 member/snap/db \
         恢复：etcdutl snapshot restore";
    Self(_, Exit::LogLost { .. }) =>
        "its log lost entries that it had acknowledged. Remove it and add it anew, or restart it \
         once another member leads",
        "它的日志丢失了确认过的条目。请移除后重新加入，或等别的成员成为 Leader 后再启动";
}
