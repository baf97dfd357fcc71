// Only a panel's own style sheets style its classes. They may depend on the screen around the panel.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";

import { Features, transform } from "lightningcss";

import { ROOT } from "./sandbox.mjs";

/** The panels that have several sheets. */
const PANELS = [
  ["console", "terminal", "composer"],
  ["guide", "player", "lesson-step", "lesson-page", "challenge"],
  ["explanation", "what-if"],
  ["go-editor", "code"],
];
/** The sheets that give many panels one effect. */
const SHARED = ["tokens", "scroll-fade", "boot"];
/** Common words, with which several panels name unrelated parts of their own. */
const LOCAL_NAMES = new Set(["aside", "dot", "middle", "reach", "refused", "verb"]);

/** Returns the classes of the element that a selector styles, or else those of its nearest ancestor that has one. */
function styledClasses(selector) {
  const compounds = [[]];
  for (const part of selector) {
    if (part.type === "combinator") compounds.push([]);
    else if (part.type === "class") compounds.at(-1).push([part.name]);
    else if (["is", "where"].includes(part.kind)) compounds.at(-1).push(part.selectors.flatMap(styledClasses));
  }
  // Further classes are states, such as `.deleted`.
  return compounds.map((parts) => parts.find((names) => names.length)).findLast(Boolean) ?? [];
}

/** Returns the classes that a sheet styles. Setting a variable for another panel is how a parent adjusts it. */
function classesOf(code) {
  const flat = transform({ filename: "sheet.css", code: Buffer.from(code), include: Features.Nesting }).code;
  const classes = new Set();
  const style = ({ value: { selectors, declarations } }) => {
    const all = [...declarations.declarations, ...declarations.importantDeclarations];
    if (all.every(({ property, value }) => property === "custom" && value.name.startsWith("--"))) return;
    for (const name of selectors.flatMap(styledClasses)) classes.add(name);
  };
  transform({ filename: "sheet.css", code: flat, visitor: { Rule: { style } } });
  return classes;
}

/** Describes each class that the sheets of two panels style. Any panel may adjust the design system's components. */
function findSharedClasses({ components, ...sheets }) {
  const [common, owners] = [classesOf(components).union(LOCAL_NAMES), new Map()];
  for (const [sheet, code] of Object.entries(sheets)) {
    const panel = PANELS.find((names) => names.includes(sheet))?.[0] ?? sheet;
    for (const name of classesOf(code).difference(common)) owners.set(name, new Set(owners.get(name)).add(panel));
  }
  return [...owners].filter(([, panels]) => panels.size > 1).map(([name, panels]) => `.${name}: ${[...panels]}`);
}

test("a class that two panels style is found, also in a nested rule", () => {
  const sheets = {
    components: ".button { color: red }",
    store: ".key { top: 0 } .row { top: 0 } .tour .lease { top: 0 } .button { top: 0 }",
    tour: ".tour { top: 0; & :is(.key, .step) b { top: 0 } & .row { --gap: 0 } & .button { top: 0 } }",
  };
  assert.deepEqual(findSharedClasses(sheets), [".key: store,tour"]);
});

test("no class is styled by the sheets of two panels", () => {
  const read = (name) => readFileSync(join(ROOT, "style", `${name}.css`), "utf8");
  const names = [...read("index").matchAll(/@import "\.\/([\w-]+)\.css"/g)].map(([, name]) => name);
  const sheets = names.filter((name) => !SHARED.includes(name)).map((name) => [name, read(name)]);
  assert.deepEqual(findSharedClasses(Object.fromEntries(sheets)), []);
});
