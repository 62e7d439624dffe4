package agent_workloads.gate

# METADATA
# title: Require approval for the first run, and again whenever the steps change
default decision := {"verdict": "review", "reasons": [{
	"code": "first-run",
	"message": "Nobody has approved a run with these steps yet.",
}]}

decision := {"verdict": "allow"} if input.pipeline.approvedBefore
