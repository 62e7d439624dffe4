package agent_workloads.gate

# METADATA
# title: People look at the first run, and at the first one after a change of the steps
default decision := {"verdict": "review", "reasons": [{
	"code": "first-run",
	"message": "Nobody has approved a run with these steps yet.",
}]}

decision := {"verdict": "allow"} if input.pipeline.approvedBefore
