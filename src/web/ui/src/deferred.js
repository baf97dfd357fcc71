// Downloads the second part of the app's wasm module (scripts/page/src/parts), shows the progress of
// both parts, and holds back user actions that the first part cannot perform until the second has
// loaded. boot.js uses it through `globalThis.etcdscopeDeferred`.
{
  /** @typedef {(signal: AbortSignal) => Promise<Response>} FetchPart */

  /** The time between automatic attempts to download the second part. */
  const RETRY_MS = 10_000;
  /** A dialog that closes sooner than this was suppressed by the browser. */
  const MIN_DIALOG_MS = 3;
  /** The commands and the button that scripts/startup/record.mjs records for the first part. */
  const STARTUP_COMMAND = /^etcdctl (put( [\w/][\w./:-]*){2}|get [\w/][\w./:-]*) *$/;
  const STARTUP_BUTTON = '.tour[data-stage="0"] #tour-button[data-playing=false]';
  const CONTROLS = "button, summary, [role=button], [role=tab]";

  const root = document.documentElement;
  // The app clears the body when it starts, so these are looked up now.
  const notice = /** @type {HTMLElement} */ (document.querySelector(".boot-wait"));
  const offlineText = /** @type {HTMLTemplateElement} */ (document.getElementById("boot-gone")).content;
  const progress = /** @type {HTMLProgressElement} */ (notice.querySelector("progress"));
  const sizes = root.dataset.wasmBytes?.split(" ").map(Number);
  const received = [0, 0];
  const backgroundDownload = new AbortController();

  /** @type {WebAssembly.Module | undefined} */
  let compiled;
  let isLinked = false;
  /** Whether the user is waiting for both parts, rather than for the first. */
  let needsBoth = false;
  /** Starts an attempt to download the second part, unless one is under way. */
  let attemptNow = () => {};
  /** The actions to perform once the second part has loaded. @type {(() => void)[]} */
  const held = [];
  /** Whether the prompt contains lines that wait for the second part. */
  let hasHeldLines = false;

  function showProgress() {
    if (!sizes) return;
    progress.max = sizes[0] + (needsBoth ? sizes[1] : 0);
    progress.value = received[0] + (needsBoth ? received[1] : 0);
  }

  /** Counts the bytes of a part as they arrive. @param {0 | 1} part @param {Response} response */
  function trackProgress(part, response) {
    const reader = sizes && response.clone().body?.getReader();
    received[part] = 0;
    const count = async () => {
      for (let chunk; (chunk = (await reader?.read())?.value); showProgress()) received[part] += chunk.length;
    };
    count().catch(() => {}); // The reader of the original response reports the error.
    return response;
  }

  /** Downloads and compiles the second part. @param {FetchPart} fetchPart */
  async function download(fetchPart) {
    needsBoth = true;
    compiled ??= await WebAssembly.compileStreaming(trackProgress(1, await fetchPart(backgroundDownload.signal)));
  }

  /** @param {WebAssembly.Exports} first */
  function link(first) {
    if (isLinked || !compiled) return;
    new WebAssembly.Instance(compiled, { first });
    isLinked = true;
  }

  /** Returns a file's bytes without yielding. Browsers allow that only for text. @param {string} url */
  function fetchBlocking(url) {
    const request = new XMLHttpRequest();
    request.open("GET", url, false);
    request.overrideMimeType("text/plain; charset=x-user-defined");
    request.send();
    if (request.status !== 200) throw new Error(`${url.replace(/.*\//, "")}: ${request.status}`);
    const text = request.responseText;
    const bytes = new Uint8Array(text.length);
    for (let index = 0; index < text.length; index++) bytes[index] = text.charCodeAt(index);
    return bytes;
  }

  /**
   * Blocks until the second part has loaded. The app calls this when it reaches missing code, as a
   * call to `window.etcdscope` can. It cannot be suspended there, so only a modal dialog can retry.
   * @param {string} url @param {WebAssembly.Exports} first
   */
  function linkBlocking(url, first) {
    // Two downloads would share the bandwidth.
    if (!compiled) backgroundDownload.abort();
    while (!isLinked) {
      try {
        compiled ??= new WebAssembly.Module(fetchBlocking(url));
        link(first);
        queueMicrotask(release);
      } catch (error) {
        const opened = performance.now();
        alert(offlineText.querySelector(`[lang=${root.lang.slice(0, 2)}]`)?.textContent);
        if (performance.now() - opened < MIN_DIALOG_MS) throw error;
      }
    }
  }

  /**
   * Loads the second part in the background, and retries until that succeeds.
   * @param {FetchPart} fetchPart @param {WebAssembly.Exports} first @param {number} delayMs
   */
  async function linkInBackground(fetchPart, first, delayMs) {
    for (; !isLinked; delayMs = RETRY_MS) {
      if (!compiled) {
        await new Promise((resolve) => {
          attemptNow = () => resolve(undefined);
          setTimeout(resolve, delayMs);
        });
      }
      notice.dataset.state = "loading";
      try {
        await download(fetchPart);
        link(first);
      } catch {
        notice.dataset.state = "failed";
      }
    }
    release();
  }

  /** @param {() => void} action */
  function hold(action) {
    held.push(action);
    root.dataset.waits = "";
    if (!notice.isConnected) document.body.append(notice);
    attemptNow();
  }

  function release() {
    if (root.dataset.rest) return;
    root.dataset.rest = "here";
    delete root.dataset.waits;
    notice.remove();
    const prompt = findPrompt();
    // Show the completions for what was typed in the meantime.
    if (prompt?.value && !hasHeldLines) prompt.dispatchEvent(new InputEvent("input", { bubbles: true }));
    // The app renders between the actions, as it would have between the user's events.
    for (const action of held.splice(0)) setTimeout(action);
  }

  const findPrompt = () => /** @type {HTMLTextAreaElement | null} */ (document.getElementById("command"));

  /** Runs the complete lines of `text` as soon as the app can, and leaves the rest at the prompt. @param {string} text */
  function typeText(text) {
    const lines = text.split("\n");
    const draft = lines.pop() ?? "";
    const prompt = findPrompt();
    const canRun = isLinked || lines.every((line) => !line || STARTUP_COMMAND.test(line));
    if (prompt && text) prompt.value = canRun ? draft : text;
    if (!canRun) return holdLines();
    if (lines.some(Boolean)) Reflect.get(globalThis, "etcdscope").type("shell 1", lines.join("\n"));
    else if (lines.length) /** @type {HTMLElement | null} */ (document.querySelector("#tour-button, .first-line"))?.click();
    if (draft) prompt?.dispatchEvent(new InputEvent("input", { bubbles: true }));
  }

  /** Lets the prompt collect lines until the second part has loaded. */
  function holdLines() {
    if (hasHeldLines) return;
    hasHeldLines = true;
    hold(() => {
      hasHeldLines = false;
      typeText(findPrompt()?.value ?? "");
    });
  }

  const isHolding = () => root.dataset.boot === "stands" && (!isLinked || hasHeldLines);
  const canRunPrompt = () => !hasHeldLines && STARTUP_COMMAND.test(findPrompt()?.value ?? "");

  /** Until the second part has loaded, the prompt is a plain text field. @param {Event} event */
  function onPromptEvent(event) {
    const prompt = findPrompt();
    if (!isHolding() || !prompt || event.target !== prompt) return;
    const isEnter = event instanceof KeyboardEvent && event.key === "Enter" && !event.isComposing;
    if (isEnter && canRunPrompt()) return;
    event.stopPropagation();
    if (!isEnter) return;
    if (prompt.value) return holdLines();
    event.preventDefault();
    typeText("\n");
  }

  /** @param {MouseEvent} event */
  function onClick(event) {
    const { target } = event;
    if (!isHolding() || !(target instanceof Element) || notice.contains(target) || target.closest("a[href]")) return;
    if (target.closest(STARTUP_BUTTON) || (target.closest(".prompt button") && canRunPrompt())) return;
    const control = target.closest(CONTROLS) ?? (getComputedStyle(target).cursor === "pointer" ? target : null);
    if (!control) return;
    event.preventDefault();
    event.stopPropagation();
    // An impatient second click must not skip the step that the first one starts.
    if (control.hasAttribute("aria-busy")) return attemptNow();
    control.setAttribute("aria-busy", "true");
    hold(() => {
      control.removeAttribute("aria-busy");
      control.dispatchEvent(new MouseEvent("click", event));
    });
  }

  addEventListener("click", onClick, { capture: true });
  for (const type of ["keydown", "input"]) addEventListener(type, onPromptEvent, { capture: true });
  addEventListener("online", () => attemptNow());
  notice.querySelector("button")?.addEventListener("click", () => attemptNow());

  Reflect.set(globalThis, "etcdscopeDeferred", { trackProgress, download, linkBlocking, linkInBackground, typeText, isLinked: () => isLinked });
}
