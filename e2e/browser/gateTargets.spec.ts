import { expect, type Page } from '@playwright/test';
import { aRequester, ask, openGate } from './asking';
import { test } from './portal';

const MAX_WORDS = 70;
const MAX_CONTROLS = 12;
const DESKTOP = { width: 1440, height: 900 };
const PHONE = { width: 390, height: 844 };
/** Backstage's navigation covers the bottom of a phone's screen. */
const NAVIGATION_HEIGHT = 56;

/** The example of docs/how-to/ask-for-approval.md. */
const REQUEST = {
  title: 'Delete the logs of 2024',
  actions: [
    { id: 'logs', title: 'Delete 310 GB of logs', parameters: { year: 2024 } },
  ],
  files: [{ name: 'plan.md', text: 'Nobody has read them **for a year**.' }],
};

/** The request as the page shows it. All other words are ours. */
const REQUEST_TEXTS = [
  'Delete the logs of 2024',
  'Delete 310 GB of logs',
  'Year 2024',
  'plan.md',
  'Nobody has read them for a year',
];

const CONTROLS =
  'a[href], button, input, textarea, select, summary, [role=button], [role=tab], [tabindex="0"]';

/** The words and controls that people can see outside the sidebar, also those that they must scroll to. */
function readPage(page: Page): Promise<{ text: string; controls: string[] }> {
  return page.getByRole('main').evaluate((main, selector) => {
    const isVisible = (element: Element | null) =>
      element?.checkVisibility({ visibilityProperty: true }) &&
      // A skip link is clipped until it has the focus.
      getComputedStyle(element.closest(selector) ?? element).clipPath ===
        'none';
    const texts: string[] = [];
    const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement, textContent } = walker.currentNode;
      if (isVisible(parentElement)) texts.push(textContent ?? '');
    }
    return {
      text: texts.join(' ').replace(/\s+/g, ' '),
      controls: [...main.querySelectorAll(selector)]
        .filter(isVisible)
        .map(one => one.ariaLabel || one.textContent || one.tagName),
    };
  }, CONTROLS);
}

test('a request with one action is quick to read, and fits on a phone', async ({
  adam,
}) => {
  const { url } = await ask(await aRequester(), REQUEST);
  await adam.setViewportSize(DESKTOP);
  await openGate(adam, url);
  const button = (name: string) =>
    adam.getByRole('button', { name, exact: true });
  await expect(button('Approve')).toBeEnabled();
  await expect(adam.getByText('Nobody has read them')).toBeVisible();
  await expect(adam.getByText('This may not be reversible.')).toBeVisible();
  await expect(adam.getByText('Rita Reyes asks')).toBeVisible();

  const { text, controls } = await readPage(adam);
  for (const part of REQUEST_TEXTS) expect(text).toContain(part);
  const words = REQUEST_TEXTS.reduce((all, part) => all.replace(part, ''), text)
    .split(' ')
    .filter(word => /[\p{L}\d]/u.test(word));
  test.info().annotations.push({
    type: 'size of the gate',
    description: `${words.length} words, ${controls.length} controls`,
  });
  expect(words.length, words.join(' ')).toBeLessThanOrEqual(MAX_WORDS);
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(
    MAX_CONTROLS,
  );

  await adam.setViewportSize(PHONE);
  try {
    for (const part of [
      adam.getByRole('heading', { name: REQUEST.title }),
      adam.getByText('Delete 310 GB of logs'),
      ...['Approve', 'Reject', 'Send back'].map(button),
    ]) {
      await expect(part).toBeInViewport({ ratio: 1 });
      const { y = Infinity, height = 0 } = (await part.boundingBox()) ?? {};
      expect(y + height).toBeLessThanOrEqual(PHONE.height - NAVIGATION_HEIGHT);
    }
  } finally {
    await adam.setViewportSize(DESKTOP);
  }
});
