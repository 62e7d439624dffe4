import type { ArgoNode } from '../types';
import { resetNodes } from './resetNodes';

/** Each line has a node's name, type, phase and children. */
function reset(lines: string) {
  const nodes = Object.fromEntries(
    lines
      .trim()
      .split('\n')
      .map(line => {
        const [name = '', type, phase, ...children] = line.trim().split(' ');
        return [
          name,
          {
            id: name,
            name,
            displayName: name,
            type,
            phase,
            children,
          } as ArgoNode,
        ];
      }),
  );
  const result = resetNodes('w', nodes, '2027-01-01T00:00:00Z');
  return {
    removed: [...result.removed].sort(),
    running: Object.values(result.nodes).flatMap(({ id, phase }) =>
      phase === 'Running' ? id : [],
    ),
  };
}

it('resets the failed items of a loop with all their tries, and the exit handler', () => {
  expect(
    reset(`
      w Steps Failed w[0]
      w[0] StepGroup Failed w[0].a(0:x) w[0].a(1:y)
      w[0].a(0:x) Retry Succeeded w[0].a(0:x)(0) w[0].a(0:x)(1)
      w[0].a(0:x)(0) Pod Failed
      w[0].a(0:x)(1) Pod Succeeded
      w[0].a(1:y) Retry Failed w[0].a(1:y)(0) w[0].a(1:y)(1)
      w[0].a(1:y)(0) Pod Failed
      w[0].a(1:y)(1) Pod Error
      w.onExit Pod Succeeded`),
  ).toEqual({
    removed: ['w.onExit', 'w[0].a(1:y)', 'w[0].a(1:y)(0)', 'w[0].a(1:y)(1)'],
    running: ['w', 'w[0]'],
  });
});

it('keeps a failure that the run got past, and the earlier tries of a group', () => {
  expect(
    reset(`
      w Retry Failed w(0) w(1)
      w(0) DAG Failed w(0).a
      w(0).a Pod Failed
      w(1) DAG Failed w(1).a
      w(1).a Pod Failed w(1).b
      w(1).b Pod Succeeded w(1).c
      w(1).c Pod Failed w(1).d
      w(1).d Skipped Omitted`),
  ).toEqual({ removed: ['w(1).c', 'w(1).d'], running: ['w', 'w(1)'] });
});

it('resets a whole containerSet', () => {
  expect(
    reset(`
      w Pod Failed w.a
      w.a Container Succeeded w.b
      w.b Container Failed`).removed,
  ).toEqual(['w', 'w.a', 'w.b']);
});
