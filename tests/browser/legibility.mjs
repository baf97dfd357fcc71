// Finds text that overlaps other text, is covered by a shape, or is clipped, in HTML and in SVG.

/**
 * @typedef {{ left: number, top: number, right: number, bottom: number }} Box
 * @typedef {{ element: Element, name: string, box: Box }} TextLine
 */

/**
 * Runs in the page. Text that the user can scroll to vertically is not clipped, but only the page itself
 * may hide an answer, and any other box that cuts through a line must fade its edges. Sideways scrolling is
 * accepted only for code and terminal output, whose lines must not wrap.
 *
 * @param {string} rootSelector
 * @returns {string[]}
 */
function inspect(rootSelector) {
  const SCROLLS_SIDEWAYS = "pre, code, [role=log], .code-line, .composer__choices";
  const PAGE = "html, body, main, .viewer-body, .dialog, nav.contents";
  const OPEN_ANSWER = ".question:not(:has([data-right])) label";
  const EXCERPT = ".catalog__excerpt";
  const TOLERANCE = 1.5;
  const SCROLLING = ["auto", "scroll"];
  // The window scrolls unless the page forbids it.
  const windowScrolls = [document.documentElement, document.body].every(
    (element) => !["hidden", "clip"].includes(getComputedStyle(element).overflowY),
  );
  /** @type {Set<string>} */
  const problems = new Set();
  /** @type {(a: Box, b: Box) => Box} */
  const intersect = (a, b) => ({
    left: Math.max(a.left, b.left),
    top: Math.max(a.top, b.top),
    right: Math.min(a.right, b.right),
    bottom: Math.min(a.bottom, b.bottom),
  });
  /** @type {(box: Box) => boolean} */
  const hasArea = (box) => box.right - box.left > TOLERANCE && box.bottom - box.top > TOLERANCE;
  /** @type {(element: Element) => boolean} */
  const isPainted = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
  /** @type {(element: Element) => Element | null} Only the window clips what is in the top layer. */
  const clippingParent = (element) =>
    element.matches(":popover-open, :modal") ? document.documentElement : element.parentElement;

  /**
   * Returns the part of a line that its ancestors leave visible, and reports the line if it is clipped.
   *
   * @param {TextLine} line
   * @returns {Box}
   */
  function visiblePart({ element, name, box }) {
    let [visible, isClipped] = [box, false];
    let isFixed = false;
    for (let /** @type {Element | null} */ parent = element; parent; parent = clippingParent(parent)) {
      const { overflowX, overflowY, display, clipPath, maskImage, textOverflow, position } = getComputedStyle(parent);
      isFixed ||= position === "fixed";
      if (clipPath === "inset(50%)") return new DOMRect();
      const isWindow = parent === document.documentElement;
      if (!isWindow && (overflowX === "visible" || display === "contents")) continue;
      const area = isWindow ? new DOMRect(0, 0, innerWidth, innerHeight) : parent.getBoundingClientRect();
      // Text scrolls away under a sticky title.
      const title = parent.firstElementChild;
      if (!isWindow && title && !title.contains(element) && getComputedStyle(title).position === "sticky") {
        const covered = title.getBoundingClientRect().bottom - area.top;
        [area.y, area.height] = [area.y + covered, area.height - covered];
      }
      const part = intersect(visible, area);
      // Screen reader text is in a box of one pixel.
      if (!hasArea(area)) return part;
      const lostWidth = visible.right - visible.left - (part.right - part.left);
      const lostHeight = visible.bottom - visible.top - (part.bottom - part.top);
      const scrollsX = SCROLLING.includes(overflowX);
      const scrollsY = isWindow ? windowScrolls && !isFixed : SCROLLING.includes(overflowY);
      if (scrollsY && !parent.matches(PAGE) && lostHeight > TOLERANCE) {
        if (element.closest(OPEN_ANSWER)) problems.add(`the answer ${name} is hidden in a scrolling box`);
        else if (hasArea(part) && maskImage === "none" && CSS.supports("animation-timeline: scroll()"))
          problems.add(`${name} is a half line in .${parent.classList[0]}`);
      }
      if (!hasArea(part) && (scrollsX || scrollsY)) return part;
      // A label of any length, such as a command, may end in an ellipsis if its tooltip has all of it.
      const tooltip = textOverflow === "ellipsis" && element.closest("[title]")?.getAttribute("title");
      const isAbridged = tooltip && tooltip.includes(element.textContent ?? "");
      isClipped ||= lostWidth > TOLERANCE && !isAbridged && !(scrollsX && element.closest(SCROLLS_SIDEWAYS));
      // An excerpt ends in an ellipsis, and opens the whole text.
      isClipped ||= lostHeight > TOLERANCE && !scrollsY && !parent.matches(EXCERPT);
      visible = part;
      if (!hasArea(visible)) break;
    }
    if (isClipped) problems.add(`${name} is clipped`);
    return visible;
  }

  /**
   * Returns the ancestor that hides the rest of the page, as the console does above an on-screen keyboard.
   *
   * @param {Element | null} element
   * @returns {Element | null}
   */
  function fullScreenLayer(element) {
    if (!element) return null;
    const { position, backgroundColor } = getComputedStyle(element);
    const { width, height } = element.getBoundingClientRect();
    const isFull = width + TOLERANCE >= innerWidth && height + TOLERANCE >= (visualViewport?.height ?? innerHeight);
    const isOpaque = !/rgba|\//.test(backgroundColor);
    return position === "fixed" && isFull && isOpaque ? element : fullScreenLayer(element.parentElement);
  }

  /** @type {TextLine[]} */
  const lines = [];
  const chosen = document.querySelector(rootSelector);
  if (!chosen) return [`${rootSelector} is missing`];
  const layer = fullScreenLayer(document.elementFromPoint(innerWidth / 2, 1));
  const root = layer && chosen.contains(layer) ? layer : chosen;
  const [walker, range] = [document.createTreeWalker(root, NodeFilter.SHOW_TEXT), document.createRange()];
  while (walker.nextNode()) {
    const { parentElement: element, textContent } = walker.currentNode;
    const text = textContent?.trim();
    if (!text || !element || !isPainted(element)) continue;
    const name = `"${text.slice(0, 30)}" (.${element.closest("[class]:not([class=''])")?.classList[0]})`;
    const start = textContent?.indexOf(text) ?? 0;
    range.setStart(walker.currentNode, start);
    range.setEnd(walker.currentNode, start + text.length);
    for (const { left, top, right, bottom, height } of range.getClientRects()) {
      // A line's box has blank space above and below its letters.
      const box = visiblePart({
        element,
        name,
        box: { left, right, top: top + height / 6, bottom: bottom - height / 6 },
      });
      if (hasArea(box)) lines.push({ element, name, box });
    }
  }

  /** @type {(element: Element | null) => boolean} */
  const isSticky = (element) => {
    if (!element) return false;
    // The console's button that leads to the newest output floats over the lines.
    if (element.matches(".below")) return true;
    const { position, top, bottom } = getComputedStyle(element);
    return (position === "sticky" && (top !== "auto" || bottom !== "auto")) || isSticky(element.parentElement);
  };
  /** @type {(circle: DOMRect, box: Box) => boolean} The corners of a circle's box cover nothing. */
  const reachesInto = ({ x, y, width }, box) => {
    const radius = width / 2;
    const gap = (/** @type {number} */ center, /** @type {number} */ from, /** @type {number} */ to) =>
      Math.max(from - center, center - to, 0);
    return Math.hypot(gap(x + radius, box.left, box.right), gap(y + radius, box.top, box.bottom)) < radius - TOLERANCE;
  };
  const shapes = [...root.querySelectorAll("svg :is(rect, circle)")]
    .filter((shape) => isPainted(shape) && !/none|rgba|\//.test(getComputedStyle(shape).fill))
    .map((shape) => ({ shape, area: shape.getBoundingClientRect() }));
  for (const [index, { element, name, box }] of lines.entries()) {
    for (const other of lines.slice(0, index)) {
      // Text may scroll away under a header or a footer.
      if (
        other.element !== element &&
        hasArea(intersect(box, other.box)) &&
        isSticky(element) === isSticky(other.element)
      ) {
        problems.add(`${name} overlaps ${other.name}`);
      }
    }
    for (const { shape, area } of shapes) {
      if (!hasArea(intersect(box, area)) || shape.closest("svg") !== element.closest("svg")) continue;
      if (shape instanceof SVGCircleElement && !reachesInto(area, box)) continue;
      if (element.compareDocumentPosition(shape) === Node.DOCUMENT_POSITION_FOLLOWING) {
        problems.add(`${name} is covered by .${shape.closest("[class]:not([class=''])")?.classList[0]}`);
      }
    }
  }
  return [...problems];
}

/**
 * Describes each illegible text on the screen. Pictures take a few frames to adapt to a new size,
 * so a problem counts only if it lasts.
 *
 * @param {import("playwright-core").Page} page
 * @param {string} [rootSelector] The part of the page to check.
 * @returns {Promise<string[]>}
 */
export async function illegibleText(page, rootSelector = "body") {
  const first = await page.evaluate(inspect, rootSelector);
  if (!first.length) return first;
  await page.evaluate(async () => {
    const ending = document
      .getAnimations()
      .filter(({ effect }) => Number.isFinite(effect?.getComputedTiming().endTime));
    for (const animation of ending) animation.finish();
    for (let frame = 0; frame < 6; frame += 1) await new Promise(requestAnimationFrame);
  });
  return page.evaluate(inspect, rootSelector);
}
