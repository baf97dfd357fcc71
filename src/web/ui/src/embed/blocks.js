// Runs a page's blocks (etcd-scope.js) on their shared cluster, one action at a time, and shows the results.

import { proseAbove, segmentsOf } from "./block-text.js";
import { Cluster, SLOW_MS } from "./cluster.js";
import { LeaseList, keysOf } from "./lease-list.js";
import {
  OPENS_IN_PANEL,
  allBlocks,
  applyTheme,
  create,
  embed,
  onThemeChange,
  optionsOf,
  postTo,
  sheet,
} from "./page.js";
import { stringsOf } from "./strings.js";

/** @typedef {import("./etcd-scope.js").Block} Block */
/** @typedef {import("./cluster.js").Message} Message */
/** @typedef {{block: Block, output: HTMLElement, view?: HTMLElement, stop?: Element, showHere?: Element}} Result What a block shows after it ran. */

const PANEL_HEIGHT = 400;
/** Pictures start at these heights, and grow with the store. @type {Record<string, number>} */
const PICTURE_HEIGHTS = { store: 260, members: 330, both: 340 };
const VIEWS =
  /^(none|store|members|both|cluster|log|terminal|story|time|inspector|revisions|leases|watchers|storage|decisions|request|checks|program|redis|sides)$/;
const MAX_HEIGHT = 760;
/** style/legacy/embed.css stacks the two pictures below this width. */
const SIDE_BY_SIDE_WIDTH = 762;
/** The leader looks for expired leases twice per second. */
const EXPIRY_DELAY_MS = 600;

/** @type {Post | undefined} */
let post;

class Post {
  /** The blocks that have run or are queued. @type {Map<Block, Result | undefined>} */
  results = new Map();
  queue = Promise.resolve();
  /** The block that ran last, and the one that has the live picture. @type {{latest?: Result, shown?: Result}} */
  current = {};
  /** @type {LeaseList | undefined} */
  leaseList;
  /** The leases that expired since the last block ran. @type {string[]} */
  expired = [];
  hasWaited = false;
  /** @type {(() => void) | undefined} */
  showDownloadState;

  /** @param {Block} first */
  constructor(first) {
    this.needsPanels = first.matches(OPENS_IN_PANEL);
    // The pictures call the first shell "you". Setup commands and lessons need it for themselves.
    this.shell = this.needsPanels || first.hasAttribute("run") ? "api" : "shell 1";
    this.cluster = new Cluster(first, (message) => {
      if (message.type === "download") this.showDownloadState?.();
      if (message.type === "leases") this.showLeases(message);
    });
  }

  /** @param {() => Promise<unknown>} action */
  enqueue(action) {
    return (this.queue = this.queue.then(async () => void (await action())));
  }

  /** Discards the cluster and everything that it printed. Queued actions never run. */
  close() {
    this.cluster.close();
    post = undefined;
    for (const block of this.results.keys()) {
      while (block.controls.nextSibling) block.controls.nextSibling.remove();
      while (block.button.nextSibling) block.button.nextSibling.remove();
      block.button.ariaBusy = "false";
    }
  }

  /** @param {Block} block */
  createResult(block) {
    const [strings, { view = "none", height }] = [stringsOf(block), optionsOf(block)];
    /** @type {Result} */
    const result = { block, output: block.appendChild(create("pre", { ariaLive: "polite" })) };
    result.output.dataset.label = strings.output;
    block.addButton(strings.startOver, () => {
      this.close();
      for (const { code, original } of allBlocks())
        code?.replaceChildren(...(original?.cloneNode(true).childNodes ?? []));
      block.button.focus();
    });
    if (!VIEWS.test(view)) block.fail(`etcdscope: unknown view "${view}". Use store, cluster or both.`);
    else if (view !== "none") {
      const isStacked = view === "both" && block.clientWidth < SIDE_BY_SIDE_WIDTH;
      result.view = block.appendChild(create("div", { className: "view" }));
      result.view.style.height = `${parseInt(height) || (PICTURE_HEIGHTS[view] ?? PANEL_HEIGHT) + (isStacked ? 200 : 0)}px`;
    }
    this.results.set(block, result);
    return result;
  }

  /** Gives a block the live picture. The block that had it keeps a still copy. @param {Result} result */
  async show(result) {
    const [{ cluster }, { shown }] = [this, this.current];
    if (shown === result) return;
    if (shown?.view) {
      const { picture } = await cluster.requestRendered("picture");
      for (const [name, declaration] of Object.entries(picture?.styles ?? {}))
        sheet.insertRule(`etcd-scope .${name} { ${declaration} }`);
      shown.view.innerHTML = picture?.svg ?? "";
      applyTheme(shown.block);
      shown.showHere = shown.block.addButton(stringsOf(shown.block).showHere, () => {
        shown.block.button.focus({ preventScroll: true });
        this.enqueue(() => this.show(shown).then(() => this.fitPicture(shown)));
      });
    }
    [this.current.shown, cluster.placeholder] = [result, result.view];
    result.showHere?.remove();
    result.view?.replaceChildren();
    cluster.position();
    // Without a picture, the app draws nothing, unless a lesson needs its panel.
    if (result.view || !this.needsPanels)
      postTo(cluster.iframe, { ...optionsOf(result.block), type: "look", id: undefined });
  }

  /** A picture that scrolled would hide keys, and catch the reader's swipes. @param {Result} result */
  async fitPicture({ block, view }) {
    const options = optionsOf(block);
    if (!view || options.height || !(options.view in PICTURE_HEIGHTS)) return;
    const { height = 0 } = await this.cluster.requestRendered("measure");
    if (height > view.offsetHeight) view.style.height = `${Math.min(height + 8, MAX_HEIGHT)}px`;
  }

  /** @param {Result} result @param {string} textContent */
  addNote({ output }, textContent) {
    output.after(create("p", { className: "etcdscope-note", role: "status", textContent }));
  }

  /** @param {Message} message */
  showLeases({ leases = [], expired = [] }) {
    const { latest } = this.current;
    this.expired.push(...expired.map(({ id }) => id));
    if (!latest || !this.cluster.hasManualClock) return;
    for (const lease of expired.slice(0, 3))
      this.addNote(latest, stringsOf(latest.block).expired(lease.id, keysOf(lease)));
    this.leaseList ??= new LeaseList(latest.block, (seconds) =>
      this.enqueue(() => {
        this.hasWaited = true;
        return this.cluster.request({ type: "play", ms: 1000 * seconds + EXPIRY_DELAY_MS });
      }),
    );
    this.leaseList.show(leases);
  }

  /** @param {Result} result @param {Message[]} responses The latest response for each segment of the block. */
  print(result, responses) {
    const reports = responses.flatMap((response) => response.reports ?? []);
    const [{ block, output }, strings] = [result, stringsOf(result.block)];
    // One command is right above its output. Several are repeated, to tell their output apart.
    const parts = reports.flatMap(({ line, stdout, stderr }) => [
      reports.length > 1 ? create("b", { textContent: `$ ${line.trimEnd()}\n` }) : "",
      stdout + stderr,
    ]);
    output.replaceChildren(...[...parts, ...responses.map(({ error = "" }) => error)].filter(Boolean));
    output.toggleAttribute("data-table", /^[+┌][-─]{3}/m.test(output.textContent ?? ""));
    const running = reports.filter(({ status }) => status !== "done");
    Object.assign(output.dataset, {
      label: running.length ? strings.running : strings.output,
      empty: running.length ? "" : strings.noOutput,
    });
    if (running.length) {
      result.stop ??= block.addButton(strings.stop, () => {
        block.button.focus({ preventScroll: true });
        this.enqueue(() => this.interrupt(result));
      });
    } else {
      result.stop?.remove();
      result.stop = undefined;
    }
    output.dataset.shells = running.map(({ shell }) => shell).join();
  }

  /** Stops the commands that a block has left running. @param {Result} result */
  async interrupt({ output }) {
    for (const shell of output.dataset.shells?.split(",").filter(Boolean) ?? [])
      await this.cluster.request({ type: "interrupt", shell });
  }

  /** Says why a block has no output yet, until the returned function is called. @param {Result} result */
  explainDelay({ block, output }) {
    const showState = () => {
      const [strings, state = "loading"] = [stringsOf(block), this.cluster.downloadState];
      output.textContent = state === "loading" || state === "outdated" ? strings[state] : block.failure;
    };
    const timer = setTimeout(() => (this.showDownloadState = showState)(), SLOW_MS);
    return () => {
      clearTimeout(timer);
      this.showDownloadState = undefined;
    };
  }

  /** @param {Result} result @param {boolean} isFirstRun @param {string} comment Precedes the block's text. */
  async runCommands(result, isFirstRun, comment) {
    const [{ block }, { cluster, shell }] = [result, this];
    /** @type {Message[]} */
    const responses = [];
    for (const { text, isHidden, isInterrupted } of segmentsOf(block)) {
      if (isHidden) {
        const { reports = [] } = isFirstRun ? await cluster.request({ type: "run", shell: "shell 1", text }) : {};
        const failed = reports.find(({ exitCode }) => exitCode);
        if (failed) block.fail(`etcdscope: ${failed.line}: ${failed.stderr}`);
        continue;
      }
      const index = responses.length;
      const { reports, skipped = [] } = await cluster.request(
        { type: "run", shell, text: (index ? "" : comment) + text },
        (response) => {
          responses[index] = response;
          this.print(result, responses);
        },
      );
      // With `run`, the author has provided a substitute.
      const lines = block.hasAttribute("run") ? [] : skipped.filter((line) => line !== comment.trim());
      if (lines.length) this.addNote(result, stringsOf(block).notRun + lines.join("; "));
      // A watch stays, because the writes that it showed usually come later in the post.
      const last = reports?.at(-1);
      if (isInterrupted && last && last.status !== "done" && !/ watch /.test(last.line))
        await cluster.request({ type: "interrupt", shell: last.shell });
    }
  }

  /** @param {Block} block @param {Block} pressed The block whose button the reader pressed. */
  async run(block, pressed) {
    if (post !== this) return;
    for (const note of block.querySelectorAll(":scope > [role=status]")) note.remove();
    if (block.alert.textContent === block.failure) block.alert.remove();
    const [{ cluster }, earlier] = [this, this.results.get(block)];
    const result = earlier ?? this.createResult(block);
    const endDelay = this.explainDelay(result);
    if (!(await cluster.ready)) {
      this.close();
      return pressed.fail();
    }
    await this.interrupt(result);
    await this.show(result);
    if (this.current.latest && !cluster.hasManualClock) {
      await cluster.request({ type: "play", ms: 0 });
      for (const id of this.expired.slice(0, 3)) this.addNote(result, stringsOf(block).expiredMeanwhile(id));
    }
    const prose = proseAbove(block);
    if (this.hasWaited && this.expired.length && !/wait|expir|after|later|等|期|后/i.test(prose))
      this.addNote(result, stringsOf(block).waitedEarly);
    this.leaseList?.show([]);
    const isRepeatedLate = earlier && this.current.latest !== result;
    if (isRepeatedLate) this.addNote(result, stringsOf(block).repeated);
    [this.leaseList, this.current.latest] = [undefined, result];
    // If the paragraph above says to wait and the reader has not, the app waits, as it does for a comment.
    await this.runCommands(
      result,
      !earlier,
      prose && cluster.hasManualClock && !earlier && !this.hasWaited ? `# Note: ${prose}\n` : "",
    );
    endDelay();
    [this.expired, this.hasWaited] = [[], false];
    await this.fitPicture(result);
    block.button.ariaBusy = "false";
  }
}

onThemeChange(() => {
  allBlocks().forEach(applyTheme);
  if (post?.current.shown)
    postTo(post.cluster.iframe, { type: "theme", theme: optionsOf(post.current.shown.block).theme });
});

/** @type {typeof import("./etcd-scope.js").Block} */ (customElements.get("etcd-scope")).runner = {
  embed,
  /** A block continues where the earlier ones ended, so those that have not run yet run first. */
  run(pressed) {
    const blocks = allBlocks().filter((block) => block.code);
    for (const block of blocks.slice(0, blocks.indexOf(pressed) + 1)) {
      const current = (post ??= new Post(block));
      if (block !== pressed && current.results.has(block)) continue;
      current.results.set(block, current.results.get(block));
      block.button.ariaBusy = "true";
      current.enqueue(() => current.run(block, pressed));
    }
  },
  /** After client-side navigation, the next page gets a new cluster. */
  leave(block) {
    if (post?.results.has(block)) post.close();
  },
};
