// Tests how scripts/site puts terminal output into articles.

import assert from "node:assert/strict";
import { test } from "node:test";

import { renderTranscript } from "../../scripts/site/figures.mjs";

const row = (kind, text, highlight) => ({ kind, text, highlight, isTable: false });

test("markup in commands, output and shell names stays text", () => {
  const html = renderTranscript(
    [
      { shell: "<i>", rows: [row("command", "etcdctl get '<b>'"), row("out", "<script>&", "<script>")] },
      { shell: "other", rows: [row("err", '"<img src=x>')] },
    ],
    "omitted",
  );
  assert.deepEqual([...new Set(html.match(/<\w+/g))], ["<pre", "<small", "<kbd", "<samp", "<mark"]);
  assert.ok(html.includes("<mark>&#60;script&#62;</mark>&#38;"), html);
});

test("long output keeps its first, last and highlighted lines, and counts the rest", () => {
  const rows = Array.from({ length: 50 }, (_, index) => row("out", `line ${index}`, index === 20 ? "20" : undefined));
  const lines = renderTranscript([{ shell: "", rows }], "lines omitted")
    .replace(/<[^>]*>/g, "")
    .trim()
    .split("\n");
  assert.deepEqual(lines.slice(7, 12), ["line 7", "… 12 lines omitted", "line 20", "… 21 lines omitted", "line 42"]);
  assert.equal(lines.at(-1), "line 49");
});
