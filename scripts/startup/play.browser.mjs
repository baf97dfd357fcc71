// Runs in the app's page. Plays the steps of a scenario (scenarios.mjs), and reads the coverage.

/** @param {string} method @param {unknown[]} args */
const callApi = async (method, ...args) => (await Reflect.get(window, "etcdscopeReady"))[method](...args);
const wait = (ms = 0) => new Promise((resolve) => setTimeout(resolve, ms));

/** @param {string} selector @returns {Promise<HTMLElement>} */
async function find(selector) {
  for (let attempts = 0; attempts < 3000; attempts += 1) {
    const element = document.querySelector(selector);
    if (element) return /** @type {HTMLElement} */ (element);
    await wait(10);
  }
  throw new Error(`${selector} did not appear`);
}

/** @param {Element} element @param {string[]} types */
async function point(element, ...types) {
  const pointerType = navigator.maxTouchPoints ? "touch" : "mouse";
  const { x, y } = element.getBoundingClientRect();
  for (const type of types) {
    element.dispatchEvent(
      new PointerEvent(type, {
        bubbles: !/enter|leave/.test(type),
        cancelable: true,
        pointerType,
        detail: 1,
        clientX: x + 2,
        clientY: y + 2,
      }),
    );
    await wait();
  }
}

/** @param {HTMLElement} element */
async function click(element) {
  await point(element, "pointerover", "pointerdown", "mousedown");
  element.focus();
  await point(element, "pointerup", "click");
  // The virtual clock withholds the browser's own event, whose timing varies.
  if (element instanceof HTMLButtonElement) element.popoverTargetElement?.dispatchEvent(new Event("toggle"));
}

/** @param {string} key Such as `Enter`, or `^c` for Ctrl-C. */
function pressKey(key) {
  const options = { key: key.replace("^", ""), ctrlKey: key.startsWith("^"), bubbles: true, cancelable: true };
  document.activeElement?.dispatchEvent(new KeyboardEvent("keydown", options));
  return wait(20);
}

/** @param {string} text */
async function type(text) {
  const prompt = /** @type {HTMLTextAreaElement} */ (await find("#command"));
  await click(prompt);
  for (const key of ["e", " ", "Backspace", "Shift", "^v"]) await pressKey(key);
  prompt.dispatchEvent(new InputEvent("beforeinput", { data: "e", bubbles: true }));
  // The composer renders after each keystroke.
  for (const typed of [text.slice(0, 1), text]) {
    prompt.value = typed;
    prompt.dispatchEvent(new InputEvent("input", { bubbles: true }));
    await wait();
    prompt.dispatchEvent(new KeyboardEvent("keyup", { key: "e", bubbles: true }));
  }
}

/** Presses the main button, and watches the playback for at most `patienceMs`. @param {number} patienceMs */
async function pressMainButton(patienceMs) {
  const choice = document.querySelector(".player input[type=radio]:enabled");
  if (choice instanceof HTMLElement && !navigator.maxTouchPoints) await click(choice);
  await click(await find("#tour-button"));
  await wait(200);
  const playing = () => /** @type {HTMLElement | null} */ (document.querySelector("#tour-button[data-playing=true]"));
  for (let waited = 0; playing() && waited < patienceMs + 10_000; waited += 200) {
    if (waited >= patienceMs) playing()?.click();
    await wait(200);
  }
}

/** Does what can happen at any time without a command or a button press. */
async function lookAround() {
  for (let index = 0; index < 80; index += 1) {
    const element = document.elementFromPoint(Math.random() * innerWidth, Math.random() * innerHeight);
    if (element)
      await point(element, "pointerover", "pointerenter", "pointermove", "pointerout", "pointerleave", "mouseleave");
  }
  const term = document.querySelector("[data-explains]");
  if (term)
    await point(term, "pointerover")
      .then(() => wait(800))
      .then(() => point(term, "pointerout"));
  for (const element of document.querySelectorAll(".shell, .store-body")) element.dispatchEvent(new Event("scroll"));
  const menuButton = document.querySelector(".header [popovertarget=menu]");
  if (menuButton instanceof HTMLElement) {
    await click(menuButton);
    await pressKey("ArrowDown");
    await click(menuButton);
  }
  await click(document.body);
  for (const element of document.querySelectorAll("#command, #tour-button")) {
    if (element instanceof HTMLElement) element.focus();
    for (const key of ["Tab", "ArrowDown", "Escape"]) await pressKey(key);
  }
  for (const target of [window, visualViewport]) target?.dispatchEvent(new Event("resize"));
  if (document.getElementById("command")) await type("etcdctl g");
  await wait(3200);
  document.dispatchEvent(new Event("visibilitychange"));
  for (const name of ["pagehide", "pageshow"]) dispatchEvent(new Event(name));
}

/** @param {object} data */
const postMessage = (data) =>
  dispatchEvent(new MessageEvent("message", { source: parent, data: { etcdscope: 1, ...data } }));

/** @type {Record<string, (argument: string) => unknown>} */
const STEPS = {
  $: (line) =>
    type(line)
      .then(() => pressKey("Enter"))
      .then(() => wait(1500)),
  key: pressKey,
  click: (selector) =>
    find(selector)
      .then(click)
      .then(() => wait(500)),
  press: () => pressMainButton(15_000),
  skip: () => pressMainButton(400),
  async finish() {
    const isAtEnd = () =>
      document.querySelector(".tour-more, .player:has([aria-current]:last-child) [data-finished=true]") ||
      !document.querySelector("#tour-button");
    const { search } = location;
    const lesson = (/** @type {string} */ query) => new URLSearchParams(query).get("lesson");
    for (let presses = 0; presses < 40 && !isAtEnd() && lesson(search) === lesson(location.search); presses += 1)
      await pressMainButton(1600);
  },
  wait: (ms) => wait(Number(ms)),
  look: lookAround,
  exec: (line) => callApi("exec", line),
  probe: (line) => callApi("exec", line, { shell: "another" }),
  state: () => Promise.all([callApi("state"), callApi("position")]),
  link: () => callApi("link"),
  view: (view) => wait().then(() => postMessage({ type: "look", view })),
  request: (type) =>
    wait()
      .then(() => postMessage({ type, id: type, ms: 0 }))
      .then(() => wait(1500)),
  block: (text) =>
    wait()
      .then(() => {
        const blocks = [
          { isHeading: true, text: "A post" },
          { text: "First, write a key." },
          { language: "console", text, options: {} },
          { text: "It prints:" },
          { language: "text", text: "OK" },
          { language: "", text: "$ etcdctl get a\na\n1" },
          { language: "bash", text: "etcdctl get a", options: {} },
          { language: "go", text: "package main\n\nfunc main() {\n}", options: {} },
        ];
        return postMessage({ type: "block", id: text, blocks, index: 2, shell: "shell 1" });
      })
      .then(() => wait(2000)),
  // A page with nothing but one block, whose language has no label.
  loneBlock: (text) =>
    wait()
      .then(() => {
        const blocks = [{ language: "", text, options: { wait: null, run: null } }];
        return postMessage({ type: "block", id: `lone ${text}`, blocks, index: 0, shell: "shell 1" });
      })
      .then(() => wait(2000)),
};

/** Returns the result of the last step. @param {string[]} steps */
export async function play(steps) {
  let result;
  for (const step of steps) {
    const [name, ...words] = step.split(" ");
    result = await STEPS[name](words.join(" "));
  }
  return result;
}

/** Returns the size of the coverage memory and the addresses that are set. */
export function readCoverage() {
  const bytes = new Uint8Array(Reflect.get(window, "coverage").buffer);
  const addresses = [];
  for (let address = bytes.indexOf(1); address >= 0; address = bytes.indexOf(1, address + 1)) addresses.push(address);
  return { size: bytes.length, addresses: addresses.join() };
}
