package agent_workloads.gate_test

import data.agent_workloads.gate.decision

proposed(value, currency) := {"actions": [{
	"id": "a",
	"parameters": {"amount": value, "currency": currency},
	"amount": {"value": value, "currency": currency},
}]}

test_a_small_amount_passes if count(decision.actions) == 0 with input as proposed(1, "EUR")

test_people_decide_about_a_large_amount if {
	decision.actions[0].verdict == "review" with input as proposed(100000, "EUR")
}

test_people_decide_about_another_currency if {
	decision.actions[0].reasons[0].message == "The amount is not in EUR." with input as proposed(1, "GBP")
}

test_people_decide_if_the_amount_or_its_currency_is_missing if {
	every parameters in [{}, {"amount": 1}] {
		decision.actions[0].verdict == "review" with input as {"actions": [{"id": "a", "parameters": parameters}]}
	}
}

test_people_decide_if_the_amount_is_no_number if {
	every amount in [null, false, true, "5", [5], -5] {
		decision.actions[0].verdict == "review" with input as proposed(amount, "EUR")
	}
}

ordered(quantity) := {"actions": [object.union(proposed(1, "EUR").actions[0], {"parameters": {"quantity": quantity}})]}

test_the_daily_limit_counts_the_quantity if {
	decision.autoApprovalLimits.costs.a == {"value": 3, "currency": "EUR"} with input as ordered(3)
}

test_people_decide_about_a_large_or_unclear_quantity if {
	every quantity in [100000, "2", null, 0, -1] {
		decision.actions[0].verdict == "review" with input as ordered(quantity)
	}
}
