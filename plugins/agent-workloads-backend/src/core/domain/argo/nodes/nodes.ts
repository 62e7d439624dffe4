import zlib from 'node:zlib';
import type { ArgoNode, ArgoWorkflowStatus } from '../types';
import { filterValidNodes } from './nodeShape';
import { isRecord } from '../../isRecord';

/** How Argo packed a run's nodes. No field names the algorithm, so the first bytes tell it. */
export type NodeCompression = 'gzip' | 'zstd' | 'brotli';

export type NodesReadResult =
  | { nodes: Record<string, ArgoNode>; compression?: NodeCompression }
  | { problem: string; offloaded: boolean };

/** Otherwise a decompression bomb could fill the memory of every replica that watches the run. */
const MAX_BYTES = 64 * 1024 * 1024;

const limit = { maxOutputLength: MAX_BYTES };
const decompress = {
  gzip: (bytes: Buffer) => zlib.gunzipSync(bytes, limit),
  zstd: (bytes: Buffer) => zlib.zstdDecompressSync(bytes, limit),
  brotli: (bytes: Buffer) => zlib.brotliDecompressSync(bytes, limit),
};
const compress = {
  gzip: (bytes: Buffer) => zlib.gzipSync(bytes),
  zstd: (bytes: Buffer) => zlib.zstdCompressSync(bytes),
  brotli: (bytes: Buffer) => zlib.brotliCompressSync(bytes),
};

/** Reads a run's nodes from where Argo keeps them. Prefers the same source as Argo's own reader (workflow/hydrator). */
export function readNodes(
  status: ArgoWorkflowStatus | undefined,
): NodesReadResult {
  if (status?.offloadNodeStatusVersion)
    return {
      offloaded: true,
      problem:
        'Argo keeps this run’s nodes in its own database (offloadNodeStatusVersion), so its steps and gates can only be read through an Argo server: name one in agentWorkloads.clusters[].argoServer; where one is named, the backend’s log says why it does not answer',
    };
  const plain = filterValidNodes(status?.nodes);
  const packed = status?.compressedNodes;
  if (!packed || Object.keys(plain).length > 0) return { nodes: plain };
  try {
    const { nodes, compression } = unpackNodes(packed);
    return { nodes: filterValidNodes(nodes), compression };
  } catch (error) {
    return {
      offloaded: false,
      problem: `status.compressedNodes of the run can't be read: ${describeUnpackError(
        error,
      )}`,
    };
  }
}

/** Replaces one of the packed nodes. Keeps entries that are not valid nodes as they are. */
export function replacePackedNode(packed: string, node: ArgoNode): string {
  const { nodes, compression } = unpackNodes(packed);
  return packNodes({ ...nodes, [node.id]: node }, compression);
}

/** Packs nodes for Argo. Use the algorithm that they were packed with. */
export function packNodes(
  nodes: Record<string, unknown>,
  compression: NodeCompression,
): string {
  const bytes = Buffer.from(JSON.stringify(nodes), 'utf8');
  return compress[compression](bytes).toString('base64');
}

function unpackNodes(packed: string) {
  const bytes = Buffer.from(packed, 'base64');
  const compression = detectCompression(bytes);
  const text = decompress[compression](bytes).toString('utf8');
  const nodes: unknown = JSON.parse(text);
  if (!isRecord(nodes)) throw new Error('they are no map of nodes');
  return { nodes, compression };
}

function detectCompression(bytes: Buffer): NodeCompression {
  if (bytes.readUInt16BE(0) === 0x1f8b) return 'gzip';
  // Brotli has no magic number.
  return bytes.readUInt32LE(0) === 0xfd2fb528 ? 'zstd' : 'brotli';
}

function describeUnpackError(error: unknown): string {
  const { code, message } = isRecord(error) ? error : {};
  return code === 'ERR_BUFFER_TOO_LARGE'
    ? `unpacked they are larger than ${MAX_BYTES / 1024 / 1024} MiB`
    : String(message ?? error);
}
