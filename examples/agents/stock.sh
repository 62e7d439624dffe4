#!/bin/sh
# Proposes to order what runs out, and orders what is approved. Needs jq.
set -eu
if [ "$1" = propose ]; then
  minimum=$(jq .parameters.minimum "$AGENT_DIR/in/request.json")
  printf '%s\n' 'bolts 3' 'nuts 120' 'screws 8' | jq -nR --argjson minimum "$minimum" '
    [inputs / " " | {item: .[0], left: (.[1] | tonumber)} | select(.left < ($minimum | tonumber))]
    | {confidence: 0.97, actions: map({
        id: .item, kind: "order", title: "Order 100 \(.item)", description: "\(.left) are left.",
        destructive: false, parameters: {item, amount: 100}
      })}' >"$AGENT_DIR/out/proposal.json"
else
  # Rules approve by kind, so no other kind may order.
  check='.actions | map(.ok = (.kind == "order"))'
  jq -r "$check"' | .[] | select(.ok).parameters | "Ordered \(.amount) \(.item)"' "$AGENT_DIR/in/approved.json"
  jq "$check"' | {done: map({id, ok} + if .ok then {} else {message: "Unknown kind \(.kind)"} end)}' "$AGENT_DIR/in/approved.json" >"$AGENT_DIR/out/result.json"
fi
