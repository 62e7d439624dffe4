# `npm start` layers this over app-config.yaml for the embedded cluster. A portal on a real cluster does not get it.
agentWorkloads:
  policy:
    settings:
      # Teams may let actions pass that an agent is not sure about, but none that is destructive.
      teams_may_overrule:
        reasons: [confidence-low, confidence-unknown, action-confidence-low]
        amountPerDay: { EUR: 500 }
        actionsPerDay: 50
