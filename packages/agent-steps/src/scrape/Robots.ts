import robotsParser from 'robots-parser';
import { isRetryableStatus, USER_AGENT } from '../adapters/ProxiedFetcher';
import type { Fetcher } from '../ports';

const MAX_ROBOTS_BYTES = 500_000;

type Rules = { allows(url: string): boolean } | { problem: string };

/** Reads robots.txt once per origin and pod. So a retry uses the current rules. */
export class Robots {
  private readonly rules = new Map<string, Promise<Rules>>();
  private readonly fetcher: Fetcher;

  constructor(fetcher: Fetcher) {
    this.fetcher = fetcher;
  }

  /**
   * Whether the crawl may read the URL. If the rules can't be read, nothing is allowed (RFC 9309), and `problem` says
   * why.
   */
  async check(
    url: string,
    signal: AbortSignal,
  ): Promise<{ allowed: boolean; problem?: string }> {
    const { origin } = new URL(url);
    let pending = this.rules.get(origin);
    if (!pending) {
      pending = this.load(`${origin}/robots.txt`, signal);
      this.rules.set(origin, pending);
    }
    const rules = await pending;
    return 'problem' in rules
      ? { allowed: false, problem: rules.problem }
      : { allowed: rules.allows(url) };
  }

  private async load(robotsUrl: string, signal: AbortSignal): Promise<Rules> {
    const result = await this.fetcher.fetch(robotsUrl, signal);
    if (result.kind === 'failure') {
      return { problem: result.message };
    }
    if (isRetryableStatus(result.status)) {
      return { problem: `${robotsUrl} answered ${result.status}` };
    }
    return toRules(robotsUrl, result.status, result.body);
  }
}

function toRules(robotsUrl: string, status: number, body: Buffer): Rules {
  if (status < 200 || status >= 300) {
    return { allows: () => true };
  }
  const text = body.subarray(0, MAX_ROBOTS_BYTES).toString('utf8');
  const parsed = robotsParser(robotsUrl, text);
  return { allows: url => parsed.isAllowed(url, USER_AGENT) !== false };
}
