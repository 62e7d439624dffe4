import type { Page } from 'playwright-core';
import { MAX_HTML_BYTES } from '../extract/extractPage';

/** Chrome never guesses UTF-8 for a page that declares no charset, and has no setting for it. The crawler does. */
export async function reloadAsUtf8(
  page: Page,
  timeoutMs: number,
): Promise<void> {
  const body = await page
    .evaluate(readUndeclaredUtf8, { timeoutMs, maxLength: MAX_HTML_BYTES })
    // It is in another encoding, or can't be read again, so the browser's guess stays.
    .catch(() => undefined);
  if (typeof body !== 'string') return;
  await page.route(
    url => url.href === page.url().split('#')[0],
    route => route.fulfill({ body, contentType: 'text/html; charset=utf-8' }),
    { times: 1 },
  );
  await page.reload({ waitUntil: 'domcontentloaded' });
}

/** Runs in the browser. It throws if the page isn't valid UTF-8. */
async function readUndeclaredUtf8(limits: {
  timeoutMs: number;
  maxLength: number;
}): Promise<string | undefined> {
  const beyondAscii = /\P{ASCII}/u;
  if (
    document.characterSet === 'UTF-8' ||
    document.contentType !== 'text/html' ||
    document.querySelector('meta[charset], meta[content*="charset=" i]') ||
    !beyondAscii.test(document.documentElement.outerHTML)
  )
    return undefined;
  const response = await fetch(document.URL, {
    cache: 'force-cache',
    signal: AbortSignal.timeout(limits.timeoutMs),
  });
  if (
    !response.ok ||
    /charset/i.test(response.headers.get('content-type') ?? '')
  )
    return undefined;
  const html = new TextDecoder('utf-8', { fatal: true }).decode(
    await response.arrayBuffer(),
  );
  return html.length <= limits.maxLength && beyondAscii.test(html)
    ? html
    : undefined;
}
