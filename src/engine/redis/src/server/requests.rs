//! What a server does with a client's command: the checks, in Redis' order, and who carries it out.

use bytes::Bytes;

use super::{ClientKey, Output, Server, Write};
use crate::{
    Address,
    commands::{Call, Effect, Run, Service, Words, find},
    reply::{NO_REPLICAS, Outcome, READ_ONLY, Refusal, Reply, SYNTAX, unknown, wrong_arity},
};

impl Server {
    pub(super) fn request(&mut self, client: ClientKey, words: Vec<Bytes>) {
        let known = self.clients.or_default(client);
        if known.waits() {
            known.later.push_back(words);
            return;
        }
        if words.is_empty() {
            return;
        }
        self.expire();
        let reply = self.run(client, &words.into());
        if let Some(reply) = reply.unwrap_or_else(|refusal| Some(refusal.into())) {
            self.outputs.push(Output::Reply(client, reply));
        }
        let end = self.history.end;
        if let Some(known) = self.clients.get_mut(&client) {
            known.seen = end;
        }
    }

    /// The answer, unless it comes later or has been given.
    fn run(&mut self, client: ClientKey, words: &Words) -> Result<Option<Reply>, Refusal> {
        let command = find(&words[0]).ok_or_else(|| unknown(words))?;
        if !command.takes(words.len()) {
            return Err(wrong_arity(command.name));
        }
        if command.writes {
            if self.following.is_some() {
                return Err(READ_ONLY.into());
            }
            if self.lacks_replicas() {
                return Err(NO_REPLICAS.into());
            }
        }
        let listens = self
            .clients
            .get(&client)
            .is_some_and(|client| !client.channels.is_empty());
        let allowed = [Service::Ping, Service::Subscribe, Service::Unsubscribe];
        match command.run {
            Run::Server(service) if !listens || allowed.contains(&service) => {
                self.serve(client, service, words)
            }
            Run::Data(run) if !listens => self.work(run, words).map(Some),
            Run::Server(_) | Run::Data(_) => {
                let name = command.name;
                Err(Refusal(format!(
                    "ERR Can't execute '{name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / \
                     QUIT / RESET are allowed in this context"
                )))
            }
        }
    }

    fn work(&mut self, run: fn(&mut Call<'_>) -> Outcome, words: &Words) -> Outcome {
        let now = self.unix_ms();
        let (data, effect) = (&mut self.data, Effect::None);
        let mut call = Call {
            data,
            now,
            words,
            effect,
        };
        let reply = run(&mut call)?;
        match call.effect {
            Effect::None => {}
            Effect::Same => self.propagate(words.clone()),
            Effect::Other(others) => self.propagate(others),
        }
        Ok(reply)
    }

    fn serve(
        &mut self,
        client: ClientKey,
        service: Service,
        words: &Words,
    ) -> Result<Option<Reply>, Refusal> {
        let reply = match service {
            Service::BgSave => match words.get(1) {
                Some(word) if !word.eq_ignore_ascii_case(b"schedule") => Err(SYNTAX.into()),
                _ => self.bgsave(),
            },
            Service::Config => self.config(words),
            Service::Echo => Ok(Reply::Bulk(words[1].clone())),
            Service::Info => Ok(self.info(&words[1..])),
            Service::LastSave => Ok(Reply::Integer(self.saving.last.cast_signed())),
            Service::Ping => return self.ping(client, words).map(Some),
            Service::Publish => {
                let heard = self.publish(&words[1], &words[2]);
                if self.following.is_none() {
                    self.history.append(words.clone());
                }
                Ok(Reply::count(heard))
            }
            Service::ReplicaOf => self.replica_of(words),
            Service::Role => Ok(self.role()),
            Service::Save => return self.save(client).map(|()| None),
            Service::Subscribe => {
                self.subscribe(client, &words[1..]);
                return Ok(None);
            }
            Service::Unsubscribe => {
                self.unsubscribe(client, &words[1..]);
                return Ok(None);
            }
            Service::Wait => return self.wait(client, words),
        };
        reply.map(Some)
    }

    fn ping(&self, client: ClientKey, words: &Words) -> Outcome {
        if words.len() > 2 {
            return Err(wrong_arity("ping"));
        }
        let word = words.get(1).cloned();
        if self
            .clients
            .get(&client)
            .is_some_and(|client| !client.channels.is_empty())
        {
            let word = word.unwrap_or_default();
            return Ok(Reply::list([Bytes::from_static(b"pong"), word]));
        }
        Ok(word.map_or_else(|| Reply::Status("PONG".to_owned()), Reply::Bulk))
    }

    fn config(&mut self, words: &Words) -> Outcome {
        let order = String::from_utf8_lossy(&words[1]).into_owned();
        let rest = &words[2..];
        match order.to_ascii_lowercase().as_str() {
            "get" if rest.is_empty() => Err(wrong_arity("config|get")),
            "get" => Ok(self.settings.find(rest)),
            "rewrite" => {
                let settings = Write::Settings(self.settings.clone());
                self.outputs.push(Output::Write(settings));
                Ok(Reply::ok())
            }
            "set" if rest.len() < 2 => Err(wrong_arity("config|set")),
            "set" if !rest.len().is_multiple_of(2) => Err(SYNTAX.into()),
            "set" => {
                let logged = self.settings.append_only;
                let reply = self.settings.change(rest)?;
                if self.settings.append_only && !logged {
                    self.rewrite_log();
                }
                Ok(reply)
            }
            _ => {
                let text = format!("ERR unknown subcommand '{order}'. Try CONFIG HELP.");
                Err(Refusal(text))
            }
        }
    }

    fn replica_of(&mut self, words: &Words) -> Outcome {
        let (host, port) = (&words[1], &words[2]);
        if host.eq_ignore_ascii_case(b"no") && port.eq_ignore_ascii_case(b"one") {
            self.stop_following();
            return Ok(Reply::ok());
        }
        let port = std::str::from_utf8(port)
            .ok()
            .and_then(|text| text.parse().ok());
        let port = port.ok_or("ERR Invalid master port")?;
        let primary = Address {
            host: host.clone(),
            port,
        };
        if self.follows(&primary) {
            let text = "OK Already connected to specified master";
            return Ok(Reply::Status(text.to_owned()));
        }
        self.start_following(primary);
        Ok(Reply::ok())
    }
}
