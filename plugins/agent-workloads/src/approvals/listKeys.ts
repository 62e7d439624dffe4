import type { KeyboardEvent } from 'react';

const KEY_OFFSETS = new Map([
  ['j', 1],
  ['ArrowDown', 1],
  ['k', -1],
  ['ArrowUp', -1],
]);

/**
 * Keyboard shortcuts for a list. They apply only while it has focus, so that
 * typing or dictating elsewhere can't trigger them.
 */
export function handleListKeyDown(event: KeyboardEvent<HTMLElement>): void {
  const { target, currentTarget: list, key } = event;
  const rows = [...list.querySelectorAll('li')];
  const at = rows.findIndex(
    row => target instanceof Node && row.contains(target),
  );
  const step = KEY_OFFSETS.get(key);
  if (step !== undefined) {
    event.preventDefault();
    rows[at < 0 ? 0 : at + step]?.querySelector('a')?.focus();
  } else if (key === 'x') {
    rows[at]?.querySelector('input')?.click();
  } else if (key === 'o') {
    rows[at]?.querySelector('a')?.click();
  }
}
