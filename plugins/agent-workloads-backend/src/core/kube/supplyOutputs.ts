import type {
  ArgoInputsOutputs,
  ArgoNode,
  Workflow,
} from '../domain/argo/types';

/** The `outputs` of a node and of its Workflow's status. Each is empty if it doesn't change. */
export type SuppliedOutputs = Record<
  'node' | 'status',
  { outputs?: ArgoInputsOutputs }
>;

/** Sets a node's supplied outputs as `argo node set` does, including those with a `globalName`. */
export function supplyOutputs(
  { status }: Workflow,
  { outputs }: ArgoNode,
  values: Readonly<Record<string, string>> | undefined,
): SuppliedOutputs {
  if (!values) return { node: {}, status: {} };
  const parameters = (outputs?.parameters ?? []).map(parameter => {
    if (!Object.hasOwn(values, parameter.name)) return parameter;
    const { valueFrom: _valueFrom, ...rest } = parameter;
    return { ...rest, value: values[parameter.name] };
  });
  const exported = parameters.flatMap(({ globalName, value }) =>
    globalName ? { name: globalName, value } : [],
  );
  const globals = new Map(
    [...(status?.outputs?.parameters ?? []), ...exported].map(parameter => [
      parameter.name,
      parameter,
    ]),
  );
  return {
    node: { outputs: { ...outputs, parameters } },
    status:
      exported.length > 0
        ? { outputs: { ...status?.outputs, parameters: [...globals.values()] } }
        : {},
  };
}
