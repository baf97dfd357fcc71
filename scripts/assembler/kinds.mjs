// The kinds of build that scripts/build makes.

/**
 * @typedef {object} Kind
 * @property {string} profile The Cargo profile.
 * @property {boolean} [isHostable] Minified, with hashed file names, prerendered screens and a service worker.
 * @property {boolean} [isSplit] Optimized by wasm-opt, with partial wasm modules and a zip file.
 * @property {boolean} [hasKit] Also packs the kit for blogs.
 * @property {"all" | string[]} [illustrated] The lessons whose articles get pictures.
 */

/** @type {Record<string, Kind>} */
export const KINDS = {
  plain: { profile: "plain" },
  local: { profile: "local" },
  // The browser tests that are tagged @published read these articles.
  test: { profile: "plain", isHostable: true, illustrated: ["partition", "core-leases"] },
  release: { profile: "local", isHostable: true, hasKit: true },
  published: { profile: "page", isHostable: true, isSplit: true, hasKit: true, illustrated: "all" },
};
