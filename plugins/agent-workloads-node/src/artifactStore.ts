import type { Readable } from 'node:stream';

/** The S3 bucket and key of a file that a pipeline step stored. @public */
export interface ArtifactLocation {
  /** The name of the S3 bucket, without `s3://`. */
  bucket: string;
  /** The full S3 key of an object. For `list`, it can also be the key of a directory artifact. */
  key: string;
}

/** The content of a stored file, or of the requested byte range. @public */
export interface ArtifactObject {
  /** The content as a stream. Read it to the end or destroy it, so that its connection is released. */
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
  /** The object's full S3 key, not one relative to the listed location. */
  key: string;
  /** The size of the stored object, in bytes. */
  bytes: number;
  /** An opaque value that changes whenever the object is written. */
  version: string;
}

/**
 * Reads artifacts from the S3 bucket of one environment. If the object doesn't exist, `read` rejects with
 * NotFoundError, and `list` returns an empty list. Both reject with ServiceUnavailableError if the server is
 * unavailable.
 * @public
 */
export interface ArtifactStore {
  /** Opens one object for reading. `range` selects a part of it in HTTP's syntax, such as `bytes=0-99`. */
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
