/** One stored file, as described by the step that made it. @public */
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

/** The file list of a step: content of its output artifact `manifest` (`manifest.json`). @public */
export interface StepManifest {
  /** The version of the manifest's format, not of its content. */
  version: 1;
  /** The name of the step that wrote the files. */
  step: string;
  /** One entry for each file, so a directory artifact can have several. */
  artifacts: ManifestEntry[];
}
