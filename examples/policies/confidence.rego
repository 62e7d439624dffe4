package agent_workloads.gate

# METADATA
# title: People decide about actions that the agent is not sure about
decision := {"verdict": "allow", "actions": [verdict |
	some action in input.actions
	not action.confidence >= 0.9
	verdict := {"id": action.id, "verdict": "review", "reasons": [{
		"code": "confidence",
		"message": "The agent is not sure.",
		"wouldPass": "A confidence of at least 0.9.",
	}]}
]}
