//! Tests for the database viewer and `etcdscope db`, which read etcd database files in chunks.

mod corruption;
mod helpers;
mod integrity;
mod large_files;
mod real_files;
mod space_usage;
mod values;
mod verdicts;

use bytes::Bytes;
use database::{ByteRange, DatabaseReader, MissingBytes, PartialFile, Report, SpaceUsage, Stage};

/// Asserts that the space categories in `report` add up to the file size.
fn assert_space_sums_to_file_size(report: &Report) {
    let SpaceUsage {
        live,
        history,
        waste,
        free,
        rest,
    } = report.space;
    assert_eq!(live + history + waste + free + rest, report.file_bytes);
}

/// An in-memory database file that is read in chunks and counts the bytes read.
struct ChunkedFile {
    bytes: Bytes,
    file: PartialFile,
    bytes_read: u64,
}

impl ChunkedFile {
    fn new(bytes: Bytes) -> Self {
        let file = PartialFile::new(bytes.len() as u64);
        let read = 0;
        Self {
            bytes,
            file,
            bytes_read: read,
        }
    }

    fn run_with_on_demand_reads<T>(
        &mut self,
        query_fn: impl FnMut(&PartialFile) -> Result<T, MissingBytes>,
    ) -> T {
        let Self {
            bytes,
            file,
            bytes_read: read,
        } = self;
        let read_span = |span: ByteRange| {
            *read += span.bytes;
            Ok::<_, ()>(bytes.slice(span.from as usize..(span.from + span.bytes) as usize))
        };
        let result = file
            .run_with_reader(read_span, query_fn)
            .expect("reading from memory cannot fail");
        result.expect("the query reads only within the file")
    }

    fn read_completely(&mut self) -> DatabaseReader {
        let mut reading = DatabaseReader::default();
        for _ in 0..1000 {
            if self.run_with_on_demand_reads(|file| reading.step(file)) == Stage::Complete {
                return reading;
            }
        }
        panic!("it doesn't end");
    }
}

/// Reads a whole file, and returns its report.
pub(crate) fn report_of(file: Bytes) -> database::Report {
    ChunkedFile::new(file).read_completely().report()
}
