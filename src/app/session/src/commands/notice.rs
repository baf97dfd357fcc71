//! Notices about commands and programs that were written for someone else's cluster.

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
}

impl Notice {
    /// Returns the notice that has this English text.
    pub fn parse(text: &str) -> Option<Self> {
        let mut values = text.split('"').skip(1).step_by(2);
        let (first, second) = (values.next()?, values.next()?);
        [
            Self::AddressMapped,
            Self::AddressUnknown,
            Self::NoContainers,
        ]
        .into_iter()
        .map(|notice| notice(first.to_owned(), second.to_owned()))
        .find(|notice| notice.to_string() == text)
    }
}
