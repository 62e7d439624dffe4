type Task = Record<string, unknown> & { name: string };

export interface Job {
  /** The templates of the launched WorkflowTemplate, and of the one that it calls. */
  templates: { job: object[]; library: object[] };
  entrypoint: string;
  onExit?: string;
  /** Which of the first attempt's pods fails. */
  failingPod: number;
  /** The order in which waiting gates are approved. */
  pick<T>(items: readonly T[]): T;
}

const INPUTS = { parameters: [{ name: 'value' }] };
const LEAVES = [
  {
    name: 'work',
    inputs: INPUTS,
    script: { image: 'busybox', command: ['sh'], source: 'echo yes' },
  },
  { name: 'gate', suspend: {} },
];

/** A job with nested groups, loops, conditions and gates. Each task has a name of its own. */
export function generateJob(seed: number): Job {
  let state = seed;
  const below = (count: number) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * count);
  };
  const pick = <T>(items: readonly T[]) => items[below(items.length)] as T;
  const templates = {
    job: [...LEAVES] as object[],
    library: [...LEAVES] as object[],
  };
  let names = 0;

  function createTask(
    owner: keyof Job['templates'],
    { depth, hasGates }: { depth: number; hasGates: boolean },
    /** Such as `steps.t1`, for a pod before this task. */
    earlier: string | undefined,
  ): { task: Task; isPod: boolean } {
    const name = `t${(names += 1)}`;
    const kind = pick([
      'work',
      'work',
      'work',
      ...(hasGates ? ['gate'] : []),
      ...(depth > 0 ? ['group', 'group', 'library'] : []),
    ]);
    const loop = pick([
      undefined,
      undefined,
      undefined,
      undefined,
      { withItems: ['a', 'b'] },
      { withItems: ['c'] },
      { withParam: '{{workflow.parameters.items}}' },
      { withSequence: { count: '2' } },
    ]);
    const when = pick([
      undefined,
      undefined,
      undefined,
      undefined,
      undefined,
      '{{workflow.parameters.env}} == production',
      '{{workflow.parameters.env}} == staging',
      earlier && `{{${earlier}.status}} == Failed`,
      earlier && `"{{${earlier}.outputs.result}}" == yes`,
    ]);
    const value = pick([
      loop ? '{{item}}' : name,
      '{{inputs.parameters.value}}',
      earlier ? `{{${earlier}.outputs.result}}` : name,
    ]);
    const inner = { depth: depth - 1, hasGates };
    const call = {
      work: () => ({ template: 'work' }),
      gate: () => ({ template: 'gate' }),
      group: () => ({ template: addGroup(owner, inner) }),
      library: () => ({
        templateRef: { name: 'library', template: addGroup('library', inner) },
      }),
    }[kind];
    return {
      task: {
        name,
        ...call?.(),
        ...(kind !== 'gate' && {
          arguments: { parameters: [{ name: 'value', value }] },
        }),
        ...loop,
        ...(when && { when }),
      },
      isPod: kind === 'work' && !loop && !when,
    };
  }

  function addGroup(
    owner: keyof Job['templates'],
    options: { depth: number; hasGates: boolean },
  ): string {
    const name = `g${(names += 1)}`;
    const count = 2 + below(2);
    const pods = new Set<string>();
    const create = (prefix: string, before: readonly Task[]) => {
      const pod = before.find(each => pods.has(each.name));
      const { task, isPod } = createTask(
        owner,
        options,
        pod && `${prefix}.${pod.name}`,
      );
      if (isPod) pods.add(task.name);
      return task;
    };
    if (below(2) === 0) {
      const steps: Task[][] = [];
      while (steps.length < count) {
        const row = Array.from({ length: pick([1, 1, 2]) }, () => ({
          ...create('steps', steps.at(-1) ?? []),
          ...(below(8) === 0 && { continueOn: { failed: true } }),
        }));
        steps.push(row);
      }
      templates[owner].push({ name, inputs: INPUTS, steps });
    } else {
      const tasks: Task[] = [];
      while (tasks.length <= count) {
        const before = tasks.filter(() => below(3) > 0).slice(-2);
        const depends = before
          .map(({ name: other }) =>
            pick([
              other,
              other,
              other,
              other,
              other,
              `${other}.Failed`,
              `(${other}.Succeeded || ${other}.Failed)`,
            ]),
          )
          .join(' && ');
        tasks.push({ ...create('tasks', before), ...(depends && { depends }) });
      }
      templates[owner].push({ name, inputs: INPUTS, dag: { tasks } });
    }
    return name;
  }

  const main = addGroup('job', { depth: 2, hasGates: true });
  const onExit = pick([
    undefined,
    addGroup('job', { depth: 0, hasGates: false }),
  ]);
  return { templates, entrypoint: main, onExit, failingPod: below(6), pick };
}
