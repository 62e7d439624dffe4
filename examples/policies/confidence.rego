package agent_workloads.gate

# METADATA
# title: People decide about actions that the agent is not sure about
decision := {"verdict": "allow", "actions": [verdict |
	some action in input.actions
	object.get(action, "confidence", 0) < 0.9
	verdict := {"id": action.id, "verdict": "review", "reasons": [{
		"code": "not-sure",
		"message": "The agent is not sure.",
		"wouldPass": "A confidence of at least 0.9.",
	}]}
]}
