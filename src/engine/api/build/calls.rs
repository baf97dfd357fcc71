//! What each call is: its messages, its paths, and the `Request` that a member's server is asked.

use super::read::{Call, Interface};
use super::structures;
use super::tables;

/// Calls of etcd's own services that are no `Request`.
const STREAMS: [&str; 2] = ["Watch", "RangeStream"];

/// The names of all calls, the table of them, and what they have to do with requests.
pub(crate) fn write(interface: &Interface) -> String {
    let calls = interface.calls.iter();
    let names: String = calls.clone().map(name).collect();
    let methods: String = calls.clone().map(method).collect();
    let of_requests = calls.filter(|call| {
        call.service.starts_with("etcdserverpb.") && !STREAMS.contains(&&*call.name)
    });
    let arms = of_requests.map(|call| arms(interface, call));
    let (mut rpcs, mut writes, mut reads) = (String::new(), String::new(), String::new());
    for [rpc, write, read] in arms {
        rpcs.push_str(&rpc);
        writes.push_str(&write);
        reads.push_str(&read);
    }
    format!(
        "/// The calls of etcd's services.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Rpc {{ {names} }}

        /// All of them, in the order of [`Rpc`].
        pub static METHODS: &[Method] = &[{methods}];

        #[allow(clippy::match_same_arms, reason = \"each call has its own\")]
        impl Request {{
            /// The call by which clients ask this. What a member's own pages ask, they can too.
            pub const fn rpc(&self) -> Rpc {{
                match self {{
                    Self::Health(_) => Rpc::Range,
                    Self::Vitals | Self::Metrics => Rpc::Status,
                    {rpcs}
                }}
            }}

            /// Its message as protobuf.
            pub fn encode(&self) -> Vec<u8> {{
                match self {{
                    Self::Health(message) => message.encode_to_vec(),
                    Self::Vitals | Self::Metrics => Vec::new(),
                    {writes}
                }}
            }}

            /// The request that a call's message makes; none if it can't be read, or if the call is
            /// a stream, or a member's own client does it.
            pub fn decode(rpc: Rpc, wire: &[u8]) -> Option<Self> {{
                match rpc {{
                    {reads}
                    _ => None,
                }}
            }}
        }}"
    )
}

/// Its name in Rust.
fn of_call(call: &Call) -> String {
    call.name.replace("KV", "Kv")
}

fn name(call: &Call) -> String {
    format!(
        "/// `{}/{}`.\n{},\n",
        call.service,
        call.name,
        of_call(call)
    )
}

fn method(call: &Call) -> String {
    let [request, response] = [&call.request, &call.response].map(|name| tables::of_message(name));
    let paths = call
        .paths
        .iter()
        .map(|path| path.trim_start_matches("/v3/"));
    format!(
        "Method {{ rpc: Rpc::{}, name: \"{}/{}\", request: &schema::{request}, \
         response: &schema::{response}, streams: {:?}, paths: &{:?} }},\n",
        of_call(call),
        call.service,
        call.name,
        call.streams,
        paths.collect::<Vec<_>>(),
    )
}

/// What the matches over requests say of a call: its name, how it is written, how it is read.
fn arms(interface: &Interface, call: &Call) -> [String; 3] {
    let rpc = of_call(call);
    let message = interface.message(&call.request).expect("it is described");
    let structure = structures::of_message(message);
    if !call.service.ends_with(".Auth") {
        return [
            format!("Self::{rpc}(_) => Rpc::{rpc},\n"),
            format!("Self::{rpc}(message) => message.encode_to_vec(),\n"),
            format!("Rpc::{rpc} => {structure}::decode(wire).ok().map(Self::{rpc}),\n"),
        ];
    }
    // Requests about users have an enumeration of their own, where no word is said twice.
    let short = rpc
        .strip_prefix("Auth")
        .filter(|rest| rest.starts_with(char::is_uppercase));
    let auth = format!("AuthRequest::{}", short.unwrap_or(&rpc));
    if message.fields.is_empty() {
        return [
            format!("Self::Auth({auth}) => Rpc::{rpc},\n"),
            format!("Self::Auth({auth}) => Vec::new(),\n"),
            format!("Rpc::{rpc} => Some(Self::Auth({auth})),\n"),
        ];
    }
    [
        format!("Self::Auth({auth}(_)) => Rpc::{rpc},\n"),
        format!("Self::Auth({auth}(message)) => message.encode_to_vec(),\n"),
        format!("Rpc::{rpc} => {structure}::decode(wire).ok().map({auth}).map(Self::Auth),\n"),
    ]
}
