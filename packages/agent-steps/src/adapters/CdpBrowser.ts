import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type Page,
} from 'playwright-core';
import { type EgressProxy, REFUSAL_HEADER } from '../egress/EgressProxy';
import type {
  CaptureResult,
  PageBrowser,
  RenderOptions,
  RenderResult,
  Shot,
} from '../ports';
import { describeError } from '../StepError';
import { BrowserFailure, firstLine } from './BrowserFailure';
import { findChangingTexts } from './findChangingTexts';
import { markHidden } from './markHidden';
import { hideConsentBanners, loadLazyContent } from './preparePage';
import { snapshotPage } from './snapshotPage';
import { withDeadline } from './withDeadline';

const VIEWPORT = { width: 1280, height: 800 };
/** Limits the memory that a hostile page can use. */
const MAX_PICTURE = { width: 2560, height: 6000 };
/** How far the browser scrolls for a page's text, in pixels. */
const MAX_TEXT_HEIGHT = 20_000;
const MAX_INSPECTED_ELEMENTS = 100_000;

type Failure = { kind: 'failure'; message: string };

export interface BrowserLimits {
  /** A full Browserless lets connections wait. */
  connectMs: number;
  /** Limit for the start of a page. */
  pageMs: number;
  navigationMs: number;
  settleMs: number;
  shotMs: number;
  /** Limit for all work on one page. */
  captureMs: number;
  /** A healthy browser answers a trivial request within this time. */
  pingMs: number;
}

export const BROWSER_LIMITS: BrowserLimits = {
  connectMs: 30_000,
  pageMs: 10_000,
  navigationMs: 20_000,
  settleMs: 5_000,
  shotMs: 20_000,
  captureMs: 60_000,
  pingMs: 5_000,
};

export interface CdpBrowserOptions {
  /** ws(s)://… for Browserless, http(s)://… for a Chrome with remote debugging. */
  url: string;
  token: string;
  egress: EgressProxy;
  /** Whether this process trusts the certificate of the page. It knows the authorities of the company, the browser doesn't. */
  trusts?(url: string): Promise<boolean>;
  limits?: BrowserLimits;
}

/**
 * Takes screenshots with a browser over CDP. Browserless counts connections, so each page has its own. All requests of a
 * page use the egress proxy.
 */
export class CdpBrowser implements PageBrowser {
  private readonly open = new Set<Browser>();
  private readonly options: CdpBrowserOptions;
  private readonly limits: BrowserLimits;

  constructor(options: CdpBrowserOptions) {
    this.options = options;
    this.limits = options.limits ?? BROWSER_LIMITS;
  }

  capture(url: string): Promise<CaptureResult> {
    return this.visit(url, async page => {
      await hideConsentBanners(page);
      await loadLazyContent(page, MAX_PICTURE.height);
      // Some banners appear late, or on the first scroll.
      await hideConsentBanners(page);
      const viewport = { png: await shoot(page, this.limits), cut: false };
      const fullPage = await shootWhole(page, this.limits);
      return { kind: 'captured', finalUrl: page.url(), viewport, fullPage };
    });
  }

  render(
    url: string,
    { maxLength, waitMs, withSnapshot }: RenderOptions,
  ): Promise<RenderResult> {
    return this.visit(url, async page => {
      // Prices often arrive by a request after the load event.
      await page
        .waitForLoadState('networkidle', { timeout: this.limits.settleMs })
        .catch(() => {});
      await loadLazyContent(
        page,
        withSnapshot ? MAX_TEXT_HEIGHT : MAX_PICTURE.height,
      );
      await page.waitForTimeout(waitMs);
      // A page that breaks the inspection still has prices.
      const taken = await page
        .evaluate(markHidden, MAX_INSPECTED_ELEMENTS)
        .then(() =>
          withSnapshot
            ? page.evaluateHandle(snapshotPage, maxLength)
            : undefined,
        )
        .catch(() => undefined);
      const snapshot = await taken
        ?.evaluate(result => result.html)
        .catch(() => undefined);
      const html = await page.evaluate(
        length => document.documentElement.outerHTML.slice(0, length),
        maxLength,
      );
      // The page's scripts can replace what the browser evaluates.
      return {
        kind: 'rendered',
        html: String(html).slice(0, maxLength),
        snapshot: snapshot && String(snapshot).slice(0, maxLength + 1),
        changingTexts: taken && (await findChangingTexts(page, taken)),
      };
    });
  }

  private async visit<T extends { kind: 'captured' | 'rendered' }>(
    url: string,
    read: (page: Page) => Promise<T>,
  ): Promise<T | Failure> {
    const result = await this.visitOnce(url, read, {});
    return result.kind === 'failure' &&
      result.message.includes('ERR_CERT_AUTHORITY_INVALID') &&
      (await this.options.trusts?.(url))
      ? this.visitOnce(url, read, { ignoreHTTPSErrors: true })
      : result;
  }

  private async visitOnce<T>(
    url: string,
    read: (page: Page) => Promise<T>,
    certificates: Pick<BrowserContextOptions, 'ignoreHTTPSErrors'>,
  ): Promise<T | Failure> {
    const browser = await this.connect();
    try {
      const context = await withDeadline(
        this.openContext(browser, certificates),
        this.limits.pageMs,
        'No new page',
      ).catch((error: unknown) => {
        throw new BrowserFailure('The browser could not open a page', error);
      });
      return await withDeadline(
        this.openPage(context, url, read),
        this.limits.captureMs,
        'The page was not captured',
      ).catch(async (error: unknown): Promise<Failure> => {
        await this.assertSound(browser);
        return { kind: 'failure', message: this.blamePage(url, error) };
      });
    } finally {
      await this.disconnect(browser);
    }
  }

  async close(): Promise<void> {
    await Promise.all([...this.open].map(browser => this.disconnect(browser)));
  }

  private async connect(): Promise<Browser> {
    const { url, token } = this.options;
    try {
      const browser = await chromium.connectOverCDP(
        withTimeout(url, this.limits),
        {
          timeout: this.limits.connectMs,
          headers: token ? { Authorization: `Bearer ${token}` } : {},
        },
      );
      this.open.add(browser);
      return browser;
    } catch (error) {
      throw new BrowserFailure(
        /Protocol error \(Browser\.getVersion\)/.test(String(error)) &&
          !/closed/.test(String(error))
          ? "browserless_url of the environment answers, but not with Chrome's DevTools protocol. For Browserless, leave out /playwright"
          : "The browser at browserless_url of the environment can't be reached",
        error,
      );
    }
  }

  /** A silent browser must not block the step. Dropping the connection also closes its pages. */
  private async disconnect(browser: Browser): Promise<void> {
    this.open.delete(browser);
    const closing = browser.close();
    await withDeadline(closing, this.limits.pingMs, 'Not closed').catch(
      () => {},
    );
  }

  /** Checks after a failure whether the browser still answers. If it does, the page is the cause. */
  private async assertSound(browser: Browser): Promise<void> {
    try {
      await withDeadline(ping(browser), this.limits.pingMs, 'No sign of life');
    } catch (error) {
      throw new BrowserFailure(
        'The browser went away while it captured a page',
        error,
      );
    }
  }

  private blamePage(url: string, error: unknown): string {
    const text = firstLine(describeError(error));
    const late = /Timeout (\d+)ms exceeded/.exec(text)?.[1];
    return this.options.egress.explain(
      url,
      late === undefined
        ? text
        : `The page was not ready within ${Number(late) / 1000} s`,
    );
  }

  private async openContext(
    browser: Browser,
    certificates: Pick<BrowserContextOptions, 'ignoreHTTPSErrors'>,
  ): Promise<BrowserContext> {
    const { server, username, password } = this.options.egress;
    const context = await browser.newContext({
      ...certificates,
      proxy: { server, username, password },
      viewport: VIEWPORT,
      acceptDownloads: false,
      serviceWorkers: 'block',
      permissions: [],
      reducedMotion: 'reduce',
    });
    context.setDefaultTimeout(this.limits.shotMs);
    // WebRTC and WebTransport use UDP, which bypasses the HTTP proxy.
    await context.addInitScript(() => {
      for (const name of [
        'RTCPeerConnection',
        'webkitRTCPeerConnection',
        'WebTransport',
      ]) {
        Reflect.deleteProperty(globalThis, name);
      }
    });
    return context;
  }

  private async openPage<T>(
    context: BrowserContext,
    url: string,
    read: (page: Page) => Promise<T>,
  ): Promise<T | Failure> {
    const page = await context.newPage();
    const response = await page.goto(url, {
      waitUntil: 'domcontentloaded',
      timeout: this.limits.navigationMs,
    });
    if (!response) {
      return { kind: 'failure', message: 'The page gave no answer' };
    }
    if (response.headers()[REFUSAL_HEADER]) {
      const message =
        this.options.egress.refusalOf(page.url()) ??
        'The egress proxy refused the connection';
      return { kind: 'failure', message };
    }
    if (response.status() >= 400) {
      const message = this.options.egress.explain(
        page.url(),
        `The site answered ${response.status()}`,
      );
      return { kind: 'failure', message };
    }
    // Slow images or scripts must not fail the whole page.
    await page
      .waitForLoadState('load', { timeout: this.limits.settleMs })
      .catch(() => {});
    return read(page);
  }
}

/** Otherwise Browserless ends the session after its own time. A plain Chrome has an http address, and no such limit. */
function withTimeout(address: string, limits: BrowserLimits): string {
  if (!address.startsWith('ws')) return address;
  const url = new URL(address);
  const needed = limits.pageMs + limits.captureMs + 2 * limits.pingMs;
  if (!url.searchParams.has('timeout'))
    url.searchParams.set('timeout', `${needed}`);
  return url.href;
}

async function ping(browser: Browser): Promise<void> {
  const session = await browser.newBrowserCDPSession();
  await session.send('Browser.getVersion');
  await session.detach();
}

function shoot(
  page: Page,
  limits: BrowserLimits,
  size?: { width: number; height: number },
): Promise<Buffer> {
  return page.screenshot({
    type: 'png',
    ...(size && { fullPage: true, clip: { x: 0, y: 0, ...size } }),
    animations: 'disabled',
    timeout: limits.shotMs,
  });
}

/** Captures the whole page up to a maximum size, even if the page grows meanwhile. */
async function shootWhole(page: Page, limits: BrowserLimits): Promise<Shot> {
  const session = await page.context().newCDPSession(page);
  const { cssContentSize } = await session.send('Page.getLayoutMetrics');
  await session.detach();
  const width = Math.min(cssContentSize.width, MAX_PICTURE.width);
  const height = Math.min(cssContentSize.height, MAX_PICTURE.height);
  return {
    png: await shoot(page, limits, { width, height }),
    cut: width < cssContentSize.width || height < cssContentSize.height,
  };
}
