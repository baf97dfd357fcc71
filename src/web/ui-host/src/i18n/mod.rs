//! The strings of the trace bar and the external clients, in English and Chinese. See [`ui_base::i18n`].

pub mod external_clients;

ui_base::sections! {
    pub trait HostStrings;

    /// Strings for the notices about real etcd clients connected through `etcdscope-serve`.
    external_clients: ExternalClientStrings,
}
