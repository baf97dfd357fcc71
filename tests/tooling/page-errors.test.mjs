// A browser test passes only if its pages have exactly the errors that it declared.

import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { test } from "node:test";

import { allowError, checkErrors, expectError, watchErrors } from "../browser/page-errors.mjs";

function openPage() {
  const page = new EventEmitter();
  watchErrors(page);
  return (message) => page.emit("pageerror", new Error(message));
}

test("declaring one error does not excuse another", () => {
  const raise = openPage();
  raise("before");
  raise("a bug");
  expectError(/before/);
  expectError(/after/);
  raise("after");
  assert.throws(checkErrors, { actual: { undeclared: ["page error: a bug"], missing: [] } });
});

test("an expected error must occur, and an allowed one need not", () => {
  openPage();
  expectError(/expected/);
  allowError(/allowed/);
  assert.throws(checkErrors, { actual: { undeclared: [], missing: [/expected/] } });
});

test("a declaration ends with its test", () => {
  allowError(/a bug/);
  checkErrors();
  openPage()("a bug");
  assert.throws(checkErrors, { actual: { undeclared: ["page error: a bug"], missing: [] } });
});
