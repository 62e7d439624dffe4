import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, type Locator, type Page, test } from '@playwright/test';
import { open, SHOP_URL } from './portal';

type Role = Parameters<Page['getByRole']>[0];

/** Terms that a page introduces are in lowercase, and bold sentences end with a period. */
const LABEL = /\*\*([A-Z][^*]*[^*.]|[a-z]+(?:_[a-z]+)+)\*\*/g;

const findAll = (text: string, pattern: RegExp) =>
  [...text.matchAll(pattern)].map(([, found = '']) => found);

/** A label may have a count or the asterisk of a required field next to it. */
const toName = (label: string) =>
  new RegExp(`^[^a-zA-Z]*${label.replace(/[^\w ]/g, '\\$&')}[^a-zA-Z]*$`);

/** Follows a page of the docs in the browser. It can only use labels that the page names, and tracks the rest. */
export class Walkthrough {
  private readonly text: string;
  private readonly seen = new Set<string>();

  constructor(
    private readonly page: Page,
    private readonly file: string,
    heading?: string,
  ) {
    const text = readFileSync(
      join(__dirname, '../../docs', file),
      'utf8',
    ).replaceAll('http://127.0.0.1:21006', SHOP_URL);
    this.text = heading
      ? (text
          .split('\n## ')
          .find(part => part.replace(/^\d+\. /, '').startsWith(heading)) ?? '')
      : text;
  }

  /** Follows one section, whose steps must use all of its labels and no others. */
  follow<T>(
    heading: string,
    steps: (section: Walkthrough) => Promise<T>,
  ): Promise<T> {
    return test.step(heading, async () => {
      const section = new Walkthrough(this.page, this.file, heading);
      const result = await steps(section);
      section.expectAllLabelsSeen();
      section.seen.forEach(label => this.seen.add(label));
      return result;
    });
  }

  /** Returns the pattern's first group. */
  read(pattern: RegExp): string {
    const found = pattern.exec(this.text)?.[1];
    if (!found) throw new Error(`${this.file} has nothing like ${pattern}`);
    return found;
  }

  readBlock(language: string): string {
    return this.read(new RegExp(`\`{3}${language}\n([^]*?)\\s*\`{3}`));
  }

  /** What a table says to type into a field. */
  readValues(field: string): string[] {
    const cell = this.read(new RegExp(`\\| ${field}(?:,[^|]*| *)\\|(.*)\\|`));
    return findAll(cell, /`([^`]+)`/g);
  }

  /** What a sentence says to type into a field: the code before its label, or the block after it. */
  readEntry(field: string): string {
    const label = `\\*\\*${field}\\*\\*`;
    const inline = new RegExp(`\`([^\`]+)\` (?:as the|under) ${label}`);
    const block = new RegExp(`${label}:\\s+\`{3}\\w+\n([^]*?)\\s*\`{3}`);
    return this.read(inline.test(this.text) ? inline : block).replace(
      /^ {3}/gm,
      '',
    );
  }

  /** Expects a bold label on the page: as the name of a control with this role, or in an element. */
  async see(label: string, where: Role | Locator): Promise<Locator> {
    expect(findAll(this.text, LABEL), `Labels of ${this.file}`).toContain(
      label,
    );
    const element = (
      typeof where === 'string'
        ? this.page.getByRole(where, { name: toName(label) })
        : where.filter({ hasText: label })
    ).first();
    await expect(element).toBeVisible();
    this.seen.add(label);
    return element;
  }

  async select(label: string, where: Role | Locator = 'button'): Promise<void> {
    await (await this.see(label, where)).click();
  }

  async fill(
    field: string,
    value = this.readValues(field).join(),
  ): Promise<void> {
    await this.page.getByRole('textbox', { name: toName(field) }).fill(value);
    this.seen.add(field);
  }

  enter(field: string): Promise<void> {
    return this.fill(field, this.readEntry(field));
  }

  async signIn(user: string): Promise<void> {
    await this.page.goto('/agent-workloads');
    await this.select(user, this.page.getByRole('button'));
  }

  async switchUser(user: string): Promise<void> {
    await Promise.all([
      this.page.waitForEvent('load'),
      this.select('Switch user'),
    ]);
    await this.select(user, this.page.getByRole('button'));
  }

  async chooseTemplate(title: string): Promise<void> {
    await this.select('Create', 'link');
    const heading = await this.see(title, 'heading');
    const choose = this.page.getByRole('button', { name: 'Choose' });
    // The innermost element with both is the card.
    await this.page
      .locator('div', { has: heading })
      .filter({ has: choose })
      .last()
      .locator(choose)
      .click();
  }

  async openApproval(title: string, workload: string): Promise<void> {
    await this.select('Approvals', 'link');
    await expect(this.page).toHaveURL(/\/approvals$/);
    // The gates of other tests can have the same title, and fill the first page.
    await open(this.page, `/agent-workloads/approvals?q=${workload}`);
    await this.page
      .locator(`a[href*="/${workload}"]`, { hasText: title })
      .first()
      .click();
    this.seen.add(title);
  }

  async expectOutput(element: Locator): Promise<void> {
    for (const line of this.readBlock('text').split('\n'))
      await expect(element).toContainText(line.trim());
  }

  expectAllLabelsSeen(): void {
    const unseen = findAll(this.text, LABEL).filter(
      label => !this.seen.has(label),
    );
    expect(unseen, `Labels of ${this.file} that were not seen`).toEqual([]);
  }
}
