import {
  RELATION_CHILD_OF,
  RELATION_HAS_MEMBER,
  RELATION_MEMBER_OF,
  RELATION_PARENT_OF,
  type Entity,
} from '@backstage/catalog-model';

interface Group {
  members?: string[];
  children?: string[];
}

const apiVersion = 'backstage.io/v1alpha1';

/** Catalog entities of people with mail addresses, and of their groups. */
export function anOrg(org: {
  users: string[];
  groups: Record<string, Group>;
}): Entity[] {
  const all = Object.entries(org.groups);
  const to = (type: string, kind: string, names: string[]) =>
    names.map(name => ({ type, targetRef: `${kind}:default/${name}` }));
  const groupsWith = (part: keyof Group, name: string) =>
    all.flatMap(([group, parts]) => (parts[part]?.includes(name) ? group : []));
  const users = org.users.map(name => ({
    apiVersion,
    kind: 'User',
    metadata: {
      name,
      namespace: 'default',
      annotations: { 'slack.com/bot-notify': `slack-${name}` },
    },
    spec: { profile: { email: `${name}@example.com` } },
    relations: to(RELATION_MEMBER_OF, 'group', groupsWith('members', name)),
  }));
  const groups = all.map(([name, { members = [], children = [] }]) => ({
    apiVersion,
    kind: 'Group',
    metadata: { name, namespace: 'default' },
    relations: [
      ...to(RELATION_HAS_MEMBER, 'user', members),
      ...to(RELATION_PARENT_OF, 'group', children),
      ...to(RELATION_CHILD_OF, 'group', groupsWith('children', name)),
    ],
  }));
  return [...users, ...groups];
}
