// scripts/linters/run.mjs checks every new JavaScript and shell file, and no exempt one.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { test } from "node:test";

import { ROOT, sandbox } from "./sandbox.mjs";

const UNDEFINED_NAME = "export const value = missing;\n";
const UNTYPED = "export const double = (number) => number * 2;\n";
const UNQUOTED = "#!/usr/bin/env bash\nrm $1\n";

function lint(context, files, exempt = []) {
  const root = sandbox(context, { ...files, "scripts/lint-exempt.txt": exempt.join("\n") });
  const { status, stderr } = spawnSync(process.execPath, [join(ROOT, "scripts/linters/run.mjs"), root], {
    encoding: "utf8",
  });
  return { status, stderr };
}

test("findings in new files are reported, in tests too", (context) => {
  const { status, stderr } = lint(context, {
    "tests/new.mjs": UNDEFINED_NAME,
    "src/untyped.js": UNTYPED,
    "scripts/tool": UNQUOTED,
    "tests/case.sh": "rm $1\n",
    "style/new.css": "a{color:red}\n",
    "scripts/node-tool": "#!/usr/bin/env node\n",
  });
  assert.equal(status, 1);
  assert.match(stderr, /tests\/new\.mjs\S*\n.*no-undef/);
  assert.match(stderr, /src\/untyped\.js.*TS7006/);
  assert.match(stderr, /scripts\/tool:2.*SC2086/);
  assert.match(stderr, /tests\/case\.sh:1.*SC2086/);
  assert.match(stderr, /style\/new\.css: not formatted/);
  assert.match(stderr, /scripts\/node-tool: add the extension/);
});

test("exempt files are not checked, even when a new file imports them, and tests need no types", (context) => {
  const files = {
    "src/old.js": `   ${UNDEFINED_NAME}`,
    "scripts/old": UNQUOTED,
    "src/new.js": 'export { value } from "./old.js";\n',
    "tests/untyped.mjs": UNTYPED,
  };
  assert.deepEqual(lint(context, files, ["src/old.js", "scripts/old"]), { status: 0, stderr: "" });
});

test("an exemption for a file that does not exist is an error", (context) => {
  const { status, stderr } = lint(context, {}, ["src/gone.js"]);
  assert.equal(status, 1);
  assert.match(stderr, /src\/gone\.js does not exist/);
});

test("literal font sizes, radii, colors and new breakpoints are reported, except in the tokens", (context) => {
  const literals = [
    "a { font-size: 13px }",
    "a { font: 600 1rem var(--font-sans) }",
    "a { border-top-left-radius: 3px }",
    "a { border: 1px solid #abc }",
    "a { color: red }",
    "a { --mine: rgb(0 0 0) }",
    "@media (max-width: 800px) {}",
    "@media (width < 50em) {}",
  ];
  const allowed = "@media (max-width: 719px) { a { font: var(--text-body); border-radius: var(--radius-panel) 0 } }";
  const sheet = [...literals, allowed].join("\n");
  const { stderr } = lint(context, { "style/new.css": sheet, "style/tokens.css": sheet });
  assert.deepEqual(new Set(stderr.match(/\w+\.css:\d+/g)), new Set(literals.map((_, index) => `new.css:${index + 1}`)));
});

test(":has() on a container of the page is reported, except in the static pages' sheets", (context) => {
  const rejected = [
    ...[":root", "html", "body", ".learn", "main"].map((container) => `${container}:has(a) {}`),
    "a, .learn > main[data-page]:has(a) b {}",
    ":has(a).learn {}",
    ".learn:not(.wide, :has(a)) {}",
    ".learn:is(.wide, :where(:has(a))) {}",
    ":is(.panel, .learn > main):has(a) {}",
    "a:not(body:has(b) *) {}",
    ".panel, .learn { &:has(a) {} }",
    ".learn { > main { @media print { &.wide { &:not(:has(a)) b {} } } } }",
    ".wide:has(a) { &.learn {} }",
  ];
  const allowed = [
    ".learn .panel:has(a), main > :has(a), .learn-cluster:has(a), .main:has(a) {}",
    ".panel:has(main), .panel:not(main):has(a), :is(main, .panel:has(a)), :is(.learn .panel):has(a) {}",
    '.learn[title=":has(a)"], .learn:not(.panel:has(a) *) {}',
    ".learn { & .panel:has(a) {} :has(a) {} > :has(a) {} .panel { &:has(a) {} } }",
  ];
  const sheet = [...rejected, ...allowed].join("\n");
  const { stderr } = lint(context, { "style/new.css": sheet, "style/manual.css": sheet, "style/site.css": sheet });
  assert.deepEqual(
    stderr.match(/\w+\.css:\d+(?=.*no-container-has)/g),
    rejected.map((_, index) => `new.css:${index + 1}`),
  );
});
