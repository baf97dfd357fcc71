// Keeps the editor's text and the app's copy in step. The app can lag behind, as when it waits for more of
// its code, so text that the editor itself has reported never replaces the editor's.

import { Annotation, Transaction } from "@codemirror/state";
import { EditorView } from "@codemirror/view";

/** A longer text is reported after a pause, because the app stores and renders it each time. */
const IMMEDIATE_CHARS_MAX = 10_000;
const PAUSE_MS = 200;
const TYPING_MS = 1000;
/** Anything that could make the app use or save the text. */
const FLUSH_EVENTS = ["pointerdown", "click", "focusout", "pagehide", "visibilitychange"];

/** @type {import("@codemirror/state").AnnotationType<boolean>} */
const fromApp = Annotation.define();

export class TextSync {
  /** The texts that the app has been sent, and has not sent back. @type {string[]} */
  #unconfirmed = [];
  /** @type {import("@codemirror/state").Text | undefined} */
  #unsent;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #editedAt = -Infinity;
  #received;
  #send;

  /** @param {string} text @param {(text: string) => void} send @param {AbortSignal} signal */
  constructor(text, send, signal) {
    this.#received = text;
    this.#send = send;
    for (const type of FLUSH_EVENTS) addEventListener(type, () => this.flush(), { capture: true, signal });
    signal.addEventListener("abort", () => clearTimeout(this.#timer));
  }

  extension = EditorView.updateListener.of(({ docChanged, transactions, state }) => {
    if (!docChanged || transactions.some((transaction) => transaction.annotation(fromApp))) return;
    [this.#unsent, this.#editedAt] = [state.doc, performance.now()];
    clearTimeout(this.#timer);
    if (state.doc.length <= IMMEDIATE_CHARS_MAX) this.flush();
    else this.#timer = setTimeout(() => this.flush(), PAUSE_MS);
  });

  get isTyping() {
    return performance.now() - this.#editedAt < TYPING_MS;
  }

  flush() {
    const text = this.#unsent?.toString();
    this.#unsent = undefined;
    if (text === undefined) return;
    this.#unconfirmed.push(text);
    this.#send(text);
  }

  /** Takes the app's text. Returns whether that has changed the editor's. @param {EditorView} view @param {string} text */
  receive(view, text) {
    if (text === this.#received) return false;
    this.#received = text;
    const index = this.#unconfirmed.lastIndexOf(text);
    this.#unconfirmed.splice(0, index < 0 ? Infinity : index + 1);
    const old = view.state.doc.toString();
    if (index >= 0 || old === text) return false;
    // Changing only the middle keeps the caret, the breakpoints and the scroll position.
    let [from, tail] = [0, 0];
    while (from < old.length && old[from] === text[from]) from += 1;
    while (tail < Math.min(old.length, text.length) - from && old.at(-1 - tail) === text.at(-1 - tail)) tail += 1;
    this.#unsent = undefined;
    view.dispatch({
      changes: { from, to: old.length - tail, insert: text.slice(from, text.length - tail) },
      annotations: [fromApp.of(true), Transaction.userEvent.of("replace")],
    });
    return true;
  }
}
