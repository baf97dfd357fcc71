// Calls the app's JavaScript API (docs/javascript-api.md) from a test. Code that runs in the page awaits
// `window.etcdscopeReady` itself.
//
// Recorders and benchmarks also drive releases that predate that promise, and have only `window.etcdscope`.

/** Resolves when the app in a page or frame has started, and has opened the screen that its URL names. */
export const apiReady = (page) =>
  page.waitForFunction(() => window.etcdscopeReady?.then(() => true) ?? window.etcdscope?.fetch);

/** Returns the API of the app in a page or frame, as in `await api(page).exec("etcdctl put a 1")`. */
export function api(page) {
  const callInPage = async ([method, args]) => (await (window.etcdscopeReady ?? window.etcdscope))[method](...args);
  const methodOf =
    (_, method) =>
    (...args) =>
      page.evaluate(callInPage, [method, args]);
  return new Proxy({}, { get: methodOf });
}
