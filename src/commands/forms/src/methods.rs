//! clientv3's methods that are their request's fields one after the other: one table writes the
//! call and reads it. It must not know keys, transactions or watches, which have options.

use std::fmt::Write as _;

use etcd::api::schema::{Field, FieldKind};
use etcd::api::{Request, Rpc};
use gateway::wire::{Writer, fields};
use units::golang::quote;
use units::wire::Held;

#[derive(Debug)]
pub(crate) struct Method {
    /// Its name in clientv3.
    pub(crate) go: &'static str,
    /// The call that it makes.
    rpc: Rpc,
    /// The tags of the fields that are its arguments, after the context.
    args: &'static [u32],
    /// What the request has besides, as protobuf.
    fixed: &'static [u8],
    /// An option, and the tag of the field that it sets.
    pub(crate) option: (&'static str, u32),
    /// Whether an endpoint comes before the arguments.
    pub(crate) at: bool,
}

const fn method(go: &'static str, rpc: Rpc, args: &'static [u32]) -> Method {
    Method {
        go,
        rpc,
        args,
        fixed: &[],
        option: ("", 0),
        at: false,
    }
}

impl Method {
    const fn fixed(mut self, fixed: &'static [u8]) -> Self {
        self.fixed = fixed;
        self
    }

    const fn option(mut self, name: &'static str, tag: u32) -> Self {
        self.option = (name, tag);
        self
    }

    const fn at(mut self) -> Self {
        self.at = true;
        self
    }
}

/// All of them.
pub(crate) const METHODS: &[Method] = &[
    method("Compact", Rpc::Compact, &[1]).option("WithCompactPhysical", 2),
    method("Grant", Rpc::LeaseGrant, &[1]),
    method("Revoke", Rpc::LeaseRevoke, &[1]),
    method("TimeToLive", Rpc::LeaseTimeToLive, &[1]).option("WithAttachedKeys", 2),
    method("Leases", Rpc::LeaseLeases, &[]),
    method("KeepAliveOnce", Rpc::LeaseKeepAlive, &[1]),
    method("MemberList", Rpc::MemberList, &[]).fixed(&[8, 1]),
    method("MemberAdd", Rpc::MemberAdd, &[1]),
    method("MemberAddAsLearner", Rpc::MemberAdd, &[1]).fixed(&[16, 1]),
    method("MemberRemove", Rpc::MemberRemove, &[1]),
    method("MemberUpdate", Rpc::MemberUpdate, &[1, 2]),
    method("MemberPromote", Rpc::MemberPromote, &[1]),
    method("Status", Rpc::Status, &[]).at(),
    method("HashKV", Rpc::HashKv, &[1]).at(),
    method("Defragment", Rpc::Defragment, &[]).at(),
    method("MoveLeader", Rpc::MoveLeader, &[1]),
    method("AlarmList", Rpc::Alarm, &[]),
    method("AuthEnable", Rpc::AuthEnable, &[]),
    method("AuthDisable", Rpc::AuthDisable, &[]),
    method("UserAdd", Rpc::UserAdd, &[1, 2]).fixed(&[26, 0]),
    method("UserGet", Rpc::UserGet, &[1]),
    method("UserList", Rpc::UserList, &[]),
    method("UserDelete", Rpc::UserDelete, &[1]),
    method("UserChangePassword", Rpc::UserChangePassword, &[1, 2]),
    method("UserGrantRole", Rpc::UserGrantRole, &[1, 2]),
    method("UserRevokeRole", Rpc::UserRevokeRole, &[1, 2]),
    method("RoleAdd", Rpc::RoleAdd, &[1]),
    method("RoleGet", Rpc::RoleGet, &[1]),
    method("RoleList", Rpc::RoleList, &[]),
    method("RoleDelete", Rpc::RoleDelete, &[1]),
    method(
        "RoleRevokePermission",
        Rpc::RoleRevokePermission,
        &[1, 2, 3],
    ),
];

impl Method {
    fn fields(&self) -> Option<Vec<&'static Field>> {
        let all = self.rpc.method().request.fields;
        let field = |tag: &u32| all.iter().find(|field| field.tag == *tag);
        self.args.iter().map(field).collect()
    }

    fn made(&self, writer: Writer, optional: bool) -> Option<Request> {
        let mut wire = writer.end();
        wire.extend_from_slice(self.fixed);
        if optional {
            // A flag of a tag below sixteen.
            wire.extend_from_slice(&[u8::try_from(self.option.1 << 3).ok()?, 1]);
        }
        Request::decode(self.rpc, &wire)
    }

    /// The call that makes a request of this wire form; `None` where no arguments make it.
    pub(super) fn call(&self, request: &Request, wire: &[u8], endpoint: &str) -> Option<String> {
        let given = fields(wire);
        let mut text = format!("cli.{}(ctx", self.go);
        if self.at {
            put(&mut text, format_args!(", {}", quote(endpoint.as_bytes())));
        }
        let mut writer = Writer::default();
        for field in self.fields()? {
            let values = given.iter().filter(|sent| sent.0 == field.tag);
            argument(
                &mut text,
                &mut writer,
                field,
                values.map(|sent| sent.1).collect(),
            );
        }
        let (option, tag) = self.option;
        let optional = tag != 0 && given.iter().any(|sent| sent.0 == tag);
        if optional {
            put(&mut text, format_args!(", clientv3.{option}()"));
        }
        text.push(')');
        (self.made(writer, optional).as_ref() == Some(request)).then_some(text)
    }
}

/// One argument out of the request, and into another just like it.
fn argument(text: &mut String, writer: &mut Writer, field: &Field, values: Vec<Held<'_>>) {
    let mut list = Vec::new();
    for value in &values {
        match value {
            Held::Bytes(bytes) => {
                writer.bytes(field, bytes);
                list.push(quote(bytes));
            }
            Held::Number(number) => {
                writer.number(field, *number);
                list.push(match field.kind {
                    FieldKind::Uint => format!("{number:#x}"),
                    _ if field.name == "ID" => super::go::lease(number.cast_signed()),
                    _ => number.cast_signed().to_string(),
                });
            }
        }
    }
    let nothing = match field.kind {
        FieldKind::Text | FieldKind::Bytes => "\"\"",
        _ => "0",
    };
    let one = list.first().map_or(nothing, String::as_str);
    if field.many {
        put(text, format_args!(", []string{{{}}}", list.join(", ")));
    } else {
        put(text, format_args!(", {one}"));
    }
}

fn put(text: &mut String, more: std::fmt::Arguments<'_>) {
    text.write_fmt(more).expect("a String takes every write");
}
