package agent_workloads.gate_test

import data.agent_workloads.gate.decision

proposed(parameters) := {"actions": [{"id": "a", "parameters": parameters}]}

test_a_known_domain_passes if count(decision.actions) == 0 with input as proposed({"to": "Kim@Shop.example"})

test_the_others_are_denied if {
	every address in ["kim@evil.example", "kim@shop.example.evil.example", "a@evil.example@shop.example", ""] {
		decision.actions[0].verdict == "deny" with input as proposed({"to": address})
	}
}

test_an_action_without_an_address_is_denied if decision.actions[0].verdict == "deny" with input as proposed({})

test_a_copy_to_a_known_domain_passes if {
	count(decision.actions) == 0 with input as proposed({"to": "kim@shop.example", "cc": ["lee@partner.example"], "bcc": null})
}

test_a_copy_to_another_domain_is_denied if {
	every copy in [{"cc": "lee@evil.example"}, {"bcc": ["lee@shop.example", "lee@evil.example"]}] {
		decision.actions[0].verdict == "deny" with input as proposed(object.union({"to": "kim@shop.example"}, copy))
	}
}
