// Line numbers on which a click, or F9, sets a breakpoint. A breakpoint moves with its line.

import { RangeSet, StateEffect, StateField } from "@codemirror/state";
import { EditorView, GutterMarker, gutterLineClass, keymap, lineNumbers } from "@codemirror/view";

/** @type {import("@codemirror/state").StateEffectType<number[]>} */
export const setBreakpoints = StateEffect.define();

const marker = new (class extends GutterMarker {
  elementClass = "code-breakpoint";
})();

/** @type {StateField<number[]>} The offset at which each marked line starts. */
const field = StateField.define({
  create: () => /** @type {number[]} */ ([]),
  update(starts, { effects, changes, newDoc }) {
    const lines = effects.find((effect) => effect.is(setBreakpoints))?.value;
    if (lines)
      return lines
        .filter((/** @type {number} */ line) => line >= 1 && line <= newDoc.lines)
        .map((/** @type {number} */ line) => newDoc.line(line).from);
    return changes.empty ? starts : starts.map((start) => newDoc.lineAt(changes.mapPos(start, 1)).from);
  },
  provide: (field) =>
    gutterLineClass.from(field, (starts) =>
      RangeSet.of(
        starts.map((start) => marker.range(start)),
        true,
      ),
    ),
});

/** @param {import("@codemirror/state").EditorState} state */
export const breakpointLines = (state) =>
  [...new Set(state.field(field).map((start) => state.doc.lineAt(start).number))].sort((a, b) => a - b);

/** @param {EditorView} view @param {number} offset */
function toggle(view, offset) {
  const [lines, { number }] = [new Set(breakpointLines(view.state)), view.state.doc.lineAt(offset)];
  if (!lines.delete(number)) lines.add(number);
  view.dispatch({ effects: setBreakpoints.of([...lines]) });
  return true;
}

/** @param {import("./index.js").Report} report */
export const breakpoints = (report) => [
  field,
  lineNumbers({ domEventHandlers: { click: (view, { from }) => toggle(view, from) } }),
  keymap.of([{ key: "F9", run: (view) => toggle(view, view.state.selection.main.head) }]),
  EditorView.editorAttributes.of({ class: "has-breakpoints" }),
  EditorView.updateListener.of(({ startState, state }) => {
    const lines = `${breakpointLines(state)}`;
    if (lines !== `${breakpointLines(startState)}`) report("breakpoints", lines);
  }),
];
