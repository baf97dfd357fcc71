//! Notices about commands and programs that did not do what their author expected, such as those
//! that were written for someone else's cluster.

use units::sentences;

sentences! {
    /// A notice. The released `Line` has no field for it, so each value is quoted for [`Self::parse`].
    #[derive(Clone, Debug, PartialEq, Eq)]
    #[non_exhaustive]
    pub enum Notice;

    AddressMapped(address: String, member: String)
        "note: \"{address}\" is not in this cluster, so the program connects to the member at \"{member}\"",
        "提示：这个集群里没有 {address}，程序改为连接 {member} 上的成员";
    AddressUnknown(address: String, members: String)
        "note: no member listens at \"{address}\". Use one of \"{members}\"",
        "提示：没有成员在 {address} 上监听。可用的地址：{members}";
    NoContainers(program: String, command: String)
        "\"{program}\" is not available, so no member was affected. Run \"{command}\" instead",
        "这里没有 {program}，成员的状态没有改变。请改用 {command}";
    FlagsNotSimulated(flags: String)
        "etcd was not started, because the simulator does not support \"{flags}\". Run it again without that",
        "etcd 没有启动：模拟器不支持 {flags}。请去掉后重试";
    OtherClusterRuns(command: String)
        "etcd was not started, because the simulator runs one cluster at a time. To replace the running one, first run \"{command}\"",
        "etcd 没有启动：模拟器同一时间只能运行一个集群。要替换正在运行的集群，请先执行 {command}";
    ProxyNotSimulated(proxy: String)
        "\"{proxy}\" is not simulated. Connect to the members directly",
        "没有模拟 {proxy}，请直接连接成员";

    LeaderInTouch(member: String, leader: String)
        "\"{member}\" was not elected: voters ignore candidates for an election timeout after hearing from the leader \"{leader}\". To replace a healthy leader, use etcdctl move-leader",
        "{member} 没有当选：投票成员收到 Leader {leader} 的消息后，在一个选举超时内不理会选举。要换掉正常的 Leader，请用 etcdctl move-leader";
    LogBehind(member: String, voters: String)
        "\"{member}\" was not elected: its log is behind the log of \"{voters}\"",
        "{member} 没有当选：它的日志落后于 {voters}";
    VoteTaken(member: String, voters: String)
        "\"{member}\" was not elected: \"{voters}\" had already chosen another member, or reached a later term",
        "{member} 没有当选：{voters} 已经选了别的成员，或已进入更新的任期";
    NoVote(member: String, voters: String)
        "\"{member}\" was not elected: no vote arrived in time from \"{voters}\"",
        "{member} 没有当选：没有及时收到 {voters} 的投票";
    VotesTooSlow(member: String)
        "\"{member}\" was not elected: the voters agreed, but a majority's votes never arrived within one round",
        "{member} 没有当选：投票成员都同意，但每一轮都没能及时收齐多数票";
    CannotCampaign(member: String)
        "\"{member}\" was not elected: only a running voter that has applied every membership change can campaign",
        "{member} 没有当选：只有正在运行、且已应用所有成员变更的投票成员才能发起选举";
}

impl Notice {
    /// Returns the notice that has this English text.
    pub fn parse(text: &str) -> Option<Self> {
        let mut values = text.split('"').skip(1).step_by(2);
        let (first, second) = (values.next()?, values.next().unwrap_or_default());
        [
            Self::AddressMapped,
            Self::AddressUnknown,
            Self::NoContainers,
            Self::LeaderInTouch,
            Self::LogBehind,
            Self::VoteTaken,
            Self::NoVote,
        ]
        .into_iter()
        .map(|notice| notice(first.to_owned(), second.to_owned()))
        .chain(
            [
                Self::FlagsNotSimulated,
                Self::OtherClusterRuns,
                Self::ProxyNotSimulated,
                Self::VotesTooSlow,
                Self::CannotCampaign,
            ]
            .map(|notice| notice(first.to_owned())),
        )
        .find(|notice| notice.to_string() == text)
    }
}
