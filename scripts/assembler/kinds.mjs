// The kinds of build that scripts/build makes.

/**
 * @typedef {object} Kind
 * @property {string} profile The Cargo profile.
 * @property {boolean} [isHostable] Minified, with hashed file names, prerendered screens and a service worker.
 * @property {boolean} [isSplit] Optimized by wasm-opt, with partial wasm modules and a zip file.
 */

/** @type {Record<string, Kind>} */
export const KINDS = {
  plain: { profile: "plain" },
  local: { profile: "local" },
  test: { profile: "plain", isHostable: true },
  release: { profile: "local", isHostable: true },
  published: { profile: "page", isHostable: true, isSplit: true },
};
