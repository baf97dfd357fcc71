// Tests the tool that derives partial wasm modules (scripts/splitter) on random programs. The
// instrumented module needs multiple memories, which Chromium has and older Node.js versions don't.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { applyPatch } from "../../../src/web/ui/src/loading/patch.js";
import { dice } from "../random.mjs";
import { buildTool } from "../tools.mjs";

const [DATA_START, OBJECT_BYTES, OBJECTS, FUNCTIONS] = [4096, 256, 16, 6];
const LOADS = [
  "i32.load",
  "i64.load",
  "f32.load",
  "f64.load",
  ...["i32.load8", "i32.load16", "i64.load8", "i64.load16", "i64.load32"].flatMap((name) => [`${name}_s`, `${name}_u`]),
];
const TO_I32 = {
  i32: "$",
  i64: "(call $fold $)",
  f32: "(i32.reinterpret_f32 $)",
  f64: "(call $fold (i64.reinterpret_f64 $))",
};
const list = (length, make) => Array.from({ length }, (_, index) => make(index));
const LINK_MAP = list(
  OBJECTS,
  (index) => `${(DATA_START + index * OBJECT_BYTES).toString(16)} 0 100 test.o:(.rodata.object)\n`,
).join("");
/** The inputs that each recording covers. */
const RECORDED = { common: list(6, (index) => index), starter: [0] };

/** Returns a program with computed addresses, which no scan for pointers could find. */
function randomProgram(random) {
  const address = () =>
    `(i32.add (i32.const ${DATA_START - 12}) (i32.rem_u (i32.mul (local.get $n) (i32.const ${random.below(40)})) (i32.const 4000)))`;
  const mix = (value) => `(local.set $sum (i32.add (i32.mul (local.get $sum) (i32.const 31)) ${value}))`;
  const condition = () => `(i32.and (local.get $n) (i32.const ${1 << random.below(8)}))`;
  const load = (name, from) =>
    mix(TO_I32[name.slice(0, 3)].replace(/\$(?!f)/, () => `(${name} offset=${random.below(8)} ${from})`));
  const statements = (caller, depth) =>
    list(1 + random.below(3), () => {
      const [callee, inner] = [
        caller + 1 + random.below(2),
        () => (depth < 3 ? statements(caller, depth + 1) : "(nop)"),
      ];
      return random.one([
        () => load(random.one(LOADS), address()),
        () =>
          `(memory.copy (local.get $frame) ${address()} (i32.const 16)) ${load(random.one(LOADS), "(local.get $frame)")}`,
        () => list(20, () => mix(`(i32.const ${random.below(99)})`)).join(" "),
        () => `(if ${condition()} (then ${inner()}) (else ${inner()}))`,
        () =>
          mix(
            `(block $value${depth} (result i32) (drop (br_if $value${depth} (i32.const 7) ${condition()})) ${inner()} (local.get $n))`,
          ),
        () => `(block $b${depth} (block $a${depth} (br_table $a${depth} $b${depth} ${condition()})) ${inner()})`,
        () =>
          `(loop $again${depth} ${inner()} (br_if $again${depth} (i32.lt_u (local.tee $turns (i32.add (local.get $turns) (i32.const 1))) (i32.const 3))))`,
        () => (callee < FUNCTIONS ? mix(`(call $f${callee} (local.get $n))`) : ""),
        () =>
          callee < FUNCTIONS
            ? mix(`(call_indirect (param i32) (result i32) (local.get $n) (i32.const ${callee}))`)
            : "",
      ])();
    }).join(" ");
  // With this many imports, the guards have two-byte indexes, as they do in the app.
  return `(module ${list(128, (index) => `(import "host" "unused" (func $import${index}))`).join(" ")}
    (memory 1) (global $stack (mut i32) (i32.const 2048))
    (table ${FUNCTIONS} funcref) (elem (i32.const 0) ${list(FUNCTIONS, (index) => `$f${index}`).join(" ")})
    (data (i32.const ${DATA_START}) "${list(OBJECTS * OBJECT_BYTES, (index) => `\\${((index * 7 + (index >> 8)) & 255).toString(16).padStart(2, "0")}`).join("")}")
    (export "run" (func $f0))
    (func $fold (param i64) (result i32) (i32.wrap_i64 (i64.rem_u (local.get 0) (i64.const 4294967291))))
    ${list(
      FUNCTIONS,
      (index) => `(func $f${index} (param $n i32) (result i32) (local $sum i32) (local $frame i32) (local $turns i32)
      (global.set $stack (local.tee $frame (i32.sub (global.get $stack) (i32.const 16))))
      ${statements(index, 0)}
      (global.set $stack (i32.add (local.get $frame) (i32.const 16)))
      (local.get $sum))`,
    ).join("\n")})`;
}

/** Runs in the page. Returns each input's result, or null if it traps, and the coverage if there is one. */
function runAll({ bytes, inputs }) {
  const module = new WebAssembly.Module(Uint8Array.from(atob(bytes), (letter) => letter.charCodeAt(0)));
  const { exports } = new WebAssembly.Instance(module, { host: { unused() {} } });
  const results = inputs.map((input) => {
    try {
      return exports.run(input);
    } catch {
      exports.mutable_global_0.value = 2048;
      return null;
    }
  });
  return { results, coverage: new Uint8Array(exports.coverage?.buffer).join("") };
}

/** Runs in the page. Returns the stack pointer and a result after `precompile`, which stops all code from running. */
function precompile(bytes) {
  const module = new WebAssembly.Module(Uint8Array.from(atob(bytes), (letter) => letter.charCodeAt(0)));
  const { exports } = new WebAssembly.Instance(module, { host: { unused() {} } });
  exports.precompile();
  return [exports.mutable_global_0.value, exports.run(0)];
}

async function randomPrograms(browser) {
  const { default: binaryen } = await import("binaryen");
  const directory = mkdtempSync(join(tmpdir(), "etcdscope-split-"));
  const split = (...args) => execFileSync(buildTool("splitter"), args, { cwd: directory });
  const write = (name, contents) => writeFileSync(join(directory, name), contents);
  const read = (name) => readFileSync(join(directory, name));
  const page = await browser.newPage();
  const run = (name, inputs = list(256, (index) => index)) =>
    page.evaluate(runAll, { bytes: read(`${name}.wasm`).toString("base64"), inputs });
  const outcomes = { trapped: 0, returned: 0 };
  try {
    write("link.map", LINK_MAP);
    for (let seed = 1; seed <= 40; seed += 1) {
      write("original.wasm", binaryen.parseText(randomProgram(dice(seed))).emitBinary());
      split("instrument", "original.wasm", "instrumented.wasm");
      for (const [name, inputs] of Object.entries(RECORDED))
        write(`${name}.coverage`, Uint8Array.from((await run("instrumented", inputs)).coverage));
      split("apply", "original.wasm", "link.map", "complete.wasm", "common", "starter");

      assert.deepEqual(
        await page.evaluate(precompile, read("starter.wasm").toString("base64")),
        [2048, 0],
        `seed ${seed}`,
      );
      const expected = (await run("original")).results;
      assert.deepEqual((await run("complete")).results, expected, `seed ${seed}`);
      for (const [name, larger] of [
        ["starter", "common"],
        ["common", "complete"],
      ]) {
        assert.ok(
          read(`${larger}.wasm`).equals(applyPatch(read(`${name}.wasm`), read(`${name}.patch`))),
          `seed ${seed}: the patch of ${name}`,
        );
        for (const [input, result] of (await run(name)).results.entries()) {
          if (result !== null || RECORDED[name].includes(input))
            assert.equal(result, expected[input], `seed ${seed}: ${name}(${input})`);
          outcomes[result === null ? "trapped" : "returned"] += 1;
        }
      }
    }
    assert.ok(outcomes.trapped > 2000 && outcomes.returned > 2000, JSON.stringify(outcomes));
  } finally {
    await page.close();
    rmSync(directory, { recursive: true });
  }
}

export const visits = [
  ["splitter: a partial module of a random program returns the same result, or traps", randomPrograms],
];
