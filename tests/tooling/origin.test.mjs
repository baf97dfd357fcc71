import assert from "node:assert/strict";
import { test } from "node:test";

import { withOrigin } from "../../scripts/assembler/origin.mjs";

test("a page names its repository only if the build knows it", () => {
  for (const url of ["https://example.com/me/app", "https://example.com/me/app/", "https://example.com/me/app.git"]) {
    assert.match(withOrigin("<html>", url), / data-repository="https:\/\/example\.com\/me\/app">$/);
  }
  assert.doesNotMatch(withOrigin("<html>", undefined), /data-repository/);
});

test("a repository must be a web address", () => {
  for (const url of ["git@example.com:me/app.git", "me/app", 'https://example.com/me/"app']) {
    assert.throws(() => withOrigin("<html>", url), /Use the form https:/);
  }
});
