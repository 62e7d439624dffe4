import { createHash } from 'node:crypto';
import type { ObjectStore } from '../ports';

const hash = (png: Buffer) => createHash('sha256').update(png).digest('hex');

/** The published screenshots of a series, which outlive the files of their run. Equal ones are stored once. */
export class ScreenshotStore {
  private readonly store: ObjectStore;
  private readonly prefix: string;

  constructor(store: ObjectStore, prefix: string) {
    this.store = store;
    this.prefix = prefix;
  }

  /** Returns the digest. It also rewrites an existing object, so that a lifecycle rule doesn't expire one in use. */
  async write(png: Buffer): Promise<string> {
    const digest = hash(png);
    await this.store.put(this.keyOf(digest), png, { contentType: 'image/png' });
    return digest;
  }

  /** Undefined if the screenshot was deleted or replaced. */
  async read(digest: string): Promise<Buffer | undefined> {
    if (!(await this.store.head(this.keyOf(digest)))) return undefined;
    const png = await this.store.get(this.keyOf(digest));
    return hash(png) === digest ? png : undefined;
  }

  private keyOf(digest: string): string {
    return `${this.prefix}${digest}.png`;
  }
}
