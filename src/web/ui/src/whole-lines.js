// Hides each line of text that the top or bottom edge of a scrolling box cuts through, so that the box shows
// whole lines only. Clipping a line's block moves nothing.

const BOXES = [
  ...["shell", "guide__body", "command-card", "go-comparison", "code", "program-output", "program-calls", "sides"],
  ...["request-picture", "votes-picture", "log-picture", "storage-picture", "puzzle-source", "store-body"],
]
  .map((name) => `.${name}`)
  .join();
/** The share of a line's height that is blank above its letters. */
const BLANK_SHARE = 1 / 6;
/** While the user scrolls, lines would pop in and out. They are clipped again after this pause. */
const SCROLL_PAUSE_MS = 200;

/** @typedef {HTMLElement | SVGElement} Block */

/** @type {WeakMap<Element, Block[]>} */
const clippedBlocks = new WeakMap();

/**
 * Yields each line under `parent` whose letters the height `edge` passes through, with the block that holds it.
 *
 * @param {Element} parent
 * @param {Block | undefined} block
 * @param {number} edge
 * @returns {Generator<[Block, DOMRect]>}
 */
function* linesAt(parent, block, edge) {
  // A transcript is long, and is usually scrolled to its end.
  const isFlow = parent instanceof HTMLElement && getComputedStyle(parent).display === "block";
  for (let node = parent.lastChild; node; node = node.previousSibling) {
    if (node instanceof HTMLElement || node instanceof SVGElement) {
      const { top, bottom, height } = node.getBoundingClientRect();
      if (height && top >= edge) continue;
      const { display, position } = getComputedStyle(node);
      if (height && bottom <= edge && isFlow && position === "static" && !display.startsWith("inline")) return;
      if (display === "contents" || (height && bottom > edge)) {
        yield* linesAt(node, /^(inline|contents)/.test(display) ? block : node, edge);
      }
    } else if (node instanceof Text && block) {
      const range = new Range();
      range.selectNode(node);
      for (const line of range.getClientRects()) {
        // A terminal row can have a background, which goes with its text.
        if (line.top + line.height * BLANK_SHARE < edge && line.bottom - 1 > edge) {
          yield [block.closest("div.row") ?? block, line];
        }
      }
    }
  }
}

/** @param {Element} box */
function showAllLines(box) {
  for (const block of clippedBlocks.get(box) ?? []) block.style.removeProperty("clip-path");
  clippedBlocks.delete(box);
}

/** @param {HTMLElement} box */
function clipCutLines(box) {
  /** @type {Map<Block, { top: number, bottom: number }>} */
  const insets = new Map();
  if (box.scrollHeight > box.clientHeight && getComputedStyle(box).overflowY !== "visible") {
    const top = box.getBoundingClientRect().top + box.clientTop;
    // Text scrolls away under a sticky title.
    const title = box.firstElementChild;
    const isTitleSticky = title && getComputedStyle(title).position === "sticky";
    for (const [side, edge] of /** @type {const} */ ([
      ["top", isTitleSticky ? title.getBoundingClientRect().bottom : top],
      ["bottom", top + box.clientHeight],
    ])) {
      for (const [block, line] of linesAt(box, undefined, edge)) {
        const [area, inset] = [block.getBoundingClientRect(), insets.get(block) ?? { top: 0, bottom: 0 }];
        inset[side] = Math.max(inset[side], side === "top" ? line.bottom - area.top : area.bottom - line.top);
        insets.set(block, inset);
      }
    }
  }
  showAllLines(box);
  // The side edges are far outside, because a table can be wider than its row.
  for (const [block, { top, bottom }] of insets) block.style.clipPath = `inset(${top}px -9999px ${bottom}px)`;
  clippedBlocks.set(box, [...insets.keys()]);
}

/** Follows the boxes as they appear, scroll, and change their size or content. */
export function keepLinesWhole() {
  /** @type {Set<HTMLElement>} */
  const changed = new Set();
  /** @type {Set<Element>} */
  const observed = new Set();
  /** @type {Element | undefined} */
  let scrolledByUser;
  let pause = 0;

  const boxOf = (/** @type {EventTarget | null} */ node) =>
    /** @type {HTMLElement | null | undefined} */ (
      (node instanceof Text ? node.parentElement : node instanceof Element ? node : null)?.closest(BOXES)
    );
  const update = (/** @type {HTMLElement} */ box) => box === scrolledByUser || clipCutLines(box);
  const updateBeforePaint = (/** @type {EventTarget | null} */ node) => {
    const box = boxOf(node);
    if (!box) return;
    if (!changed.size) {
      requestAnimationFrame(() => {
        changed.forEach(update);
        changed.clear();
      });
    }
    changed.add(box);
  };
  const sizes = new ResizeObserver((entries) => {
    for (const { target } of entries) update(/** @type {HTMLElement} */ (target));
  });
  const observeBoxes = (/** @type {Element} */ root) => {
    for (const box of [root, ...root.querySelectorAll(BOXES)].filter((element) => element.matches(BOXES))) {
      for (const old of observed) {
        if (!old.isConnected && observed.delete(old)) sizes.unobserve(old);
      }
      observed.add(box);
      sizes.observe(box);
    }
  };
  const onUserScroll = (/** @type {Event} */ { target }) => {
    const box = boxOf(target);
    if (!box) return;
    showAllLines((scrolledByUser = box));
    clearTimeout(pause);
    pause = window.setTimeout(() => {
      scrolledByUser = undefined;
      updateBeforePaint(box);
    }, SCROLL_PAUSE_MS);
  };

  observeBoxes(document.body);
  new MutationObserver((records) => {
    for (const { target, addedNodes } of records) {
      updateBeforePaint(target);
      for (const node of addedNodes) if (node instanceof HTMLElement) observeBoxes(node);
    }
  }).observe(document.body, {
    subtree: true,
    childList: true,
    characterData: true,
    attributeFilter: ["viewBox", "y", "transform"],
  });
  const options = { capture: true, passive: true };
  addEventListener("beforeprint", () => observed.forEach(showAllLines));
  addEventListener("wheel", onUserScroll, options);
  addEventListener("touchmove", onUserScroll, options);
  for (const type of ["toggle", "animationend"]) {
    addEventListener(type, ({ target }) => updateBeforePaint(target), options);
  }
  addEventListener(
    "scroll",
    (event) => (event.target === scrolledByUser ? onUserScroll(event) : updateBeforePaint(event.target)),
    options,
  );
}
