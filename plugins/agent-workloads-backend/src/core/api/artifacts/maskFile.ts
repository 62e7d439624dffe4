import {
  readText,
  withoutTerminalCodes,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { InputError } from '@backstage/errors';
import type { TextMask } from '../masking/maskValues';

/**
 * A text file with its secrets masked, as UTF-8. Without any, it keeps its encoding and its terminal codes. Throws if
 * it has secrets and can't be decoded, because the masked text would have wrong letters.
 */
export function maskFile(content: Buffer, mask: TextMask): Buffer {
  const read = readText(content, { mayBeCut: true });
  if ('text' in read) {
    const masked = mask(read.text);
    const isUnchanged = masked === withoutTerminalCodes(read.text);
    return isUnchanged ? content : Buffer.from(masked);
  }
  const hasSecret = [content.toString(), content.toString('latin1')]
    .map(text => text.replaceAll('\0', ''))
    .some(text => mask(text) !== withoutTerminalCodes(text));
  if (!hasSecret) return content;
  throw new InputError(
    `The file's secrets can't be masked, because ${read.problem}, or download it`,
  );
}
