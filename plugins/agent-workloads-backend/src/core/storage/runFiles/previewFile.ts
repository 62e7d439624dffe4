import {
  readText,
  withoutTerminalCodes,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { truncate } from '../../domain/text';
import { MAX_FILES_PER_ARTIFACT } from './listNearestFiles';
import {
  decompress,
  IS_LINK,
  isCompressed,
  isTar,
  MAX_PATH_LENGTH,
  readTar,
} from './unpack';

const NOT_TEXT = "It isn't a text file.";
const SAMPLE_LENGTH = 8192;

export interface FilePreview {
  /** The path inside an archive. */
  file?: string;
  text?: string;
  problem?: string;
}

/** The text of a stored file, or of each file in Argo's default `.tgz`. */
export async function previewFile(stored: Buffer): Promise<FilePreview[]> {
  const bytes = await decompress(stored);
  if (!Buffer.isBuffer(bytes)) return [bytes];
  if (isCompressed(bytes)) return [{ problem: NOT_TEXT }];
  if (!isTar(bytes)) return [decode(bytes)];
  const { entries, problem } = readTar(bytes, MAX_FILES_PER_ARTIFACT);
  const previews = entries.map(({ path, isLink, content }) => ({
    file: truncate(path, MAX_PATH_LENGTH),
    ...(isLink ? { problem: IS_LINK } : decode(content)),
  }));
  return problem ? [...previews, { problem }] : previews;
}

function decode(bytes: Buffer): FilePreview {
  const read = readText(bytes, { mayBeCut: true });
  const sample =
    'text' in read
      ? read.text.slice(0, SAMPLE_LENGTH)
      : bytes.toString('latin1', 0, SAMPLE_LENGTH);
  // eslint-disable-next-line no-control-regex
  const controls = sample.match(/[\x01-\x06\x0e-\x19\x1c-\x1f]/g)?.length ?? 0;
  if (controls > 1 + sample.length / 100) return { problem: NOT_TEXT };
  return 'text' in read
    ? { text: withoutTerminalCodes(read.text).replaceAll('\r\n', '\n') }
    : { problem: `It isn't shown, because ${read.problem}, or download it.` };
}
