//! What can't be read of a file.

use units::sentences;

sentences! {
    /// What can't be read of a file; the rest is there.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
    #[serde(rename_all = "camelCase")]
    pub enum Damage;

    NoDatabase
        "This isn't an etcd database, or its beginning is destroyed.",
        "这不是 etcd 数据库，或者文件开头已损坏。";
    /// Another program's bbolt file.
    NoKeys
        "It has no bucket `key`, where etcd keeps what clients wrote.",
        "文件里没有 etcd 存放数据的 bucket `key`。";
    Missing(bytes: u64)
        "{bytes} bytes are missing at its end: copy it or save the snapshot again.",
        "文件末尾缺少 {bytes} 字节：请重新复制或重新保存快照。";
    Pages(pages: u64)
        "{pages} {pages|pages|page|pages} of it can't be read.",
        "有 {pages} 个页无法读取。";
    Changes(changes: u64)
        "{changes} {changes|changes|change|changes} of keys can't be read.",
        "有 {changes} 条 key 的变更无法读取。";
    /// bbolt's check fails, although everything may be readable.
    KeyOrder(pages: u64)
        "Keys are out of order on {pages} {pages|pages|page|pages}.",
        "有 {pages} 个页的 key 顺序错误。";
    Freelist
        "The freelist is unreadable or doesn't match the pages in use.",
        "空闲页列表无法读取，或与实际使用的页不一致。";
    MetaPage "One of the two meta pages is invalid.", "两个 meta 页中有一个无效。";
    NoMetaBucket
        "The bucket `meta`, where etcd keeps its consistent index, is missing.",
        "缺少 bucket `meta`，etcd 的 consistent index 保存在其中。";
    /// Some of the member's last writes.
    Log
        "A part of the member's log can't be read: its last writes may be missing.",
        "成员的日志有一部分无法读取：可能缺少最近的写入。";
    /// The tree of pages is broken; leaves were looked for everywhere.
    Searched
        "What is shown was gathered page by page; some of it may have been deleted since.",
        "这里的内容是逐页找回的；其中有些可能后来已被删除。";
}
