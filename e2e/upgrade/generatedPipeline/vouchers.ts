import type { Person } from '../../Person';
import { requestOf } from '../launch';

export const GENERATED_PIPELINE = 'vouchers';
export const WAITING = 'waits-for-voucher';

export const PROPOSE_COMMAND = `echo '{"confidence": 0.97, "actions": [{"id": "T-1", "title": "Send a voucher", "destructive": false}]}' > "$AGENT_DIR/out/proposal.json"`;
export const ACT_COMMAND = `cd "$AGENT_DIR/in"
node -e 'const { amount, customer } = require("./request.json").parameters; console.log("Sent", amount, "to", customer)'`;

/** Leaves the parameters, the approval settings and the times at their defaults. Only the first call with a name launches. */
export const launchVouchers = ({ client }: Person, name: string) =>
  client.launch(
    requestOf(name, {
      objective: 'Apologize for the late parcel.',
      pipeline: { name: GENERATED_PIPELINE },
    }),
    { idempotencyKey: name },
  );
