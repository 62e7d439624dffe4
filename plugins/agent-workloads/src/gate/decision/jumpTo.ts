const SETTLE_MS = 3_000;
const USER_INPUT_EVENTS = ['wheel', 'touchstart', 'pointerdown', 'keydown'];

/**
 * Scrolls an element to the top and focuses it. Images above it may still load and move it. So this scrolls again
 * after each change of the page, for a few seconds or until the user does something.
 */
export function jumpTo(element: HTMLElement): void {
  const scroll = () => element.scrollIntoView({ block: 'start' });
  scroll();
  element.focus({ preventScroll: true });
  const page = element.closest('article');
  if (!page) {
    return;
  }
  const observer = new ResizeObserver(scroll);
  observer.observe(page);
  const stop = () => observer.disconnect();
  setTimeout(stop, SETTLE_MS);
  const once = { once: true, capture: true };
  USER_INPUT_EVENTS.forEach(event =>
    window.addEventListener(event, stop, once),
  );
}
