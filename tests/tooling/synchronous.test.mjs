// The loader compiles a module without its data, so that it fits Chrome's limit for synchronous compilation.

import assert from "node:assert/strict";
import { test } from "node:test";

import binaryen from "binaryen";

import { instantiateSynchronously } from "../../src/web/ui/src/loading/synchronous.js";

const LARGE_BYTES = 70_000;

function assemble(segments) {
  const module = binaryen.parseText(`(module
    (memory (export "memory") 20)
    (func (export "load") (param i32) (result i32) (i32.load8_u (local.get 0)))
    ${segments})`);
  // This makes Binaryen write the data count section.
  module.setFeatures(binaryen.Features.BulkMemory);
  return module.emitBinary();
}

test("the memory is the same as after an ordinary instantiation, but the data is not compiled", (context) => {
  const bytes = assemble(`(data (i32.const 64) "ab") (data (i32.const 1048576) "${"x".repeat(LARGE_BYTES)}")`);
  const expected = new WebAssembly.Instance(new WebAssembly.Module(bytes)).exports.memory.buffer;
  const compile = context.mock.method(WebAssembly, "Module");
  const { memory, load } = instantiateSynchronously(bytes, {}).exports;
  assert.ok(Buffer.from(memory.buffer).equals(Buffer.from(expected)));
  assert.equal(load(65), "b".charCodeAt(0));
  assert.ok(compile.mock.calls[0].arguments[0].length < bytes.length - LARGE_BYTES);
});

test("a passive data segment is an error", () => {
  assert.throws(() => instantiateSynchronously(assemble('(data "ab")'), {}), /no constant address/);
});
