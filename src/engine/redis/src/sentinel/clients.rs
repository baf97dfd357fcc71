//! What a sentinel answers to clients: above all, where the primary is.

use bytes::Bytes;

use super::Sentinel;
use crate::{
    ClientKey, Output, Reply,
    reply::{Outcome, Refusal, unknown, wrong_arity},
};

impl Sentinel {
    pub(super) fn request(&mut self, client: ClientKey, words: &[Bytes]) {
        if let Some(name) = words.first() {
            let name = String::from_utf8_lossy(name).to_ascii_lowercase();
            let reply = self.answer(&name, words);
            let reply = reply.unwrap_or_else(Reply::from);
            self.outputs.push(Output::Reply(client, reply));
        }
    }

    fn answer(&self, name: &str, words: &[Bytes]) -> Outcome {
        match (name, words) {
            ("ping", [_]) => Ok(Reply::Status("PONG".to_owned())),
            ("ping", [_, word]) => Ok(Reply::Bulk(word.clone())),
            ("role", [_]) => {
                let names = Reply::list([self.watch.name.clone()]);
                Ok(Reply::Array(vec![Reply::text("sentinel"), names]))
            }
            ("sentinel", [_, order, rest @ ..]) => self.sentinel(order, rest),
            ("ping" | "role" | "sentinel", _) => Err(wrong_arity(name)),
            _ => Err(unknown(words)),
        }
    }

    fn sentinel(&self, order: &Bytes, rest: &[Bytes]) -> Outcome {
        let order = String::from_utf8_lossy(order);
        if !order.eq_ignore_ascii_case("get-master-addr-by-name") {
            let text = format!("ERR unknown subcommand '{order}'. Try SENTINEL HELP.");
            return Err(Refusal(text));
        }
        let [name] = rest else {
            return Err(wrong_arity("sentinel|get-master-addr-by-name"));
        };
        if *name != self.watch.name {
            return Ok(Reply::Nil);
        }
        let primary = self.current_primary();
        let port = Bytes::from(primary.port.to_string());
        Ok(Reply::list([primary.host.clone(), port]))
    }
}
