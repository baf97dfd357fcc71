// Keeps style sheets to the design system: fonts, radii and colors come from style/tokens.css, which also
// lists the breakpoints. Also rejects the uses of `:has()` that slow down the whole page.

import noContainerHas, { RULE_NAME as NO_CONTAINER_HAS } from "./no-container-has.mjs";

const TOKEN = String.raw`var\(--[\w-]+\)`;
const TOKEN_OR_INHERIT = [`/^${TOKEN}$/`, "inherit"];

/** The sheets that may have literal values: the tokens, the messages for browsers that cannot read them, and the
 * fixed-size preview image. */
export const EXEMPT_SHEETS = /^(style\/(tokens\.css|boot\.css)|scripts\/site\/card\.css|tests\/)/;

/** @type {import("stylelint").Config} */
export default {
  plugins: [noContainerHas],
  // The static pages do not change after they load.
  overrides: [{ files: ["**/style/{manual,site}.css"], rules: { [NO_CONTAINER_HAS]: null } }],
  rules: {
    [NO_CONTAINER_HAS]: [":root", "html", "body", ".learn", "main"],
    "color-no-hex": true,
    "color-named": "never",
    "function-disallowed-list": ["/^(rgba?|hsla?|hwb|(ok)?(lab|lch)|color)$/i"],
    "declaration-property-value-allowed-list": {
      "/^font(-size|-family)?$/": TOKEN_OR_INHERIT,
      "/^--(text|radius)-/": TOKEN_OR_INHERIT,
      "/radius$/": [String.raw`/^((0|${TOKEN}|calc\(${TOKEN} - ${TOKEN}\))\s*)+$/`],
    },
    "media-feature-range-notation": "prefix",
    "media-feature-name-value-allowed-list": {
      "max-width": ["719px", "999px"],
      "min-width": ["560px", "1700px"],
    },
    "media-feature-name-disallowed-list": ["/height$/"],
  },
};
