//! Comments that the app writes into a Go program.

texts! {
    pub struct GoComments;

    /// Comment above a `main` function that was added to a snippet.
    added_main_comment: &'static str =
        "Added automatically: a Go program needs a main function.",
        "自动添加：Go 程序需要 main 函数。";
    /// Comment above the endpoint in an exported program. The original endpoints follow.
    endpoint_comment: &'static str =
        "Default address of a local etcd. In etcdscope, the program used ",
        "本地 etcd 的默认地址。在 etcdscope 中，程序使用的是 ";
}
