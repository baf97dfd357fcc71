//! Settings that several layers share: the etcd release and client connection options.

pub(crate) mod keepalive;
pub(crate) mod release;
