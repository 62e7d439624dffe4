import { NotAllowedError, ServiceUnavailableError } from '@backstage/errors';
import { PLUGIN_ID } from '@agent-workloads/backstage-plugin-agent-workloads-common';
import {
  formatLaunchers,
  includesLauncher,
  isService,
  type Launcher,
} from '../../../domain/pipeline/connected/launchers';
import type { TemplateName } from '../../../domain/pipeline/connected/listedTemplates';
import type { Clusters } from '../../../kube/Clusters';
import type { HistoryFilter } from '../../../storage/history/History';
import type { NamespaceRef } from '../namespaceResource';
import type { WorkloadResource } from '../resource';
import type { Holders, RuleConfig } from './Holders';
import { listNamespaceHolders } from './namespaceRule';
import type { Person } from './resolvePerson';
import { buildRunFilter, listRunHolders } from './runRule';
import { listTeams, readTeam, type Team } from './Team';

/** A namespace, and the template there that an operation is about. */
export interface NamespaceScope extends NamespaceRef {
  template?: TemplateName;
}

/** The backend itself, which sends webhooks and asks for more budget. Other plugins act for whoever calls them. */
const OWN_SUBJECT = `plugin:${PLUGIN_ID}`;
/** Backstage's search shows its index to every user, so it may read only what a user without any role may. */
const SEARCH_SUBJECT = 'plugin:search';
const ANY_USER: Launcher = { userEntityRef: '', ownershipEntityRefs: [] };

export interface RoleOptions {
  clusters: Clusters;
  config: { administrators: readonly string[]; approvals: RuleConfig };
}

/** What the ownership rule allows one caller. An operation needs this and the permission policy. */
export class Roles {
  /** Absent for services. */
  readonly person?: Person;
  readonly caller: Launcher;
  readonly isAdministrator: boolean;
  readonly #options: RoleOptions;

  constructor(caller: Person | { service: string }, options: RoleOptions) {
    const subject = 'service' in caller ? caller.service : undefined;
    this.#options = options;
    this.person = 'service' in caller ? undefined : caller;
    this.caller = subject === SEARCH_SUBJECT ? ANY_USER : caller;
    this.isAdministrator =
      subject === OWN_SUBJECT ||
      includesLauncher(options.config.administrators, this.caller);
  }

  listRunHolders(permission: { name: string }, run: WorkloadResource): Holders {
    const { approvals } = this.#options.config;
    const team = this.readTeam(run);
    return listRunHolders(permission.name, { team, run }, approvals);
  }

  listNamespaceHolders(
    permission: { name: string },
    scope: NamespaceScope,
  ): Holders {
    const { approvals } = this.#options.config;
    const place = { team: this.readTeam(scope), template: scope.template };
    return listNamespaceHolders(permission.name, place, approvals);
  }

  /** The archived runs for which the caller has a permission. It holds only within `scope`. Undefined for all. */
  buildRunFilter(
    permission: { name: string },
    scope?: Partial<NamespaceRef>,
  ): HistoryFilter | undefined {
    if (this.isAdministrator) return undefined;
    const { clusters, config } = this.#options;
    const place = { teams: listTeams(clusters, scope), caller: this.caller };
    return buildRunFilter(permission.name, place, config.approvals);
  }

  readTeam(ref: NamespaceRef): Team {
    return readTeam(this.#options.clusters, ref);
  }

  isAmong({ lists, bindsAdministrators }: Holders): boolean {
    return (
      (this.isAdministrator && !bindsAdministrators) ||
      lists.every(list => includesLauncher(list, this.caller))
    );
  }

  /** Whom to ask. That is the administrators if nobody else has the role. */
  describe({ lists, contacts = lists[0] ?? [] }: Holders): string {
    const { administrators } = this.#options.config;
    const names =
      contacts.length > 0
        ? contacts
        : administrators.filter(entry => !isService(entry));
    return names.length > 0
      ? formatLaunchers(names)
      : 'the users and groups in agentWorkloads.administrators';
  }

  /** Says who can, if the caller can't. `what` completes "Only … can", such as `read these logs`. */
  findRefusal(holders: Holders, what: string): string | undefined {
    if (this.isAmong(holders)) return undefined;
    const refusal = [
      `Only ${this.describe(holders)} can ${what}`,
      ...holders.lists
        .slice(1)
        .map(list => `only if they are also among ${formatLaunchers(list)}`),
    ].join(', and ');
    return this.#isUndecided(holders)
      ? `${refusal}. The catalog is unavailable, so it is unknown whether you are a member. Try again in a moment`
      : refusal;
  }

  assertAmong(holders: Holders, what: string): void {
    const refusal = this.findRefusal(holders, what);
    if (!refusal) return;
    throw this.#isUndecided(holders)
      ? new ServiceUnavailableError(refusal)
      : new NotAllowedError(refusal);
  }

  /** True if a group that the token lacks could still give the caller the role. */
  #isUndecided({ lists, bindsAdministrators }: Holders): boolean {
    const { administrators } = this.#options.config;
    return (
      this.person?.hasOnlyTokenGroups === true &&
      [...lists.flat(), ...(bindsAdministrators ? [] : administrators)].some(
        entry => /^group:/i.test(entry),
      )
    );
  }
}
