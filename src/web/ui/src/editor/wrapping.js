// Wraps long lines, and indents the continuation further than the line itself.

import { Decoration, EditorView } from "@codemirror/view";

/** @param {EditorView} view */
function indentVisibleLines({ state, viewport }) {
  const ranges = [];
  for (let offset = viewport.from; offset <= viewport.to;) {
    const { from, to, text } = state.doc.lineAt(offset);
    // A whole number of tabs, so that the tab stops stay where they are.
    const columns = (Math.min(text.search(/[^\t]|$/), 6) + 1) * state.tabSize;
    const style = `padding-left: calc(${columns}ch + 6px); text-indent: -${columns}ch`;
    ranges.push(Decoration.line({ attributes: { style } }).range(from));
    offset = to + 1;
  }
  return Decoration.set(ranges);
}

export const wrapping = [EditorView.lineWrapping, EditorView.decorations.of(indentVisibleLines)];
