// Makes the app run the same way in every build, however fast the machine is.

/**
 * Runs in the page, before its scripts, so it cannot refer to anything outside itself. It replaces
 * timers, frames, randomness and asynchronous results with an event loop in virtual time. That loop runs
 * only during `window.withClock(task)`, and yields to the browser only at fixed points.
 * @param {{frameMs: number[], readingMs: number, latency?: number}} pace The durations that frames take in turn,
 *   how far each call of `performance.now` advances the time, and every how many frames results arrive.
 */
export function installClock({ frameMs, readingMs, latency = 1 }) {
  /** More than the longest chain of promises in the app. */
  const MICROTASKS = 60;
  const [realFrame, realFetch] = [requestAnimationFrame.bind(window), fetch];
  let [now, nextFrameAt, frameCount, lastId, seed] = [1000, 1000, 0, 0, 1];
  /** @type {Map<number, {at: number, run: Function}>} */
  const timers = new Map();
  /** @type {Map<number, FrameRequestCallback>} */
  const frames = new Map();
  /** For each `ResizeObserver`, the last size of each element. @type {Map<Function, Map<Element, string>>} */
  const observers = new Map();
  /** @type {{result: Promise<unknown>, deliver: () => void}[]} */
  const pending = [];
  const scrollPositions = new WeakMap();

  /** Delays a result until the event loop delivers it. @template T @param {Promise<T>} result @returns {Promise<T>} */
  const inTurn = (result) =>
    new Promise((resolve) => pending.push({ result: result.catch(() => {}), deliver: () => resolve(result) }));
  /** @param {object} owner @param {string} name */
  const deliverInTurn = (owner, name) => {
    const method = Reflect.get(owner, name);
    Reflect.set(
      owner,
      name,
      /** @this {object} @param {unknown[]} args */ function (...args) {
        const isWasm = this instanceof Response && this.headers.get("content-type") === "application/wasm";
        return isWasm ? method.apply(this, args) : inTurn(method.apply(this, args));
      },
    );
  };

  performance.now = () => (now += readingMs);
  // Yew's scheduler reads this clock after each batch of work, and yields after 16 ms.
  let date = Date.UTC(2026, 0);
  Date.now = () => (date += Math.min(Math.round(100 * readingMs), 9));
  Math.random = () => (seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647;
  Object.assign(window, {
    setTimeout: (/** @type {Function} */ run, ms = 0) =>
      timers.set(++lastId, { at: now + Math.max(ms, 1), run }) && lastId,
    clearTimeout: (/** @type {number} */ id) => timers.delete(id),
    requestAnimationFrame: (/** @type {FrameRequestCallback} */ run) => frames.set(++lastId, run) && lastId,
    cancelAnimationFrame: (/** @type {number} */ id) => frames.delete(id),
    fetch: (/** @type {string} */ url) => (url.includes(".wasm") ? realFetch(url) : inTurn(realFetch(url))),
    ResizeObserver: function (/** @type {Function} */ notify) {
      const sizes = new Map();
      observers.set(notify, sizes);
      return {
        observe: (/** @type {Element} */ target) => sizes.set(target, ""),
        unobserve: sizes.delete.bind(sizes),
      };
    },
  });
  for (const name of ["text", "arrayBuffer"]) deliverInTurn(Response.prototype, name);
  if (navigator.locks)
    Object.assign(navigator.locks, {
      request: async (/** @type {string} */ name, /** @type {object} */ _, /** @type {Function} */ hold) =>
        (await hold)({ name }),
    });
  for (const type of ["scroll", "toggle", "resize", "pageshow"])
    addEventListener(type, (event) => event.isTrusted && event.stopImmediatePropagation(), true);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    "*, ::before, ::after { transition: none !important; animation-duration: 0s !important; animation-delay: 0s !important; scroll-behavior: auto !important }",
  );
  document.adoptedStyleSheets.push(sheet);

  /** @returns {Promise<void>} */
  async function runMicrotasks() {
    for (let count = 0; count < MICROTASKS; count += 1) await undefined;
    // No time passes while a partial module waits for a larger one.
    if ("waits" in document.documentElement.dataset) await letBrowserSettle().then(runMicrotasks);
  }

  /** Lets the browser finish everything that it does between frames, such as moving the focus. */
  const letBrowserSettle = () => new Promise((resolve) => realFrame(() => realFrame(resolve)));

  /** @param {Element} element */
  function contentRect(element) {
    const style = getComputedStyle(element);
    const [width, height] = [
      element.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight),
      element.clientHeight - parseFloat(style.paddingTop) - parseFloat(style.paddingBottom),
    ];
    return new DOMRect(0, 0, Math.max(width || 0, 0), Math.max(height || 0, 0));
  }

  async function runFrame() {
    nextFrameAt = now + frameMs[frameCount++ % frameMs.length];
    for (const element of document.querySelectorAll(".shell, .store-body")) {
      if ((scrollPositions.get(element) ?? 0) !== element.scrollTop) element.dispatchEvent(new Event("scroll"));
      scrollPositions.set(element, element.scrollTop);
    }
    for (const [id, run] of [...frames]) {
      if (frames.delete(id)) run(now);
      await runMicrotasks();
    }
    for (const [notify, sizes] of observers) {
      for (const [target, before] of [...sizes]) {
        const rect = contentRect(target);
        const size = `${rect.width} ${rect.height}`;
        if (size === before || !sizes.has(target)) continue;
        sizes.set(target, size);
        notify([{ target, contentRect: rect }]);
      }
    }
  }

  async function runNextEvent() {
    const [[id, timer] = []] = [...timers].sort(([, left], [, right]) => left.at - right.at);
    const isTimerNext = id && timer && timer.at <= nextFrameAt;
    now = Math.max(now, isTimerNext ? timer.at : nextFrameAt);
    if (isTimerNext) return timers.delete(id) && timer.run();
    await runFrame();
    if (frameCount % latency) return;
    for (const { result, deliver } of pending.splice(0)) {
      await result;
      await letBrowserSettle();
      deliver();
      await runMicrotasks();
    }
  }

  let isStarted = false;
  Reflect.set(window, "withClock", async (/** @type {() => Promise<unknown>} */ task) => {
    while (document.documentElement.dataset.boot !== "stands") {
      if (document.querySelector(".boot[role=alert]")) throw new Error("the app did not start");
      await letBrowserSettle();
    }
    await letBrowserSettle();
    await runMicrotasks();
    if (!isStarted) deliverInTurn(window, "etcdscopeFetchGo");
    isStarted = true;
    let isDone = false;
    const result = task().finally(() => (isDone = true));
    while (!isDone) {
      await runNextEvent();
      await runMicrotasks();
    }
    return result;
  });
}
