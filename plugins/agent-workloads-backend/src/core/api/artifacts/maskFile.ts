import {
  readText,
  withoutTerminalCodes,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { TextMask } from '../masking/maskValues';

/** A text file with its secrets masked, as UTF-8. Without any, it keeps its encoding and its terminal codes. */
export function maskFile(content: Buffer, mask: TextMask): Buffer {
  const { text } = readText(content);
  const masked = mask(text);
  return masked === withoutTerminalCodes(text) ? content : Buffer.from(masked);
}
