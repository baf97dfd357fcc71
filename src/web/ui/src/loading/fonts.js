// Switches from system fonts to the app's own. A browser downloads a font only once text uses it, and
// style/tokens.css uses none while the root element has `data-defers-fonts`.

/** Both fonts appear at once, so the page is laid out again only once. A font that fails keeps its fallback. */
export async function loadFonts() {
  await Promise.allSettled([...document.fonts].map((font) => font.load()));
  delete document.documentElement.dataset.defersFonts;
}
