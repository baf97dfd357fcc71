//! The strings of the store panels, in English and Chinese. See [`ui_base::i18n`].

pub mod inspector;
pub mod keys;
pub mod leases;
pub mod preview;
pub mod revisions;
pub mod storage;
pub mod store;
pub mod watchers;

ui_base::sections! {
    pub trait StoreStrings;

    inspector: Inspector,
    keys: Keys,
    leases: Leases,
    preview: Preview,
    revisions: Revisions,
    storage: Storage,
    store: Store,
    watchers: Watchers,
}
