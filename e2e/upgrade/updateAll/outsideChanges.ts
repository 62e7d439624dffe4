/* eslint-disable @backstage/no-relative-monorepo-imports -- scripts/ is no package */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { BUILT_IN_KINDS } from '@agent-workloads/dev-cluster/src/store';
import { unpack } from '../../../scripts/compatibility/versions';
import {
  objectsOf,
  type EnvironmentObject,
} from '../../../scripts/lib/renderEnvironment';
import type { Platform } from './Platform';

export const RELEASE = '4f77c68f';

export interface ObjectRef {
  kind: string;
  namespace: string;
  name: string;
}

function toPath({ kind, namespace, name }: ObjectRef): string {
  const info = BUILT_IN_KINDS.find(each => each.kind === kind);
  if (!info) throw new Error(`The embedded cluster has no kind ${kind}`);
  const root = info.group ? `/apis/${info.group}` : '/api';
  const scope = info.namespaced ? `namespaces/${namespace}/` : '';
  return `${root}/${info.version}/${scope}${info.plural}/${name}`;
}

/** Writes to an object as another client, with a merge patch or with server-side apply. */
export async function patch(
  platform: Platform,
  ref: ObjectRef,
  manager: string,
  body: object,
  type: 'merge-patch+json' | 'apply-patch+yaml' = 'merge-patch+json',
): Promise<void> {
  const response = await fetch(
    `${platform.endpoints.kubernetes}${toPath(ref)}?fieldManager=${manager}`,
    {
      method: 'PATCH',
      headers: { 'content-type': `application/${type}` },
      body: JSON.stringify(body),
    },
  );
  if (!response.ok) throw new Error(await response.text());
}

export async function read(
  platform: Platform,
  ref: ObjectRef,
): Promise<EnvironmentObject & { data: Record<string, string> }> {
  const response = await fetch(platform.endpoints.kubernetes + toPath(ref));
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}

/** Renders environments with the code of 0.6.0, and applies each as that release's backend, or as a GitOps tool. */
export async function createWithRelease(
  platform: Platform,
  environments: ReadonlyArray<{
    values: { namespace: string };
    manager: string;
  }>,
): Promise<void> {
  const code = unpack(RELEASE);
  try {
    for (const { values, manager } of environments) {
      const { namespace } = values;
      const [file = '', folder = ''] = ['values.json', namespace].map(name =>
        join(code, name),
      );
      writeFileSync(file, JSON.stringify(values));
      execFileSync(process.execPath, [
        join(code, 'scripts/render-environment.js'),
        file,
        folder,
      ]);
      const files = readdirSync(folder)
        .filter(name => name.endsWith('.yaml'))
        .map(name => [name, readFileSync(join(folder, name), 'utf8')] as const);
      for (const object of objectsOf(new Map(files))) {
        const ref = {
          kind: object.kind,
          namespace,
          name: object.metadata.name,
        };
        await patch(platform, ref, manager, object, 'apply-patch+yaml');
        if (object.kind !== 'Secret') continue;
        const secret =
          ref.name === 'agent-workloads-s3'
            ? platform.s3Keys
            : { token: 'only-for-tests' };
        await patch(platform, ref, 'agent-workloads-secrets', {
          stringData: secret,
        });
      }
    }
  } finally {
    rmSync(code, { recursive: true });
  }
}
