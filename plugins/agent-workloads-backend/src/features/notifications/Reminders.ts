import { ConflictError, NotAllowedError } from '@backstage/errors';
import type { NotificationService } from '@backstage/plugin-notifications-node';
import {
  timeText,
  type RequestResult,
} from '@agent-workloads/backstage-plugin-agent-workloads-common';
import type { GateRef } from '../../core/api/gates/AuthorizedApprovals';
import type { Members } from '../../core/api/gates/Members';
import type { Clock } from '../../core/runtime/Clock';
import { deadlineNow } from '../../core/domain/gate/deadlines';
import {
  assertPerson,
  VIEW,
  type Callers,
  type CallOptions,
} from '../../core/api/workloads/Callers';
import type { LiveWorkloads } from '../../core/api/workloads/LiveWorkloads';
import { decidersAt } from './deciders';
import type { NoticeLog } from './NoticeLog';
import { gateScope, linkTo, scopeOf, titled, TOPICS } from './notices';
import { plainText } from './plainText';

interface Options {
  live: Pick<LiveWorkloads, 'readNow'>;
  callers: Pick<Callers, 'resolve'>;
  members: Pick<Members, 'usersBehind' | 'namesOf'>;
  notifications: NotificationService;
  log: Pick<NoticeLog, 'about' | 'put'>;
  settings: { timeZone?: string };
  clock: Clock;
}

/** People who are reminded more often stop reading. */
const PAUSE_MS = 60 * 60_000;

/** Lets the requester of a run remind those who can decide at its gate. */
export class Reminders {
  readonly #options: Options;

  constructor(options: Options) {
    this.#options = options;
  }

  async send(
    ref: GateRef,
    { credentials }: CallOptions,
  ): Promise<RequestResult> {
    const { live, callers, members, notifications, log, clock } = this.#options;
    const { timeZone = 'UTC' } = this.#options.settings;
    const caller = await callers.resolve(credentials, VIEW);
    const by = assertPerson(caller, 'Only people may remind').userEntityRef;
    const seen = await live.readNow(ref, caller);
    const {
      resource,
      clusterUid,
      uid: workloadUid,
      attempt,
      spec,
      status,
    } = seen;
    if (resource.requester?.toLowerCase() !== by.toLowerCase())
      throw new NotAllowedError(
        'Only the requester of a run may remind its approvers',
      );
    const gate = seen.openGates.find(
      each => each.gate.nodeId === ref.nodeId,
    )?.trusted;
    if (!gate) throw new ConflictError('This gate does not wait any more');

    const now = clock.now();
    const scope = scopeOf('reminder', gate.workflowUid, gate.nodeId);
    const last = (await log.about(clusterUid, resource)).find(
      sent => sent.scope === scope,
    );
    if (last && now.getTime() < Date.parse(last.content) + PAUSE_MS)
      return {
        changed: false,
        message: 'You have reminded them in the last hour',
      };
    const entityRef = await decidersAt(gate, members, now);
    if (entityRef.length === 0)
      return {
        changed: false,
        message: 'Nobody is left who can decide. The page of the gate says why',
      };
    const nameOf = await members.namesOf([by]);
    await notifications.send({
      recipients: { type: 'entity', entityRef },
      payload: {
        // It replaces the notification that asked them.
        scope: gateScope(gate),
        topic: TOPICS.reminder,
        severity: 'high',
        icon: 'help',
        link: linkTo({ ...resource, workloadUid, attempt }, gate),
        title: plainText(
          titled(
            `${nameOf(by)} reminded you to decide`,
            { spec, status },
            gate,
          ),
        ),
        description: plainText(
          `Decide by ${timeText(deadlineNow(gate), timeZone)}. Workload ${
            resource.name
          }.`,
        ),
      },
    });
    const sent = {
      scope,
      workloadUid,
      attempt,
      content: now.toISOString(),
      people: [],
    };
    await log.put(clusterUid, resource, sent, now);
    const people = entityRef.length === 1 ? 'person' : 'people';
    return {
      changed: true,
      message: `The reminder is on its way to ${entityRef.length} ${people}`,
    };
  }
}
