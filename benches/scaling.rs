//! Measures how CPU time and memory grow with ten times the keys, revisions or requests.
//!
//! ```text
//! cargo run --release -p session --example scaling [NAME]
//! ```
//!
//! `NAME` selects the workloads whose names contain it. Each measurement runs in a new process, so
//! that it has its own peak memory. The two sizes alternate, and the output shows the lowest result
//! of three rounds. The figures are read from `/proc`, so the benchmark needs Linux.

#![expect(
    clippy::disallowed_macros,
    clippy::disallowed_methods,
    clippy::disallowed_types,
    reason = "the benchmark starts processes, reads files and prints its results"
)]

use std::{
    env,
    error::Error,
    fs::{self, File},
    hint::black_box,
    io::{self, Read as _, Seek as _, SeekFrom},
    path::Path,
    process::{self, Command, Stdio},
};

use bytes::Bytes;
use database::{ByteRange, DatabaseReader, PartialFile, Stage};
use etcd::{
    api::PutRequest,
    backend::{Bucket, Buckets, encode_change, encode_database},
    store::Store,
};
use prost::Message as _;
use session::{ExternalAction, ExternalCall, Input, Session, model::ConsoleQuery};
use sim::Config;
use units::{LeaseId, Micros};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const ROUNDS: usize = 3;
const VALUE: [u8; 100] = [b'v'; 100];
/// The number of keys in the workloads that overwrite their keys.
const FEW_KEYS: u64 = 1_000;
const CONCURRENT_CALLS: usize = 100;
const CONSOLE_WINDOW: usize = 80;

/// The part of the system that a workload measures.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Subject {
    /// The full analysis of a database file.
    Snapshot,
    /// One member's store.
    Store,
    /// A session that records gRPC calls, as in `etcdscope-serve --headless`.
    Server,
    /// The same with all keyframes for time travel, as in the web app.
    Timeline,
    /// Typed puts beside a watch, with the console's window read after each, as in the playground.
    Console,
}

/// A sequence of puts, and the part of the system that handles them.
#[derive(Clone, Copy)]
struct Workload {
    subject: Subject,
    /// Whether each put creates a key, instead of overwriting one of `FEW_KEYS` keys.
    creates_keys: bool,
}

impl Workload {
    fn all() -> impl Iterator<Item = Self> {
        use Subject::{Console, Server, Snapshot, Store, Timeline};
        let subjects = [Snapshot, Store, Server, Timeline, Console].into_iter();
        subjects.flat_map(|subject| {
            [false, true].map(|creates_keys| Self {
                subject,
                creates_keys,
            })
        })
    }

    fn name(self) -> String {
        let subject = match self.subject {
            Subject::Snapshot => "snapshot",
            Subject::Store => "store",
            Subject::Server => "server",
            Subject::Timeline => "timeline",
            Subject::Console => "console",
        };
        let grows = if self.creates_keys {
            "keys"
        } else {
            "revisions"
        };
        format!("{subject}-{grows}")
    }

    /// Returns the number of puts in the smaller of the two runs.
    const fn base_puts(self) -> u64 {
        match self.subject {
            Subject::Snapshot | Subject::Store => 100_000,
            Subject::Server | Subject::Timeline => 10_000,
            Subject::Console => 1_000,
        }
    }

    /// Returns the key of a put. Keys come in scattered order, which is the worst case for an index.
    fn key(self, put: u64) -> Bytes {
        let number = if self.creates_keys {
            put
        } else {
            put % FEW_KEYS
        };
        let scattered = number.wrapping_mul(0x9e37_79b9_7f4a_7c15);
        let key = format!("/bench/{scattered:016x}");
        Bytes::copy_from_slice(key.as_bytes())
    }

    fn run(self, puts: u64, snapshot: &Path) -> Result<()> {
        match self.subject {
            Subject::Snapshot => analyze_snapshot(snapshot, puts),
            Subject::Store => self.write_and_read_store(puts),
            Subject::Server | Subject::Timeline => self.record_calls(puts),
            Subject::Console => self.type_puts(puts),
        }
    }

    fn fill_store(self, puts: u64) -> Store {
        let mut store = Store::new();
        for put in 0..puts {
            let value = Bytes::copy_from_slice(&VALUE);
            store.begin().put(self.key(put), value, LeaseId::NONE);
        }
        store
    }

    fn write_and_read_store(self, puts: u64) -> Result<()> {
        let mut store = self.fill_store(puts);
        let middle = (puts / 2).cast_signed();
        store.compact(middle).map_err(|_| "cannot compact")?;
        black_box(store.pairs(b"\0", b"\0").count());
        black_box(store.hash_kv(0).map_err(|_| "cannot hash the store")?);
        Ok(())
    }

    fn encode_snapshot(self, puts: u64) -> Vec<u8> {
        let store = self.fill_store(puts);
        let changes = store.changes_in_revision_range(0..=store.revision());
        let keys = Bucket {
            name: "key".into(),
            pairs: changes.map(|change| encode_change(&change)).collect(),
        };
        let meta = Bucket {
            name: "meta".into(),
            pairs: Vec::new(),
        };
        encode_database(&Buckets(vec![keys, meta]), 2, 0)
    }

    fn record_calls(self, puts: u64) -> Result<()> {
        let mut session = Session::with_ready_cluster(Config::tutorial());
        if self.subject == Subject::Server {
            session.prefer_memory_over_seek_speed();
        }
        let mut calls = 0..puts;
        while !calls.is_empty() || session.pending_external_call_count() > 0 {
            let room = CONCURRENT_CALLS - session.pending_external_call_count();
            for call in calls.by_ref().take(room) {
                let does = ExternalAction::Call(self.put_call(call));
                let started = session.apply_input(Input::External { call, action: does });
                started.map_err(|_| "the call was rejected")?;
            }
            session.advance(Micros::from_ms(2));
            black_box(session.take_external_responses());
        }
        let members = session.world().nodes();
        let revision = members.map(|node| node.state().store.revision()).max();
        assert_eq!(revision, Some(1 + puts), "every put is applied");
        Ok(())
    }

    fn type_puts(self, puts: u64) -> Result<()> {
        let mut session = Session::with_ready_cluster(Config::tutorial());
        let watch = session.exec("watch", "watch /bench/ --prefix", None);
        watch.map_err(|_| "the watch was rejected")?;
        for put in 0..puts {
            let line = format!("put {} v", String::from_utf8_lossy(&self.key(put)));
            let shell = session.prompt_shell().to_owned();
            let submitted = session.apply_input(Input::Submit { shell, line });
            submitted.map_err(|_| "the input was rejected")?;
            session.advance(Micros::from_ms(50));
            black_box(session.console(&ConsoleQuery::latest(CONSOLE_WINDOW)));
        }
        assert!(
            session.next_entry_id() > 2 * puts,
            "each put and each event is an entry"
        );
        Ok(())
    }

    fn put_call(self, put: u64) -> ExternalCall {
        let request = PutRequest {
            key: self.key(put),
            value: Bytes::from_static(&VALUE),
            ..PutRequest::default()
        };
        ExternalCall {
            endpoint: "127.0.0.1:2379".to_owned(),
            method: "etcdserverpb.KV/Put".to_owned(),
            program: "bench".to_owned(),
            message: Some(request.encode_to_vec().into()),
            ..ExternalCall::default()
        }
    }
}

fn analyze_snapshot(path: &Path, puts: u64) -> Result<()> {
    let mut disk = File::open(path)?;
    let mut file = PartialFile::new(disk.metadata()?.len());
    let mut read = |range: ByteRange| {
        let mut bytes = vec![0; range.bytes as usize];
        disk.seek(SeekFrom::Start(range.from))?;
        disk.read_exact(&mut bytes)?;
        io::Result::Ok(bytes.into())
    };
    let mut reader = DatabaseReader::default();
    while reader.stage() != Stage::Complete {
        let stage = file.run_with_reader(&mut read, |file| reader.step(file))?;
        stage.ok_or("the snapshot is truncated")?;
    }
    assert_eq!(reader.report().revisions, puts, "every put is found");
    Ok(())
}

/// The CPU time and peak memory of a run.
#[derive(Clone, Copy)]
struct Cost {
    nanoseconds: u64,
    bytes: u64,
}

impl Cost {
    const MAX: Self = Self {
        nanoseconds: u64::MAX,
        bytes: u64::MAX,
    };

    /// Returns what this process has used so far.
    fn of_this_process() -> Result<Self> {
        let first_number = |text: &str| text.split_whitespace().next()?.parse::<u64>().ok();
        let scheduler = fs::read_to_string("/proc/self/schedstat")?;
        let status = fs::read_to_string("/proc/self/status")?;
        let (_, peak) = status.split_once("VmHWM:").ok_or("no peak memory")?;
        Ok(Self {
            nanoseconds: first_number(&scheduler).ok_or("no CPU time")?,
            bytes: first_number(peak).ok_or("no peak memory")? * 1024,
        })
    }

    /// Runs a workload in a new process.
    fn of_child_process(workload: Workload, puts: u64, snapshot: &Path) -> Result<Self> {
        let output = Command::new(env::current_exe()?)
            .args([workload.name(), puts.to_string()])
            .arg(snapshot)
            .stderr(Stdio::inherit())
            .output()?;
        let output = String::from_utf8(output.stdout)?;
        let (nanoseconds, bytes) = output.trim().split_once(' ').ok_or("the workload failed")?;
        Ok(Self {
            nanoseconds: nanoseconds.parse()?,
            bytes: bytes.parse()?,
        })
    }
}

/// Measures a workload at both sizes and prints one line.
fn compare_sizes(workload: Workload) -> Result<()> {
    let directory = env::temp_dir().join(format!("etcdscope-scaling-{}", process::id()));
    let snapshot = |puts: u64| directory.join(format!("{puts}.db"));
    let sizes = [workload.base_puts(), 10 * workload.base_puts()];
    fs::create_dir(&directory)?;
    if workload.subject == Subject::Snapshot {
        for puts in sizes {
            fs::write(snapshot(puts), workload.encode_snapshot(puts))?;
        }
    }
    let mut lowest = [Cost::MAX; 2];
    for _ in 0..ROUNDS {
        for (puts, lowest) in sizes.into_iter().zip(&mut lowest) {
            let cost = Cost::of_child_process(workload, puts, &snapshot(puts))?;
            lowest.nanoseconds = lowest.nanoseconds.min(cost.nanoseconds);
            lowest.bytes = lowest.bytes.min(cost.bytes);
        }
    }
    fs::remove_dir_all(&directory)?;
    let ([small, large], puts) = (lowest, sizes[1]);
    println!(
        "{:<19} time {:>4.1}x  memory {:>4.1}x  at {puts:>7} puts: {:>5} ns and {:>4} bytes per put",
        workload.name(),
        large.nanoseconds as f64 / small.nanoseconds as f64,
        large.bytes as f64 / small.bytes as f64,
        large.nanoseconds / puts,
        large.bytes / puts,
    );
    Ok(())
}

fn main() -> Result<()> {
    let args: Vec<String> = env::args().skip(1).collect();
    let filter = args.first().map_or("", String::as_str);
    for workload in Workload::all().filter(|workload| workload.name().contains(filter)) {
        // `Cost::of_child_process` passes three arguments.
        if let [_, puts, snapshot] = &args[..] {
            let before = Cost::of_this_process()?;
            workload.run(puts.parse()?, Path::new(snapshot))?;
            let after = Cost::of_this_process()?;
            let nanoseconds = after.nanoseconds - before.nanoseconds;
            println!("{nanoseconds} {}", after.bytes - before.bytes);
        } else {
            compare_sizes(workload)?;
        }
    }
    Ok(())
}
