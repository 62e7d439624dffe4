import type { PlatformValues } from './platformValues';

const PLACEHOLDER = /\{(namespace|owner)\}/g;

const MAX_LABEL_LENGTH = 63;

/**
 * Replaces `{namespace}` and `{owner}` in the platform's labels and annotations. `owner` is an entity ref, of which
 * they get the name. An entry is left out if it needs a value that isn't given.
 * @internal
 */
export function fillPlaceholders(
  { labels, annotations }: Pick<PlatformValues, 'labels' | 'annotations'>,
  { namespace, owner }: { namespace?: string; owner?: string },
): Pick<PlatformValues, 'labels' | 'annotations'> {
  // A pipeline's owner is free text, and these values end up in labels and in Argo's templates.
  const ownerName = owner
    ?.split(/[:/]/)
    .at(-1)
    ?.replace(/[^-\w.]/g, '-');
  const known: Record<string, string | undefined> = {
    namespace,
    owner: ownerName,
  };
  const fill = (
    map: Record<string, string>,
    finish: (text: string) => string,
  ): Record<string, string> =>
    Object.fromEntries(
      Object.entries(map)
        .filter(([, text]) =>
          [...text.matchAll(PLACEHOLDER)].every(([, name = '']) => known[name]),
        )
        .map(([key, text]) => [
          key,
          finish(text.replace(PLACEHOLDER, (_, name) => known[name] ?? '')),
        ]),
    );
  return {
    // A team with a long name must not be locked out by the platform's label.
    labels: fill(labels, text =>
      text.slice(0, MAX_LABEL_LENGTH).replace(/^[-_.]+|[-_.]+$/g, ''),
    ),
    annotations: fill(annotations, text => text),
  };
}
