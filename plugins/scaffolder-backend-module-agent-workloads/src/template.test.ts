import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { launchForm } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import { parse } from 'yaml';
import { createLaunchAction } from './actions';
import { portal } from './__testUtils__';

const template = parse(
  readFileSync(
    join(__dirname, '../../../templates/launch-workload/template.yaml'),
    'utf8',
  ),
);

describe('templates/launch-workload', () => {
  it('gives the action only what it takes, and uses only what people are asked', () => {
    const action = createLaunchAction(portal);
    const [step] = template.spec.steps;
    expect(step.action).toBe(action.id);
    const takes = Object.keys(action.schema?.input?.properties ?? {});
    expect(takes).toEqual(expect.arrayContaining(Object.keys(step.input)));

    const asked = template.spec.parameters.flatMap(
      (page: { properties: object }) => Object.keys(page.properties),
    );
    const used = [
      ...JSON.stringify(template.spec.steps).matchAll(/parameters\.(\w+)/g),
    ].map(([, name]) => name);
    expect([...new Set(used)].sort()).toEqual(
      asked.filter((name: string) => name !== 'review').sort(),
    );
  });

  it('has the fields of the launch form', () => {
    const [, task, approval] = template.spec.parameters;
    const form = launchForm({ parameters: [] });
    const { objective, owner } = task.properties;
    expect(form.task.properties).toMatchObject({ objective, owner });
    const { wait, review, ...rules } = approval.properties;
    expect(form.approval.properties).toMatchObject(rules);
  });

  it('leads to the run', () => {
    expect(template.spec.output.links[0].url).toBe(
      '${{ steps.launch.output.url }}',
    );
  });
});
