// Keeps what the reader is looking at in place, while the output of earlier blocks appears above it.

/**
 * Scrolls so that an element stays at its position in the window, until the reader scrolls or the returned
 * function is called.
 * @param {Element} element
 * @param {number} top The position, if it is not the current one.
 */
export function keepInPlace(element, top = element.getBoundingClientRect().top) {
  const stopping = new AbortController();
  const restore = () => {
    if (stopping.signal.aborted || !element.isConnected) return;
    let scroller = element.parentElement;
    while (
      scroller &&
      !(scroller.scrollHeight > scroller.clientHeight && /auto|scroll/.test(getComputedStyle(scroller).overflowY))
    )
      scroller = scroller.parentElement;
    const isPage = !scroller || scroller === document.body || scroller === document.documentElement;
    (isPage ? window : scroller)?.scrollBy({ top: element.getBoundingClientRect().top - top, behavior: "instant" });
  };
  const resizes = new ResizeObserver(restore);
  for (const each of [document.body, ...document.querySelectorAll("etcd-scope")]) resizes.observe(each);
  const stop = () => {
    stopping.abort();
    resizes.disconnect();
  };
  for (const type of ["wheel", "touchmove", "pointerdown", "keydown"])
    addEventListener(type, stop, { capture: true, passive: true, signal: stopping.signal });
  return () => {
    restore();
    stop();
  };
}
