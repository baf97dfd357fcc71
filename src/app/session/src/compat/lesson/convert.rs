//! Converts between a released type and the type of the same name in the `lesson` crate.

/// A released type. Converting from the model drops whatever was added after the release.
pub trait Released {
    type Model;

    fn from_model(model: &Self::Model) -> Self;
    fn to_model(&self) -> Self::Model;
}

macro_rules! unchanged {
    ($($type:ty),+) => {$(
        impl Released for $type {
            type Model = Self;

            fn from_model(model: &Self) -> Self {
                model.clone()
            }

            fn to_model(&self) -> Self {
                self.clone()
            }
        }
    )+};
}

unchanged!(bool, u8, u64, usize, String, (String, String), &'static str);

impl<T: Released> Released for Vec<T> {
    type Model = Vec<T::Model>;

    fn from_model(model: &Self::Model) -> Self {
        model.iter().map(T::from_model).collect()
    }

    fn to_model(&self) -> Self::Model {
        self.iter().map(T::to_model).collect()
    }
}

impl<T: Released> Released for Option<T> {
    type Model = Option<T::Model>;

    fn from_model(model: &Self::Model) -> Self {
        model.as_ref().map(T::from_model)
    }

    fn to_model(&self) -> Self::Model {
        self.as_ref().map(T::to_model)
    }
}

/// Converts both the value and the error of an internal function.
pub(crate) fn from_result<T: Released, E: Released>(
    result: Result<T::Model, E::Model>,
) -> Result<T, E> {
    result.as_ref().map(T::from_model).map_err(E::from_model)
}

/// Defines a released type, and its conversions from and to `model::NAME`.
///
/// A struct lists the model's newer fields after `without`, and an enum maps the model's newer
/// variants after `else`. The fields of a tuple variant need names here. A `const enum` has no
/// fields, and can be converted in a `const fn`.
macro_rules! released {
    ($(#[$meta:meta])* struct $name:ident { $($field:ident: $type:ty,)+ }
        $(without $($newer:ident),+)?) => {
        $(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub struct $name { $(pub $field: $type,)+ }

        impl Released for $name {
            type Model = model::$name;

            fn from_model(model: &Self::Model) -> Self {
                Self { $($field: Released::from_model(&model.$field),)+ }
            }

            fn to_model(&self) -> Self::Model {
                model::$name {
                    $($field: self.$field.to_model(),)+
                    $($($newer: Default::default(),)+)?
                }
            }
        }
    };
    ($(#[$meta:meta])* const enum $name:ident { $($variant:ident,)+ } $(else $newer:tt)?) => {
        released! { $(#[$meta])* enum $name { $($variant,)+ } $(else $newer)? }

        impl $name {
            pub(super) const fn model(self) -> model::$name {
                match self { $(Self::$variant => model::$name::$variant,)+ }
            }
        }
    };
    ($(#[$meta:meta])* enum $name:ident {$(
        $(#[$default:meta])? $variant:ident
        $(($($item:ident: $item_type:ty),+))? $({ $($field:ident: $type:ty),+ })?,
    )+} $(else { $($newer:pat => $fallback:expr,)+ })?) => {
        $(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum $name {
            $($(#[$default])? $variant $(($($item_type),+))? $({ $($field: $type),+ })?,)+
        }

        impl Released for $name {
            type Model = model::$name;

            fn from_model(model: &Self::Model) -> Self {
                match model {
                    $(model::$name::$variant $(($($item),+))? $({ $($field),+ })? => Self::$variant
                        $(($(Released::from_model($item)),+))?
                        $({ $($field: Released::from_model($field)),+ })?,)+
                    $($($newer => $fallback,)+)?
                }
            }

            fn to_model(&self) -> Self::Model {
                match self {
                    $(Self::$variant $(($($item),+))? $({ $($field),+ })? => model::$name::$variant
                        $(($($item.to_model()),+))? $({ $($field: $field.to_model()),+ })?,)+
                }
            }
        }
    };
}

pub(crate) use released;
