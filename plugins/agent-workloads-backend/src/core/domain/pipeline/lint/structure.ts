import { error, warning, type LintFinding } from './finding';
import {
  listAllHooks,
  listIndexedTemplates,
  type IndexedTemplate,
} from './parts';
import type { TemplateResolver } from './references';
import { listReachableSteps } from './secrets';
import { TEMPLATE_TYPES, type Pipeline } from './shape';

/** Checks what each template does, and if anything runs it. */
export function checkStructure(
  pipeline: Pipeline,
  resolveTemplate: TemplateResolver,
): LintFinding[] {
  // Templates of other WorkflowTemplates never lead back to these.
  const used = listReachableSteps(pipeline, { read: () => undefined });
  const usedPaths = used.map(({ path }) => path);
  return [
    ...listIndexedTemplates(pipeline).flatMap(indexed => {
      const { template, path } = indexed;
      return [
        ...checkTemplateType(indexed),
        // Gates have their own rule for this.
        ...(usedPaths.includes(path) || template.suspend
          ? []
          : [
              warning(
                'unused-template',
                path,
                `No task runs template ${template.name}. Remove the template, or add a task for it`,
              ),
            ]),
      ];
    }),
    ...listAllHooks(pipeline)
      .filter(({ call }) => resolveTemplate(call) === undefined)
      .map(({ call, path }) =>
        error(
          'unknown-template',
          path,
          `The hook refers to template ${
            call.template ?? call.templateRef?.name ?? '(none)'
          }, but this template does not exist`,
        ),
      ),
  ];
}

function checkTemplateType({ template, path }: IndexedTemplate): LintFinding[] {
  const kinds = TEMPLATE_TYPES.filter(kind => template[kind] !== undefined);
  if (kinds.length === 0)
    return [
      error(
        'no-work',
        path,
        `Template ${
          template.name
        } does nothing. Add one of ${TEMPLATE_TYPES.join(
          ', ',
        )}. For a gate, add suspend: {}`,
      ),
    ];
  if (kinds.length > 1)
    return [
      error(
        'too-much-work',
        path,
        `Template ${template.name} has ${kinds.join(
          ' and ',
        )}. Argo uses only one of them. Remove the others`,
      ),
    ];
  return template.resource
    ? [
        warning(
          'makes-objects',
          `${path}.resource`,
          `Template ${template.name} creates or changes Kubernetes objects. It fails in an environment, because the service account has no permission for this`,
        ),
      ]
    : [];
}
