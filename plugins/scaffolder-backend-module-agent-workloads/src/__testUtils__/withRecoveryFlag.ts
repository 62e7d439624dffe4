/** A copy of a template with `EXPERIMENTAL_recovery`, whose name ends with `-flagged`. */
export function withRecoveryFlag<
  T extends { metadata: { name: string }; spec: object },
>(template: T): T {
  const { metadata, spec } = template;
  return {
    ...template,
    metadata: { ...metadata, name: `${metadata.name}-flagged` },
    spec: {
      ...spec,
      EXPERIMENTAL_recovery: { EXPERIMENTAL_strategy: 'startOver' },
    },
  };
}
