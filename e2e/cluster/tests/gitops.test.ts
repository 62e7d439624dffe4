import { afterAll } from 'vitest';
import { describeGitOps } from '../../gitops/describeGitOps';
import { signInAll, type People } from '../../Person';
import { runTemplate } from '../../upgrade/generatedPipeline/runTemplate';
import { credentialsOf } from './support/faults/FaultEnvironment';
import { adminKubeconfig, KubeApi } from './support/KubeApi';
import { PortalProcess } from './support/portalProcess';
import { CLUSTER } from './support/portalSettings';
import { IMAGES } from './support/scaffoldedEnvironment';
import { teamValues } from './support/teamValues';

const PORT = 25_241;
const prefix = `scaffolded-${Date.now().toString(36)}`;
const admin = KubeApi.asAdmin();
const { agentImage, s3Endpoint, serviceNamespaces } = teamValues();
let portal: PortalProcess | undefined;
let people: People;

afterAll(() => portal?.stop(), 60_000);

describeGitOps('gitlab', {
  cluster: CLUSTER,
  prefix,
  port: PORT + 1,
  image: 'agent-workloads/busybox:1',
  getKubeconfig: adminKubeconfig,
  getS3Keys: () => credentialsOf(admin, 's3'),
  async start({ values, repository, integrations }) {
    await portal?.stop();
    const shared = {
      agentImage,
      s3Endpoint,
      serviceNamespaces,
      images: IMAGES,
      secrets: { s3: 'config:s3' },
      ...values,
    };
    portal = await PortalProcess.start(admin, PORT, {
      integrations,
      provisioning: {
        namespaces: ['scaffolded-*'],
        secrets: { s3: await credentialsOf(admin, 's3') },
        sharedServices: [{ cluster: CLUSTER, repository, values: shared }],
      },
    });
    people = await signInAll(portal.url);
    return people;
  },
  async updateAll() {
    const { petra } = people;
    const { items } = await petra.client.listEnvironments();
    for (const { cluster, namespace, outdatedPipelines = [] } of items.filter(
      each => each.namespace.startsWith(prefix),
    )) {
      const forms = [
        (await petra.client.getEnvironment({ cluster, namespace })).form,
        ...(await Promise.all(
          outdatedPipelines.map(({ name }) =>
            petra.client.getPipelineForm({ cluster, namespace, name }),
          ),
        )),
      ];
      for (const { template, answers, basis } of forms.filter(
        form => form !== undefined,
      ))
        await runTemplate(petra, template.replace('template:default/', ''), {
          ...answers,
          basis,
          delivery: 'pullRequest',
          unattended: true,
        });
    }
  },
});
