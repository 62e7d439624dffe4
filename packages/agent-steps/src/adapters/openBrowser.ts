import { EgressGuard } from '../egress/EgressGuard';
import { startEgressProxy } from '../egress/EgressProxy';
import { type BrowserOptions, companyProxy } from '../options';
import type { Log, PageBrowser } from '../ports';
import { CdpBrowser } from './CdpBrowser';
import { ProxiedFetcher } from './ProxiedFetcher';
import { BROWSER_POLICY, ResilientBrowser } from './ResilientBrowser';

/** For a look at the certificate of a page. */
const TRUST_LIMITS = { maxBytes: 1, timeoutMs: 10_000, totalMs: 10_000 };

/** The environment's browser, which loads pages through an egress proxy in this pod. Closing it stops the proxy too. */
export async function openBrowser(
  options: BrowserOptions,
  log: Log,
): Promise<PageBrowser> {
  const egress = await startEgressProxy({
    guard: new EgressGuard({
      allowedHosts: options.ALLOWED_HOSTS,
      proxy: companyProxy(options),
    }),
    listenHost: options.POD_IP,
    log,
  });
  const fetcher = new ProxiedFetcher(egress, TRUST_LIMITS);
  const browser = new ResilientBrowser(
    new CdpBrowser({
      url: options.BROWSERLESS_URL,
      token: options.BROWSERLESS_TOKEN,
      egress,
      trusts: async url => {
        const { kind } = await fetcher.fetch(url, new AbortController().signal);
        return kind === 'response';
      },
    }),
    log,
    { ...BROWSER_POLICY, patienceMs: options.BROWSER_PATIENCE_SECONDS * 1000 },
  );
  return {
    capture: url => browser.capture(url),
    render: (url, limits) => browser.render(url, limits),
    close: async () => {
      await Promise.allSettled([
        browser.close(),
        fetcher.close(),
        egress.close(),
      ]);
    },
  };
}
