// Themes for the CSS that scripts write. Chromium 114 has no light-dark(), so this uses the two custom properties
// that Lightning CSS replaces it with in the style sheets. In each theme, one is unset and the other is empty.

/** @param {string | null} light @param {string | null} dark */
export const lightDark = (light, dark) => `var(--lightningcss-light,${light}) var(--lightningcss-dark,${dark})`;

/** The declarations that select each theme. */
export const COLOR_SCHEMES = {
  light: "color-scheme: light; --lightningcss-light: initial; --lightningcss-dark: ;",
  dark: "color-scheme: dark; --lightningcss-light: ; --lightningcss-dark: initial;",
};
