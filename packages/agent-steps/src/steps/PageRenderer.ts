import { MAX_HTML_BYTES } from '../extract/extractPage';
import type { FactsPage } from '../model/facts';
import type { DomOptions } from '../options';
import type { Log, PageBrowser, RenderOptions, RenderResult } from '../ports';
import { describeError } from '../StepError';

/** Leaves time for the rest of the step, whose deadline is 600 s. */
const TIME_LIMIT_MS = 240_000;
/** The step can do without a browser, and the screenshot step reports a missing one. */
const MAX_PATIENCE_SECONDS = 15;

/** Renders the pages of a run within one time limit. It opens the browser on first use. */
export class PageRenderer {
  private readonly options: DomOptions;
  private readonly log: Log;
  private browser: PageBrowser | undefined;
  private deadline: number | undefined;

  constructor(options: DomOptions, log: Log) {
    this.options = options;
    this.log = log;
  }

  async render(
    page: FactsPage,
    options: Omit<RenderOptions, 'maxLength'>,
  ): Promise<RenderResult> {
    const fail = (message: string): RenderResult => ({
      kind: 'failure',
      message,
    });
    const url = this.options.BROWSERLESS_URL;
    if (url === undefined)
      return fail("this environment's pipeline needs an update");
    this.browser ??= await this.open(url);
    this.deadline ??= Date.now() + TIME_LIMIT_MS;
    if (Date.now() >= this.deadline)
      return fail('the time for rendering was used up');
    this.log.info('rendering page', { progress: `Rendering ${page.url}` });
    return this.browser
      .render(page.finalUrl, { ...options, maxLength: MAX_HTML_BYTES })
      .catch((error: unknown) => fail(describeError(error)));
  }

  async close(): Promise<void> {
    await this.browser?.close();
  }

  private async open(url: string): Promise<PageBrowser> {
    // Loading the browser's client takes a while, and many runs don't need it.
    const { openBrowser } = await import('../adapters/openBrowser');
    return openBrowser(
      {
        ...this.options,
        BROWSERLESS_URL: url,
        BROWSER_PATIENCE_SECONDS: Math.min(
          this.options.BROWSER_PATIENCE_SECONDS,
          MAX_PATIENCE_SECONDS,
        ),
      },
      this.log,
    );
  }
}
