import { createHash } from 'node:crypto';
import { ConflictError } from '@backstage/errors';
import type { StoredFile } from '../../domain/gate/evidence';
import {
  hasRole,
  isInFolder,
  type RunArtifact,
} from '../../domain/run/RunArtifact';
import { hasErrorName } from '../../runtime/hasErrorName';
import { findAccessDenied } from '../../storage/artifacts/AccessDeniedError';
import { readAll } from '../../storage/artifacts/readAll';
import { FILE_LIST_ARTIFACT } from '../../storage/runFiles/fileList';
import { MAX_FILES_PER_ARTIFACT } from '../../storage/runFiles/listNearestFiles';
import {
  previewFile,
  type FilePreview,
} from '../../storage/runFiles/previewFile';
import type { RunFiles } from '../../storage/runFiles/RunFiles';
import {
  describeTooManyFiles,
  MAX_UNPACKED_BYTES,
  TOO_LARGE,
} from '../../storage/runFiles/unpack';
import type { TextMask } from '../masking/maskValues';
import { CHANGED, NOT_IN_BUCKET } from './describeUnreadArtifact';
import { keepBothEnds } from './keepBothEnds';
import { ILLEGAL_NAME } from './listBrowsableFiles';
import type { GateContext } from './showGateValues';

const MAX_TEXT_LENGTH = 256 * 1024;
/** For all files of a gate together. */
const BUDGET = { reads: 40, bytes: 32 * 1024 * 1024, text: 512 * 1024 };
/** For the file that uses up the budget. */
const MIN_TEXT_LENGTH = 4096;
const NO_ROOM =
  'The gate has too many files to show this one. Download it to read it.';

interface Source {
  files: RunFiles;
  /** The files that the gate's digest covers. */
  listed: readonly StoredFile[];
  prefix: string;
  mask: TextMask;
  signal: AbortSignal;
}

/** The masked text of artifacts. Reads one file at a time, to limit memory. Rejects if the store is unavailable. */
export async function previewArtifacts(
  artifacts: readonly RunArtifact[],
  source: Source,
): Promise<GateContext['files']> {
  const budget = { ...BUDGET };
  const shown: GateContext['files'] = [];
  for (const stored of artifacts) {
    const { nodeId, step, artifact } = stored;
    const add = (preview: FilePreview) =>
      shown.push({ nodeId, step, artifact, ...preview });
    const own = source.listed.filter(
      file => file.nodeId === nodeId && file.artifact === artifact,
    );
    if (own.length === 0 && !hasRole(stored, FILE_LIST_ARTIFACT))
      add({ problem: NOT_IN_BUCKET });
    for (const file of own.slice(0, MAX_FILES_PER_ARTIFACT))
      for (const preview of await read(file, source, budget)) {
        const path = [file.file, preview.file].filter(Boolean).join('/');
        add({ ...fit(preview, source.mask, budget), file: path || undefined });
      }
    if (own.length > MAX_FILES_PER_ARTIFACT)
      add({ problem: describeTooManyFiles(MAX_FILES_PER_ARTIFACT) });
  }
  return shown;
}

async function read(
  file: StoredFile,
  {
    files: {
      store,
      run: { bucket },
    },
    prefix,
    mask,
    signal,
  }: Source,
  budget: typeof BUDGET,
): Promise<FilePreview[]> {
  if (!store || bucket === undefined) return [];
  if (!isInFolder(file, prefix)) return [{ problem: ILLEGAL_NAME }];
  if (file.bytes > MAX_UNPACKED_BYTES) return [{ problem: TOO_LARGE }];
  if (budget.reads <= 0 || budget.text <= 0 || file.bytes > budget.bytes)
    return [{ problem: NO_ROOM }];
  budget.reads -= 1;
  budget.bytes -= file.bytes;
  try {
    const { body } = await store.read({ bucket, key: file.key }, { signal });
    const bytes = await readAll(body, file.bytes);
    if (
      file.sha256 &&
      file.sha256 !== createHash('sha256').update(bytes).digest('hex')
    )
      return [{ problem: CHANGED }];
    return await previewFile(bytes);
  } catch (error) {
    if (hasErrorName(error, 'NotFoundError'))
      return [{ problem: NOT_IN_BUCKET }];
    if (error instanceof ConflictError) return [{ problem: CHANGED }];
    // Unlike an outage, this doesn't pass, so it would block the gate for good.
    const denied = findAccessDenied(error);
    if (denied)
      return [
        {
          problem: `S3 doesn't let Backstage read it. ${mask(denied.message)}`,
        },
      ];
    throw error;
  }
}

function fit(
  { text, problem }: FilePreview,
  mask: TextMask,
  budget: typeof BUDGET,
): FilePreview {
  if (text === undefined) return { problem };
  if (budget.text <= 0) return { problem: NO_ROOM };
  const limit = Math.max(
    MIN_TEXT_LENGTH,
    Math.min(MAX_TEXT_LENGTH, budget.text),
  );
  // The mask comes first, because it can't recognize a secret that is cut.
  const masked = mask(text);
  budget.text -= Math.min(Math.max(text.length, masked.length), limit);
  if (masked.length <= limit) return { text: masked, problem };
  return {
    text: keepBothEnds(masked, limit),
    problem: `Only the start and the end of its ${
      text.length
    } characters are shown. Download it to read the rest. ${
      problem ?? ''
    }`.trim(),
  };
}
