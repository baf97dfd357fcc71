// ESLint's recommended rules. scripts/linters/run.mjs chooses the files; patterns are relative to the
// repository's root.

import js from "@eslint/js";
import globals from "globals";

/** @type {import("eslint").Linter.Config[]} */
export default [
  js.configs.recommended,
  { linterOptions: { reportUnusedDisableDirectives: "error" } },
  // Browser tests run in Node.js and send functions to the page, so they see both sets of globals.
  { files: ["src/**", "tests/**", "**/*.browser.mjs"], languageOptions: { globals: globals.browser } },
  { ignores: ["src/**", "**/*.browser.mjs"], languageOptions: { globals: globals.node } },
];
