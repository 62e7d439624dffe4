import { Readable } from 'node:stream';
import type { ArtifactStore } from '@agent-workloads/backstage-plugin-agent-workloads-node';
import { NotFoundError } from '@backstage/errors';
import type { ArgoTemplate, Workflow } from '../../domain/argo/types';
import { computeEvidenceDigest } from '../../domain/gate/evidence';
import { readWorkflow } from '../../domain/run/readWorkflow';
import { aWorkflow, NODE_IDS } from '../../../testUtils';
import { RunFiles } from './RunFiles';
import { createTestBackend } from '../../../testUtils/createTestBackend';
import { RUN_KINDS } from '../../domain/run/runKind';

const PREFIX = 'runs/demo/workload-uid-1/competitors/workflow-uid-1/';
const GATE = { nodeId: NODE_IDS.gate };
const { execution } = createTestBackend().services;
const OPTIONS = {
  execution,
  timeoutMs: 1000,
  signal: new AbortController().signal,
};

/** A run whose step `dom` stored these files. The key is the name of the artifact, and then that of the file. */
function stored(
  files: Record<string, string>,
  containers?: ArgoTemplate['containerSet'],
) {
  const workflow = aWorkflow('waiting');
  const nodes = { ...workflow.status?.nodes };
  const { [NODE_IDS.dom]: dom } = nodes;
  if (!dom) throw new Error('no step');
  const artifacts = Object.keys(files).map(path => ({
    name: path.split('/')[0] ?? '',
    s3: { key: `${PREFIX}${path}` },
  }));
  nodes[dom.id] = { ...dom, outputs: { artifacts } };
  for (const id of [NODE_IDS.scraper, NODE_IDS.screenshot])
    nodes[id] = { ...(nodes[id] ?? dom), outputs: {} };
  const templates = [{ name: 'dom', containerSet: containers }];
  const status: Workflow['status'] = { ...workflow.status, nodes };
  const run = readWorkflow(
    {
      ...workflow,
      status: { ...status, storedWorkflowTemplateSpec: { templates } },
    },
    { kind: RUN_KINDS.environment, prefix: PREFIX },
  );
  let requests = 0;
  const store: ArtifactStore = {
    async read({ key }) {
      requests += 1;
      const text = files[key.slice(PREFIX.length)];
      if (text === undefined) throw new NotFoundError(key);
      const length = Buffer.byteLength(text);
      const body = Readable.from([text]);
      return { body, contentLength: length, totalLength: length };
    },
    async list({ key }) {
      requests += 1;
      const text = files[key.slice(PREFIX.length)] ?? '';
      return [{ key, bytes: text.length, version: text }];
    },
  };
  const bucket = 'artifacts';
  const reader = new RunFiles(store, { ...run, bucket }, OPTIONS);
  return { reader, requests: () => requests };
}

const namesIn = async (files: Record<string, string>) => {
  const found = await stored(files).reader.readEvidence(GATE);
  return found.files.map(({ artifact }) => artifact).sort();
};
const digestAt = async (
  files: Record<string, string>,
  version?: 1 | 2,
): Promise<string> => {
  const { evidence } = await stored(files).reader.readEvidence(GATE, version);
  return computeEvidenceDigest(evidence);
};

const entry = (artifact: string) => ({
  artifact,
  bytes: 4,
  contentType: 'text/plain',
  sha256: 'a'.repeat(64),
});
const list = (...artifacts: string[]) =>
  JSON.stringify({ version: 1, step: 'dom', artifacts: artifacts.map(entry) });

describe('the files of a step', () => {
  it('include a manifest of its own, and the files beside it', async () => {
    const own = {
      'manifest/app.yaml': 'kind: Deployment',
      'report/a.md': 'fine',
    };
    expect(await namesIn(own)).toEqual(['manifest', 'report']);
    const changed = { ...own, 'report/a.md': 'late' };
    expect(await digestAt(changed)).not.toBe(await digestAt(own));
  });

  it('include what its file list does not name', async () => {
    const files = {
      'manifest/list.json': list('report'),
      'report/a.md': 'fine',
      'proposal/p.json': '{"actions":[]}',
    };
    expect(await namesIn(files)).toEqual(['proposal', 'report']);
  });

  it.each([
    ['audit-logs/audit.txt', 'audit-logs'],
    ['audit-logs/audit.log', 'audit-logs'],
  ])('include %s, which is no log of Argo', async (path, artifact) => {
    expect(await namesIn({ [path]: 'x', 'main-logs/main.log': 'x' })).toEqual([
      artifact,
    ]);
  });

  it('leave out the logs of all containers', async () => {
    const containers = { containers: [{ name: 'audit' }] };
    const { reader } = stored({ 'audit-logs/audit.log': 'x' }, containers);
    expect((await reader.readEvidence(GATE)).files).toEqual([]);
  });
});

describe('a gate of an older version', () => {
  it('does not look changed because newer versions see more', async () => {
    const old = {
      'manifest/app.yaml': 'kind: Deployment',
      'audit-logs/audit.txt': 'x',
      'report/a.md': 'fine',
    };
    // These digests were made with the released versions.
    expect(await digestAt(old, 2)).toBe(
      'sha256:9efc888623b485306c0fb2af811ef51a72cf167a1ebebdaf6502f396a6346031',
    );
    expect(await digestAt({ 'Größe/a.md': 'x', 'b/b.md': 'x' }, 1)).toBe(
      'sha256:aad6e6cfd03065b0ada10a8d14ab037925f1e23daeaedd5e8b0e7999676df0c1',
    );
  });
});

describe('the file lists of a long loop', () => {
  const STEPS = 60;

  /** Reads the evidence of a loop of steps. Each has a file list. */
  async function readLoop(answer: () => Promise<string>) {
    const workflow = aWorkflow('waiting');
    const { [NODE_IDS.dom]: dom, ...nodes } = workflow.status?.nodes ?? {};
    if (!dom) throw new Error('no step');
    for (let item = 0; item < STEPS; item += 1) {
      const id = `${dom.id}-${item}`;
      const key = `${PREFIX}${item}/manifest.json`;
      const artifacts = [{ name: 'manifest', s3: { key } }];
      nodes[id] = { ...dom, id, name: id, outputs: { artifacts } };
    }
    const run = readWorkflow(
      { ...workflow, status: { ...workflow.status, nodes } },
      { kind: RUN_KINDS.environment, prefix: PREFIX },
    );
    const store: ArtifactStore = {
      async read() {
        const text = await answer();
        const body = Readable.from([text]);
        return { body, contentLength: text.length, totalLength: text.length };
      },
      list: async () => [],
    };
    const files = new RunFiles(store, { ...run, bucket: 'a' }, OPTIONS);
    await files.readEvidence(GATE);
  }

  it('are read several at a time', async () => {
    let [open, most, all] = [0, 0, 0];
    await readLoop(async () => {
      all += 1;
      open += 1;
      most = Math.max(most, open);
      await new Promise(setImmediate);
      open -= 1;
      return list();
    });
    expect(all).toBeGreaterThanOrEqual(STEPS);
    expect(most).toBe(8);
  });

  it('are refused when they are too large together', async () => {
    const large = ' '.repeat(1024 * 1024);
    await expect(readLoop(async () => large)).rejects.toThrow(/larger than/);
  });
});
