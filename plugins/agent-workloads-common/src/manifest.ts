/**
 * One file that a pipeline step stored, with its size, SHA-256 checksum and media type, as the step lists it in its
 * `manifest.json`.
 * @public
 */
export interface ManifestEntry {
  /** Name of the step's output artifact. */
  artifact: string;
  /** Path inside a directory artifact; absent for a file artifact. */
  file?: string;
  /** The size of the file's content, in bytes. */
  bytes: number;
  /** Lower-case hex. */
  sha256: string;
  /** The file's media type according to the step, such as `image/png`. */
  contentType: string;
  /** What the file shows, e.g. the page's URL. */
  title?: string;
}

/**
 * The content of `manifest.json`, in which a pipeline step lists the files that it stored, with their sizes and
 * checksums. The step outputs it as the Argo artifact `manifest`.
 * @public
 */
export interface StepManifest {
  /** The version of the manifest's format, not of its content. */
  version: 1;
  /** The name of the step that wrote the files. */
  step: string;
  /** One entry for each file, so a directory artifact can have several. */
  artifacts: ManifestEntry[];
}
