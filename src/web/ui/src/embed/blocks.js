// Runs a page's blocks (etcd-scope.js) on their shared cluster, one action at a time, and shows the results.

import { BlockOutput, textOfReport } from "./block-output.js";
import { Bookmark, takeBookmark } from "./bookmark.js";
import { Cluster, SLOW_MS } from "./cluster.js";
import { textOf } from "./code-box.js";
import { LeaseList } from "./lease-list.js";
import {
  OPENS_IN_PANEL,
  allBlocks,
  applyTheme,
  create,
  embed,
  findKitProblem,
  onThemeChange,
  optionsOf,
  postTo,
  sheet,
} from "./page.js";
import { keepInPlace } from "./keep-in-place.js";
import { findLeaseEdits, readPost, toCodeRows } from "./post-text.js";
import { readSequence } from "./sequence.js";
import { stringsOf } from "./strings.js";

/** @typedef {import("./etcd-scope.js").Block} Block */
/** @typedef {import("./cluster.js").Message} Message */
/** @typedef {import("./cluster.js").Report} Report */
/** @typedef {import("./sequence.js").Sequence} Sequence */
/** @typedef {BlockOutput} Result */

const PANEL_HEIGHT = 400;
/** Pictures start at these heights, and grow with the store. @type {Record<string, number>} */
const PICTURE_HEIGHTS = { store: 260, members: 330, both: 340 };
const VIEWS =
  /^(none|store|members|both|cluster|log|terminal|story|time|inspector|revisions|leases|watchers|storage|decisions|request|checks|program|redis|sides)$/;
const MAX_HEIGHT = 760;
/** style/embed.css stacks the two pictures below this width. */
const SIDE_BY_SIDE_WIDTH = 722;
/** The leader looks for expired leases twice per second. */
const EXPIRY_DELAY_MS = 600;

/** Commands that renew a lease for as long as they run. */
const RENEWS_LEASE = /\b(keep-alive|lock|elect|KeepAlive|NewSession)\b/;

/** @type {Post | undefined} */
let post;

/** @param {Block} block */
const isEdited = ({ code, original }) => code && original && textOf(code) !== textOf(original);

/** Gives an edited block a button that restores its code. Starting over keeps the edits. @param {Block} block */
function offerOriginal(block) {
  const label = stringsOf(block).undoEdits;
  if (!isEdited(block) || [...block.controls.children].some(({ textContent }) => textContent === label)) return;
  const button = block.addButton(label, () => {
    const { code, original } = block;
    if (!code || !original) return;
    code.replaceChildren(...original.cloneNode(true).childNodes);
    code.dispatchEvent(new Event("input"));
    block.button.focus();
    button.remove();
  });
}

class Post {
  /** The blocks that have run or are queued. @type {Map<Block, Result | undefined>} */
  results = new Map();
  queue = Promise.resolve();
  /** The block that ran last, and the one that has the live picture. @type {{latest?: Result, lastWithCommands?: Result, shown?: Result}} */
  current = {};
  /** @type {LeaseList | undefined} */
  leaseList;
  /** The leases that expired between blocks, because the reader waited or the clock ran. @type {string[]} */
  expired = [];
  /** Whether the reader has selected Wait since the last block ran. */
  hasWaited = false;
  isRunning = false;
  /** The author's lease IDs, by the simulated ones. @type {Record<string, string>} */
  aliases = {};
  /** The post and its live output should name a lease alike. @param {string} text */
  withAuthorIds = (text) => text.replace(/\b[\da-f]{16,19}\b/g, (id) => this.aliases[id] ?? id);
  /** @type {(() => void) | undefined} */
  showDownloadState;
  /** The block that ran last has it. @type {Element | undefined} */
  startOverButton;
  /** The note that points to that button. @type {Element | undefined} */
  startOverNote;

  /** @param {Block} first */
  constructor(first) {
    this.needsPanels = first.matches(OPENS_IN_PANEL);
    // The pictures call the first shell "you". Lessons need it for themselves.
    this.shell = this.needsPanels ? "api" : "shell 1";
    const { clock = "manual" } = optionsOf(first);
    if (!["manual", "running"].includes(clock)) first.fail(`etcdscope: unknown option "clock=${clock}"`);
    this.cluster = new Cluster(first, (message) => {
      if (message.type === "download") this.showDownloadState?.();
      if (message.type === "leases") this.showLeases(message);
    });
    this.bookmark = new Bookmark(() => this.findLastUpToDate(), this.cluster.closing.signal);
  }

  /** @param {() => Promise<unknown>} action */
  enqueue(action) {
    return (this.queue = this.queue.then(async () => void (await action())));
  }

  /** Discards the cluster and everything that it printed. Queued actions never run. */
  close({ keepsBookmark = false } = {}) {
    if (!keepsBookmark) this.bookmark.remove();
    this.cluster.close();
    post = undefined;
    for (const [block, result] of this.results) {
      result?.restoreSamples();
      while (block.controls.nextSibling) block.controls.nextSibling.remove();
      while (block.button.nextSibling) block.button.nextSibling.remove();
      block.button.ariaBusy = "false";
      delete block.controls.dataset.waiting;
    }
    allBlocks().forEach(offerOriginal);
  }

  /** @param {Block} block */
  createResult(block) {
    const { view = "none", height } = optionsOf(block);
    const result = new BlockOutput(block, this.withAuthorIds);
    if (!VIEWS.test(view)) block.fail(`etcdscope: unknown view "${view}". Use store, cluster or both.`);
    else if (view !== "none") {
      const isStacked = view === "both" && block.clientWidth < SIDE_BY_SIDE_WIDTH;
      result.view = block.appendChild(create("div", { className: "view" }));
      result.view.style.height = `${parseInt(height) || (PICTURE_HEIGHTS[view] ?? PANEL_HEIGHT) + (isStacked ? 200 : 0)}px`;
    }
    this.results.set(block, result);
    return result;
  }

  /** @param {Block} block */
  offerStartOver(block) {
    this.startOverButton?.remove();
    this.startOverNote?.remove();
    this.startOverButton = block.addButton(stringsOf(block).startOver, () => {
      const release = keepInPlace(block.button);
      this.close();
      block.button.focus({ preventScroll: true });
      release();
    });
    block.button.after(this.startOverButton);
  }

  /** Whether the cluster has run other code than a block now has. @param {Block} block */
  isOutdated(block) {
    const ranText = this.results.get(block)?.ranText;
    return ranText !== undefined && ranText !== textOf(block.code ?? block);
  }

  /** Returns the last block that can run again without running an edit that the reader has not run yet. */
  findLastUpToDate() {
    const blocks = [...this.results.keys()];
    const outdated = blocks.findIndex((block) => this.isOutdated(block));
    return blocks[(outdated < 0 ? blocks.length : outdated) - 1];
  }

  /** Whether the blocks that have run are still the first ones. Switching tabs changes that. @param {Sequence} sequence */
  follows({ blocks }) {
    return [...this.results.keys()].every((block, index) => block === blocks[index]);
  }

  /** Whether a command is renewing a lease. */
  get isRenewing() {
    const running = [...this.results.values()].flatMap((result) => result?.running ?? []);
    return running.some(({ line, program }) => RENEWS_LEASE.test(program ?? line));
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
      shown.showHereButton = shown.block.addButton(stringsOf(shown.block).showHere, () => {
        shown.block.button.focus({ preventScroll: true });
        this.enqueue(() => this.show(shown).then(() => this.fitPicture(shown)));
      });
    }
    [this.current.shown, cluster.placeholder] = [result, result.view];
    result.showHereButton?.remove();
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

  /** @param {Message} message */
  showLeases({ leases = [], expired = [] }) {
    const { latest } = this.current;
    if (!this.isRunning) this.expired.push(...expired.map(({ id }) => id));
    if (!latest || !this.cluster.hasManualClock) return;
    for (const lease of expired.slice(0, 3)) latest.reportExpiry(lease);
    this.leaseList ??= new LeaseList(latest.block, (seconds) =>
      this.enqueue(() => {
        this.hasWaited = true;
        this.current.latest?.addNote(latest.strings.secondsPass(Math.ceil(seconds)), "note");
        return this.cluster.request({ type: "play", ms: 1000 * seconds + EXPIRY_DELAY_MS });
      }),
    );
    this.leaseList.show(leases, this.isRenewing);
  }

  /** Shows a block's reports. What is new in them also appears below the block that ran last. @param {Result} result @param {Report[]} reports */
  print(result, reports) {
    const [{ block }, { latest }] = [result, this.current];
    for (const [index, report] of reports.entries()) {
      const added = textOfReport(report).slice(textOfReport(result.reports[index] ?? report).length);
      if (added.trim() && latest !== result && !report.line.includes("keep-alive"))
        latest?.addEvents(report.line, added);
    }
    result.print(reports);
    latest?.dropRepeatedExpiries();
    if (result.running.length) {
      result.stopButton ??= block.addButton(result.strings.stop, () => {
        block.button.focus({ preventScroll: true });
        this.enqueue(() => this.interrupt(result));
      });
    } else {
      result.stopButton?.remove();
      result.stopButton = undefined;
    }
  }

  /** Stops the commands that a block has left running. @param {Result} result */
  async interrupt({ running }) {
    for (const { shell } of running) await this.cluster.request({ type: "interrupt", shell });
  }

  /** Stops each watch that has printed all that the author saw before pressing Ctrl-C. */
  async stopFinishedWatches() {
    const running = [...this.results.values()].flatMap((result) => result?.running ?? []);
    for (const { shell, stdout, stopsAfter } of running) {
      const events = stdout.match(/^(PUT$|DELETE$|\{"Header")/gm)?.length ?? 0;
      if (events >= (stopsAfter ?? Infinity)) await this.cluster.request({ type: "interrupt", shell });
    }
  }

  /** Says why a block has no output yet, until the returned function is called. @param {Result} result */
  explainDelay({ block, element }) {
    const showState = () => {
      const [strings, state = "loading"] = [stringsOf(block), this.cluster.downloadState];
      element.textContent = state === "loading" || state === "outdated" ? strings[state] : block.failure;
    };
    const timer = setTimeout(() => (this.showDownloadState = showState)(), SLOW_MS);
    return () => {
      clearTimeout(timer);
      this.showDownloadState = undefined;
    };
  }

  /** Returns the block that runs this one, if this one is a Go program. @param {Result} result @param {boolean} isRepeated @param {Sequence} sequence */
  async runCommands(result, isRepeated, sequence) {
    const [{ block, strings }, { blocks, elements }] = [result, readPost(sequence)];
    const [index, hasWaited, hasExpired] = [elements.indexOf(block), this.hasWaited, this.expired.length > 0];
    const request = { type: "block", blocks, index, shell: this.shell, isRepeated, hasWaited, hasExpired };
    result.reports = [];
    Object.assign(request, findLeaseEdits(block, sequence));
    const response = await this.cluster.request(request, ({ reports = [], aliases = {} }) => {
      // A grant that runs again takes the author's ID from the earlier lease.
      const taken = Object.values(aliases);
      const kept = Object.entries(this.aliases).filter(([, authorId]) => !taken.includes(authorId));
      this.aliases = { ...Object.fromEntries(kept), ...aliases };
      this.print(result, reports);
    });
    const { reports = [], skipped = [], problems = [], sampleRows = [], outputBlock = -1, startedBy = -1 } = response;
    result.replaceSamples(toCodeRows(block, sampleRows), reports.length ? elements[outputBlock] : undefined);
    result.explainGo();
    const failed = reports.find(({ isHidden, exitCode }) => isHidden && exitCode);
    const problem = response.error ?? problems[0] ?? (failed && `${failed.line}: ${failed.stderr}`);
    if (problem) block.fail(`etcdscope: ${problem}`);
    // With `run`, the author has provided a substitute.
    if (skipped.length && !block.hasAttribute("run")) result.addNote(strings.notRun + skipped.join("; "));
    if (startedBy >= 0) result.element.dataset.empty = strings.startedBelow;
    return /** @type {Block | undefined} */ (elements[startedBy]);
  }

  /** Offers to run the post again up to this block, if a lease that expired too early has spoiled it. @param {Result} result */
  offerRetry(result) {
    const { block, strings, reports } = result;
    const hasFailed = reports.some(
      ({ differs, exitCode, stderr }) => (differs && !isEdited(block)) || (exitCode && /lease/.test(stderr)),
    );
    if (!this.expired.length || !hasFailed) return;
    const note = result.addNote(
      this.cluster.hasManualClock ? strings.waitedEarly : strings.expiredMeanwhile(this.expired[0]),
    );
    const retry = () => {
      this.close();
      block.button.focus({ preventScroll: true });
      run(block);
    };
    block.addButton(strings.retry, retry, note);
  }

  /** @param {Block} block @param {Block} pressed The block whose button the reader pressed. @param {Sequence} sequence */
  async run(block, pressed, sequence) {
    if (post !== this) return;
    if (block.alert.textContent === block.failure) block.alert.remove();
    const [{ cluster }, earlier] = [this, this.results.get(block)];
    if (block === pressed) delete block.controls.dataset.waiting;
    else pressed.controls.dataset.waiting = stringsOf(pressed).runningEarlier;
    const result = earlier ?? this.createResult(block);
    result.clearNotes();
    result.ranText = textOf(block.code ?? block);
    this.offerStartOver(block);
    offerOriginal(block);
    const endDelay = this.explainDelay(result);
    if (!(await cluster.ready)) {
      this.close();
      return pressed.fail();
    }
    await this.interrupt(result);
    await this.show(result);
    if (this.current.latest && !cluster.hasManualClock) await cluster.request({ type: "play", ms: 0 });
    this.leaseList?.show([]);
    [this.leaseList, this.current.latest, this.isRunning] = [undefined, result, true];
    const starter = await this.runCommands(result, Boolean(earlier), sequence);
    endDelay();
    await this.stopFinishedWatches();
    [this.isRunning, this.hasWaited] = [false, false];
    if (result.reports.length) {
      if (earlier && this.current.lastWithCommands !== result)
        this.startOverNote = result.addNote(result.strings.repeated);
      this.current.lastWithCommands = result;
    }
    const earlierBlocks = sequence.blocks.slice(0, sequence.blocks.indexOf(block));
    if (result.reports.some(({ differs }) => differs) && !isEdited(block) && earlierBlocks.some(isEdited))
      result.addNote(result.strings.editedEarlier, "note");
    this.offerRetry(result);
    if (starter && block === pressed) run(starter);
    await this.fitPicture(result);
    this.bookmark.save();
    block.button.ariaBusy = "false";
  }
}

onThemeChange(() => {
  allBlocks().forEach(applyTheme);
  if (post?.current.shown)
    postTo(post.cluster.iframe, { type: "theme", theme: optionsOf(post.current.shown.block).theme });
});

/** A block continues where the earlier ones ended, so those that have not run yet run first. @param {Block} pressed @param {() => void} release Ends `keepInPlace`. */
function run(pressed, release = keepInPlace(pressed.button)) {
  const sequence = readSequence();
  const blocks = sequence.blocks.slice(0, sequence.blocks.indexOf(pressed) + 1);
  // The reader may have switched tabs while this script was loading.
  if (!blocks.length) pressed.button.ariaBusy = "false";
  const problem = blocks.map(findKitProblem).find(Boolean);
  if (problem) {
    release();
    return pressed.fail(problem);
  }
  // What an edited block or another tab did before, such as granting a lease, must not affect the blocks after it.
  if (!post?.follows(sequence) || blocks.some((block) => post?.isOutdated(block))) post?.close();
  for (const block of blocks) {
    const current = (post ??= new Post(block));
    if (block !== pressed && current.results.has(block)) continue;
    current.results.set(block, current.results.get(block));
    block.button.ariaBusy = "true";
    current.enqueue(() => current.run(block, pressed, sequence));
  }
  void Promise.resolve(post?.queue).then(release);
}

/** After Back or Forward, runs the blocks that had run again, and returns to where the reader was. */
function resume() {
  const bookmark = post ? undefined : takeBookmark();
  if (!bookmark) return;
  const { blocks, landmark, top } = bookmark;
  const release = landmark ? keepInPlace(landmark, top) : () => {};
  const last = readSequence().blocks.findLast((block) => blocks.includes(block));
  if (last) run(last, release);
  else release();
}

/** @type {typeof import("./etcd-scope.js").Block} */ (customElements.get("etcd-scope")).runner = {
  embed,
  run,
  resume,
  restore: offerOriginal,
  /** After client-side navigation, the next page gets a new cluster. */
  leave(block) {
    if (post?.results.has(block)) post.close({ keepsBookmark: true });
  },
};
