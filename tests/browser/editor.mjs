// Reads and writes the code editor, which draws only the lines in view.

/** Returns the editor with this label. Its `fill` and `inputValue` work as they do for a text field. */
export function codeEditor(scope, name) {
  const field = scope.getByRole("textbox", { name, exact: true });
  return Object.assign(field, {
    inputValue: () => field.evaluate((content) => content.cmTile.root.view.state.doc.toString()),
    async fill(text) {
      await field.press("ControlOrMeta+a");
      await field.evaluate((content, pasted) => {
        const { view } = content.cmTile.root;
        view.dispatch(view.state.replaceSelection(pasted), { userEvent: "input.paste" });
      }, text);
    },
  });
}
