import {
  type RefObject,
  useCallback,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import type { Area } from './stepGraph';
import { isEqual } from '../../shared/isEqual';

const MIN_ZOOM = 0.1;
const MAX_ZOOM = 1.6;
/** Smaller text is not readable. So a large drawing scrolls instead of starting with a smaller zoom. */
const LEGIBLE_ZOOM = 0.75;
/** Boxes within this distance of the viewport are rendered too. The area moves in steps of this size. */
const CELL = 300;

export type Viewport = {
  zoom: number;
  /** Whether the drawing is larger than its frame. */
  scrolls: boolean;
  /** The part of the drawing to render, in pixels of the drawing. */
  area: Area;
  zoomBy(factor: number): void;
  /** Zooms out until the whole drawing is visible. */
  fit(): void;
  /** Scrolls to a place if it is not visible. */
  reveal(target: Area): void;
  /** Whether the user has scrolled, dragged or zoomed. */
  wasMoved(): boolean;
};

const clamp = (value: number, min: number, max: number) =>
  Math.min(max, Math.max(min, value));

/** Zoom and visible area of a drawing in a scrolling element. */
export function useViewport(
  element: RefObject<HTMLElement>,
  size: { width: number; height: number },
): Viewport {
  const [containerSize, setContainerSize] = useState({ width: 0, height: 0 });
  const [userZoom, setUserZoom] = useState<number>();
  const fitWidthZoom = containerSize.width
    ? containerSize.width / size.width
    : 1;
  const zoom = userZoom ?? clamp(fitWidthZoom, LEGIBLE_ZOOM, 1);
  const [area, setArea] = useState(() => getRenderArea(null, zoom));

  const updateArea = useCallback(
    () =>
      setArea(before => {
        const now = getRenderArea(element.current, zoom);
        return isEqual(before, now) ? before : now;
      }),
    [element, zoom],
  );

  useLayoutEffect(() => {
    const box = element.current;
    if (!box) {
      return undefined;
    }
    const measure = () =>
      setContainerSize({ width: box.clientWidth, height: box.clientHeight });
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(box);
    return () => observer.disconnect();
  }, [element]);

  // Scroll events don't say who scrolled, so any position but the one set here is the user's.
  const placed = useRef({ left: 0, top: 0 });
  const isMoved = useRef(false);
  const wasMoved = () => {
    const box = element.current;
    isMoved.current ||=
      userZoom !== undefined || (box !== null && !isAt(box, placed.current));
    return isMoved.current;
  };

  // Keep the centre in place while zooming.
  const before = useRef(zoom);
  useLayoutEffect(() => {
    const box = element.current;
    if (box && before.current !== zoom) {
      const factor = zoom / before.current;
      before.current = zoom;
      box.scrollLeft += (box.scrollLeft + box.clientWidth / 2) * (factor - 1);
      box.scrollTop += (box.scrollTop + box.clientHeight / 2) * (factor - 1);
      placed.current = { left: box.scrollLeft, top: box.scrollTop };
    }
    updateArea();
  }, [element, zoom, updateArea, containerSize]);

  useEffect(() => {
    const box = element.current;
    box?.addEventListener('scroll', updateArea, { passive: true });
    return () => box?.removeEventListener('scroll', updateArea);
  }, [element, updateArea]);

  const zoomBy = useCallback(
    (factor: number) => setUserZoom(clamp(zoom * factor, MIN_ZOOM, MAX_ZOOM)),
    [zoom],
  );
  const fit = () => {
    const fitHeightZoom = containerSize.height / size.height;
    setUserZoom(clamp(Math.min(fitWidthZoom, fitHeightZoom), MIN_ZOOM, 1));
  };
  const reveal = (target: Area) => {
    const box = element.current;
    if (box?.clientWidth && !isVisible(box, target, zoom)) {
      box.scrollLeft =
        ((target.left + target.right) * zoom - box.clientWidth) / 2;
      box.scrollTop =
        ((target.top + target.bottom) * zoom - box.clientHeight) / 2;
      placed.current = { left: box.scrollLeft, top: box.scrollTop };
    }
  };
  const scrolls =
    userZoom !== undefined ||
    size.width > containerSize.width ||
    size.height * zoom > containerSize.height;
  return { zoom, scrolls, area, zoomBy, fit, reveal, wasMoved };
}

/** The browser scrolls back by itself if the drawing shrinks, or its frame grows. */
function isAt(box: HTMLElement, place: { left: number; top: number }): boolean {
  const left = Math.min(place.left, box.scrollWidth - box.clientWidth);
  const top = Math.min(place.top, box.scrollHeight - box.clientHeight);
  return Math.hypot(box.scrollLeft - left, box.scrollTop - top) < 2;
}

function getRenderArea(box: HTMLElement | null, zoom: number): Area {
  const left = box?.scrollLeft ?? 0;
  const top = box?.scrollTop ?? 0;
  const right = left + (box?.clientWidth || window.innerWidth);
  const bottom = top + (box?.clientHeight || window.innerHeight);
  const before = (at: number) => ((Math.floor(at / CELL) - 1) * CELL) / zoom;
  const after = (at: number) => ((Math.ceil(at / CELL) + 1) * CELL) / zoom;
  return {
    left: before(left),
    top: before(top),
    right: after(right),
    bottom: after(bottom),
  };
}

function isVisible(box: HTMLElement, target: Area, zoom: number): boolean {
  const [left, top] = [box.scrollLeft, box.scrollTop];
  return (
    target.left * zoom >= left &&
    target.top * zoom >= top &&
    target.right * zoom <= left + box.clientWidth &&
    target.bottom * zoom <= top + box.clientHeight
  );
}
