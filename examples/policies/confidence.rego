package agent_workloads.gate

# METADATA
# title: Require approval for actions with a confidence below 90%
decision := {"verdict": "allow", "actions": [verdict |
	some action in input.actions
	object.get(action, "confidence", 0) < 0.9
	verdict := {"id": action.id, "verdict": "review", "reasons": [{
		"code": "not-sure",
		"message": "Confidence is missing or below the required 90%.",
		"wouldPass": "A confidence of at least 0.9.",
	}]}
]}
