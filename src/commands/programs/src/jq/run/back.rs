//! Where another value may come from, and what happens once none does.

use super::{
    Env, Here, Next, Path, Run,
    give::{Kont, longer},
};
use crate::{
    jq::{json::Json, tree::Filter},
    numbers::Double,
};

/// A place to go back to.
pub(super) enum Fork<'a> {
    /// What stands behind a comma.
    Eval(&'a Filter, Env<'a>, Here, Kont<'a>),
    /// The next part of a value.
    Each(Here, usize, Kont<'a>),
    /// From a number to another, by so much.
    Range([Double; 3], Path, Kont<'a>),
    /// `[X]`, as far as it is.
    Collect(Vec<Json>, Path, Kont<'a>),
    Reduce(Json, Path, Kont<'a>),
    Foreach(Json),
    /// `X // Y`: whether X gave something.
    Else(bool, &'a Filter, Env<'a>, Here, Kont<'a>),
    /// What happens if something goes wrong.
    Try(Option<&'a Filter>, Env<'a>, Path, Kont<'a>),
    /// So many values may still come.
    Limit(i64),
    Mark,
}

impl<'a> Run<'a> {
    /// Goes back to the last place that may give another value; nothing if there is none.
    pub(super) fn back(&mut self) -> Option<Next<'a>> {
        loop {
            return Some(match self.forks.pop()? {
                Fork::Eval(filter, env, here, kont) => Next::Eval(filter, env, here, kont),
                Fork::Each(here, place, kont) => {
                    let (key, value, count) = match &here.value {
                        Json::Array(values, _) if place < values.len() => {
                            (Json::count(place), values[place].clone(), values.len())
                        }
                        Json::Object(pairs, _) if place < pairs.len() => {
                            let (key, value) = &pairs[place];
                            (Json::String(key.clone()), value.clone(), pairs.len())
                        }
                        _ => continue,
                    };
                    let path = longer(here.path.clone(), key);
                    if place + 1 < count {
                        self.forks.push(Fork::Each(here, place + 1, kont.clone()));
                    }
                    Next::Give(Here { value, path }, kont)
                }
                Fork::Range([at, to, by], path, kont) => {
                    let goes_on = if by.is_below_zero() {
                        at.order(to).is_some_and(|ordering| ordering.is_gt())
                    } else {
                        at.order(to).is_some_and(|ordering| ordering.is_lt()) && !by.is_zero()
                    };
                    if !goes_on {
                        continue;
                    }
                    let value = Json::Number(at);
                    let here = Here::made(&path, value);
                    let next = Fork::Range([at.plus(by), to, by], path, kont.clone());
                    self.forks.push(next);
                    Next::Give(here, kont)
                }
                Fork::Collect(values, path, kont) => {
                    Next::Give(Here::made(&path, Json::list(values)), kont)
                }
                Fork::Reduce(value, path, kont) => Next::Give(Here::made(&path, value), kont),
                Fork::Else(false, other, env, here, kont) => Next::Eval(other, env, here, kont),
                Fork::Else(..) | Fork::Foreach(_) | Fork::Try(..) | Fork::Limit(_) | Fork::Mark => {
                    continue;
                }
            });
        }
    }

    /// What goes on after a mistake; the mistake itself if nothing does.
    pub(super) fn caught(&mut self, why: Json) -> Result<Next<'a>, Json> {
        while let Some(fork) = self.forks.pop() {
            if let Fork::Try(caught, env, path, kont) = fork {
                return Ok(match caught {
                    Some(filter) => Next::Eval(filter, env, Here::made(&path, why), kont),
                    None => Next::Back,
                });
            }
        }
        Err(why)
    }
}
