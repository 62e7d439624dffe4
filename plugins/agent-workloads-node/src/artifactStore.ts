import type { Readable } from 'node:stream';

/** Where an artifact is stored. @public */
export interface ArtifactLocation {
  bucket: string;
  key: string;
}

/** The content of a stored file, or of the requested byte range. @public */
export interface ArtifactObject {
  body: Readable;
  /** Size of `body` in bytes. */
  contentLength: number;
  /** Size of the whole object in bytes. */
  totalLength: number;
  /** Set if the store answered a range request, e.g. `bytes 0-99/1000`. */
  contentRange?: string;
}

/** An entry in a listing of stored files. @public */
export interface ListedArtifact {
  key: string;
  bytes: number;
  /** An opaque value that changes whenever the object is written. */
  version: string;
}

/**
 * Reads artifacts from the S3 bucket of one environment. Rejects with NotFoundError if the object does not
 * exist, and with ServiceUnavailableError if the server is unavailable.
 * @public
 */
export interface ArtifactStore {
  read(
    location: ArtifactLocation,
    options: { signal: AbortSignal; range?: string },
  ): Promise<ArtifactObject>;

  /** Lists the files of an artifact: the object with its key, or all objects below it. Returns at most `limit`. */
  list(
    location: ArtifactLocation,
    options: { signal: AbortSignal; limit: number },
  ): Promise<ListedArtifact[]>;
}
