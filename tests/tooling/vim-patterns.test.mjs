// The expected results are those of Vim 9.0.

import assert from "node:assert/strict";
import { test } from "node:test";

import { ChangeSet, Text } from "@codemirror/state";

import { SearchState } from "../../src/web/ui/src/editor/search.js";
import { substitute } from "../../src/web/ui/src/editor/substitute.js";

/** Runs `:s` on one line. @param {string} line @param {string} argument */
function run(line, argument) {
  const doc = Text.of([line]);
  const changes = substitute(doc, argument, [1, 1], new SearchState(() => ""));
  return ChangeSet.of(changes, doc.length).apply(doc).toString();
}

test(":s changes the same text as Vim", () => {
  for (const [line, argument, expected] of [
    ["abc", "/.*/x/g", "x"],
    ["ab", "/x*/-/g", "-a-b"],
    ["ab", "/$/;/g", "ab;"],
    ["  - --data-dir", "/[[:space:]]*-/x/", "x --data-dir"],
    ["a a", String.raw`/a$/\U&/`, "a A"],
    ["ONE two", String.raw`/\w\+/\L\u&/g`, "One Two"],
    ["dir=/a", String.raw`/dir=\zs.*/q/`, "dir=q"],
    ["2380 2379", String.raw`/23\ze79/q/g`, "2380 q79"],
    ["ETCD", String.raw`/etcd\c/q/`, "q"],
    ["axb a.b", String.raw`/\Va.b/q/`, "axb q"],
    ["-a-b-", String.raw`/-.\{-}-/q/`, "qb-"],
    ["a$b^c", "/a$b^/q/", "qc"],
    ["1 2", String.raw`/\v(\d+) (\d+)/\2-\1/`, "2-1"],
    ["/a/b", "/[^/]*$/q/", "/a/q"],
    ["a b", String.raw`/\</|/g`, "|a |b"],
  ])
    assert.equal(run(line, argument), expected, argument);
});

test(":s refuses what it cannot translate", () => {
  for (const argument of [String.raw`/a\n/b/`, String.raw`/a\@!/b/`, "/a/~/", String.raw`/a/\=1/`, "/[[:graph:]]/b/"])
    assert.throws(() => run("a", argument), /Not supported/, argument);
});

test("a search matches case, and a canceled one restores the previous pattern", () => {
  let typed = "etcd+";
  const search = new SearchState(() => typed);
  search.setQuery();
  const first = search.getQuery();
  assert.deepEqual(
    ["ETCD+", "etcdd", "etcd+"].map((line) => first?.test(line)),
    [false, false, true],
  );
  for (typed of ["other", first?.source ?? ""]) search.setQuery();
  assert.equal(search.pattern, "etcd+");
});
