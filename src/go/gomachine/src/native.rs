//! What the library's Go cannot do by itself: text, time, chance, waiting, calls to the cluster.

#![expect(
    clippy::disallowed_types,
    reason = "a Go program's own values: kept as bits, and changed as IEEE 754 defines"
)]

use std::sync::Arc;

use super::{Machine, Stop, routine::Routine, value::Value};
use units::{ClientConn, Micros};

/// What a program wants of the world; each is answered by its number but for text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wish {
    /// To standard error, or output.
    Print(bool, Vec<u8>),
    /// To be woken after a while.
    Sleep(u32, Micros),
    /// A call: its path at the gateway, endpoints, message and patience; `Micros::MAX` is none.
    Call {
        ask: u32,
        method: String,
        endpoints: Vec<String>,
        message: Vec<u8>,
        patience: Micros,
        token: String,
        client: ClientConn,
        /// The visitor's line that asks; 0 if none does.
        line: u32,
    },
    /// A stream is opened with its first message; its path at the gateway says which.
    Open {
        ask: u32,
        method: String,
        endpoints: Vec<String>,
        message: Vec<u8>,
        token: String,
        client: ClientConn,
        line: u32,
    },
    /// One more message goes up a stream.
    Send(u32, Vec<u8>),
    /// A stream is closed.
    Close(u32),
    /// Something is done with the visit's files: what, where, with which bytes and which number.
    File {
        ask: u32,
        does: String,
        path: Vec<u8>,
        bytes: Vec<u8>,
        number: i64,
    },
    /// The next line of standard input; nothing at its end.
    Read(u32),
    /// From now on the program hears of these signals down a stream: 1 SIGINT, 2 SIGTERM.
    Catch(u32, u32),
}

macro_rules! natives {
    ($($name:literal => $does:ident)*) => {
        /// The names of all native functions, each at its number.
        pub const NATIVES: &[&str] = &[$($name),*];

        impl Machine {
            /// Calls a native function with the arguments on the stack.
            pub(super) fn native(&mut self, number: u32, count: usize) -> Result<(), Stop> {
                type Native = fn(&mut Machine, Vec<Value>) -> Result<(), Stop>;
                const ALL: &[Native] = &[$(Machine::$does),*];
                let arguments = self.take(count);
                ALL[number as usize](self, arguments)
            }
        }
    };
}

natives! {
    "write" => write
    "exit" => end
    "clock" => time
    "fatal" => end_fatally
    "caller" => caller
    "random" => any_number
    "words" => all_words
    "environment" => all_environment
    "park" => park
    "unpark" => unpark
    "yield" => give_way
    "goexit" => end_routine
    "goroutines" => count_routines
    "call" => call
    "open" => open
    "send" => send_up
    "hear" => hear
    "hang" => hang
    "file" => file
    "input" => input
    "catch" => catch
    "floatText" => float_text
    "parseFloat" => parse_float
    "sqrt" => sqrt
    "fma" => fma
    "floatBits" => float_bits
    "bitsFloat" => bits_float
    "typeOf" => type_of
    "typeName" => type_name
    "shape" => shape
    "part" => type_part
    "fieldName" => field_name
    "fieldTag" => field_tag
    "count" => count
    "at" => part_at
    "set" => set_part
    "keys" => all_keys
    "pointed" => pointed
    "fresh" => fresh
    "plain" => plain
    "typed" => typed
    "address" => address
    "isNil" => is_nil
    "fits" => fits
    "put" => put_key
    "pointerTo" => pointer_to
    "placeOf" => place_of
    "newPlace" => new_place
    "placeIn" => place_in
    "load" => load_place
    "store" => store_place
    "pointerAt" => pointer_at
    "resize" => resize
    "find" => find
    "inCase" => in_case
    "class" => class
}

/// Bytes of a text or of a slice.
fn bytes(machine: &Machine, value: &Value) -> Vec<u8> {
    match value {
        Value::Text(text) => text.to_vec(),
        Value::Slice(slice) => machine.bytes(slice),
        _ => Vec::new(),
    }
}

fn text(machine: &Machine, value: &Value) -> String {
    String::from_utf8_lossy(&bytes(machine, value)).into_owned()
}

impl Machine {
    pub(super) const fn ask(&mut self) -> u32 {
        self.asks += 1;
        self.asks
    }

    /// The next number of the program's own chance (xorshift64*).
    pub(super) const fn random(&mut self) -> u64 {
        let mut chance = self.chance | 1;
        chance ^= chance >> 12;
        chance ^= chance << 25;
        chance ^= chance >> 27;
        self.chance = chance;
        chance.wrapping_mul(0x2545_f491_4f6c_dd1d)
    }

    /// The goroutine waits for an answer of the world.
    fn wait_for(&mut self, ask: u32, why: &'static str) -> Result<(), Stop> {
        self.now.waits += 1;
        self.now.waiting = Some(why);
        self.asked.insert(ask, (self.now.number, self.now.waits));
        Err(Stop::Waits)
    }

    fn write(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let text = bytes(self, &arguments[1]);
        let errors = arguments[0].truth();
        let lines = self.done.lines;
        if let Some((at, Wish::Print(to, before))) = self.done.wishes.last_mut()
            && (*at, *to) == (lines, errors)
        {
            before.extend(text);
        } else {
            self.wish(Wish::Print(errors, text));
        }
        Ok(())
    }

    fn end(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        Err(Stop::Exit(arguments[0].int() as i32))
    }

    fn end_fatally(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        Err(Stop::Fatal(text(self, &arguments[0])))
    }

    fn time(&mut self, _: Vec<Value>) -> Result<(), Stop> {
        self.push(Value::Int(self.clock));
        Ok(())
    }

    fn any_number(&mut self, _: Vec<Value>) -> Result<(), Stop> {
        let number = self.random().cast_signed();
        self.push(Value::Int(number));
        Ok(())
    }

    fn all_words(&mut self, _: Vec<Value>) -> Result<(), Stop> {
        let words = self.words.iter().map(|word| Value::text(word)).collect();
        let words = self.memory.slice(words);
        self.push(words);
        Ok(())
    }

    fn all_environment(&mut self, _: Vec<Value>) -> Result<(), Stop> {
        let all = self
            .environment
            .iter()
            .map(|text| Value::text(text))
            .collect();
        let all = self.memory.slice(all);
        self.push(all);
        Ok(())
    }

    /// `goexit()`: as a panic without a value, from which nobody recovers.
    fn end_routine(&mut self, _: Vec<Value>) -> Result<(), Stop> {
        Err(Stop::Panic(Value::Nil))
    }

    fn count_routines(&mut self, _: Vec<Value>) -> Result<(), Stop> {
        self.push(Value::Int(self.routines.len() as i64 + 1));
        Ok(())
    }

    /// Waits until somebody wakes who parks here, or until so many nanoseconds are over; below
    /// zero: without end. Says whether it was woken.
    fn park(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let time = arguments[1].int();
        self.now.waits += 1;
        self.now.waiting = Some(if time < 0 { "semacquire" } else { "sleep" });
        let waiter = (self.now.number, self.now.waits);
        self.parked
            .or_default(arguments[0].clone())
            .push_back(waiter);
        if time >= 0 {
            let ask = self.ask();
            self.asked.insert(ask, waiter);
            let micros = Micros(time.unsigned_abs().div_ceil(1_000));
            self.wish(Wish::Sleep(ask, micros));
        }
        Err(Stop::Waits)
    }

    /// Wakes the first who parks here, or everybody; says how many.
    fn unpark(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let all = arguments[1].truth();
        let mut woken = 0;
        while woken == 0 || all {
            let waiters = self.parked.get_mut(&arguments[0]);
            let Some((routine, wait)) = waiters.and_then(std::collections::VecDeque::pop_front)
            else {
                self.parked.remove(&arguments[0]);
                break;
            };
            if self.end_wait(routine, wait, vec![Value::Bool(true)]) {
                woken += 1;
            }
        }
        self.push(Value::Int(woken));
        Ok(())
    }

    /// Ends a wait with values for its goroutine, if it still waits so.
    fn end_wait(&mut self, routine: u32, wait: u32, values: Vec<Value>) -> bool {
        let is_it = |routine: &Routine| routine.waits == wait && routine.waiting.is_some();
        if !self
            .routines
            .get(&routine)
            .is_some_and(|routine| is_it(routine))
        {
            return false;
        }
        if let Some(routines) = self.routines.get_mut(&routine) {
            Arc::make_mut(routines).stack.extend(values);
        }
        self.wake(routine);
        true
    }

    fn give_way(&mut self, _: Vec<Value>) -> Result<(), Stop> {
        self.now.waits += 1;
        self.ready.push_back(self.now.number);
        Err(Stop::Waits)
    }

    fn texts(&self, value: &Value) -> Vec<String> {
        let Value::Slice(slice) = value else {
            return Vec::new();
        };
        let all = self.memory.elements(slice);
        all.iter().map(|value| text(self, value)).collect()
    }

    /// What a program says of its client.
    fn client(&self, value: &Value) -> ClientConn {
        let Value::Slice(slice) = value else {
            return ClientConn::told(&[]);
        };
        let values: Vec<i64> = self.memory.elements(slice).iter().map(Value::int).collect();
        ClientConn::told(&values)
    }

    /// `call(method, endpoints, message, patience, token, manner) (answer, code, why)`.
    fn call(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let ask = self.ask();
        let patience = arguments[3].int();
        self.wish(Wish::Call {
            ask,
            method: text(self, &arguments[0]),
            endpoints: self.texts(&arguments[1]),
            message: bytes(self, &arguments[2]),
            patience: if patience < 0 {
                Micros::MAX
            } else {
                Micros(patience.unsigned_abs() / 1_000)
            },
            token: text(self, &arguments[4]),
            client: self.client(&arguments[5]),
            line: self.own_line(),
        });
        self.wait_for(ask, "select")
    }

    /// `open(method, endpoints, message, token, manner) stream`.
    fn open(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let ask = self.ask();
        self.wish(Wish::Open {
            ask,
            method: text(self, &arguments[0]),
            endpoints: self.texts(&arguments[1]),
            message: bytes(self, &arguments[2]),
            token: text(self, &arguments[3]),
            client: self.client(&arguments[4]),
            line: self.own_line(),
        });
        self.push(Value::Int(ask.into()));
        Ok(())
    }

    /// `send(stream, message)`.
    fn send_up(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let message = bytes(self, &arguments[1]);
        self.wish(Wish::Send(arguments[0].int() as u32, message));
        Ok(())
    }

    /// `hear(stream) (message, code, why)`.
    fn hear(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let stream = arguments[0].int() as u32;
        if let Some(values) = self
            .heard
            .get_mut(&stream)
            .and_then(std::collections::VecDeque::pop_front)
        {
            self.now.stack.extend(values);
            return Ok(());
        }
        self.wait_for(stream, "select")
    }

    /// `hang(stream)`: whoever still listens hears that it ended.
    fn hang(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let stream = arguments[0].int() as u32;
        self.wish(Wish::Close(stream));
        self.answered(stream, Err((1, "context canceled".to_owned())), false);
        self.heard.remove(&stream);
        Ok(())
    }

    /// `file(does, path, bytes, number) (answer, code, why)`.
    fn file(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let ask = self.ask();
        self.wish(Wish::File {
            ask,
            does: text(self, &arguments[0]),
            path: bytes(self, &arguments[1]),
            bytes: bytes(self, &arguments[2]),
            number: arguments[3].int(),
        });
        self.wait_for(ask, "IO wait")
    }

    /// `input() (line, code, why)`.
    fn input(&mut self, _: Vec<Value>) -> Result<(), Stop> {
        let ask = self.ask();
        self.wish(Wish::Read(ask));
        self.wait_for(ask, "IO wait")
    }

    /// `catch(stream, signals) stream`: a new one for 0.
    fn catch(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let stream = match arguments[0].int() as u32 {
            0 => self.ask(),
            stream => stream,
        };
        self.wish(Wish::Catch(stream, arguments[1].int() as u32));
        self.push(Value::Int(stream.into()));
        Ok(())
    }

    /// The time of a wish is over.
    pub fn slept(&mut self, ask: u32) {
        if let Some((routine, wait)) = self.asked.remove(&ask) {
            self.end_wait(routine, wait, vec![Value::Bool(false)]);
        }
    }

    /// An answer came, or something down a stream: a message, or a code and why there is none.
    pub fn answered(&mut self, ask: u32, answer: Result<Vec<u8>, (i64, String)>, is_stream: bool) {
        let (message, code, why) = match answer {
            Ok(message) => (message, 0, String::new()),
            Err((code, why)) => (Vec::new(), code, why),
        };
        let message = Value::Text(message.into());
        let values = vec![message, Value::Int(code), Value::text(&why)];
        match self.asked.remove(&ask) {
            Some((routine, wait)) => {
                self.end_wait(routine, wait, values);
            }
            None if is_stream => self.heard.or_default(ask).push_back(values),
            None => {}
        }
    }

    /// `floatText(value, format, precision, bits)`.
    fn float_text(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let format = arguments[1].int() as u8;
        let text = super::math::float_text(
            arguments[0].float(),
            format,
            arguments[2].int(),
            arguments[3].int(),
        );
        self.push(Value::text(&text));
        Ok(())
    }

    fn parse_float(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let read = text(self, &arguments[0]).replace('_', "").parse::<f64>();
        let there = read.is_ok();
        self.push(Value::of_float(read.unwrap_or_default()));
        self.push(Value::Bool(there));
        Ok(())
    }

    fn sqrt(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        self.push(Value::of_float(arguments[0].float().sqrt()));
        Ok(())
    }

    /// `fma(x, y, z)`: x*y + z, rounded once.
    fn fma(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        let [x, y, z] = [0, 1, 2].map(|place| arguments[place].float());
        self.push(Value::of_float(x.mul_add(y, z)));
        Ok(())
    }

    fn float_bits(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        self.push(Value::Int(arguments[0].float().to_bits().cast_signed()));
        Ok(())
    }

    fn bits_float(&mut self, arguments: Vec<Value>) -> Result<(), Stop> {
        self.push(Value::Float(arguments[0].int().cast_unsigned()));
        Ok(())
    }
}

/// A value with its type, as interfaces hold it.
pub(super) fn any_of(ty: u32, value: Value) -> Value {
    let depth = value.depth() + 1;
    Value::Any(Arc::new((ty, value, depth)))
}
