//! The sentences with which a puzzle says what a move caused: the cluster's events, and remarks that the console
//! does not make. Text in backticks is code.

use crate::{
    Session,
    event_log::{Body, Event, LoggedWrite},
};
use units::{Arrange as _, MemberIndex, MemberSet, Micros, Named, sentences};

sentences! {
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum Remark;

    Cluster(event: Named<Event>) "{event}";
    StillLeads(member: MemberIndex) "{member} still reaches a majority, and stays the leader.", "{member} 仍能联系到多数派，继续当 Leader。";
    NoticedNothing(member: MemberIndex) "{member} has heard of no newer term, and still leads.", "{member} 没听说有新任期，仍以 Leader 自居。";
    ForgotVote(member: MemberIndex, candidate: MemberIndex) "{member} has forgotten that it voted for {candidate}.", "{member} 忘了自己投过 {candidate}。";
    EchoIgnored "Its second delivery made no revision.", "第二遍送达没有产生 revision。";
    EchoWrote(revision: u64) "Its second delivery made revision {revision}.", "第二遍送达产生了 revision {revision}。";
    NoLeader "Nothing is copied, because there is no leader.", "现在没有 Leader，所以不会复制任何日志。";

    Committed(write: LoggedWrite) "`{write}` is committed, and its client is told OK.", "`{write}` 已提交，客户端收到 OK。";
    Pending(write: LoggedWrite, holders: MemberSet)
        "`{write}` is pending in the log of {holders}: no majority has confirmed it.",
        "`{write}` 悬在 {holders} 的日志里：还没有得到多数派确认。";
    ReachedNoLog(write: LoggedWrite, member: MemberIndex) "`{write}` reached no log: {member} cannot reach a leader.", "`{write}` 没有进入任何日志：{member} 联系不上 Leader。";
    NotReached(write: LoggedWrite, members: MemberSet) "`{write}` did not reach {members}.", "{members} 没有收到 `{write}`。";
    OnlyInMemory(members: MemberSet) "On {members}, it is not on disk yet.", "在 {members} 上，它还没有落盘。";
    Copied(write: LoggedWrite, members: MemberSet) "The leader copied `{write}` to {members}.", "Leader 把 `{write}` 复制给了 {members}。";

    Read(client: String, pairs: String) "{client} read `{pairs}`", "{client} 读到 `{pairs}`";
    Missing(client: String, key: String) "{client} did not find `{key}`", "{client} 没有读到 `{key}`";
    Wrote(client: String, pair: String) "{client} wrote `{pair}`", "{client} 写入 `{pair}`";
    Deleted(client: String, key: String) "{client} deleted `{key}`", "{client} 删除 `{key}`";
    Compacted(client: String, revision: String) "{client} compacted the history before revision {revision}", "{client} 压缩了 revision {revision} 之前的历史";
    TxnSucceeded(client: String, pairs: String) "{client}’s transaction succeeded: `{pairs}`", "{client} 的事务成功：`{pairs}`";
    TxnRefused(client: String, pairs: String) "{client}’s comparison failed, so etcd refused `{pairs}`", "{client} 的比较不成立，etcd 拒绝了 `{pairs}`";
    WatchesFromNow(client: String, key: String) "{client} watches `{key}` from now on", "{client} 从现在起监听 `{key}`";
    Watches(client: String, key: String, revision: String) "{client} watches `{key}` from revision {revision}", "{client} 从 revision {revision} 起监听 `{key}`";
    Received(client: String, event: String) "{client} received `{event}`", "{client} 收到事件 `{event}`";
    TimedOut(client: String, request: String) "{client} timed out on `{request}`", "{client} 的请求超时：`{request}`";
    Failed(client: String, error: String) "{client} got an error: `{error}`", "{client} 收到错误：`{error}`";
    Reported(client: String, text: String) "{client} reports `{text}`", "{client} 报告 `{text}`";
}

impl Remark {
    pub const fn event(&self) -> Option<&Event> {
        match self {
            Self::Cluster(event) => Some(&event.claim),
            _ => None,
        }
    }

    /// Returns `"good"` for a result, `"bad"` for a refusal or a loss, and otherwise `None`.
    pub const fn tone(&self) -> Option<&'static str> {
        match self {
            Self::Cluster(event) => event.claim.tone(),
            Self::Committed(_) | Self::Reported(..) => Some("good"),
            Self::TxnRefused(..) | Self::TimedOut(..) | Self::Failed(..) => Some("bad"),
            _ => None,
        }
    }
}

/// Whether a puzzle lists the event. Working out who has a majority is left to the player.
const fn is_narrated(event: &Event) -> bool {
    match event {
        Event::LeaseExpired(_, keys) => !keys.0.is_empty(),
        _ => !matches!(event, Event::MajorityLost | Event::MajorityRegained),
    }
}

/// Returns the elections, writes and expiries from `since` to the playhead, oldest first. A failed
/// election that repeats is listed once.
pub(super) fn narrate(session: &Session, since: Micros) -> Vec<(Micros, Remark)> {
    let (chronicle, here) = (
        &session.branches[session.current_branch].chronicle,
        session.position(),
    );
    let is_in_range = |at: &crate::Position| at.stamp.time >= since && *at <= here;
    let mut remarks: Vec<(Micros, Remark)> = Vec::new();
    for entry in chronicle.log.entries.iter() {
        let Body::Event { event, repeats, .. } = &entry.body else {
            continue;
        };
        let first = std::iter::once(&entry.at)
            .chain(repeats.iter())
            .find(|at| is_in_range(at));
        let earlier = remarks
            .iter()
            .rev()
            .filter_map(|(_, remark)| remark.event());
        let mut since_last_leader =
            earlier.take_while(|other| !matches!(other, Event::Elected(..)));
        let is_listed = since_last_leader.any(|other| event.claim.repeats(other));
        if let Some(at) = first.filter(|_| !is_listed && is_narrated(&event.claim)) {
            remarks.push((at.stamp.time, Remark::Cluster(Named::clone(event))));
        }
    }
    for write in chronicle
        .writes
        .iter()
        .filter(|write| is_in_range(&write.at))
    {
        let answered = session
            .world()
            .trail(write.request)
            .filter(|trail| trail.answered.is_some());
        let logged = answered.and_then(|trail| session.scene.logged_write(trail));
        remarks.extend(logged.map(|logged| (write.at.stamp.time, Remark::Committed(logged))));
    }
    remarks.arrange_by_key(|(at, _)| *at);
    remarks
}
