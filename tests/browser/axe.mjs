// Runs axe-core with the rules of WCAG 2.2 A and AA.

import { readFileSync } from "node:fs";
import { join } from "node:path";

import { ROOT } from "./browser.mjs";

const AXE = readFileSync(join(ROOT, "node_modules/axe-core/axe.min.js"), "utf8");
const TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"];

/** Describes each violated rule, on the whole page or in the part that a selector names. */
export async function violations(page, part, extraRules = []) {
  if (!(await page.evaluate(() => Boolean(window.axe)))) await page.evaluate(AXE);
  return page.evaluate(
    async ([tags, context, extra]) => {
      // This experimental rule checks WCAG 2.5.3: a control's name contains its visible label.
      const rules = { "label-content-name-mismatch": { enabled: true } };
      for (const rule of extra) rules[rule] = { enabled: true };
      const result = await window.axe.run(context ?? document, { runOnly: { type: "tag", values: tags }, rules });
      return result.violations.map(
        ({ id, nodes }) =>
          `${id}: ${nodes
            .slice(0, 9)
            .map((node) => `${node.target} ${node.failureSummary}`)
            .join(" | ")}`,
      );
    },
    [TAGS, part, extraRules],
  );
}
