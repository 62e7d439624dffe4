import { type RefObject, useEffect } from 'react';

/** Lets the mouse drag the background to scroll, and zoom with Ctrl and the wheel. Touch screens need no help. */
export function usePanAndZoom(
  element: RefObject<HTMLElement>,
  zoomBy: (factor: number) => void,
): void {
  useEffect(() => {
    const box = element.current;
    let isDragging = false;
    const handleRelease = () => {
      isDragging = false;
    };
    const handlePointerMove = (event: PointerEvent) => {
      if (box && isDragging) {
        box.scrollLeft -= event.movementX;
        box.scrollTop -= event.movementY;
      }
    };
    const handlePointerDown = (event: PointerEvent) => {
      const isOnBackground =
        event.target instanceof Element && !event.target.closest('button');
      if (
        event.pointerType === 'mouse' &&
        event.button === 0 &&
        isOnBackground
      ) {
        box?.setPointerCapture(event.pointerId);
        isDragging = true;
      }
    };
    const handleWheel = (event: WheelEvent) => {
      if (event.ctrlKey) {
        event.preventDefault();
        zoomBy(Math.exp(-event.deltaY / 200));
      }
    };
    box?.addEventListener('pointerdown', handlePointerDown);
    box?.addEventListener('pointermove', handlePointerMove);
    box?.addEventListener('lostpointercapture', handleRelease);
    box?.addEventListener('wheel', handleWheel, { passive: false });
    return () => {
      box?.removeEventListener('pointerdown', handlePointerDown);
      box?.removeEventListener('pointermove', handlePointerMove);
      box?.removeEventListener('lostpointercapture', handleRelease);
      box?.removeEventListener('wheel', handleWheel);
    };
  }, [element, zoomBy]);
}
