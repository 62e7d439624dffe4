# Changes run from Monday to Thursday between 9:00 and 16:00. At other times, they need approval.
# The time zone is set in app-config.
package agent_workloads.gate

# METADATA
# title: Require approval outside the change window
default decision := {"verdict": "review", "reasons": [{
	"code": "change-window",
	"message": "This is outside the change window (Monday to Thursday, 9:00 to 16:00).",
	"wouldPass": "A run from Monday to Thursday between 9:00 and 16:00.",
}]}

decision := {"verdict": "allow"} if {
	input.now.weekday in {"Monday", "Tuesday", "Wednesday", "Thursday"}
	input.now.minuteOfDay >= 9 * 60
	input.now.minuteOfDay < 16 * 60
}
