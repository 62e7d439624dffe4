# Changes run from Monday to Thursday between 9:00 and 16:00. At other times, people decide.
# The portal's config names the time zone.
package agent_workloads.gate

# METADATA
# title: People decide outside the time for changes
default decision := {"verdict": "review", "reasons": [{
	"code": "change-window",
	"message": "It is not the time for changes.",
	"wouldPass": "A run from Monday to Thursday between 9:00 and 16:00.",
}]}

decision := {"verdict": "allow"} if {
	input.now.weekday in {"Monday", "Tuesday", "Wednesday", "Thursday"}
	input.now.minuteOfDay >= 9 * 60
	input.now.minuteOfDay < 16 * 60
}
