# Runs the table in cases/data.json, which the plugin's tests run in the built-in engine, too.
package agent_workloads.gate_test

import data.agent_workloads.cases
import data.agent_workloads.gate

failures contains {"case": example.why, "got": got, "want": example.want} if {
	some example in cases.table
	got := outcome(example)
	got != object.union({"actions": {}}, example.want)
}

outcome(example) := {"verdict": decision.verdict, "codes": codes, "actions": actions} if {
	decision := gate.decision with input as object.union(cases.input, object.get(example, "patch", {}))
		with data.agent_workloads.settings as object.get(example, "settings", {})
	codes := [reason.code | some reason in decision.reasons]
	actions := {action.id: action.reasons[0].code | some action in decision.actions}
}

undecided contains example.why if {
	some example in cases.table
	not outcome(example)
}

test_every_case_has_a_decision if count(undecided) == 0

test_every_case_comes_out_as_wanted if {
	print(failures)
	count(failures) == 0
}

test_no_input_is_not_allow if {
	gate.decision.verdict == "review" with input as {}
}

test_percent if {
	written := [gate.percent(number) | some number in [0, 0.0000001, 0.29, 0.57, 0.9499, 0.955, 1]]
	written == ["0%", "0%", "29%", "57%", "94.9%", "95.5%", "100%"]
}
