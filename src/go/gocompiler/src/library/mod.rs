//! The packages that programs can import, as Go: what they do is written as a program would write
//! it, on a few functions of the machine's own. Only etcd's messages are written by `messages`.

mod absent;
mod messages;

pub use absent::{INSTEAD, OTHERS};
pub(super) use absent::{absent, is_in_go};
use units::Release;

/// The texts of a package: a file of its own name, or those of a folder.
macro_rules! texts {
    ($file:literal) => {
        &[include_str!(concat!($file, ".go"))]
    };
    ($folder:literal: $($file:literal)+) => {
        &[$(include_str!(concat!($folder, "/", $file, ".go"))),+]
    };
}

type Texts = &'static [&'static str];

/// Where each package's texts stand.
const PACKAGES: &[(&str, Texts)] = &[
    ("bufio", texts!("bufio": "reader" "writer" "scan")),
    ("bytes", texts!("bytes": "bytes" "buffer")),
    ("container/heap", texts!("container": "heap")),
    ("container/list", texts!("container": "list")),
    ("container/ring", texts!("container": "ring")),
    ("cmp", texts!("cmp")),
    ("context", texts!("context")),
    ("crypto/hmac", texts!("crypto": "hmac")),
    ("crypto/md5", texts!("crypto": "md5")),
    ("crypto/rand", texts!("crypto": "rand")),
    ("crypto/sha1", texts!("crypto": "sha1")),
    ("crypto/sha256", texts!("crypto": "sha256")),
    ("encoding", texts!("encoding": "encoding")),
    ("encoding/base64", texts!("encoding": "base64")),
    ("encoding/binary", texts!("encoding": "binary")),
    ("encoding/csv", texts!("encoding": "csv")),
    ("encoding/hex", texts!("encoding": "hex")),
    (
        "encoding/json",
        texts!("json": "scan" "spaces" "fields" "encode" "decode" "literal" "stream" "token"),
    ),
    ("errors", texts!("errors")),
    ("etcdscope/digest", texts!("crypto": "digest")),
    ("etcdscope/wire", texts!("wire")),
    ("flag", texts!("flag")),
    (
        "fmt",
        texts!("fmt": "printer" "number" "value" "format" "print" "scan" "read"),
    ),
    ("github.com/google/uuid", texts!("net": "uuid")),
    ("golang.org/x/sync/errgroup", texts!("xsync": "errgroup")),
    ("golang.org/x/sync/semaphore", texts!("xsync": "semaphore")),
    (
        "golang.org/x/sync/singleflight",
        texts!("xsync": "singleflight"),
    ),
    ("google.golang.org/grpc/codes", texts!("grpc": "codes")),
    ("google.golang.org/grpc/status", texts!("grpc": "status")),
    ("hash", texts!("hash": "hash")),
    ("hash/crc32", texts!("hash": "crc32")),
    ("hash/fnv", texts!("hash": "fnv")),
    ("io", texts!("io": "io" "more")),
    ("io/fs", texts!("io": "fs")),
    ("io/ioutil", texts!("io": "ioutil")),
    ("log", texts!("log": "log")),
    (
        "log/slog",
        texts!("slog": "value" "record" "handler" "logger"),
    ),
    ("iter", texts!("iter")),
    ("maps", texts!("maps")),
    ("math", texts!("mathx": "math" "powers" "angles")),
    ("math/big", texts!("mathx": "big" "natural" "bigtext")),
    ("math/bits", texts!("mathx": "bits")),
    ("math/rand", texts!("mathx": "rand1" "chance")),
    ("math/rand/v2", texts!("mathx": "rand2" "chance")),
    ("net", texts!("net": "net")),
    ("net/url", texts!("net": "url")),
    ("os", texts!("os": "os" "file" "folder")),
    ("os/signal", texts!("os": "signal")),
    ("path", texts!("pathx": "path")),
    ("path/filepath", texts!("pathx": "filepath")),
    ("reflect", texts!("reflect": "type" "equal" "value")),
    ("regexp", texts!("regexp": "regexp" "parse" "class" "match")),
    ("runtime", texts!("runtime")),
    ("runtime/debug", texts!("debug")),
    ("slices", texts!("slices": "find" "change" "order" "iter")),
    ("sort", texts!("sort")),
    ("strconv", texts!("strconv")),
    (
        "strings",
        texts!("strings": "search" "change" "builder" "reader"),
    ),
    ("sync", texts!("sync")),
    ("sync/atomic", texts!("sync_atomic")),
    ("syscall", texts!("syscall")),
    ("text/tabwriter", texts!("text": "tabwriter")),
    (
        "time",
        texts!("time": "duration" "time" "zone" "format" "parse" "timer"),
    ),
    ("unicode", texts!("unicode": "unicode")),
    ("unicode/utf8", texts!("unicode": "utf8")),
    ("unsafe", texts!("unsafe")),
];

/// etcd's own packages: their place since 3.5, in 3.4, in 3.3 and before.
const CLIENT: &[([&str; 3], Texts)] = &[
    (
        [
            "go.etcd.io/etcd/client/v3",
            "go.etcd.io/etcd/clientv3",
            "github.com/coreos/etcd/clientv3",
        ],
        texts!("clientv3": "client" "kv" "op" "option" "compare" "lease" "watch" "cluster"
            "maintenance" "auth" "newer"),
    ),
    (
        [
            "go.etcd.io/etcd/client/v3/clientv3util",
            "go.etcd.io/etcd/clientv3/clientv3util",
            "github.com/coreos/etcd/clientv3/clientv3util",
        ],
        texts!("clientv3util"),
    ),
    (
        [
            "go.etcd.io/etcd/client/v3/namespace",
            "go.etcd.io/etcd/clientv3/namespace",
            "github.com/coreos/etcd/clientv3/namespace",
        ],
        texts!("namespace": "kv" "watch" "lease"),
    ),
    (
        [
            "go.etcd.io/etcd/client/v3/concurrency",
            "go.etcd.io/etcd/clientv3/concurrency",
            "github.com/coreos/etcd/clientv3/concurrency",
        ],
        texts!("concurrency": "session" "mutex" "election" "stm"),
    ),
    (
        [
            "go.etcd.io/etcd/api/v3/etcdserverpb",
            "go.etcd.io/etcd/etcdserver/etcdserverpb",
            "github.com/coreos/etcd/etcdserver/etcdserverpb",
        ],
        texts!("etcdserverpb"),
    ),
    (
        [
            "go.etcd.io/etcd/api/v3/mvccpb",
            "go.etcd.io/etcd/mvcc/mvccpb",
            "github.com/coreos/etcd/mvcc/mvccpb",
        ],
        texts!("mvccpb"),
    ),
    (
        [
            "go.etcd.io/etcd/api/v3/authpb",
            "go.etcd.io/etcd/auth/authpb",
            "github.com/coreos/etcd/auth/authpb",
        ],
        &[],
    ),
    (
        [
            "go.etcd.io/etcd/api/v3/v3rpc/rpctypes",
            "go.etcd.io/etcd/etcdserver/api/v3rpc/rpctypes",
            "github.com/coreos/etcd/etcdserver/api/v3rpc/rpctypes",
        ],
        texts!("rpctypes"),
    ),
];

/// The path of the package that a program calls so: the client is that of 3.4, whose messages hold
/// nothing but their fields.
pub(super) fn path_of(name: &str) -> Option<&'static str> {
    let last = |path: &str| path.rsplit('/').next() == Some(name);
    let client = CLIENT
        .iter()
        .map(|client| client.0[1])
        .find(|path| last(path));
    // Of two that are called the same, the plainer one is meant.
    let own = PACKAGES.iter().map(|package| package.0);
    client.or_else(|| own.filter(|path| last(path)).min_by_key(|path| path.len()))
}

/// The packages of others that a program can import.
pub fn foreign() -> impl Iterator<Item = &'static str> {
    let own = PACKAGES.iter().map(|package| package.0);
    let client = CLIENT.iter().map(|client| client.0[0]);
    own.filter(|path| path.contains('.')).chain(client)
}

/// The path since 3.5 of one of etcd's own packages; none for others, and where it has that.
pub(super) fn newest_path(path: &str) -> Option<&'static str> {
    let (paths, _) = CLIENT.iter().find(|client| client.0[1..].contains(&path))?;
    Some(paths[0])
}

/// What generated messages have beside their fields, before them and behind: in 3.7, in 3.5 and
/// 3.3; those of 3.4 have nothing.
const GENERATED: [[&str; 2]; 3] = [
    [
        "\tstate wire.MessageState\n",
        "\tunknownFields []byte\n\tsizeCache int32\n",
    ],
    [
        "",
        "\tXXX_NoUnkeyedLiteral struct{} `json:\"-\"`\n\tXXX_unrecognized []byte `json:\"-\"`\n\t\
         XXX_sizecache int32 `json:\"-\"`\n",
    ],
    ["", ""],
];

/// Says where a package's texts are: none if there is no such package here. The client is that of a
/// release; who imports it by an older path has an older one.
pub fn library(release: Release) -> fn(&str) -> Option<Vec<String>> {
    match release {
        Release::V3_7 => |path| texts_of(path, true),
        Release::V3_5 | Release::Unnamed => |path| texts_of(path, false),
    }
}

fn texts_of(path: &str, newer: bool) -> Option<Vec<String>> {
    if let Some((_, texts)) = PACKAGES.iter().find(|package| package.0 == path) {
        return Some(texts.iter().map(|text| (*text).to_owned()).collect());
    }
    let (paths, texts) = CLIENT.iter().find(|client| client.0.contains(&path))?;
    let place = paths.iter().position(|own| *own == path)?;
    let newer = newer && place == 0;
    let name = path.rsplit('/').next().unwrap_or(path);
    let texts = texts.iter().map(|text| (*text).to_owned());
    let texts = texts.chain(messages::package(name, newer));
    let texts = texts.map(|text| of_release(&text, place, newer));
    Some(texts.filter(|text| !text.is_empty()).collect())
}

/// Ends a line that is there only from 3.7 on; a whole text, as its first line.
const SINCE: &str = "// since 3.7";

/// Ends a line that is there no more.
const UNTIL: &str = "// until 3.7";

/// A text of the client's as that release has it: its packages go together.
fn of_release(text: &str, place: usize, newer: bool) -> String {
    if text.starts_with(SINCE) && !newer {
        return String::new();
    }
    let [before, behind] = match (newer, place) {
        (true, _) => GENERATED[0],
        (false, 1) => GENERATED[2],
        (false, _) => GENERATED[1],
    };
    let not_there = if newer { UNTIL } else { SINCE };
    let mut out = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        match line {
            "\tSTATE\n" => out += before,
            "\tXXX\n" => out += behind,
            line if line.trim_end().ends_with(not_there) => {}
            line => out += line,
        }
    }
    if place > 0 {
        out = out.replace("sinceV35 = true", "sinceV35 = false");
        for (paths, _) in CLIENT {
            let quoted = |path: &str| format!("\"{path}\"\n");
            out = out.replace(&quoted(paths[0]), &quoted(paths[place]));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Checker;

    #[test]
    fn no_text_has_a_mistake() {
        let client = CLIENT.iter().map(|client| client.0[0]);
        let mut wrong = Vec::new();
        let all = PACKAGES.iter().map(|package| package.0).chain(client);
        for (path, release) in all.flat_map(|path| Release::ALL.map(|release| (path, release))) {
            let mut checker = Checker::new(library(release));
            checker.next_pos = 1;
            let _names = checker.names_of(path);
            let packages = checker.packages.iter();
            let own = packages.enumerate().find(|package| package.1.path == path);
            let own = own.expect("it was read").0;
            checker.whole(own);
            // What the machine does has none.
            let faults = checker.faults.into_iter();
            let faults = faults.filter(|fault| fault.1 != "missing function body");
            wrong.extend(faults.map(|fault| format!("{path}: {}", fault.1)));
        }
        assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    }
}
