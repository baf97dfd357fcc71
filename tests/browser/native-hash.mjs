import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inflateRawSync } from "node:zlib";

import { nativeBinary } from "./tools.mjs";

/** Returns the state hash that the command-line tool reaches for a script or a share link. */
export function nativeHash(text) {
  const packed = /#v1,([\w-]+)/.exec(text)?.[1];
  const directory = mkdtempSync(join(tmpdir(), "etcdscope-"));
  const file = join(directory, "session.txt");
  writeFileSync(file, packed ? inflateRawSync(Buffer.from(packed, "base64url")) : text);
  try {
    return execFileSync(nativeBinary("etcdscope"), ["hash", file], { encoding: "utf8", stdio: "pipe" }).trim();
  } finally {
    rmSync(directory, { recursive: true });
  }
}
