// The CSS in embed scripts gets its values from style/tokens.css.

import assert from "node:assert/strict";
import { test } from "node:test";

import { fillTokens } from "../../scripts/assembler/token-values.mjs";

test("a token becomes its value in the named theme, and an unknown one fails the build", () => {
  assert.equal(
    fillTokens("token(--radius-round) token(--color-accent, dark) token(--color-surface)"),
    "999px #86b4ff color-mix(in srgb, #fff, #181b21)",
  );
  assert.throws(() => fillTokens("token(--color-missing)"), /no --color-missing/);
});
