/** Finds users and groups in the catalog. An entity must match one of the items. */
export type PeopleFilter = Array<Record<string, string | string[]>>;

/** Finds the approvers: the named users, and the members of the named groups. */
export function toApproversFilter(approvers: readonly string[]): PeopleFilter {
  return approvers.map((ref): PeopleFilter[number] => {
    // The resource's schema allows only full refs.
    const [kind = '', namespace = '', name = ''] = ref.split(/[:/]/);
    return kind.toLowerCase() === 'group'
      ? { kind: 'User', 'relations.memberOf': ref }
      : { kind, 'metadata.namespace': namespace, 'metadata.name': name };
  });
}
