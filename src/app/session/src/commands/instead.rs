//! Suggested alternatives to common commands that this shell does not have.

use super::CommandError;
use ::shell::wrapper;
use units::sentences;

sentences! {
    /// The advice that follows "X is not available" or "X is not simulated".
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Instead;

    /// Advice for a missing text processing tool.
    Text
        "use grep, sed, awk, cut, tr, jq, sort or uniq to process text. etcdctl get also has \
         --print-value-only and -w fields",
        "处理文本用 grep、sed、awk、cut、tr、jq、sort 和 uniq；get 还有 --print-value-only 和 -w fields";
    /// Advice for a missing editor or file tool.
    Files
        "use > FILE to write a file, cat to view it, and cp or mv to copy or move it. Run help for \
         more",
        "用 > FILE 写文件，cat 查看文件，cp 和 mv 复制、移动文件；更多命令见 help";
    /// Advice for commands that access etcd's host, container or service, such as `ssh` and
    /// `docker`.
    Here
        "this shell is already on the etcd host, so run etcdctl directly",
        "这个终端已经在 etcd 所在的主机上，直接运行 etcdctl 即可";
    /// Advice for Kubernetes tools when the simulation is not a Kubernetes node.
    Node
        "this is not a Kubernetes node. To get one, open the lesson \"How do I back up and \
         restore?\" or add ?world=kubeadm=true to the URL",
        "这里不是 Kubernetes 节点。请打开课程“怎样备份和恢复 etcd？”，或在 URL 后加上 \
         ?world=kubeadm=true";
    /// Advice for unsupported `kubectl` commands on a control plane node.
    Kubectl
        "the simulated kubectl supports get and exec, plus describe and logs for this node's \
         static Pods",
        "这里的 kubectl 只能 get 对象、describe 本节点的静态 Pod、查看它们的 logs，以及 exec";
    Crictl
        "the simulated crictl supports ps, logs and exec",
        "这里可用的是 crictl ps、crictl logs 和 crictl exec";
    Systemctl
        "the simulated systemctl supports start, stop, restart and status for the kubelet",
        "这里的 systemctl 只能启动、停止、重启 kubelet 和查看它的状态";
    /// Advice for commands that show a service's log.
    Logs
        "run sim status to see each member's state and, if it exited, its last error",
        "sim status 列出各个成员，以及已退出成员的最后一条错误";
    /// Advice for commands that list or signal processes.
    Members
        "use goreman run status to list the members, sim kill infra1 to kill one, or Ctrl-C to \
         stop a command",
        "goreman run status 列出成员，sim kill infra1 强制结束一个；按 Ctrl-C 结束命令";
}

impl Instead {
    pub(super) fn for_command(command: &str) -> Option<Self> {
        const TABLE: [(&str, Instead); 6] = [
            (" journalctl dmesg ", Instead::Logs),
            (" kubectl crictl kubeadm kubelet ", Instead::Node),
            (" perl python python3 less more rg ", Instead::Text),
            (
                " vi vim nano emacs tar gzip gunzip zip unzip scp rsync df ",
                Instead::Files,
            ),
            (
                " docker docker-compose podman systemctl service ssh ",
                Instead::Here,
            ),
            (" ps top killall pkill pgrep ", Instead::Members),
        ];
        let lists_command =
            |commands: &str| commands.split_whitespace().any(|text| text == command);
        let row = TABLE.iter().find(|(commands, _)| lists_command(commands));
        row.map(|(_, instead)| *instead)
    }
}

/// Returns an error that explains how to restart a stopped member. Returns `None` unless a member
/// is down and `line` is a single command that accesses the host, such as `ssh` or `systemctl`.
pub(crate) fn member_down_error(line: &str, down_members: &[String]) -> Option<CommandError> {
    let args: Vec<&str> = line.split_whitespace().collect();
    let arg = *wrapper::innermost_command(&args).first()?;
    let accesses_host = Instead::for_command(arg) == Some(Instead::Here);
    let is_simple_command = !line.contains([';', '&', '|', '\n', '$', '`', '<', '>']);
    let named = down_members
        .iter()
        .find(|name| args.iter().any(|arg| arg.ends_with(name.as_str())));
    let name = named
        .or(down_members.first())
        .filter(|_| accesses_host && is_simple_command)?;
    Some(CommandError::Down(arg.to_owned(), name.clone()))
}

/// Returns `false` if `line` tells a service manager or container engine to do something other than
/// start a member, as `systemctl stop etcd` does.
pub(crate) fn may_start_member(line: &str) -> bool {
    let args: Vec<&str> = line.split_whitespace().collect();
    match wrapper::innermost_command(&args) {
        [] | ["ssh", ..] => true,
        args => {
            args.iter()
                .any(|arg| matches!(*arg, "start" | "restart" | "up" | "--now"))
                && !args.contains(&"disable")
        }
    }
}
