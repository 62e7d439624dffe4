import type { LeaseNote } from '../core/kube/KubeLeaseNote';

export class InMemoryLeaseNote implements LeaseNote {
  readonly ref = { namespace: 'system', name: 'portal.emergency-stops' };
  stored: { text: string; version: string } | undefined;
  /** Called before each read and write. May throw, or take its time. */
  beforeCall: () => void | Promise<void> = () => {};

  async read(): ReturnType<LeaseNote['read']> {
    await this.beforeCall();
    return this.stored;
  }

  async write(text: string, version: string | undefined): Promise<boolean> {
    await this.beforeCall();
    if (version !== this.stored?.version) return false;
    this.stored = { text, version: String(Number(version ?? 0) + 1) };
    return true;
  }
}
