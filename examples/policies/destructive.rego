package agent_workloads.gate

# METADATA
# title: Destructive actions never run, and people decide about actions that do not say what they are
decision := {"verdict": "allow", "actions": [verdict |
	some action in input.actions
	not action.destructive == false
	verdict := {"id": action.id, "verdict": judged(action), "reasons": [{
		"code": "destructive",
		"message": "The action is destructive, or does not say that it is not.",
	}]}
]}

judged(action) := "deny" if action.destructive == true

judged(action) := "review" if not action.destructive == true
