import { isRecord } from '../../isRecord';
import { error, warning, type LintFinding } from './finding';
import {
  listContainers,
  listIndexedTemplates,
  type IndexedTemplate,
} from './parts';
import {
  type Pipeline,
  type PipelineContainer,
  type PipelineTemplate,
  readCheckedPatch,
} from './shape';

type Fields = Record<string, unknown>;

/** Finds what Pod Security `restricted` or a quota refuses, and what makes a step hard to control. */
export function checkContainers(pipeline: Pipeline): LintFinding[] {
  const { spec } = pipeline;
  return [
    ...checkVolumes(spec.volumes, 'spec.volumes'),
    ...checkPod(spec, 'spec'),
    ...listIndexedTemplates(pipeline)
      .map(indexed => withDefaults(indexed, spec.templateDefaults))
      .flatMap(indexed => checkTemplate(indexed, pipeline)),
  ];
}

/** Merges as Argo does: a template's own fields override the defaults. */
function withDefaults(
  { template, path }: IndexedTemplate,
  defaults: Pipeline['spec']['templateDefaults'],
): IndexedTemplate {
  if (!defaults) return { template, path };
  const { container, script, containerSet: _, ...shared } = defaults;
  const merged: PipelineTemplate = { ...shared, ...template };
  if (container && template.container)
    merged.container = mergeDefaults(template.container, container);
  if (script && template.script)
    merged.script = mergeDefaults(template.script, script);
  return { template: merged, path };
}

function mergeDefaults<T extends Fields>(own: T, defaults: Fields): T {
  const merged: Fields = { ...defaults, ...own };
  for (const [key, value] of Object.entries(defaults))
    if (isRecord(value) && isRecord(own[key]))
      merged[key] = mergeDefaults(own[key], value);
  return merged as T;
}

function checkTemplate(
  indexed: IndexedTemplate,
  { spec }: Pipeline,
): LintFinding[] {
  const { template, path } = indexed;
  const containers = listContainers(indexed);
  const pod = template.securityContext ?? spec.securityContext ?? {};
  const patch = readCheckedPatch(template.podSpecPatch);
  const problems = [
    ...checkVolumes(template.volumes, `${path}.volumes`),
    ...checkPod(
      patch ? { ...template, podSpecPatch: undefined } : template,
      path,
    ),
    ...containers.flatMap(entry => [
      ...checkImage(entry.container, entry.path),
      ...checkResources(entry.container, entry.path),
      ...checkSecurity(entry.container, entry.path, pod),
    ]),
  ];
  if (patch?.containers && (template.data || template.resource))
    problems.push(
      warning(
        'pod-spec-patch',
        `${path}.podSpecPatch`,
        'The patch names the container wait, which data steps lack, as do resource steps without archived logs. Their pods would be invalid. Remove the patch from this step',
      ),
    );
  if (
    containers.length > 0 &&
    template.activeDeadlineSeconds === undefined &&
    spec.activeDeadlineSeconds === undefined
  )
    problems.push(
      warning(
        'no-deadline',
        path,
        `Template ${template.name} has no time limit, so it can use the time of the whole run. Set activeDeadlineSeconds on the template`,
      ),
    );
  return problems;
}

function checkVolumes(
  volumes: PipelineTemplate['volumes'],
  path: string,
): LintFinding[] {
  return (volumes ?? []).flatMap((volume, index) =>
    volume.hostPath === undefined
      ? []
      : [
          error(
            'host-path',
            `${path}[${index}].hostPath`,
            `Volume ${volume.name} is a folder of the node, and environments do not allow this. Use emptyDir, an artifact or a PersistentVolumeClaim`,
          ),
        ],
  );
}

function checkPod(holder: Fields, path: string): LintFinding[] {
  const problems: LintFinding[] = [];
  for (const field of ['hostNetwork', 'hostPID', 'hostIPC'])
    if (holder[field] === true)
      problems.push(
        error(
          'host-namespace',
          `${path}.${field}`,
          `Environments do not allow ${field}, because it gives the step access to the node. Remove it`,
        ),
      );
  if (holder.podSpecPatch !== undefined)
    problems.push(
      warning(
        'pod-spec-patch',
        `${path}.podSpecPatch`,
        "podSpecPatch can change the other fields, and it isn't checked. Set the fields themselves",
      ),
    );
  return problems;
}

function checkImage(container: PipelineContainer, path: string): LintFinding[] {
  const { image } = container;
  if (image === undefined || image.trim() === '')
    return [
      error(
        'no-image',
        path,
        'The container has no image. Set an image with a version, or {{workflow.parameters.agent_image}}',
      ),
    ];
  if (image.includes('{{') || image.includes('@sha256:')) return [];
  const tag = /:([^/:]+)$/.exec(image)?.[1];
  return tag === undefined || tag === 'latest'
    ? [
        warning(
          'image-latest',
          `${path}.image`,
          `${image} can change at any time. Set a version or a digest`,
        ),
      ]
    : [];
}

function checkResources(
  { resources }: PipelineContainer,
  path: string,
): LintFinding[] {
  const lacks = (kind: 'limits' | 'requests') =>
    ['cpu', 'memory'].filter(name => resources?.[kind]?.[name] === undefined);
  const limits = lacks('limits');
  // Without a request, Kubernetes requests the limit.
  const requests = lacks('requests').filter(name => !limits.includes(name));
  const problems: LintFinding[] = [];
  if (limits.length > 0)
    problems.push(
      error(
        'no-limits',
        `${path}.resources.limits`,
        `The container has no limit for ${limits.join(
          ' and ',
        )}. Set the limit, or a quota refuses the step`,
      ),
    );
  if (requests.length > 0)
    problems.push(
      warning(
        'no-requests',
        `${path}.resources.requests`,
        `The container has no request for ${requests.join(
          ' and ',
        )}, so Kubernetes reserves the whole limit. Request what the container usually needs`,
      ),
    );
  return problems;
}

const ALLOWED_CAPABILITIES: unknown[] = ['NET_BIND_SERVICE'];
const ALLOWED_SECCOMP_PROFILES: unknown[] = ['RuntimeDefault', 'Localhost'];

function checkSecurity(
  container: PipelineContainer,
  path: string,
  pod: Fields,
): LintFinding[] {
  const own: Fields = container.securityContext ?? {};
  const inherited = (field: string) => own[field] ?? pod[field];
  const fields = (value: unknown): Fields => (isRecord(value) ? value : {});
  const capabilities = fields(own.capabilities);
  const list = (value: unknown): unknown[] =>
    Array.isArray(value) ? value : [];
  const added = list(capabilities.add).filter(
    name => !ALLOWED_CAPABILITIES.includes(name),
  );
  const missing = [
    inherited('runAsNonRoot') === true ? [] : ['runAsNonRoot: true'],
    own.allowPrivilegeEscalation === false
      ? []
      : ['allowPrivilegeEscalation: false'],
    list(capabilities.drop).includes('ALL') ? [] : ['capabilities.drop: [ALL]'],
    ALLOWED_SECCOMP_PROFILES.includes(fields(inherited('seccompProfile')).type)
      ? []
      : ['seccompProfile.type: RuntimeDefault'],
  ].flat();
  const contextPath = `${path}.securityContext`;
  return [
    own.privileged === true &&
      error(
        'privileged',
        `${contextPath}.privileged`,
        'A privileged container controls the node, and environments do not allow this. Remove the field',
      ),
    inherited('runAsUser') === 0 &&
      error(
        'root-user',
        `${contextPath}.runAsUser`,
        'The container runs as root, and environments do not allow this. Use another user, e.g. 65532',
      ),
    added.length > 0 &&
      error(
        'capabilities',
        `${contextPath}.capabilities.add`,
        `Environments do not allow the capabilities ${added.join(
          ', ',
        )}. Remove them`,
      ),
    missing.length > 0 &&
      error(
        'security-context',
        contextPath,
        `Pod Security "restricted" refuses the container. Set ${missing.join(
          ', ',
        )}`,
      ),
    own.readOnlyRootFilesystem !== true &&
      warning(
        'writable-root',
        contextPath,
        'The container can change its own files. Set readOnlyRootFilesystem: true, and mount emptyDir volumes where it writes',
      ),
  ].filter(finding => finding !== false);
}
