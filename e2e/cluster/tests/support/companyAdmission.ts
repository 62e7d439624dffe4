import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { companyCertificate } from './companyCertificate';
import type { KubeApi } from './KubeApi';
import { until } from './until';
import type { Live } from './workloads';

const API = '/apis/admissionregistration.k8s.io/v1';
const ASSIGNED_ID = 1_000_700_000;
export const ROLE_ANNOTATION = 'eks.amazonaws.com/role-arn';

/** Like OpenShift, assigns IDs only to pods that name none. */
function assignIds({ spec }: Live): void {
  spec.securityContext = {
    runAsUser: ASSIGNED_ID,
    fsGroup: ASSIGNED_ID,
    ...spec.securityContext,
  };
}

/** Like the IRSA webhook of EKS. The last two variables keep the AWS SDKs from calling anything but the stub. */
function injectIdentity(
  { metadata, spec }: Live,
  role: string | undefined,
  stsUrl: string,
): void {
  const skipped =
    metadata.annotations?.['eks.amazonaws.com/skip-containers']?.split(',') ??
    [];
  const serviceAccountToken = { audience: 'sts.amazonaws.com', path: 'token' };
  if (role)
    (spec.volumes ??= []).push({
      name: 'aws',
      projected: { sources: [{ serviceAccountToken }] },
    });
  for (const container of [
    ...(spec.initContainers ?? []),
    ...spec.containers,
  ]) {
    container.env ??= [];
    if (role && !skipped.includes(container.name)) {
      (container.volumeMounts ??= []).push({ name: 'aws', mountPath: '/aws' });
      container.env.push(
        { name: 'AWS_ROLE_ARN', value: role },
        { name: 'AWS_WEB_IDENTITY_TOKEN_FILE', value: '/aws/token' },
      );
    }
    container.env.push(
      { name: 'AWS_ENDPOINT_URL_STS', value: stsUrl },
      { name: 'AWS_EC2_METADATA_DISABLED', value: 'true' },
    );
  }
}

const onCreate = (...resources: string[]) => [
  {
    apiGroups: ['', 'apps', 'batch'],
    apiVersions: ['v1'],
    operations: ['CREATE'],
    resources,
  },
];

const requireOfPods = (message: string, expression: string) => ({
  message,
  expression: `request.kind.kind != 'Pod' || (${expression})`,
  reason: 'Forbidden',
});

interface CompanyAdmissionOptions {
  /** The rules apply to the namespaces that start with it. */
  prefix: string;
  /** Here, pods also need the label `data-class`. */
  stricterNamespace: string;
  stsUrl: string;
}

/** Demands the label `cost-center`, the pull Secret `registry` and assigned user IDs. Returns a function that ends this. */
export async function enforceCompanyRules(
  admin: KubeApi,
  { prefix, stricterNamespace, stsUrl }: CompanyAdmissionOptions,
): Promise<() => Promise<void>> {
  const certificate = companyCertificate('IP:127.0.0.1');
  const server = createServer(certificate, async (incoming, outgoing) => {
    const { apiVersion, kind, request } = (await json(incoming)) as Live;
    const { object: pod, namespace, uid } = request;
    const { body: account } = await admin.get(
      `/api/v1/namespaces/${namespace}/serviceaccounts/${pod.spec.serviceAccountName}`,
    );
    assignIds(pod);
    injectIdentity(
      pod,
      account.metadata.annotations?.[ROLE_ANNOTATION],
      stsUrl,
    );
    const patch = Buffer.from(
      JSON.stringify([{ op: 'replace', path: '/spec', value: pod.spec }]),
    ).toString('base64');
    const response = { uid, allowed: true, patchType: 'JSONPatch', patch };
    outgoing
      .setHeader('content-type', 'application/json')
      .end(JSON.stringify({ apiVersion, kind, response }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const matchConditions = [
    {
      name: 'ours',
      expression: `(request.kind.kind == 'Namespace' ? request.name : request.namespace).startsWith('${prefix}')`,
    },
  ];
  const objects = {
    mutatingwebhookconfigurations: {
      webhooks: [
        {
          name: 'company.example.com',
          admissionReviewVersions: ['v1'],
          sideEffects: 'None',
          clientConfig: {
            url: `https://127.0.0.1:${port}`,
            caBundle: btoa(certificate.cert),
          },
          rules: onCreate('pods'),
          matchConditions,
        },
      ],
    },
    validatingadmissionpolicies: {
      spec: {
        matchConstraints: {
          resourceRules: onCreate(
            'namespaces',
            'pods',
            'deployments',
            'statefulsets',
            'jobs',
          ),
        },
        matchConditions,
        validations: [
          {
            message: 'set the label cost-center',
            expression: "'cost-center' in object.metadata.labels",
          },
          requireOfPods(
            'use the pull Secret registry',
            "object.spec.imagePullSecrets.exists(secret, secret.name == 'registry')",
          ),
          requireOfPods(
            'leave user and group IDs out',
            `object.spec.securityContext.runAsUser == ${ASSIGNED_ID} && object.spec.securityContext.fsGroup == ${ASSIGNED_ID} &&
             (object.spec.containers + object.spec.?initContainers.orValue([])).all(each, !has(each.securityContext.runAsUser))`,
          ),
          requireOfPods(
            'set the label data-class',
            `request.namespace != '${stricterNamespace}' || 'data-class' in object.metadata.labels`,
          ),
        ],
      },
    },
    validatingadmissionpolicybindings: {
      spec: { policyName: prefix, validationActions: ['Deny'] },
    },
  };
  const metadata = { name: prefix };
  for (const [plural, content] of Object.entries(objects)) {
    const { status, body } = await admin.post(`${API}/${plural}`, {
      metadata,
      ...content,
    });
    if (status !== 201) throw new Error(`${plural}: ${body.message}`);
  }
  await until('the rules are enforced', async () => {
    const { body } = await admin.post('/api/v1/namespaces?dryRun=All', {
      metadata,
    });
    return /set the label cost-center/.test(body.message);
  });
  return async () => {
    for (const plural of Object.keys(objects))
      await admin.delete(`${API}/${plural}/${prefix}`);
    server.close().closeAllConnections();
  };
}
