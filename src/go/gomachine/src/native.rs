//! Native functions, which provide what the bundled Go library can't implement in Go: I/O, time,
//! randomness, blocking, and calls to the cluster.

#![expect(
    clippy::disallowed_types,
    reason = "these floats belong to the Go program: they are stored as bits and follow IEEE 754"
)]

use std::sync::Arc;

use super::{Machine, StopReason, goroutine::Goroutine, value::Value};
use units::{ClientConn, Micros};

/// A request from a Go program to its host. The host uses the request or stream ID for any
/// response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HostRequest {
    /// Writes bytes to standard error if the flag is `true`, and otherwise to standard output.
    Print(bool, Vec<u8>),
    /// Starts a timer with this request ID and duration.
    Sleep(u32, Micros),
    /// A request to make a unary etcd call. `method` is the call's URL path at the gRPC gateway,
    /// and `patience` is the timeout, or `Micros::MAX` for no timeout.
    Call {
        ask: u32,
        method: String,
        endpoints: Vec<String>,
        message: Vec<u8>,
        patience: Micros,
        token: String,
        client: ClientConn,
        /// The line of user code that made the call, or 0 if there is none.
        line: u32,
    },
    /// A request to open an etcd stream and send its first message. `method` is the stream's URL
    /// path at the gRPC gateway.
    Open {
        ask: u32,
        method: String,
        endpoints: Vec<String>,
        message: Vec<u8>,
        token: String,
        client: ClientConn,
        line: u32,
    },
    /// Sends another message on the stream with this ID.
    Send(u32, Vec<u8>),
    /// Closes the stream with this ID.
    Close(u32),
    /// A request to run the operation named by `does` on the simulated file system. The meaning of
    /// `bytes` and `number` depends on the operation.
    File {
        ask: u32,
        does: String,
        path: Vec<u8>,
        bytes: Vec<u8>,
        number: i64,
    },
    /// Reads the next line of standard input. The response is empty at the end of the input.
    Read(u32),
    /// A request to receive OS signals as messages on a stream. The fields are the stream ID and a
    /// bit mask of the signals: 1 for SIGINT and 2 for SIGTERM.
    Catch(u32, u32),
    /// The fragment with this number has work to do.
    Wake(u32),
    /// The fragment's statements are done, but a goroutine or stream of it goes on.
    Background,
}

macro_rules! natives {
    ($($name:literal => $does:ident)*) => {
        /// The names of all native functions, indexed by the operand of the `Native` instruction.
        pub const NATIVES: &[&str] = &[$($name),*];

        impl Machine {
            /// Pops `count` arguments and calls the native function with the given index.
            pub(super) fn native(&mut self, number: u32, count: usize) -> Result<(), StopReason> {
                type Native = fn(&mut Machine, Vec<Value>) -> Result<(), StopReason>;
                const ALL: &[Native] = &[$(Machine::$does),*];
                let arguments = self.pop_many(count);
                ALL[number as usize](self, arguments)
            }
        }
    };
}

natives! {
    "write" => native_write
    "exit" => native_exit
    "clock" => native_clock
    "fatal" => native_fatal
    "caller" => native_caller
    "random" => native_random
    "seededState" => native_seeded_state
    "words" => native_args
    "environment" => native_environment
    "park" => native_park
    "unpark" => native_unpark
    "yield" => native_yield
    "goexit" => native_goexit
    "goroutines" => native_goroutine_count
    "call" => native_unary_call
    "open" => native_open_stream
    "send" => native_stream_send
    "hear" => native_stream_receive
    "hang" => native_close_stream
    "file" => native_file_operation
    "input" => native_read_line
    "catch" => native_catch_signals
    "floatText" => native_format_float
    "parseFloat" => native_parse_float
    "sqrt" => native_sqrt
    "fma" => native_fma
    "floatBits" => native_float_to_bits
    "bitsFloat" => native_float_from_bits
    "typeOf" => native_type_of
    "typeName" => native_type_name
    "shape" => native_type_kind
    "part" => native_type_property
    "fieldName" => native_field_name
    "fieldTag" => native_field_tag
    "count" => native_length
    "at" => native_get_element
    "set" => native_set_element
    "keys" => native_map_keys
    "pointed" => native_dereference
    "fresh" => native_make_value
    "plain" => native_to_basic_type
    "typed" => native_with_type
    "address" => native_address
    "isNil" => native_is_nil
    "fits" => native_is_assignable
    "put" => native_map_insert
    "pointerTo" => native_pointer_to_copy
    "placeOf" => native_to_raw_pointer
    "newPlace" => native_alloc_zeroed
    "placeIn" => native_child_pointer
    "load" => native_load
    "store" => native_store
    "pointerAt" => native_to_typed_pointer
    "resize" => native_resize_slice
    "find" => native_find_substring
    "inCase" => native_convert_case
    "class" => native_char_class
    "capacity" => native_capacity
}

/// Returns the bytes of a string or byte slice. Any other value yields no bytes.
fn bytes(machine: &Machine, value: &Value) -> Vec<u8> {
    match value {
        Value::Text(text) => text.to_vec(),
        Value::Slice(slice) => machine.slice_to_bytes(slice),
        _ => Vec::new(),
    }
}

fn value_to_string(machine: &Machine, value: &Value) -> String {
    String::from_utf8_lossy(&bytes(machine, value)).into_owned()
}

impl Machine {
    pub(super) const fn next_request_id(&mut self) -> u32 {
        self.last_request_id += 1;
        self.last_request_id
    }

    /// Returns the next number from the program's pseudorandom number generator (xorshift64*).
    pub(super) const fn next_random(&mut self) -> u64 {
        let mut state = self.rng_state | 1;
        state ^= state >> 12;
        state ^= state << 25;
        state ^= state >> 27;
        self.rng_state = state;
        state.wrapping_mul(0x2545_f491_4f6c_dd1d)
    }

    /// Blocks the current goroutine until the host responds to the request.
    fn block_on_request(
        &mut self,
        request_id: u32,
        wait_reason: &'static str,
    ) -> Result<(), StopReason> {
        self.current.wait_generation += 1;
        self.current.wait_reason = Some(wait_reason);
        self.pending_requests
            .insert(request_id, (self.current.id, self.current.wait_generation));
        Err(StopReason::Blocked)
    }

    fn native_write(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let text = bytes(self, &arguments[1]);
        let is_stderr = arguments[0].is_true();
        let lines = self.batch.lines;
        if let Some((at, HostRequest::Print(to, previous_text))) = self.batch.wishes.last_mut()
            && (*at, *to) == (lines, is_stderr)
        {
            previous_text.extend(text);
        } else {
            self.emit_request(HostRequest::Print(is_stderr, text));
        }
        Ok(())
    }

    fn native_exit(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        Err(StopReason::Exit(arguments[0].as_int() as i32))
    }

    fn native_fatal(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        Err(StopReason::Fatal(value_to_string(self, &arguments[0])))
    }

    fn native_clock(&mut self, _: Vec<Value>) -> Result<(), StopReason> {
        self.push(Value::Int(self.clock));
        Ok(())
    }

    fn native_random(&mut self, _: Vec<Value>) -> Result<(), StopReason> {
        let number = self.next_random().cast_signed();
        self.push(Value::Int(number));
        Ok(())
    }

    fn native_args(&mut self, _: Vec<Value>) -> Result<(), StopReason> {
        let args = self.args.iter().map(|arg| Value::text(arg)).collect();
        let args = self.memory.alloc_slice(args);
        self.push(args);
        Ok(())
    }

    fn native_environment(&mut self, _: Vec<Value>) -> Result<(), StopReason> {
        let all = self
            .environment
            .iter()
            .map(|text| Value::text(text))
            .collect();
        let all = self.memory.alloc_slice(all);
        self.push(all);
        Ok(())
    }

    /// Implements `runtime.Goexit` as a panic with a nil value, which `recover` can't stop.
    fn native_goexit(&mut self, _: Vec<Value>) -> Result<(), StopReason> {
        Err(StopReason::Panic(Value::Nil))
    }

    fn native_goroutine_count(&mut self, _: Vec<Value>) -> Result<(), StopReason> {
        self.push(Value::Int(self.goroutines.len() as i64 + 1));
        Ok(())
    }

    /// Implements `func park(key, nanoseconds) bool`: blocks until another goroutine calls `unpark`
    /// with the same key, or until the timeout expires. A negative timeout never expires. The Go
    /// function returns `true` if it was woken by `unpark`.
    fn native_park(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let time = arguments[1].as_int();
        self.current.wait_generation += 1;
        self.current.wait_reason = Some(if time < 0 { "semacquire" } else { "sleep" });
        let waiter = (self.current.id, self.current.wait_generation);
        self.parked
            .get_or_insert_default(arguments[0].clone())
            .push_back(waiter);
        if time >= 0 {
            self.current.wakes_at = self.clock.saturating_add(time);
            let request_id = self.next_request_id();
            self.pending_requests.insert(request_id, waiter);
            let micros = Micros(time.unsigned_abs().div_ceil(1_000));
            self.emit_request(HostRequest::Sleep(request_id, micros));
        }
        Err(StopReason::Blocked)
    }

    /// Implements `func unpark(key, all) int`: wakes the first goroutine parked on the key, or all
    /// of them. The Go function returns the number woken.
    fn native_unpark(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let all = arguments[1].is_true();
        let mut woken = 0;
        while woken == 0 || all {
            let waiters = self.parked.get_mut(&arguments[0]);
            let Some((goroutine_id, generation)) =
                waiters.and_then(std::collections::VecDeque::pop_front)
            else {
                self.parked.remove(&arguments[0]);
                break;
            };
            if self.resume_if_waiting(goroutine_id, generation, vec![Value::Bool(true)]) {
                woken += 1;
            }
        }
        self.push(Value::Int(woken));
        Ok(())
    }

    /// Pushes `values` onto a goroutine's stack and wakes the goroutine. `generation` identifies
    /// the wait to end. If that wait is already over, does nothing and returns `false`.
    fn resume_if_waiting(&mut self, routine: u32, generation: u32, values: Vec<Value>) -> bool {
        let is_still_waiting = |routine: &Goroutine| {
            routine.wait_generation == generation && routine.wait_reason.is_some()
        };
        if !self
            .goroutines
            .get(&routine)
            .is_some_and(|routine| is_still_waiting(routine))
        {
            return false;
        }
        if let Some(goroutine) = self.goroutines.get_mut(&routine) {
            Arc::make_mut(goroutine).stack.extend(values);
        }
        self.wake(routine);
        true
    }

    fn native_yield(&mut self, _: Vec<Value>) -> Result<(), StopReason> {
        self.current.wait_generation += 1;
        self.run_queue.push_back(self.current.id);
        Err(StopReason::Blocked)
    }

    fn slice_to_strings(&self, value: &Value) -> Vec<String> {
        let Value::Slice(slice) = value else {
            return Vec::new();
        };
        let all = self.memory.elements(slice);
        all.iter()
            .map(|value| value_to_string(self, value))
            .collect()
    }

    /// Decodes the etcd client's connection settings, which the Go library passes as a slice of
    /// integers.
    fn decode_client_settings(&self, value: &Value) -> ClientConn {
        let Value::Slice(slice) = value else {
            return ClientConn::from_config_values(&[]);
        };
        let values: Vec<i64> = self
            .memory
            .elements(slice)
            .iter()
            .map(Value::as_int)
            .collect();
        ClientConn::from_config_values(&values)
    }

    /// Implements `func call(method, endpoints, message, timeout, token, settings) (response, code,
    /// reason)`: makes a unary etcd call and blocks until it completes. The timeout is in
    /// nanoseconds, and a negative one never expires.
    fn native_unary_call(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let ask = self.next_request_id();
        let timeout = arguments[3].as_int();
        self.emit_request(HostRequest::Call {
            ask,
            method: value_to_string(self, &arguments[0]),
            endpoints: self.slice_to_strings(&arguments[1]),
            message: bytes(self, &arguments[2]),
            patience: if timeout < 0 {
                Micros::MAX
            } else {
                Micros(timeout.unsigned_abs() / 1_000)
            },
            token: value_to_string(self, &arguments[4]),
            client: self.decode_client_settings(&arguments[5]),
            line: self.current_user_line(),
        });
        self.block_on_request(ask, "select")
    }

    /// Implements `func open(method, endpoints, message, token, settings) int`: opens a stream to
    /// etcd and returns its ID.
    fn native_open_stream(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let ask = self.next_request_id();
        self.emit_request(HostRequest::Open {
            ask,
            method: value_to_string(self, &arguments[0]),
            endpoints: self.slice_to_strings(&arguments[1]),
            message: bytes(self, &arguments[2]),
            token: value_to_string(self, &arguments[3]),
            client: self.decode_client_settings(&arguments[4]),
            line: self.current_user_line(),
        });
        self.record_open_stream(ask);
        self.push(Value::Int(ask.into()));
        Ok(())
    }

    /// Implements `func send(stream, message)`: sends a message on an open stream.
    fn native_stream_send(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let message = bytes(self, &arguments[1]);
        let stream = arguments[0].as_int() as u32;
        self.emit_stream_request(stream, HostRequest::Send(stream, message));
        Ok(())
    }

    /// Implements `func hear(stream) (message, code, reason)`: returns the next message on a
    /// stream, and blocks if none is buffered.
    fn native_stream_receive(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let stream = arguments[0].as_int() as u32;
        if let Some(values) = self
            .stream_buffers
            .get_mut(&stream)
            .and_then(std::collections::VecDeque::pop_front)
        {
            self.current.stack.extend(values);
            return Ok(());
        }
        self.block_on_request(stream, "select")
    }

    /// Implements `func hang(stream)`: closes a stream. A goroutine that is still receiving from it
    /// gets a "context canceled" error.
    fn native_close_stream(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let stream = arguments[0].as_int() as u32;
        self.emit_stream_request(stream, HostRequest::Close(stream));
        self.on_response(stream, Err((1, "context canceled".to_owned())), false);
        self.stream_buffers.remove(&stream);
        Ok(())
    }

    /// Implements `func file(operation, path, data, number) (result, code, reason)`: performs a
    /// file system operation and blocks until it completes.
    fn native_file_operation(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let ask = self.next_request_id();
        self.emit_request(HostRequest::File {
            ask,
            does: value_to_string(self, &arguments[0]),
            path: bytes(self, &arguments[1]),
            bytes: bytes(self, &arguments[2]),
            number: arguments[3].as_int(),
        });
        self.block_on_request(ask, "IO wait")
    }

    /// Implements `func input() (line, code, reason)`: reads one line from standard input.
    fn native_read_line(&mut self, _: Vec<Value>) -> Result<(), StopReason> {
        let ask = self.next_request_id();
        self.emit_request(HostRequest::Read(ask));
        self.block_on_request(ask, "IO wait")
    }

    /// Implements `func catch(stream, signals) int`: sets the signals to deliver on a stream and
    /// returns the stream's ID. Stream 0 allocates a new ID.
    fn native_catch_signals(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let stream = match arguments[0].as_int() as u32 {
            0 => self.next_request_id(),
            stream => stream,
        };
        self.emit_request(HostRequest::Catch(stream, arguments[1].as_int() as u32));
        self.push(Value::Int(stream.into()));
        Ok(())
    }

    /// Wakes the goroutine whose `Sleep` request has expired, unless it was unparked first.
    pub fn on_timer_expired(&mut self, request_id: u32) {
        if let Some((goroutine_id, generation)) = self.pending_requests.remove(&request_id) {
            self.resume_if_waiting(goroutine_id, generation, vec![Value::Bool(false)]);
        }
    }

    /// Delivers a response or stream message to the goroutine that is waiting for it. An error
    /// consists of a code and a description. Stream messages are buffered if no goroutine is
    /// waiting.
    pub fn on_response(
        &mut self,
        request_id: u32,
        response: Result<Vec<u8>, (i64, String)>,
        is_stream: bool,
    ) {
        let (message, code, error_message) = match response {
            Ok(message) => (message, 0, String::new()),
            Err((code, error_message)) => (Vec::new(), code, error_message),
        };
        let message = Value::Text(message.into());
        let values = vec![message, Value::Int(code), Value::text(&error_message)];
        match self.pending_requests.remove(&request_id) {
            Some((goroutine_id, generation)) => {
                self.resume_if_waiting(goroutine_id, generation, values);
            }
            None if is_stream => self
                .stream_buffers
                .get_or_insert_default(request_id)
                .push_back(values),
            None => {}
        }
    }

    /// Implements `func floatText(value, format, precision, bits)`, which backs
    /// `strconv.FormatFloat`.
    fn native_format_float(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let format = arguments[1].as_int() as u8;
        let text = super::math::format_float(
            arguments[0].as_float(),
            format,
            arguments[2].as_int(),
            arguments[3].as_int(),
        );
        self.push(Value::text(&text));
        Ok(())
    }

    fn native_parse_float(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let parsed = value_to_string(self, &arguments[0])
            .replace('_', "")
            .parse::<f64>();
        let ok = parsed.is_ok();
        self.push(Value::from_float(parsed.unwrap_or_default()));
        self.push(Value::Bool(ok));
        Ok(())
    }

    fn native_sqrt(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        self.push(Value::from_float(arguments[0].as_float().sqrt()));
        Ok(())
    }

    /// Implements `math.FMA`: computes `x*y + z` with a single rounding.
    fn native_fma(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        let [x, y, z] = [0, 1, 2].map(|index| arguments[index].as_float());
        self.push(Value::from_float(x.mul_add(y, z)));
        Ok(())
    }

    fn native_float_to_bits(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        self.push(Value::Int(arguments[0].as_float().to_bits().cast_signed()));
        Ok(())
    }

    fn native_float_from_bits(&mut self, arguments: Vec<Value>) -> Result<(), StopReason> {
        self.push(Value::Float(arguments[0].as_int().cast_unsigned()));
        Ok(())
    }
}

/// Wraps a value and its dynamic type in an interface value.
pub(super) fn to_interface_value(ty: u32, value: Value) -> Value {
    let depth = value.nesting_depth() + 1;
    Value::Any(Arc::new((ty, value, depth)))
}
