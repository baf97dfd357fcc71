// What a block shows after it ran: its live output, what running commands of other blocks printed
// meanwhile, and notes. All of it stays outside the site's code box.

import { textOf } from "./code-box.js";
import { hideRows } from "./hide-rows.js";
import { keysOf } from "./lease-list.js";
import { create, optionsOf } from "./page.js";
import { stringsOf } from "./strings.js";

/** @typedef {import("./etcd-scope.js").Block} Block */
/** @typedef {import("./cluster.js").Report} Report */

/** Other commands take time only if they fail. */
const TAKES_TIME = /\b(sleep|keep-alive|go run|sim run)\b/;

/** The notes about a Go fragment that a block shows in the page's language, apart from the output. */
const GO_NOTE =
  /^note: this code (has no main function, so it runs as: (.*)|has nothing to call.*|cannot run.*|has only comments.*)\n/m;

/** @param {Report} report */
const errorsOfReport = ({ stderr }) => stderr.replace(GO_NOTE, "");

/** @param {Report} report */
export const textOfReport = (report) => report.stdout + errorsOfReport(report);

export class BlockOutput {
  /** The latest reports of the block's commands. @type {Report[]} */
  reports = [];
  /** Where the picture goes. @type {HTMLElement | undefined} */
  view;
  /** @type {Element | undefined} */
  stopButton;
  /** @type {Element | undefined} */
  showHereButton;
  /** The site's box of sample output that the live output stands in for. @type {HTMLElement | undefined} */
  sampleBox;
  /** What each running command of another block has printed, by its command line. @type {Map<string, HTMLElement>} */
  events = new Map();
  /** The block's code when it last ran. @type {string | undefined} */
  ranText;
  /** The notes about expired leases, each with the lease's keys. @type {Map<HTMLElement, string[]>} */
  expiries = new Map();

  /** @param {Block} block @param {(text: string) => string} withAuthorIds */
  constructor(block, withAuthorIds) {
    this.block = block;
    this.withAuthorIds = withAuthorIds;
    this.strings = stringsOf(block);
    this.element = block.appendChild(create("pre", { className: "etcdscope-output", ariaLive: "polite" }));
    this.element.dataset.label = this.strings.output;
  }

  get running() {
    return this.reports.filter(({ status }) => status !== "done");
  }

  /** Removes the notes and events of the last run. */
  clearNotes() {
    for (const note of this.block.querySelectorAll(":scope > :is([role=status], [role=note], [role=log])"))
      note.remove();
    this.events.clear();
    this.expiries.clear();
  }

  /** Says that a lease has expired, unless the block already shows that. @param {import("./lease-tracker.js").Lease} lease */
  reportExpiry(lease) {
    if (this.view && /^(store|both)$/.test(optionsOf(this.block).view)) return;
    this.expiries.set(this.addNote(this.strings.expired(keysOf(lease)), "note"), lease.keys);
    this.dropRepeatedExpiries();
  }

  /** Removes the note about an expiry once a watch has printed its deletion here. */
  dropRepeatedExpiries() {
    const printed = [this.element, ...this.events.values()].map(({ textContent }) => textContent).join("\n");
    for (const [note, keys] of this.expiries)
      if (keys.some((key) => printed.includes(`DELETE\n${key}\n`))) note.remove();
  }

  /** Gives the site its sample output back. */
  restoreSamples() {
    if (this.block.code) hideRows(this.block.code);
    this.sampleBox?.removeAttribute("data-etcdscope-replaced");
    this.block.controls.after(this.element);
  }

  /** @param {number[]} rows In the block's own code. @param {HTMLElement} [box] A block that holds only sample output. */
  replaceSamples(rows, box) {
    const { code, original } = this.block;
    if (code && original) {
      // What the reader has typed stays visible, even among the sample output.
      const [lines, authorLines] = [code, original].map((it) => textOf(it).split("\n"));
      hideRows(
        code,
        rows.filter((row) => authorLines.includes(lines[row])),
      );
    }
    this.sampleBox = box;
    box?.setAttribute("data-etcdscope-replaced", "");
    box?.after(this.element);
  }

  /** A warning has the role `status`. @param {string} text @param {"status" | "note"} role */
  addNote(text, role = "status") {
    return this.insert(create("p", { className: "etcdscope-note", role, textContent: this.withAuthorIds(text) }));
  }

  /** Adds an element above the picture and the leases. @template {Element} T @param {T} element */
  insert(element) {
    const earlier = this.block.querySelectorAll(
      ":scope > :is(.etcdscope-controls, pre, [role=status], [role=note], [role=log])",
    );
    earlier[earlier.length - 1].after(element);
    return element;
  }

  /** Shows what a command of another block has printed because of this one. @param {string} line @param {string} text */
  addEvents(line, text) {
    const log = this.events.get(line) ?? this.insert(create("div", { className: "etcdscope-output", role: "log" }));
    this.events.set(line, log);
    log.dataset.label = this.strings.printedBy(this.withAuthorIds(line.split("\n")[0]));
    log.append(this.withAuthorIds(text));
  }

  /** @param {Report[]} reports */
  print(reports) {
    this.reports = reports;
    const { element, strings } = this;
    const visible = reports.filter(({ isHidden }) => !isHidden);
    /** @param {Report} report */
    const sleepSeconds = ({ line, exitCode }) => (exitCode ? 0 : Number(/^sleep (\d+)\s*(#.*)?$/.exec(line)?.[1] ?? 0));
    // One command is right above its output. Several are repeated, to tell their output apart. So is a silent
    // one after a wait, or nothing would show that it ran.
    const commands = visible.filter((report) => !sleepSeconds(report));
    const repeatsLines = commands.length > 1 || (visible.length > 1 && !commands.some(textOfReport));
    const parts = visible.flatMap((report) => {
      const { line, seconds = 0 } = report;
      const [slept, tookTime] = [sleepSeconds(report), seconds > 1 && TAKES_TIME.test(line)];
      const time = slept ? strings.secondsPass(slept) : tookTime && strings.secondsPassed(seconds);
      const command = `$ ${this.withAuthorIds(report.written ?? line.trimEnd())}\n`;
      const echo = create("b", { textContent: command });
      const isEmptyRead = report.status === "done" && !textOfReport(report) && /\bget\b[^>&]*$/.test(line);
      if (isEmptyRead) echo.dataset.empty = strings.noOutput;
      return [
        repeatsLines && !slept ? echo : "",
        this.withAuthorIds(report.stdout),
        errorsOfReport(report) &&
          create("span", {
            textContent: this.withAuthorIds(errorsOfReport(report)),
            className: report.exitCode ? "etcdscope-error" : "",
          }),
        time ? create("i", { textContent: `${time}\n` }) : "",
      ];
    });
    // Events arrive before the reports that tell which of the author's leases they are about.
    for (const log of this.events.values()) log.textContent = this.withAuthorIds(log.textContent ?? "");
    element.replaceChildren(...parts.filter(Boolean));
    element.toggleAttribute("data-table", /^[+┌][-─]{3}/m.test(element.textContent ?? ""));
    const isRunning = this.running.length > 0;
    const mayPrint = isRunning || reports.some(({ jobFile }) => jobFile);
    Object.assign(element.dataset, {
      label: isRunning ? strings.running : strings.output,
      empty: mayPrint ? "" : strings.noOutput,
    });
  }

  /** Says what the app did with a block of Go that is not a whole program. */
  explainGo() {
    const { stderr = "", isInvalidGo } = this.reports.find(({ program }) => program) ?? {};
    const note = GO_NOTE.exec(stderr);
    if (note && isInvalidGo) this.addNote(this.strings.excerpt);
    else if (note) this.addNote(this.strings.addedMain(note[2] ?? ""), "note");
  }
}
