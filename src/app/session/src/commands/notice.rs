//! Notices about commands and programs that did not do what their author expected, such as those
//! that were written for someone else's cluster.

use units::sentences;

sentences! {
    /// A notice in a shell.
    #[derive(Clone, Debug, PartialEq, Eq)]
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
    UrlChangeNotSimulated(url: String)
        "etcd was not started, because the simulator cannot change a member's client URL. Use --advertise-client-urls \"{url}\"",
        "etcd 没有启动：模拟器不能修改成员的客户端 URL。请使用 --advertise-client-urls {url}";
    UnrecognizedVariables(names: String)
        "note: etcd warns about the unrecognized environment variable \"{names}\", and ignores it",
        "提示：etcd 不认识环境变量 {names}，会给出警告并忽略它";
    NoServiceManager(program: String)
        "\"{program}\" is not available, so no member was affected. sim status lists the members, goreman run stop NAME stops one, and sim restart NAME starts one that still has its data",
        "这里没有 {program}，成员的状态没有改变。sim status 列出成员，goreman run stop NAME 停止一个成员，sim restart NAME 启动一个数据还在的成员";

    NoTls(endpoint: String)
        "note: the member at \"{endpoint}\" does not use TLS. Use http:// instead",
        "提示：{endpoint} 上的成员没有使用 TLS，请改用 http://";
    CertificateIgnored(path: String)
        "note: \"{path}\" does not exist, so the command ran without it and without TLS. On a real machine, it would fail",
        "提示：{path} 不存在，命令运行时没有使用它，也没有使用 TLS。在真实的机器上，这条命令会失败";
    VariablesDropped(launcher: String, names: String)
        "note: as on a real machine, \"{launcher}\" does not pass on \"{names}\". Use flags, or put env NAME=VALUE right before the program",
        "提示：和真实的机器一样，{launcher} 不会传递 {names}。请改用选项，或紧挨着程序名在前面写 env NAME=VALUE";
    UserNotSimulated(user: String)
        "note: the user \"{user}\" is not simulated, so the command runs as the current user",
        "提示：没有模拟用户 {user}，命令以当前用户的身份运行";
    HostIsNoMember(host: String, member: String)
        "note: \"{host}\" is not the name of a member, so the command uses \"{member}\"",
        "提示：{host} 不是成员的名称，命令使用的是 {member}";
    VariableNotSimulated(name: String)
        "the command line was stopped, because etcdscope lacks bash's variable \"{name}\"",
        "命令行已中止：etcdscope 没有 bash 的 {name} 变量";
    SettingIgnored(name: String)
        "note: etcdscope lacks bash's \"{name}\" setting, so changing it has no effect",
        "提示：etcdscope 不支持 bash 的 {name} 设置，修改它不起作用";
    EmptyPrefix(expansion: String)
        "the command line was stopped, because \"{expansion}\" is empty, so it would delete every key. If you mean that, write the prefix without an expansion",
        "命令行已中止：{expansion} 为空，这会删除所有 key。如果确实要这样做，请直接写出前缀";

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
