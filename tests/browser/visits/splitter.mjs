// Tests the tool that splits the app's wasm module (scripts/page/src/parts) on a small module. The
// instrumented module needs multiple memories, which Chromium has and older Node.js versions don't.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

import { ROOT } from "../browser.mjs";

const SPLIT = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target", "page/debug/examples/split");
const CASES = 7;

/** Enough arithmetic on a local to make its block worth outlining. */
const churn = (local) => Array.from({ length: 20 }, (_, index) =>
  `(local.set ${local} (i32.add (i32.mul (local.get ${local}) (i32.const 31)) (i32.const ${index})))`).join(" ");

// `run(0, n)` is the startup path. Each other case leaves its unused region in a different way.
const MODULE = `(module
  (import "host" "load" (func $load))
  (memory 1)
  (table 1 funcref)
  (elem (i32.const 0) $indirect)
  (data (i32.const 4096) "\\00\\20\\00\\00")
  (data (i32.const 8192) "startup text")
  (data (i32.const 12288) "deferred text")
  (data (i32.const 16384) "\\07\\08\\09")
  (func $ui::platform::rest::need (export "need") (call $load))
  (func $indirect (param $a i32) (result i32) ${churn("$a")} (local.get $a))
  (func (export "run") (param $case i32) (param $n i32) (result i32)
    (local $a i32) (local $b i32) (local $wide i64)
    (local.set $b (i32.const 5))
    (local.set $wide (i64.const 0x700000001))
    (local.set $a (i32.add (block $value (result i32)
      (block $done
        (loop $again
          (block $c6 (block $c5 (block $c4 (block $c3 (block $c2 (block $c1 (block $c0
            (br_table $c0 $c1 $c2 $c3 $c4 $c5 $c6 (local.get $case)))
            ;; Data behind a pointer, and a table whose base address is outside of it.
            (local.set $a (i32.load8_u (i32.add (i32.load (i32.const 4096)) (local.get $n))))
            (if (i32.gt_u (local.get $n) (i32.const 1))
              (then (local.set $b (i32.load8_u offset=16382 (local.get $n)))))
            (br $done))
            ;; Repeats the loop, or leaves it.
            ${churn("$a")}
            (br_if $done (i32.eqz (local.get $n)))
            (local.set $n (i32.sub (local.get $n) (i32.const 1)))
            (br $again))
            ;; Exits with a value, without one, and by returning.
            ${churn("$a")}
            (drop (br_if $value (local.get $a) (i32.eq (local.get $n) (i32.const 1))))
            (br_if $done (i32.eq (local.get $n) (i32.const 2)))
            (return (i32.load8_u offset=12288 (local.get $n))))
            ;; Changes $b on only one path, and falls through to the next case.
            ${churn("$a")}
            (drop (br_if $value (local.get $a) (i32.eq (local.get $n) (i32.const 3))))
            (if (local.get $n) (then (local.set $b (local.get $a)))))
            (local.set $wide (i64.mul (local.get $wide) (i64.extend_i32_u (local.get $n))))
            ${churn("$a")}
            (block $inner (br_table $inner $done $inner (local.get $n)))
            (local.set $case (i32.const 0))
            (br $again))
            (br $value (call_indirect (param i32) (result i32) (local.get $n) (i32.const 0))))
          ${churn("$a")}
          (unreachable)))
      (i32.const 1)) (local.get $a)))
    (i32.xor (i32.add (local.get $a) (local.get $b)) (i32.wrap_i64 (i64.shr_u (local.get $wide) (i64.const 32))))))`;

const LINK_MAP = [[4096, 4], [8192, 12], [12288, 13], [16384, 3]]
  .map(([address, size]) => `${address.toString(16)} 0 ${size.toString(16)} test.o:(.rodata.object)\n`).join("");

/** Runs in the page. Returns the coverage of the startup path. */
async function record(bytes) {
  const { instance } = await WebAssembly.instantiate(Uint8Array.from(bytes), { host: { load() {} } });
  instance.exports.run(0, 0);
  return [...new Uint8Array(instance.exports.coverage.buffer)];
}

/** Runs in the page. Calls a new instance for each input, and counts how often it loads `rest`. */
function runAll({ first, rest, inputs }) {
  return inputs.map((input) => {
    let loads = 0;
    const load = () => {
      loads += 1;
      new WebAssembly.Instance(new WebAssembly.Module(Uint8Array.from(rest)), { first: exports });
    };
    const { exports } = new WebAssembly.Instance(new WebAssembly.Module(Uint8Array.from(first)), { host: { load } });
    try {
      return { result: exports.run(...input), loads };
    } catch (error) {
      return { result: error.message, loads };
    }
  });
}

async function splitModule(browser) {
  const directory = mkdtempSync(join(tmpdir(), "etcdscope-split-"));
  const run = (command, ...args) => execFileSync(command, args, { cwd: directory });
  const write = (name, contents) => writeFileSync(join(directory, name), contents);
  const read = (name) => readFileSync(join(directory, name));
  const page = await browser.newPage();
  try {
    write("whole.wat", MODULE);
    write("link.map", LINK_MAP);
    run(join(ROOT, "scripts/node_modules/.bin/wasm-as"), "--debuginfo", "whole.wat", "-o", "whole.wasm");
    run(SPLIT, "instrument", "whole.wasm", "instrumented.wasm");
    write("coverage.bin", Uint8Array.from(await page.evaluate(record, [...read("instrumented.wasm")])));
    run(SPLIT, "apply", "whole.wasm", "coverage.bin", "link.map", "first.wasm", "rest.wasm");

    const inputs = Array.from({ length: CASES * 4 }, (_, index) => [index >> 2, index & 3]);
    const whole = await page.evaluate(runAll, { first: [...read("whole.wasm")], inputs });
    const split = await page.evaluate(runAll, { first: [...read("first.wasm")], rest: [...read("rest.wasm")], inputs });
    assert.deepEqual(split.map(({ result }) => result), whole.map(({ result }) => result));
    assert.deepEqual(split.map(({ loads }) => loads), inputs.map(([number]) => (number === 0 ? 0 : 1)));
    assert.ok(read("first.wasm").includes("startup text") && !read("first.wasm").includes("deferred text"));
    assert.ok(read("first.wasm").length < read("whole.wasm").length / 2, "the unused regions were not outlined");
  } finally {
    await page.close();
    rmSync(directory, { recursive: true });
  }
}

export const visits = [
  ["splitter: a split module computes the same results, and loads its second part only for unrecorded code", splitModule],
];
