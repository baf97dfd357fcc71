// `window.etcdscopeReady`: a promise of the JavaScript API in its conventional form. Every method returns
// a promise, never blocks the page, and rejects on failure. `window.etcdscope` has the same methods, with
// the results that they were released with. See docs/javascript-api.md.

/** @typedef {Record<string, (...args: any[]) => any>} Api */

/** @param {any} target */
const isSeekTarget = (target) =>
  [undefined, "back", "forward"].includes(target) ||
  Number.isFinite(target) ||
  (Number.isFinite(target?.time) && Number.isFinite(target?.events));

/**
 * @param {Api} api The app's methods. While the app is loading, each of them may return a promise.
 * @param {Api[string]} fetch The gateway's `fetch`, which `api` gets only when the app has finished loading.
 * @returns {Api}
 */
export function asyncApi(api, fetch) {
  /** @type {Api} */
  const methods = {
    ...api,
    exec: (line, options) => api.exec(line, { ...options, strict: true }),
    run: (text, options) => api.run(text, { ...options, strict: true }),
    fetch,
    seek: (target) =>
      isSeekTarget(target) ? api.seek(target) : new TypeError('seek needs a time, a position, "back" or "forward"'),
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
