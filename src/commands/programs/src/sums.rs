//! `sha256sum`, `sha1sum`, `sha512sum` and `md5sum`: digests, printed and checked.

use super::{
    Work,
    options::{self, Options},
    reason, shown,
};
use sha1::{Digest as _, Sha1};
use sha2::{Sha256, Sha512};

/// A kind of digest.
struct Digest {
    program: &'static str,
    /// Its name in `--tag`.
    tag: &'static str,
    digest: fn(&[u8]) -> Vec<u8>,
    bytes: usize,
}

pub(super) fn sha256sum(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let kind = Digest {
        program: "sha256sum",
        tag: "SHA256",
        digest: |bytes| Sha256::digest(bytes).to_vec(),
        bytes: 32,
    };
    sum(work, &kind, args)
}

pub(super) fn sha512sum(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let kind = Digest {
        program: "sha512sum",
        tag: "SHA512",
        digest: |bytes| Sha512::digest(bytes).to_vec(),
        bytes: 64,
    };
    sum(work, &kind, args)
}

pub(super) fn sha1sum(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let kind = Digest {
        program: "sha1sum",
        tag: "SHA1",
        digest: |bytes| Sha1::digest(bytes).to_vec(),
        bytes: 20,
    };
    sum(work, &kind, args)
}

pub(super) fn md5sum(work: &mut Work<'_>, args: &[Vec<u8>]) -> u8 {
    let kind = Digest {
        program: "md5sum",
        tag: "MD5",
        digest: |bytes| md5(bytes).to_vec(),
        bytes: 16,
    };
    sum(work, &kind, args)
}

fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("{byte:02x}")).collect()
}

fn sum(work: &mut Work<'_>, kind: &Digest, args: &[Vec<u8>]) -> u8 {
    let table = "b=binary c=check ~=tag q=quiet %=status ^=strict | t=text w=warn";
    let Some(mut options) = options::read(work, kind.program, table, args) else {
        return 1;
    };
    if options.words.is_empty() {
        options.words.push(b"-");
    }
    let mut status = 0;
    for path in &options.words {
        let text = match work.text(path) {
            Ok(text) => text,
            Err(error) => {
                let text = format!("{}: {}", shown(path), reason(error));
                work.complain(kind.program, &text);
                status = 1;
                continue;
            }
        };
        if options.has("c") {
            status |= check(work, kind, &options, path, &text);
            continue;
        }
        let (digest, name) = (hex(&(kind.digest)(&text)), shown(path));
        let line = if options.has("~") {
            format!("{} ({name}) = {digest}\n", kind.tag)
        } else {
            let mark = if options.has("b") { '*' } else { ' ' };
            format!("{digest} {mark}{name}\n")
        };
        work.out.extend(line.into_bytes());
    }
    status
}

/// The digest and the name in a line, in either of the forms that are printed.
fn listed<'a>(kind: &Digest, line: &'a str) -> Option<(&'a str, &'a str)> {
    let tagged = line
        .strip_prefix(kind.tag)
        .and_then(|rest| rest.strip_prefix(" ("));
    let (digest, name) = match tagged.and_then(|tagged| tagged.rsplit_once(") = ")) {
        Some((name, digest)) => (digest, name),
        None => {
            let (digest, rest) = line.split_at_checked(kind.bytes * 2)?;
            let name = rest.strip_prefix("  ").or(rest.strip_prefix(" *"))?;
            (digest, name)
        }
    };
    let is_digest =
        digest.len() == kind.bytes * 2 && digest.bytes().all(|byte| byte.is_ascii_hexdigit());
    (is_digest && !name.is_empty()).then_some((digest, name))
}

/// Compares files with a list of digests.
fn check(
    work: &mut Work<'_>,
    kind: &Digest,
    options: &Options<'_>,
    path: &[u8],
    list: &[u8],
) -> u8 {
    let (mut good, mut other, mut unread, mut odd) = (0, 0, 0, 0);
    let silent = options.has("%");
    for line in shown(list).lines() {
        let Some((digest, name)) = listed(kind, line) else {
            odd += usize::from(!line.starts_with('#'));
            continue;
        };
        let said = match work.text(name.as_bytes()) {
            Ok(text) if hex(&(kind.digest)(&text)) == digest.to_ascii_lowercase() => {
                good += 1;
                if options.has("q") {
                    continue;
                }
                "OK"
            }
            Ok(_) => {
                other += 1;
                "FAILED"
            }
            Err(error) => {
                unread += 1;
                work.complain(kind.program, &format!("{name}: {}", reason(error)));
                "FAILED open or read"
            }
        };
        if !silent {
            work.out.extend(format!("{name}: {said}\n").into_bytes());
        }
    }
    if good + other + unread == 0 {
        let text = format!(
            "{}: no properly formatted checksum lines found",
            shown(path)
        );
        work.complain(kind.program, &text);
        return 1;
    }
    let warnings = [
        (
            odd,
            "line is improperly formatted",
            "lines are improperly formatted",
        ),
        (
            unread,
            "listed file could not be read",
            "listed files could not be read",
        ),
        (
            other,
            "computed checksum did NOT match",
            "computed checksums did NOT match",
        ),
    ];
    for (count, one, more) in warnings
        .into_iter()
        .filter(|warning| warning.0 > 0 && !silent)
    {
        let what = if count == 1 { one } else { more };
        work.complain(kind.program, &format!("WARNING: {count} {what}"));
    }
    u8::from(other + unread > 0 || (odd > 0 && options.has("^")))
}

/// How far each step of MD5 turns its sum, four for each of its rounds.
const TURNS: [[u32; 4]; 4] = [
    [7, 12, 17, 22],
    [5, 9, 14, 20],
    [4, 11, 16, 23],
    [6, 10, 15, 21],
];

/// The whole parts of 2³² × |sin(i + 1)|.
const SINES: [u32; 64] = [
    0xd76a_a478,
    0xe8c7_b756,
    0x2420_70db,
    0xc1bd_ceee,
    0xf57c_0faf,
    0x4787_c62a,
    0xa830_4613,
    0xfd46_9501,
    0x6980_98d8,
    0x8b44_f7af,
    0xffff_5bb1,
    0x895c_d7be,
    0x6b90_1122,
    0xfd98_7193,
    0xa679_438e,
    0x49b4_0821,
    0xf61e_2562,
    0xc040_b340,
    0x265e_5a51,
    0xe9b6_c7aa,
    0xd62f_105d,
    0x0244_1453,
    0xd8a1_e681,
    0xe7d3_fbc8,
    0x21e1_cde6,
    0xc337_07d6,
    0xf4d5_0d87,
    0x455a_14ed,
    0xa9e3_e905,
    0xfcef_a3f8,
    0x676f_02d9,
    0x8d2a_4c8a,
    0xfffa_3942,
    0x8771_f681,
    0x6d9d_6122,
    0xfde5_380c,
    0xa4be_ea44,
    0x4bde_cfa9,
    0xf6bb_4b60,
    0xbebf_bc70,
    0x289b_7ec6,
    0xeaa1_27fa,
    0xd4ef_3085,
    0x0488_1d05,
    0xd9d4_d039,
    0xe6db_99e5,
    0x1fa2_7cf8,
    0xc4ac_5665,
    0xf429_2244,
    0x432a_ff97,
    0xab94_23a7,
    0xfc93_a039,
    0x655b_59c3,
    0x8f0c_cc92,
    0xffef_f47d,
    0x8584_5dd1,
    0x6fa8_7e4f,
    0xfe2c_e6e0,
    0xa301_4314,
    0x4e08_11a1,
    0xf753_7e82,
    0xbd3a_f235,
    0x2ad7_d2bb,
    0xeb86_d391,
];

/// The digest of RFC 1321.
fn md5(text: &[u8]) -> [u8; 16] {
    let mut padded = text.to_vec();
    padded.push(0x80);
    padded.resize((text.len() + 9).next_multiple_of(64) - 8, 0);
    padded.extend((text.len() as u64 * 8).to_le_bytes());
    let mut state = [0x6745_2301u32, 0xefcd_ab89, 0x98ba_dcfe, 0x1032_5476];
    for block in padded.chunks_exact(64) {
        let word = |at: usize| {
            let bytes = &block[at * 4..at * 4 + 4];
            u32::from_le_bytes([bytes[0], bytes[1], bytes[2], bytes[3]])
        };
        let [mut a, mut b, mut c, mut d] = state;
        for step in 0..64 {
            let (mixed, from) = match step / 16 {
                0 => (b & c | !b & d, step),
                1 => (d & b | !d & c, (5 * step + 1) % 16),
                2 => (b ^ c ^ d, (3 * step + 5) % 16),
                _ => (c ^ (b | !d), 7 * step % 16),
            };
            let sum = a
                .wrapping_add(mixed)
                .wrapping_add(SINES[step])
                .wrapping_add(word(from));
            let turned = b.wrapping_add(sum.rotate_left(TURNS[step / 16][step % 4]));
            (a, d, c, b) = (d, c, b, turned);
        }
        for (sum, part) in state.iter_mut().zip([a, b, c, d]) {
            *sum = sum.wrapping_add(part);
        }
    }
    let mut digest = [0; 16];
    for (bytes, part) in digest.chunks_exact_mut(4).zip(state) {
        bytes.copy_from_slice(&part.to_le_bytes());
    }
    digest
}
