import { describe, expect, it } from 'vitest';
import { refOf, type People } from '../../Person';
import { whyMissing } from '../product';
import {
  BEFORE_0_4,
  toRelease,
  WITHOUT_REQUESTS,
  WITHOUT_STOPS,
} from '../releases';
import { RELEASED_TEMPLATE } from './releasedTemplate';
import { runTemplate } from './runTemplate';
import { ACT_COMMAND, PROPOSE_COMMAND } from './vouchers';

const FEWEST_OPTIONS = {
  ...refOf('fewest-options'),
  title: 'Vouchers',
  // Rita isn't a member, so she has only the rights of the author.
  owner: 'group:default/platform',
  propose: {
    image: 'node:24-slim',
    command: PROPOSE_COMMAND,
    model: false,
    internet: false,
  },
  act: { command: ACT_COMMAND, internet: false },
  parameters: [],
  mode: 'Manual',
  approvers: ['group:default/approvers'],
  requiredApprovals: 1,
};

const withAllOptions = (file: string, separator: string) => ({
  ...FEWEST_OPTIONS,
  name: 'all-options',
  description: 'Says "sorry": with a voucher.',
  propose: { ...FEWEST_OPTIONS.propose, model: true, internet: true },
  act: {
    image: 'node:24',
    command: ACT_COMMAND,
    secret: 'crm-login',
    internet: true,
  },
  parameters: [
    { name: 'customer', type: 'text' },
    { name: 'greeting', type: 'text', text: 'Dear customer,' },
    { name: 'amount', type: 'number' },
    { name: 'fee', type: 'number', number: 0 },
    { name: 'region', type: 'choice', choices: ['us', 'eu'].join(separator) },
    { name: 'dry_run', type: 'yesNo', yes: true },
    ...(BEFORE_0_4.includes(file)
      ? []
      : [{ name: 'note', type: 'text', optional: true }]),
  ],
  mode: 'PolicyThenManual',
  approvers: ['group:default/platform', 'user:default/adam'],
  requiredApprovals: 2,
  ...(!WITHOUT_STOPS.includes(file) && {
    runUsd: 0.5,
    runTokens: 9000,
    monthUsd: 20,
  }),
});

/** Recordings before 0.4.0 have no generated pipeline, so the release's own template generates them here. */
export function describeReleasedForm(
  file: string,
  getPeople: () => People,
): void {
  const separator = WITHOUT_REQUESTS.includes(file) ? ', ' : '\n';
  const missing = whyMissing(toRelease(file));

  // One at a time: Backstage's task broker can miss a task that arrives while it claims another, until the next arrives.
  describe("a pipeline from the release's form", () => {
    if (missing) {
      it.skip(`left out: git can't show the release. ${missing}`, () => {});
      return;
    }

    it.each([
      { entered: FEWEST_OPTIONS, shown: FEWEST_OPTIONS },
      {
        entered: withAllOptions(file, separator),
        shown: withAllOptions(file, '\n'),
      },
    ])(
      '$shown.name: its author changes a command but not the terms, and loses no value',
      async ({ entered, shown }) => {
        const { rita } = getPeople();
        const delivery = 'apply';
        await runTemplate(rita, RELEASED_TEMPLATE, { ...entered, delivery });
        const readForm = () => rita.client.getPipelineForm(refOf(shown.name));
        const { answers, basis, notInForm } = await readForm();
        expect({ answers, notInForm }).toEqual({
          answers: shown,
          notInForm: [],
        });
        const change = (values: object) =>
          runTemplate(rita, 'new-pipeline', {
            ...answers,
            ...values,
            basis,
            delivery,
          });

        const approvers = [...shown.approvers, 'user:default/rita'];
        await expect(change({ approvers })).rejects.toThrow(
          'This changes its approval floor, its approval defaults. Only group:default/platform',
        );
        const act = { ...shown.act, command: 'echo changed' };
        await change({ act });
        expect((await readForm()).answers).toEqual({ ...shown, act });
      },
    );
  });
}
