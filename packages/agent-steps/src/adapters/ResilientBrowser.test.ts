import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { BrowserFailure } from './BrowserFailure';
import { BROWSER_POLICY, ResilientBrowser } from './ResilientBrowser';

const PATIENCE_MS = 60_000;
const page = { kind: 'failure' as const, message: 'The page is empty' };

beforeEach(() => vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => vi.useRealTimers());

it('forgives one failure of the browser, however long ago the last success was', async () => {
  const capture = vi.fn(async () => page);
  const browser = new ResilientBrowser(
    { capture, render: capture, close: async () => {} },
    { info: () => {}, warn: () => {} },
    { ...BROWSER_POLICY, firstDelayMs: 1, patienceMs: PATIENCE_MS },
  );
  for (let captures = 0; captures < 3; captures += 1) {
    capture.mockRejectedValueOnce(new BrowserFailure('It broke', 'text'));
    await expect(browser.capture('http://shop.example/')).resolves.toBe(page);
    vi.setSystemTime(Date.now() + PATIENCE_MS + 1);
  }
});
