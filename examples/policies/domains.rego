package agent_workloads.gate

domains := {"shop.example", "partner.example"}

# METADATA
# title: Reject messages to recipients outside the known domains
decision := {"verdict": "allow", "actions": [verdict |
	some action in input.actions
	not has_known_recipients(action)
	verdict := {"id": action.id, "verdict": "deny", "reasons": [{
		"code": "domain",
		"message": "A recipient isn't at a known domain.",
		"wouldPass": "An address at shop.example or partner.example.",
	}]}
]}

# Check every parameter from which your sending step takes recipients.
has_known_recipients(action) if {
	count(addresses(action.parameters.to)) > 0
	every field in ["to", "cc", "bcc"] {
		every address in addresses(object.get(action.parameters, field, [])) {
			is_known(address)
		}
	}
}

addresses(value) := value if {
	is_array(value)
} else := [] if {
	value in {null, ""}
} else := [value]

is_known(address) if {
	is_string(address)
	parts := split(lower(address), "@")
	count(parts) == 2
	parts[1] in domains
}
