import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { credentialsOf } from '../../cluster/tests/support/faults/FaultEnvironment';
import { KubeApi } from '../../cluster/tests/support/KubeApi';
import { IMAGES } from '../../cluster/tests/support/scaffoldedEnvironment';
import { teamValues } from '../../cluster/tests/support/teamValues';
import { connectAdmin, connectAs, provisionerToken, uidOf } from './connect';
import { describeLife, type LifeCluster } from './describeLife';
import { describeUpdates } from './describeUpdates';
import { describeProvisioning } from './describeProvisioning';

// To run this suite on the cluster of e2e/cluster, with the provisioner's own account, set this to an administrator's
// kubeconfig.
const path = process.env.AGENT_WORKLOADS_CONTRACT_KUBECONFIG;
const SERVICES = ['s3', 'postgres', 'browserless', 'litellm'] as const;

if (path) {
  const open = async () => {
    const admin = connectAdmin(path);
    const token = await provisionerToken(admin);
    const objects = connectAs(
      path,
      { kind: 'token', token },
      await uidOf(admin),
    );
    return { objects, admin, authorizes: true };
  };
  describeProvisioning(path, open);

  const openWithServices = async (): Promise<LifeCluster> => {
    const api = KubeApi.asAdmin(path);
    const secrets = SERVICES.map(async name => [
      name,
      await credentialsOf(api, name),
    ]);
    const {
      namespace,
      title,
      owner,
      system,
      bucket,
      quota,
      networkRules,
      ...services
    } = teamValues();
    return {
      ...(await open()),
      kubeconfig: path,
      shared: {
        values: {
          ...services,
          images: IMAGES,
          secrets: Object.fromEntries(
            SERVICES.map(name => [name, `config:${name}`]),
          ),
        },
        secrets: Object.fromEntries(await Promise.all(secrets)),
      },
      // Through PgBouncer, the Job says so only after minutes.
      missingDatabase:
        'postgresql://postgres.agent-workloads-services:5432/missing',
      async run(command) {
        const env = { ...process.env, KUBECONFIG: path };
        await promisify(execFile)('sh', ['-c', command], { env });
      },
    };
  };
  describeLife('a real cluster', { enforces: true }, openWithServices);
  describeUpdates('a real cluster', openWithServices);

  it('says what to do about a token that has ended', async () => {
    const objects = connectAs(
      path,
      { kind: 'token', token: 'ended' },
      await uidOf(connectAdmin(path)),
    );
    await expect(
      objects.discoverKind({ apiVersion: 'v1', kind: 'ConfigMap' }),
    ).rejects.toMatchObject({
      name: 'ServiceUnavailableError',
      message: expect.stringMatching(/Its token may have expired/),
    });
  });
} else {
  describe('provisioning in a real cluster', () => {
    it.skip('needs AGENT_WORKLOADS_CONTRACT_KUBECONFIG', () => undefined);
  });
}
