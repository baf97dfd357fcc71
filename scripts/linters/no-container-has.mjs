// A Stylelint rule that rejects `:has()` on the elements that contain the whole page. The browser would search the
// page again after every change to it. The built-in `selector-disallowed-list` cannot follow a nested `&`.

import { transform } from "lightningcss";
import stylelint from "stylelint";

/** @typedef {import("lightningcss").Selector} Selector */
/** @typedef {import("lightningcss").SelectorComponent} Component */
/** @typedef {{type: string, selector?: string, parent?: CssNode}} CssNode The part of a PostCSS node that is read. */

export const RULE_NAME = "etcdscope/no-container-has";

/** Parses a rule's selector list. @param {CssNode} rule @returns {Selector[]} */
function parseSelectors(rule) {
  /** @type {Selector[]} */
  const selectors = [];
  transform({
    filename: "selector.css",
    // The outer rule makes relative selectors, such as `> a`, valid.
    code: Buffer.from(`outer { ${rule.selector} {} }`),
    visitor: { Selector: (selector) => void selectors.push(selector) },
  });
  return selectors.slice(1);
}

/** Splits a selector at its combinators. @param {Selector} selector */
function compoundsOf(selector) {
  /** @type {Component[][]} */
  const compounds = [[]];
  for (const component of selector) {
    if (component.type === "combinator") compounds.push([]);
    else compounds[compounds.length - 1].push(component);
  }
  return compounds;
}

/** Returns the selectors inside `:is()`, `:where()` or `:not()`. @param {Component} component @returns {Selector[]} */
function argumentsOf(component) {
  if (component.type !== "pseudo-class") return [];
  return component.kind === "is" || component.kind === "where" || component.kind === "not" ? component.selectors : [];
}

/** @param {CssNode | undefined} node @returns {CssNode | undefined} */
const closestRule = (node) => (!node || node.type === "rule" ? node : closestRule(node.parent));

/**
 * Lists the alternatives that a component stands for, each as the simple selectors that apply to one element.
 * `:is(main, .a .b)` gives `[["main"], [".b"]]`.
 * @param {Component} component @param {CssNode} rule @returns {string[][]}
 */
function expandComponent(component, rule) {
  /** @param {Selector[]} selectors @param {CssNode} owner */
  const expandSubjects = (selectors, owner) =>
    selectors.flatMap((selector) => expandCompound(compoundsOf(selector).at(-1) ?? [], owner));
  if (component.type === "type") return [[component.name.toLowerCase()]];
  if (component.type === "class") return [[`.${component.name}`]];
  if (component.type === "nesting") {
    const parent = closestRule(rule.parent);
    return parent ? expandSubjects(parseSelectors(parent), parent) : [[]];
  }
  if (component.type !== "pseudo-class") return [[]];
  const alternatives = expandSubjects(argumentsOf(component), rule);
  // `:not(main)` does not select a container, but `:not(:has(a))` still searches the element.
  if (component.kind === "not") return [alternatives.flat().filter((name) => name === ":has")];
  return alternatives.length ? alternatives : [[`:${component.kind}`]];
}

/** Combines the alternatives of all components. @param {Component[]} compound @param {CssNode} rule */
function expandCompound(compound, rule) {
  return compound
    .map((component) => expandComponent(component, rule))
    .reduce((heads, tails) => heads.flatMap((head) => tails.map((tail) => [...head, ...tail])), [[]]);
}

/** Lists the simple selectors that share an element with a `:has()`. @param {Selector[]} selectors @param {CssNode} rule @returns {string[]} */
function findHasAnchors(selectors, rule) {
  return selectors.flatMap(compoundsOf).flatMap((compound) => [
    ...expandCompound(compound, rule)
      .filter((names) => names.includes(":has"))
      .flat(),
    ...findHasAnchors(compound.flatMap(argumentsOf), rule),
  ]);
}

/** @param {CssNode | undefined} node @returns {boolean} */
const mentionsHas = (node) => !!node && (/:has\(/i.test(node.selector ?? "") || mentionsHas(node.parent));

const messages = stylelint.utils.ruleMessages(RULE_NAME, {
  rejected: (container) =>
    `Unexpected :has() on "${container}", which makes the browser recheck the whole page after every change. ` +
    "Select by an attribute, such as data-tab, or move :has() to a smaller element.",
});

/** @type {import("stylelint").RuleBase<string[]>} */
const check = (containers) => (root, result) => {
  root.walkRules((node) => {
    const rule = /** @type {CssNode} */ (node);
    if (!mentionsHas(rule)) return;
    const container = findHasAnchors(parseSelectors(rule), rule).find((name) => containers.includes(name));
    if (container) stylelint.utils.report({ ruleName: RULE_NAME, result, node, message: messages.rejected(container) });
  });
};

export default stylelint.createPlugin(
  RULE_NAME,
  Object.assign(check, { ruleName: RULE_NAME, messages, primaryOptionArray: true }),
);
