// The cluster that a page's blocks share: the app in one iframe. The iframe is positioned over the
// block that shows it, because moving it in the DOM would reload it.

import { create, loadApp, optionsOf, postTo } from "./page.js";

/**
 * @typedef {object} Report How a command ran (bridge/post.rs).
 * @property {string} line
 * @property {string} [written] The author's command, such as `docker stop`, if `line` only stands in for it.
 * @property {string} shell
 * @property {string} stdout
 * @property {string} stderr
 * @property {string} status
 * @property {number | null} exitCode
 * @property {number} [seconds] The simulated time that it took.
 * @property {boolean} [differs] From its sample output.
 * @property {boolean} [isHidden] It comes from the `run` option.
 * @property {string} [jobFile] Where its background job writes.
 * @property {string} [program] The Go source that it ran.
 * @property {boolean} [isInvalidGo]
 * @property {number} [stopsAfter] The number of events after which the author stopped this watch.
 */
/**
 * @typedef {object} Message A message from frame.js. The fields depend on the type.
 * @property {string} type
 * @property {number} id
 * @property {string} [error]
 * @property {string} [state]
 * @property {Report[]} [reports]
 * @property {string[]} [skipped]
 * @property {string[]} [problems] Mistakes in the block's options.
 * @property {number[]} [sampleRows]
 * @property {number} [outputBlock] The index of the block that holds only this one's sample output.
 * @property {number} [startedBy] The index of the block whose `go run` starts this one.
 * @property {Record<string, string>} [aliases] The author's lease IDs, by the simulated ones.
 * @property {number} [height]
 * @property {{svg: string, styles: Record<string, string>}} [picture]
 * @property {import("./lease-tracker.js").Lease[]} [leases]
 * @property {import("./lease-tracker.js").Lease[]} [expired]
 */

/** The reader is told that the app is loading after this long. */
export const SLOW_MS = 1500;

export class Cluster {
  iframe = create("iframe", { title: "etcdscope", allow: "clipboard-write" });
  /** The element that the iframe covers. @type {HTMLElement | undefined} */
  placeholder;
  /** @type {string | undefined} */
  downloadState;
  /** By request ID. @type {((message: Message) => void)[]} */
  listeners = [];
  mustRender = false;
  closing = new AbortController();
  resizes = new ResizeObserver(() => this.position());

  /** @param {import("./etcd-scope.js").Block} block Configures the cluster. @param {(message: Message) => void} onMessage */
  constructor(block, onMessage) {
    const [{ iframe }, { signal }] = [this, this.closing];
    this.hasManualClock = optionsOf(block).clock !== "running";
    /** Resolves to whether the app has started. @type {Promise<boolean>} */
    this.ready = new Promise((resolve) => {
      // An iframe also loads if it shows an error page. The app would have sent a message by then.
      iframe.onload = () => setTimeout(() => this.downloadState || signal.aborted || resolve(false), SLOW_MS);
      addEventListener(
        "message",
        ({ data, source }) => {
          if (source !== iframe.contentWindow || data?.etcdscope !== 1) return;
          if (data.type === "ready" || data.type === "failed") resolve(data.type === "ready");
          if (data.type === "download") this.downloadState = data.state;
          this.listeners[data.id]?.(data);
          onMessage(data);
        },
        { signal },
      );
    });
    // A new URL starts a new session, instead of resuming the one from before a reload.
    loadApp(iframe, block, { at: String(Date.now()), clock: this.hasManualClock ? "manual" : "running" });
    // Some sites scroll an element instead of the page, or slide the text aside for a menu.
    for (const type of ["scroll", "resize", "transitionend"])
      addEventListener(type, () => this.position(), { capture: true, signal });
    for (const element of [document.body, ...document.querySelectorAll("etcd-scope")]) this.resizes.observe(element);
    this.position();
    document.documentElement.append(iframe);
  }

  /** Pending requests never resolve afterward. */
  close() {
    this.closing.abort();
    this.resizes.disconnect();
    this.iframe.remove();
  }

  /** @param {object} message @param {(message: Message) => void} [listener] Also gets later output. @returns {Promise<Message>} */
  request(message, listener) {
    return new Promise((resolve) => {
      postTo(this.iframe, { ...message, id: this.listeners.length });
      this.listeners.push((response) => {
        listener?.(response);
        resolve(response);
      });
    });
  }

  /** Browsers don't render a cross-origin iframe outside the window, so it is moved there invisibly. @param {string} type */
  async requestRendered(type) {
    this.mustRender = true;
    this.position();
    const response = await this.request({ type });
    this.mustRender = false;
    this.position();
    return response;
  }

  position() {
    // A placeholder in a hidden tab has no size.
    const area = this.placeholder?.offsetWidth ? this.placeholder.getBoundingClientRect() : undefined;
    const { x, y, width, height } = area ?? new DOMRect(0, 0, 300, 300);
    const isInvisible = !area || (this.mustRender && (y + height <= 0 || y >= innerHeight));
    const place = isInvisible
      ? "position: fixed; left: 0; top: 0; opacity: 0"
      : `position: absolute; left: ${x + scrollX}px; top: ${y + scrollY}px`;
    this.iframe.style.cssText = `${place}; width: ${width}px; height: ${height}px; visibility: ${this.placeholder ? "visible" : "hidden"}`;
    this.iframe.inert = isInvisible;
  }
}
