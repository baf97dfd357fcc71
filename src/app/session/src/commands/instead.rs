//! What to type instead of programs that shells have elsewhere and this one has not.

use super::Mistake;
use ::shell::wrapper;
use units::sentences;

sentences! {
    /// What to type instead of what many shells have and this one has not.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Instead;

    /// Of programs that change text.
    Text
        "grep, sed, awk, cut, tr, jq, sort and uniq take text here; get has --print-value-only and \
         -w fields",
        "处理文本用 grep、sed、awk、cut、tr、jq、sort 和 uniq；get 还有 --print-value-only 和 -w fields";
    /// Of programs for files.
    Files
        "> FILE writes a file, cp and mv keep others, cat shows them; help lists the rest",
        "> FILE 写文件，cp 和 mv 保存文件，cat 查看文件；其余的见 help";
    /// Of what goes where etcd runs.
    Here
        "you are where etcd runs: type its command alone",
        "这里就是运行 etcd 的地方，直接输入它的命令";
    /// Of Kubernetes, where there is none.
    Node
        "this is no Kubernetes node; the lesson \"Backup and restore\" has one, and so has \
         ?world=kubeadm=true in the address",
        "这里不是 Kubernetes 节点；“备份与恢复”一课里有一个，也可以在网址后加上 ?world=kubeadm=true";
    /// Of a control plane's node.
    Kubectl
        "here kubectl gets objects, describes the node's own Pods, shows their logs, and runs exec",
        "这里的 kubectl 只能 get 对象、describe 本节点的静态 Pod、查看它们的 logs，以及 exec";
    Crictl
        "here crictl ps, crictl logs and crictl exec do something",
        "这里可用的是 crictl ps、crictl logs 和 crictl exec";
    Systemctl
        "here systemctl starts, stops, restarts and shows the kubelet",
        "这里的 systemctl 只能启动、停止、重启 kubelet 和查看它的状态";
    /// Of programs that show a service's log.
    Logs
        "sim status shows each member, with the last error of one that exited",
        "sim status 列出各个成员，以及已退出成员的最后一条错误";
    /// Of what tells of processes.
    Members
        "goreman run status shows the members, sim kill infra1 ends one; Ctrl-C ends a command",
        "goreman run status 列出成员，sim kill infra1 强制结束一个；按 Ctrl-C 结束命令";
}

impl Instead {
    pub(super) fn of(word: &str) -> Option<Self> {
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
        let named = |words: &str| words.split_whitespace().any(|text| text == word);
        let row = TABLE.iter().find(|(words, _)| named(words));
        row.map(|(_, instead)| *instead)
    }
}

/// What a line is told that leads to a member's machine, alone, while members are down.
pub(crate) fn sought(line: &str, down: &[String]) -> Option<Mistake> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let word = *wrapper::innermost(&words).first()?;
    let leads = Instead::of(word) == Some(Instead::Here);
    let alone = !line.contains([';', '&', '|', '\n', '$', '`', '<', '>']);
    let named = down
        .iter()
        .find(|name| words.iter().any(|word| word.ends_with(name.as_str())));
    let name = named.or(down.first()).filter(|_| leads && alone)?;
    Some(Mistake::Down(word.to_owned(), name.clone()))
}
