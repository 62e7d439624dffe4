import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { parseAllDocuments } from 'yaml';
import { HISTORY_FILE, inPackage } from '../contents';
import type { KubeObject } from './Kubectl';

/** A manifest as one commit had it. */
export interface FileVersion {
  time: number;
  text: string;
}

/**
 * The objects that earlier commits have shipped. An object that equals one of them is outdated, and any other was
 * changed by its owner. The cluster can't tell them apart, because an overlay is applied just as our manifests are.
 */
export class ManifestHistory {
  #files?: Array<FileVersion & { objects?: Array<KubeObject | null> }>;

  /** Yields the newest first, and parses only as far as the caller reads. */
  *listVersions({
    kind,
    metadata: { name },
  }: KubeObject): Generator<{ time: number; object: KubeObject }> {
    this.#files ??= JSON.parse(
      brotliDecompressSync(readFileSync(inPackage(HISTORY_FILE))).toString(),
    );
    for (const file of this.#files ?? []) {
      if (!file.text.includes(`kind: ${kind}\n`) || !file.text.includes(name))
        continue;
      file.objects ??= parseAllDocuments(file.text, { version: '1.1' })
        .filter(({ errors }) => errors.length === 0)
        .map(document => document.toJS());
      for (const object of file.objects)
        if (object?.kind === kind && object.metadata?.name === name)
          yield { time: file.time, object };
    }
  }
}
