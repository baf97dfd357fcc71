// `window.etcdscopeReady`: a promise of the JavaScript API. Every method returns a promise, never blocks
// the page, and rejects on failure. See docs/javascript-api.md.

/** @typedef {Record<string, (...args: any[]) => any>} Api */

/** @param {any} target */
const isSeekTarget = (target) =>
  [undefined, "back", "forward"].includes(target) ||
  Number.isFinite(target) ||
  (Number.isFinite(target?.time) && Number.isFinite(target?.events));

/**
 * Takes the methods that the app has left on the window when it started (bridge/mod.rs). They return an `Error`
 * instead of throwing it. While the app is loading, each of them may return a promise.
 * @returns {Api}
 */
export function takeBridge() {
  const bridge = Reflect.get(window, "etcdscopeBridge");
  Reflect.deleteProperty(window, "etcdscopeBridge");
  return bridge;
}

/**
 * @param {Api} bridge
 * @param {Api[string]} fetch The gateway's `fetch`.
 * @returns {Api}
 */
export function asyncApi(bridge, fetch) {
  /** @type {Api} */
  const methods = {
    ...bridge,
    fetch,
    seek: (target) =>
      isSeekTarget(target) ? bridge.seek(target) : new TypeError('seek needs a time, a position, "back" or "forward"'),
  };
  /** @param {Api[string]} method @returns {Api[string]} */
  const rejecting =
    (method) =>
    async (...args) => {
      const result = await method(...args);
      if (result instanceof Error) throw result;
      return result;
    };
  return Object.fromEntries(Object.entries(methods).map(([name, method]) => [name, rejecting(method)]));
}

/** Defines `window.etcdscopeReady`, and returns the functions that settle it. */
export function defineReadyPromise() {
  /** @type {{resolve: (api: Api) => void, reject: (reason: unknown) => void}} */
  const settlers = { resolve() {}, reject() {} };
  const promise = new Promise((resolve, reject) => Object.assign(settlers, { resolve, reject }));
  promise.catch(() => {}); // The page shows the error, even if nobody waits for the promise.
  Reflect.set(window, "etcdscopeReady", promise);
  return settlers;
}
