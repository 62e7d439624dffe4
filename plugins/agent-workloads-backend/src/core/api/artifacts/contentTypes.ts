import type { ArtifactView } from '@agent-workloads/backstage-plugin-agent-workloads-common';

/** How to serve a stored file. Browsers must never run it. */
export interface ServeOptions {
  contentType: string;
  view: ArtifactView['view'];
  /** Only for download, never shown. */
  attachment: boolean;
}

const IMAGES = ['image/png', 'image/jpeg', 'image/webp'];
const TEXT = 'text/plain; charset=utf-8';
const serveInline = (
  contentType: string,
  view: ServeOptions['view'],
): ServeOptions => ({
  contentType,
  view,
  attachment: false,
});

/** Uses the content type that the step reports, if that is safe. */
export function getServeOptions(stated: string): ServeOptions {
  const [type = ''] = stated.toLowerCase().split(';');
  const mediaType = type.trim();
  if (IMAGES.includes(mediaType)) {
    return serveInline(mediaType, 'image');
  }
  switch (mediaType) {
    case 'text/markdown':
      return serveInline('text/markdown; charset=utf-8', 'markdown');
    case 'application/json':
      return serveInline('application/json', 'json');
    case 'text/csv':
      return serveInline(TEXT, 'csv');
    case 'text/x-diff':
      return serveInline(TEXT, 'diff');
    case 'text/html':
    case 'application/xhtml+xml':
      return serveInline(TEXT, 'html');
    default:
      // An SVG can contain scripts, so it is no exception.
      return mediaType.startsWith('text/')
        ? serveInline(TEXT, 'text')
        : {
            contentType: 'application/octet-stream',
            view: 'download',
            attachment: true,
          };
  }
}

const TYPES_BY_EXTENSION: Readonly<Record<string, string>> = {
  csv: 'text/csv',
  diff: 'text/x-diff',
  htm: 'text/html',
  html: 'text/html',
  jpeg: 'image/jpeg',
  jpg: 'image/jpeg',
  ini: 'text/plain',
  json: 'application/json',
  jsonl: 'text/plain',
  log: 'text/plain',
  markdown: 'text/markdown',
  md: 'text/markdown',
  ndjson: 'text/plain',
  patch: 'text/x-diff',
  png: 'image/png',
  sql: 'text/plain',
  toml: 'text/plain',
  tsv: 'text/csv',
  txt: 'text/plain',
  webp: 'image/webp',
  xml: 'text/plain',
  yaml: 'text/plain',
  yml: 'text/plain',
};

/** The content type that a file's extension implies. */
export function guessContentType(name: string): string {
  const [, extension = ''] = /\.([a-z]+)$/i.exec(name) ?? [];
  return (
    TYPES_BY_EXTENSION[extension.toLowerCase()] ?? 'application/octet-stream'
  );
}
