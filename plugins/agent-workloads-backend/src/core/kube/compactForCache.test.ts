import { compactForCache } from './compactForCache';

it("keeps the names of a CronWorkflow's field managers, which tell who suspended it", () => {
  const entry = { manager: 'kubectl-patch', operation: 'Update' };
  const fieldsV1 = { 'f:spec': { 'f:suspend': {} } };
  const metadata = { managedFields: [{ ...entry, fieldsV1 }] };
  expect(compactForCache({ kind: 'CronWorkflow', metadata }).metadata).toEqual({
    managedFields: [entry],
  });
});
