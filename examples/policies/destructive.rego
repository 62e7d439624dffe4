package agent_workloads.gate

# METADATA
# title: Reject actions that can't be undone, and require approval for those that may not be reversible
decision := {"verdict": "allow", "actions": [verdict |
	some action in input.actions
	not action.destructive == false
	verdict := {"id": action.id, "verdict": judged(action), "reasons": [{
		"code": "destructive",
		"message": "This action isn't marked as reversible.",
	}]}
]}

judged(action) := "deny" if action.destructive == true

judged(action) := "review" if not action.destructive == true
