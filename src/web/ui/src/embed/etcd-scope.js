// The <etcd-scope> element, which gives a code block a Run button (docs/embedding.md). Every page of a
// site may load this script, so everything that the first click needs is in blocks.js.

import { textOf } from "./code-box.js";
import { upgradeFencedBlocks } from "./fenced.js";
import { isReturningToBookmark, watchHistory } from "./history-entry.js";

const { src } = /** @type {HTMLScriptElement} */ (document.currentScript);
const settings = new URL(src).searchParams;

/** @type {Promise<unknown> | undefined} */
let runnerScript;

/** Resolves to `undefined` if blocks.js fails to load. The next call then tries again. */
async function loadRunner() {
  runnerScript ??= new Promise((onload, onerror) => {
    document.head.append(
      Object.assign(document.createElement("script"), { src: new URL("./blocks.js", src), onload, onerror }),
    );
  });
  await runnerScript.catch(() => {
    runnerScript = undefined;
    // The browser may have cached this script from a build whose files are gone. The next page gets the new one.
    fetch(src, { cache: "reload", mode: "no-cors" }).catch(() => {});
  });
  return Block.runner;
}

/** Lets the reader edit code, which stays plain text whatever is pasted. @param {HTMLElement} code */
function makeEditable(code) {
  // mdBook would turn the page on an arrow key.
  code.addEventListener("keydown", (event) => event.stopPropagation());
  code.spellcheck = false;
  for (const name of ["autocapitalize", "autocorrect"]) code.setAttribute(name, "off");
  code.dataset.etcdscopeEditable = "";
  try {
    code.contentEditable = "plaintext-only";
  } catch {
    // Firefox supports that value since version 136.
    code.contentEditable = "true";
    code.addEventListener("beforeinput", (event) => {
      const isLine = /^insert(Paragraph|LineBreak)$/.test(event.inputType);
      const text = isLine ? "\n" : event.dataTransfer?.getData("text/plain");
      if (text === undefined && !event.inputType.startsWith("format")) return;
      event.preventDefault();
      const range = getSelection()?.getRangeAt(0);
      range?.deleteContents();
      range?.insertNode(new Text(text));
      range?.collapse();
    });
  }
}

export class Block extends HTMLElement {
  /** blocks.js sets this. @type {Record<"run" | "embed" | "leave" | "restore" | "resume", (block: Block) => void> | undefined} */
  static runner;
  scriptUrl = src;
  isChinese = false;
  isSetUp = false;
  /** @type {HTMLElement | undefined} */
  code;
  /** The site's own box around the code, if this element follows it instead of containing it. @type {HTMLElement | undefined} */
  box;
  /** The code before the reader edited it. @type {Node | undefined} */
  original;
  controls = Object.assign(document.createElement("div"), { className: "etcdscope-controls" });
  alert = Object.assign(document.createElement("p"), { role: "alert" });
  button = this.addButton("", async () => {
    if (this.button.ariaBusy === "true") return;
    this.button.ariaBusy = "true";
    const runner = await loadRunner();
    if (runner) runner.run(this);
    else this.fail();
  });

  connectedCallback() {
    if (this.isSetUp) return;
    this.isSetUp = true;
    const language = this.lang || settings.get("lang") || this.closest("[lang]")?.getAttribute("lang");
    this.isChinese = /^zh/i.test(language || navigator.language);
    if (this.matches("[data-fenced]") && !this.box) return;
    if (
      this.matches("[lesson], [figure]") &&
      !this.code &&
      !this.querySelector("pre, :scope > code")?.textContent?.trim()
    ) {
      // If the script fails to load, the element keeps its own content, such as a link.
      return void loadRunner().then((runner) => runner?.embed(this));
    }
    const code = (this.code ??= this.wrapOwnCode());
    this.append(this.controls);
    this.original = code.cloneNode(true);
    if (!this.hasAttribute("readonly") && !settings.has("readonly")) {
      makeEditable(code);
      this.keepEdits(code);
      this.controls.dataset.hint = this.isChinese ? "代码可以直接修改" : "You can edit the code";
    }
    this.button.textContent = this.isChinese ? "▶\ufe0e 运行" : "▶\ufe0e Run";
    if (this.dataset.unknown) this.fail(`etcdscope: unknown option "${this.dataset.unknown}"`);
    // A router may render the page before our `popstate` listener runs.
    requestAnimationFrame(async () => isReturningToBookmark() && (await loadRunner())?.resume(this));
  }

  /** Saves the reader's edits for as long as the tab is open, and restores earlier ones. @param {HTMLElement} code */
  keepEdits(code) {
    // An edit belongs to the author's exact text, so it does not outlive a change of the post.
    const original = textOf(code);
    const twins = [...document.querySelectorAll("etcd-scope")].filter(
      (other) => other instanceof Block && other.original && textOf(other.original) === original,
    );
    const key = `etcdscope.edit ${location.pathname} ${twins.length} ${original}`;
    try {
      const [storage, edited] = [sessionStorage, sessionStorage.getItem(key)];
      code.addEventListener("input", () => storage.setItem(key, textOf(code)));
      if (edited === null || edited === original) return;
      code.textContent = edited;
      void loadRunner().then((runner) => runner?.restore(this));
    } catch {
      // The browser denies storage to a sandboxed page.
    }
  }

  /** Returns the code that the author has put inside this element. */
  wrapOwnCode() {
    // Markdown wraps the tag in a paragraph, and the HTML parser ends both at the <pre>.
    const next = this.parentElement?.nextElementSibling;
    if (!this.children.length && next?.matches("pre, .highlight")) {
      this.append(next);
      this.parentElement?.after(this);
    }
    // A page from a router's cache has the buttons already, without their handlers.
    const source = this.querySelector(":scope > .etcdscope-code") ?? this;
    const box = Object.assign(document.createElement("div"), { className: "etcdscope-code" });
    box.append(...source.childNodes);
    this.replaceChildren(box);
    // If a highlighter numbers the lines, the first <code> holds the numbers.
    return [...box.querySelectorAll("code")].pop() ?? box.querySelector("pre") ?? box;
  }

  disconnectedCallback() {
    queueMicrotask(() => this.isConnected || Block.runner?.leave(this));
  }

  get failure() {
    return this.isChinese
      ? "无法加载 etcdscope，请检查网络连接后重试。"
      : "Couldn't load etcdscope. Check your connection and try again.";
  }

  fail(message = this.failure) {
    this.button.ariaBusy = "false";
    this.alert.textContent = message;
    this.append(this.alert);
  }

  /** @param {string} textContent @param {() => void} onclick @param {Element} parent */
  addButton(textContent, onclick, parent = this.controls) {
    return parent.appendChild(
      Object.assign(document.createElement("button"), { type: "button", textContent, onclick }),
    );
  }
}

/** VitePress and Docusaurus would drop parts of the page if they found elements that they did not render. */
const isHydrating = () =>
  document.documentElement.dataset.hasHydrated === "false" ||
  ("__VP_HASH_MAP__" in window && !("__vue_app__" in (document.getElementById("app") ?? {})));

function start() {
  // Client-side navigation may run this script again.
  if (customElements.get("etcd-scope")) return;
  if (isHydrating()) return void setTimeout(start, 50);
  // A strict Content-Security-Policy allows a constructed style sheet. Colors derive from the text's.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
etcd-scope { display: block; margin-bottom: 1.2em }
etcd-scope .etcdscope-code :is(pre, .highlight, table) { margin-bottom: 0 !important }
td:has(+ td [data-etcdscope-options]) { display: none !important }
.vp-code-group .active > etcd-scope { margin: 0 24px 16px }
.etcdscope-code pre { overflow-x: auto }
pre [data-etcdscope-editable] { outline: 0 }
pre:has([data-etcdscope-editable]:focus-visible) { outline: 2px solid token(--color-accent, light); outline-offset: -2px }
.etcdscope-controls { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; margin-top: 6px }
.etcdscope-controls:has(:only-child)::after { content: attr(data-hint); font: 13px system-ui, sans-serif; opacity: .75 }
etcd-scope :is(.etcdscope-controls, .etcdscope-lease, .etcdscope-note) button {
all: revert; min-height: 32px; padding: 0 14px; border: 1px solid token(--color-outline, light); border-radius: token(--radius-control);
background: none; color: inherit; font: 14px system-ui, sans-serif; cursor: pointer;
&:first-child { border-color: token(--color-accent, light); background: token(--color-accent, light); color: token(--color-on-solid, light); font-weight: 600 }
&[aria-busy=true] { opacity: .6; cursor: progress } }
@media print { .etcdscope-controls { display: none } }`);
  document.adoptedStyleSheets.push(sheet);
  watchHistory();
  customElements.define("etcd-scope", Block);
  upgradeFencedBlocks(settings);
  new MutationObserver(() => upgradeFencedBlocks(settings)).observe(document, { childList: true, subtree: true });
}

// The page's text is painted first.
const startAfterPaint = () => requestAnimationFrame(() => setTimeout(start));
if (document.readyState === "loading") addEventListener("DOMContentLoaded", startAfterPaint);
else startAfterPaint();
