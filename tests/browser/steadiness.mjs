// Reports a place that moves although nothing has happened that may move one.

/**
 * Runs in the page, before the app. Only the window, a dragged divider, presenting, a demonstration, the Go editor and `view`
 * change a place. The inspector takes the console's older part, and the user pulls a sheet. Beside a guide, a place also
 * depends on the lesson, the tour's picture and the puzzle's board. A frame that scrolls has no fixed places.
 * A violation is logged as an error, which fails the test.
 */
export function watchPlaces() {
  const TOLERANCE = 1;
  let [reasons, boxes, frame] = ["", new Map(), null];

  function readReasons() {
    const root = document.documentElement;
    const { presenting, typing, view } = root.dataset;
    const dragged = ["console", "editor", "store"].map((name) => root.style.getPropertyValue(`--playground-${name}`));
    const isShown = (selector) => document.querySelector(selector) !== null;
    const window = [innerWidth, innerHeight, visualViewport.height, root.clientWidth, getComputedStyle(root).fontSize];
    const open = [".learn-editor", "[data-alone]", "[data-above-keyboard]", "[data-prerendered]", ".demonstration"].map(
      isShown,
    );
    // What is shown alone shares its room with the inspector and the notices.
    const sharesRoom = [
      isShown("[data-alone] [data-place=inspector]:not([inert])"),
      [...document.querySelectorAll("[data-alone] > .notice-bar")].map((notice) => notice.offsetHeight),
    ];
    const guided = isShown("[data-place=guide]") && [
      new URLSearchParams(location.search).get("lesson"),
      document.querySelector(".learn").dataset.picture,
      document.querySelector(".puzzle")?.dataset.board,
      [
        ":is([data-place=pictures], [data-place=store]):not([inert])",
        ".paste, .editor, [data-enlarged]",
        ".article",
      ].map(isShown),
      // Notices and the homework's bar stand above the frame.
      frame.offsetTop,
    ];
    const isPrinted = matchMedia("print").matches;
    return JSON.stringify([window, dragged, presenting, typing, view, open, sharesRoom, guided, isPrinted]);
  }

  function check() {
    if (!frame?.isConnected || frame.dataset.scrolls) return;
    const current = readReasons();
    if (current !== reasons) [reasons, boxes] = [current, new Map()];
    for (const place of frame.querySelectorAll(".place:not([inert], [data-sheet])")) {
      const { left, top, right, bottom } = place.getBoundingClientRect();
      const name = place.dataset.place;
      const box = [left, name === "console" ? 0 : top + scrollY, right, bottom + scrollY];
      const earlier = boxes.get(name) ?? box;
      boxes.set(name, box);
      if (box.some((edge, index) => Math.abs(edge - earlier[index]) > TOLERANCE))
        console.error(`the place "${name}" moved from ${earlier.map(Math.round)} to ${box.map(Math.round)}`);
    }
  }

  // The app follows a new reason within a few frames, and a slow machine may draw in between.
  let pending = 0;
  const resizes = new ResizeObserver(() => {
    if (!frame?.isConnected) return;
    if (readReasons() === reasons && !pending) return check();
    [reasons, boxes] = ["", new Map()];
    clearTimeout(pending);
    pending = setTimeout(() => {
      pending = 0;
      check();
    }, 250);
  });
  new MutationObserver(() => {
    if (frame?.isConnected) return;
    frame = document.querySelector("main.frame");
    [reasons, boxes] = ["", new Map()];
    resizes.disconnect();
    for (const place of frame?.querySelectorAll(".place") ?? []) resizes.observe(place);
  }).observe(document, { childList: true, subtree: true });
}
