// Tells etcd-scope.js whether the reader has come back to a post with Back or Forward, and where
// bookmark.js has stored how they left it.

const [load] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
let hasTraversed = load?.type === "back_forward";

/** Follows client-side navigation from now on. */
export function watchHistory() {
  addEventListener("popstate", () => (hasTraversed = true));
  addEventListener("click", () => (hasTraversed = false), true);
}

/** Without the Navigation API, all history entries of one page share a key. */
export function bookmarkKey() {
  const { navigation } = /** @type {{navigation?: {currentEntry?: {key: string}}}} */ (/** @type {unknown} */ (window));
  return `etcdscope.bookmark ${location.pathname} ${navigation?.currentEntry?.key ?? ""}`;
}

export function isReturningToBookmark() {
  try {
    return hasTraversed && bookmarkKey() in sessionStorage;
  } catch {
    // The browser denies storage to a sandboxed page.
    return false;
  }
}
