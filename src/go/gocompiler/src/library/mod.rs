//! The bundled Go packages that programs can import. They are written in Go, on top of a few native
//! functions of the VM. The exception is etcd's protobuf message types, which the `messages` module
//! generates.

mod aliases;
mod messages;
mod unsupported;

pub(super) use aliases::{
    client_version, resolve_imports, upgraded_import_path, with_client_version,
};
use units::Release;
pub use unsupported::{PACKAGE_ALTERNATIVES, SUPPORTED_PACKAGES_INTRO};
pub(super) use unsupported::{exists_in_real_go, missing_package_errors};

/// Embeds a package's Go source: either a single file, or the listed files of a directory.
macro_rules! texts {
    ($file:literal) => {
        &[include_str!(concat!($file, ".go"))]
    };
    ($folder:literal: $($file:literal)+) => {
        &[$(include_str!(concat!($folder, "/", $file, ".go"))),+]
    };
}

type SourceFiles = &'static [&'static str];

/// The import path and source files of each bundled package, other than etcd's own.
const PACKAGES: &[(&str, SourceFiles)] = &[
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
    ("google.golang.org/grpc", texts!("grpc": "grpc")),
    ("google.golang.org/grpc/codes", texts!("grpc": "codes")),
    (
        "google.golang.org/grpc/credentials",
        texts!("grpc": "credentials"),
    ),
    (
        "google.golang.org/grpc/credentials/insecure",
        texts!("grpc": "insecure"),
    ),
    ("google.golang.org/grpc/grpclog", texts!("grpc": "grpclog")),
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
    ("sync", texts!("sync": "sync" "mutex")),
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

/// etcd's own packages, each with its source files and three import paths: since 3.5, in 3.4, and
/// in 3.3 and earlier.
const CLIENT_PACKAGES: &[([&str; 3], SourceFiles)] = &[
    (
        [
            "go.etcd.io/etcd/client/v3",
            "go.etcd.io/etcd/clientv3",
            "github.com/coreos/etcd/clientv3",
        ],
        texts!("clientv3": "client" "kv" "op" "option" "compare" "lease" "watch" "cluster"
            "maintenance" "auth" "newer" "dial"),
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
    (
        [
            "go.etcd.io/etcd/client/v3/experimental/recipes",
            "go.etcd.io/etcd/contrib/recipes",
            "github.com/coreos/etcd/contrib/recipes",
        ],
        texts!("recipes": "key" "queue" "barrier" "rwmutex"),
    ),
    (
        [
            "go.etcd.io/etcd/client/v3/naming/endpoints",
            "go.etcd.io/etcd/clientv3/naming/endpoints",
            "github.com/coreos/etcd/clientv3/naming/endpoints",
        ],
        texts!("endpoints"),
    ),
];

/// Returns the import path for a package name such as `json`. etcd's packages resolve to their 3.4
/// paths, whose message structs have no extra generated fields.
pub(super) fn import_path_for_name(name: &str) -> Option<&'static str> {
    let name = if name == "recipe" { "recipes" } else { name };
    let ends_with_name = |path: &str| path.rsplit('/').next() == Some(name);
    let client = CLIENT_PACKAGES
        .iter()
        .map(|client| client.0[1])
        .find(|path| ends_with_name(path));
    // If two packages have the same name, prefer the shorter path.
    let bundled = PACKAGES.iter().map(|package| package.0);
    client.or_else(|| {
        bundled
            .filter(|path| ends_with_name(path))
            .min_by_key(|path| path.len())
    })
}

/// Returns the import paths of the supported packages outside Go's standard library.
pub fn third_party_packages() -> impl Iterator<Item = &'static str> {
    let bundled = PACKAGES.iter().map(|package| package.0);
    let client = CLIENT_PACKAGES.iter().map(|client| client.0[0]);
    bundled.filter(|path| path.contains('.')).chain(client)
}

/// The extra struct fields that protobuf code generation adds to each message, as [fields before
/// the message's own, fields after them]. Row 0 is for etcd 3.7, row 1 for 3.5 and 3.3, and row 2
/// for 3.4, which adds none.
const GENERATED_FIELDS: [[&str; 2]; 3] = [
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

/// Returns a function that maps an import path to the package's source files, or to `None` if the
/// package is not bundled. The etcd client's source is the version for `release`, unless the
/// program uses the import path of an older release.
pub fn package_loader(release: Release) -> fn(&str) -> Option<Vec<String>> {
    match release {
        Release::V3_7 => |path| package_sources(path, true),
        Release::V3_5 => |path| package_sources(path, false),
    }
}

/// Whether a package is a part of gRPC of which only the names that configure etcd's client are bundled.
fn is_grpc_configuration(path: &str) -> bool {
    path.strip_prefix("google.golang.org/grpc")
        .is_some_and(|rest| !["/codes", "/status"].contains(&rest))
}

fn package_sources(path: &str, is_3_7: bool) -> Option<Vec<String>> {
    if let Some((_, sources)) = PACKAGES.iter().find(|package| package.0 == path) {
        return Some(sources.iter().map(|text| (*text).to_owned()).collect());
    }
    let (paths, sources) = CLIENT_PACKAGES
        .iter()
        .find(|client| client.0.contains(&path))?;
    let path_index = paths.iter().position(|candidate| *candidate == path)?;
    let is_3_7 = is_3_7 && path_index == 0;
    let name = path.rsplit('/').next().unwrap_or(path);
    let sources = sources.iter().map(|text| (*text).to_owned());
    let sources = sources.chain(messages::generate_package(name, is_3_7));
    let sources = sources.map(|text| adapt_source_to_release(&text, path_index, is_3_7));
    Some(sources.filter(|text| !text.is_empty()).collect())
}

/// The comment that marks library code as existing only from etcd 3.7 on. At the end of a line, the
/// marker applies to that line. At the start of a file, it applies to the whole file.
const SINCE_3_7_MARKER: &str = "// since 3.7";

/// The comment that marks a line of library code as existing only before etcd 3.7. It goes at the
/// end of the line.
const UNTIL_3_7_MARKER: &str = "// until 3.7";

/// Adapts a source file of the etcd client to a release. Drops code marked for other releases,
/// fills in the generated message fields, and rewrites imports so that all of etcd's packages come
/// from the same release.
fn adapt_source_to_release(text: &str, path_index: usize, is_3_7: bool) -> String {
    if text.starts_with(SINCE_3_7_MARKER) && !is_3_7 {
        return String::new();
    }
    let [leading_fields, trailing_fields] = match (is_3_7, path_index) {
        (true, _) => GENERATED_FIELDS[0],
        (false, 1) => GENERATED_FIELDS[2],
        (false, _) => GENERATED_FIELDS[1],
    };
    let excluded_marker = if is_3_7 {
        UNTIL_3_7_MARKER
    } else {
        SINCE_3_7_MARKER
    };
    let mut out = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        match line {
            "\tSTATE\n" => out += leading_fields,
            "\tXXX\n" => out += trailing_fields,
            line if line.trim_end().ends_with(excluded_marker) => {}
            line => out += line,
        }
    }
    if path_index > 0 {
        out = out.replace("sinceV35 = true", "sinceV35 = false");
        for (paths, _) in CLIENT_PACKAGES {
            let quoted = |path: &str| format!("\"{path}\"\n");
            out = out.replace(&quoted(paths[0]), &quoted(paths[path_index]));
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Checker;

    #[test]
    fn every_library_package_type_checks() {
        let client = CLIENT_PACKAGES.iter().map(|client| client.0[0]);
        let mut failures = Vec::new();
        let paths = PACKAGES.iter().map(|package| package.0).chain(client);
        for (path, release) in paths.flat_map(|path| Release::ALL.map(|release| (path, release))) {
            let mut checker = Checker::new(package_loader(release));
            checker.next_pos = 1;
            let _names = checker.library_package_names(path);
            let packages = checker.packages.iter();
            let package_index = packages.enumerate().find(|package| package.1.path == path);
            let package_index = package_index.expect("the package was just imported").0;
            checker.check_package(package_index);
            // Native functions have no body.
            let errors = checker.errors.into_iter();
            let errors = errors.filter(|error| error.1 != "missing function body");
            failures.extend(errors.map(|error| format!("{path}: {}", error.1)));
        }
        assert!(failures.is_empty(), "{}", failures.join("\n"));
    }
}
