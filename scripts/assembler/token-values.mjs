// Fills design tokens into the CSS that our scripts add to other people's pages, which lack style/tokens.css.
//
// `token(--name)` is the token's value. For a color, add `, light` or `, dark`. Without a theme, the result is
// halfway between the two, which shows on any background.

import { readFileSync } from "node:fs";
import { join } from "node:path";

import { ROOT } from "./paths.mjs";

const TOKENS = readFileSync(join(ROOT, "style/tokens.css"), "utf8");

/** @param {string} source */
export const fillTokens = (source) =>
  source.replace(/\btoken\((--[\w-]+)(?:, (light|dark))?\)/g, (_, name, theme) => {
    const value = new RegExp(` ${name}: ([^;]+);`).exec(TOKENS)?.[1];
    if (!value) throw new Error(`style/tokens.css has no ${name}`);
    const colors = /^light-dark\((?<light>.+), (?<dark>.+)\)$/.exec(value)?.groups;
    return colors ? (colors[theme] ?? `color-mix(in srgb, ${colors.light}, ${colors.dark})`) : value;
  });

/** @type {import("esbuild").Plugin} */
export const tokenPlugin = {
  name: "design-tokens",
  setup: (build) =>
    build.onLoad({ filter: /\.js$/ }, ({ path }) => ({ contents: fillTokens(readFileSync(path, "utf8")) })),
};
