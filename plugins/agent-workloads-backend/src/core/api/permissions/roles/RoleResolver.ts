import type { BackstageCredentials } from '@backstage/backend-plugin-api';
import type { Clock } from '../../../runtime/Clock';
import {
  resolvePerson,
  type Person,
  type PersonServices,
} from './resolvePerson';
import { Roles, type RoleOptions } from './Roles';

/** A request checks several permissions. But a long poll or a batch keeps its credentials, and must notice a change. */
const REUSE_MS = 1_000;

type Options = PersonServices & RoleOptions & { clock: Clock };

interface Lookup {
  roles: Promise<Roles>;
  fresh: boolean;
  /** Expiry time, in epoch milliseconds. */
  until: number;
}

/** The only place that identifies the caller of a request. */
export class RoleResolver {
  readonly #options: Options;
  readonly #lookups = new WeakMap<BackstageCredentials, Lookup>();

  constructor(options: Options) {
    this.#options = options;
  }

  /** Writes pass `fresh`, because the user's groups may have just changed. */
  resolve(credentials: BackstageCredentials, fresh = false): Promise<Roles> {
    const { clock } = this.#options;
    const known = this.#lookups.get(credentials);
    if (known && known.until > clock.now().getTime() && (known.fresh || !fresh))
      return known.roles;
    const roles = this.#lookUp(credentials, fresh);
    const lookup = { roles, fresh, until: Infinity };
    this.#lookups.set(credentials, lookup);
    roles.then(
      () => (lookup.until = clock.now().getTime() + REUSE_MS),
      () => (lookup.until = 0),
    );
    return roles;
  }

  /** For a user who isn't the caller, such as a schedule's requester. */
  forUser(person: Person): Roles {
    return new Roles(person, this.#options);
  }

  /** A service that acts for a user counts as that user, so that listing it doesn't admit everybody who can use it. */
  async #lookUp(
    credentials: BackstageCredentials,
    fresh: boolean,
  ): Promise<Roles> {
    const { auth } = this.#options;
    const person = await resolvePerson(this.#options, credentials, fresh);
    // An anonymous caller gets a subject that no list can contain.
    const service = auth.isPrincipal(credentials, 'service')
      ? credentials.principal.subject
      : '';
    return new Roles(person ?? { service }, this.#options);
  }
}
