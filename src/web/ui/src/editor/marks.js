// Draws what the app says about lines: where a program stands, the results of its calls, and errors.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";

/**
 * @typedef {{className: string, kind: string, text: string, action: number | undefined}} Note
 * @typedef {{line: number, attributes: Record<string, string>, notes: Note[]}} LineMark
 * @typedef {{line: number, column: number, message: string}} Diagnostic
 * @typedef {import("./index.js").Report} Report
 */

/** @type {import("@codemirror/state").StateEffectType<{lines: LineMark[], errors: Diagnostic[]}>} */
export const setMarks = StateEffect.define();

/**
 * Both numbers start at 1. As in Go's messages, the column counts bytes. Column 0 is the end of the line.
 * @param {import("@codemirror/state").Text} doc @param {{line: number, column: number}} place
 */
export function offsetOf(doc, { line, column }) {
  const { from, to, text } = doc.line(Math.max(1, Math.min(line, doc.lines)));
  return column ? from + new TextDecoder().decode(new TextEncoder().encode(text).slice(0, column - 1)).length : to;
}

class NoteWidget extends WidgetType {
  /** @param {Note} note @param {Report} report */
  constructor(note, report) {
    super();
    this.note = note;
    this.report = report;
  }

  /** @param {NoteWidget} other */
  eq(other) {
    return JSON.stringify(this.note) === JSON.stringify(other.note);
  }

  toDOM() {
    const { className, kind, text, action } = this.note;
    const element = Object.assign(document.createElement("span"), { className, textContent: text });
    // A screen reader would read the note as part of the code. The app lists the same facts below the editor.
    element.setAttribute("aria-hidden", "true");
    element.dataset.kind = kind;
    if (action === undefined) return element;
    element.dataset.action = "true";
    element.addEventListener("mousedown", (event) => event.preventDefault());
    element.addEventListener("click", () => this.report("note", "", action));
    return element;
  }
}

/** @param {import("@codemirror/state").Text} doc @param {{lines: LineMark[], errors: Diagnostic[]}} all @param {Report} report */
function decorate(doc, { lines, errors }, report) {
  const ranges = [];
  for (const { line, attributes, notes } of lines.filter(({ line }) => line >= 1 && line <= doc.lines)) {
    const { from, to } = doc.line(line);
    ranges.push(Decoration.line({ class: "code-line", attributes }).range(from));
    ranges.push(
      ...notes.map((note, index) =>
        Decoration.widget({ widget: new NoteWidget(note, report), side: index + 1 }).range(to),
      ),
    );
  }
  for (const error of errors.filter(({ column }) => column)) {
    const from = offsetOf(doc, error);
    const word = /^([\p{L}\d_]+|\S)/u.exec(doc.sliceString(from, doc.lineAt(from).to))?.[0];
    if (word)
      ranges.push(
        Decoration.mark({ class: "code-error", attributes: { title: error.message } }).range(from, from + word.length),
      );
  }
  return Decoration.set(ranges, true);
}

/** @param {Report} report */
export const marks = (report) =>
  StateField.define({
    create: () => Decoration.none,
    update(decorations, { effects, changes, newDoc }) {
      const effect = effects.find((effect) => effect.is(setMarks));
      return effect ? decorate(newDoc, effect.value, report) : decorations.map(changes);
    },
    provide: (field) => EditorView.decorations.from(field),
  });
