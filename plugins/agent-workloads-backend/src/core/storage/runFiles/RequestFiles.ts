import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import type {
  ArtifactLocation,
  ArtifactObject,
  ArtifactStore,
  ListedArtifact,
} from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { NotFoundError } from '@backstage/errors';
import {
  parseChunkedRequest,
  type RequestContent,
} from '../../domain/contract/requestContent';
import {
  REQUEST_STEP_NAME,
  type RequestKey,
} from '../../domain/run/requestKey';
import type { RequestStore } from '../RequestStore';

/** Placeholder for the environment's bucket, which other runs have here. */
export const REQUEST_BUCKET = 'portal';

const PATH = new RegExp(
  `^(.*/${REQUEST_STEP_NAME}/)(proposal\\.json|evidence(?:/[^/]+)?)$`,
  's',
);

/** Exposes the files of one request to the code that reads step files. They are small, so ranges are not supported. */
export class RequestFiles implements ArtifactStore {
  readonly #key: RequestKey;
  readonly #source: Pick<RequestStore, 'getContent'>;
  #content: Promise<RequestContent | undefined> | undefined;

  constructor(key: RequestKey, source: Pick<RequestStore, 'getContent'>) {
    this.#key = key;
    this.#source = source;
  }

  /** Undefined if the backend has stored no such request for this workload. */
  content(): Promise<RequestContent | undefined> {
    const key = this.#key;
    this.#content ??= Promise.resolve(
      'text' in key
        ? parseChunkedRequest(key.text)
        : this.#source.getContent(key),
    );
    return this.#content;
  }

  async list({ key }: ArtifactLocation): Promise<ListedArtifact[]> {
    return [...(await this.#getFilesUnder(key))].map(([fileKey, bytes]) => ({
      key: fileKey,
      bytes: bytes.length,
      version: createHash('sha256').update(bytes).digest('hex'),
    }));
  }

  async read({ key }: ArtifactLocation): Promise<ArtifactObject> {
    const bytes = (await this.#getFilesUnder(key)).get(key);
    if (!bytes) throw new NotFoundError('The request has no such file');
    const { length } = bytes;
    const body = Readable.from([bytes]);
    return { body, contentLength: length, totalLength: length };
  }

  /** The file with this key, or the files below it. */
  async #getFilesUnder(key: string): Promise<Map<string, Buffer>> {
    const [, folder] = PATH.exec(key) ?? [];
    const content = await this.content();
    if (folder === undefined || !content) return new Map();
    const files: Array<[string, Buffer]> = [
      [`${folder}proposal.json`, Buffer.from(content.proposal)],
      ...content.evidence.map(([name, base64]): [string, Buffer] => [
        `${folder}evidence/${name}`,
        Buffer.from(base64, 'base64'),
      ]),
    ];
    return new Map(
      files.filter(
        ([fileKey]) => fileKey === key || fileKey.startsWith(`${key}/`),
      ),
    );
  }
}
