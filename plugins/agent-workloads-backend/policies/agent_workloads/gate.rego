# METADATA
# title: Can this run be auto-approved?
# description: |
#   The gate policy of agent workloads. The controller queries `decision`: deny rejects the run, review needs approval,
#   and allow auto-approves it. One objection is enough, and an action can have a different verdict than the run.
#   A reason's `message` is for approvers. Its `wouldPass` tells developers what would change the verdict.
#
#   Settings are in data.agent_workloads.settings:
#     allowed_domains: hosts that target URLs may name, `shop.example` or `*.shop.example`; absent or empty = all.
#       Checked only at the gate, after steps have run. Only a proxy or firewall limits the public hosts that a step visits.
#     teams_may_overrule: the reasons that team rules may overrule, and their daily limits; absent = none
package agent_workloads.gate

# The confidence that a destructive action needs to be auto-approved: this, or the gate's threshold if that is higher.
min_destructive_threshold := 0.99

# A run is rejected if more than this percentage of one step's pages failed.
hopeless_failed_percent := 80

# A run needs approval if more than this percentage of one step's pages failed.
failed_percent_limits := {"strict": 20, "permissive": 50}

default verdict := "review"

verdict := "deny" if {
	count(denials) > 0
} else := "allow" if {
	nothing_proposed
} else := "allow" if {
	count(reviews) == 0
	count(approvals) > 0
}

# Sorted, so that the same reasons look the same.
reasons := array.concat(sort(denials), sort(reviews))

# METADATA
# entrypoint: true
decision := object.union(frame, {"verdict": verdict, "reasons": reasons, "actions": actions}) if {
	verdict != "allow"
} else := object.union(frame, {"verdict": verdict, "reasons": sort(approvals), "actions": actions})

default frame := {}

frame := {"teamsMayOverrule": data.agent_workloads.settings.teams_may_overrule}

# --- Nothing to decide ------------------------------------------------------------------------------------------

# A proposal without actions and questions. `verdict` allows it unless denied; the rule below only supplies the reason.
nothing_proposed if input.nothingProposed == true

# METADATA
# title: Auto-approve a run that proposes nothing
approvals contains {"code": "nothing-proposed", "message": "Nothing was proposed."} if nothing_proposed

# --- Confidence -------------------------------------------------------------------------------------------------

threshold := share(input.gate.terms.threshold)

destructive_threshold := threshold if {
	threshold > min_destructive_threshold
} else := min_destructive_threshold

confidence := input.confidence if is_share(input.confidence)

measures_completeness if input.confidenceBasis == "completeness"

# METADATA
# title: Auto-approve if the confidence meets the threshold and no other rule objects
approvals contains {"code": "confidence", "message": message} if {
	not nothing_proposed
	confidence >= threshold
	message := concat("", [describe(confidence, ""), ", which meets the required ", percent(threshold), "."])
}

# METADATA
# title: Require approval if the confidence is below the threshold
reviews contains {
	"code": "confidence-low",
	"message": below(describe(confidence, ""), threshold),
	"wouldPass": concat("", [at_least(threshold), "."]),
} if {
	confidence < threshold
}

# METADATA
# title: Require approval if no confidence is reported
reviews contains {
	"code": "confidence-unknown",
	"message": "No confidence was reported.",
	"wouldPass": "A confidence from 0 to 1 in the proposal.",
} if {
	not confidence
}

# METADATA
# title: Require approval if the gate has no confidence threshold
reviews contains {
	"code": "threshold-unknown",
	"message": "No confidence threshold is set.",
	"wouldPass": "A threshold from 0.00 to 1.00 in the workload.",
} if {
	not threshold
}

# --- Manipulated models -----------------------------------------------------------------------------------------

# Such a model can also lie about its confidence, and about what is destructive.
# METADATA
# title: Require approval if a web page could have manipulated the model
reviews contains {
	"code": "model-reads-internet",
	"message": "A web page could have manipulated the model.",
	"wouldPass": "Steps before the gate that do not reach both the internet and a model.",
} if {
	input.modelReadsInternet == true
}

# --- Proposed actions -------------------------------------------------------------------------------------------

# Actions that need approval. The others get the verdict of the run.
actions := [{"id": action.id, "verdict": "review", "reasons": [reason]} |
	some action in input.actions
	reason := objection(action)
]

# METADATA
# title: Require approval for an action that can't be undone, unless its confidence is at least 99% and meets the threshold
objection(action) := {
	"code": "destructive-action",
	"message": concat("", ["This can't be undone. ", too_low(action, destructive_threshold)]),
	"wouldPass": concat("", [at_least(destructive_threshold), " in the action and in the proposal."]),
} if {
	action.destructive == true
	certainty(action) < destructive_threshold
}

# The strict policy treats an action without the field "destructive" as destructive.
# METADATA
# title: At strict gates, require approval for an action that may not be reversible, unless its confidence is at least 99% and meets the threshold
objection(action) := {
	"code": "destructive-unknown",
	"message": concat("", ["This may not be reversible. ", too_low(action, destructive_threshold)]),
	"wouldPass": "An action that says whether it can be undone, in the field \"destructive\".",
} if {
	needs_to_say(action)
	certainty(action) < destructive_threshold
}

# Only the strict policy compares each action's confidence with the gate's threshold.
# METADATA
# title: At strict gates, require approval for each action whose confidence is below the threshold
objection(action) := {
	"code": "action-confidence-low",
	"message": too_low(action, threshold),
	"wouldPass": concat("", [at_least(threshold), " for each action."]),
} if {
	strictness == "strict"
	not action.destructive == true
	not needs_to_say(action)
	certainty(action) < threshold
}

needs_to_say(action) if {
	strictness == "strict"
	not is_boolean(object.get(action, "destructive", null))
}

# Names the number that is too low, and whose it is.
too_low(action, required) := below(describe(action.confidence, ""), required) if {
	is_share(action.confidence)
	action.confidence <= confidence
} else := below(describe(confidence, " for the whole proposal"), required) if {
	is_share(action.confidence)
	confidence < action.confidence
} else := below(describe(confidence, ""), required) if {
	not "confidence" in object.keys(action)
	confidence >= 0
} else := "No confidence was reported."

below(fact, required) := concat("", [fact, ", below the required ", percent(required), "."])

describe(number, scope) := concat("", ["Data", scope, " is ", percent(number), " complete"]) if {
	measures_completeness
} else := concat("", ["Confidence", scope, " is ", percent(number)])

at_least(number) := concat("", ["Data that is at least ", percent(number), " complete"]) if {
	measures_completeness
} else := concat("", ["A confidence of at least ", text(number)])

# The lower of the action's confidence, if any, and the proposal's. 0 if the action's is invalid or the proposal's is unknown.
certainty(action) := min([confidence, action.confidence]) if is_share(action.confidence)

certainty(action) := confidence if not "confidence" in object.keys(action)

certainty(action) := 0 if {
	"confidence" in object.keys(action)
	not is_share(action.confidence)
}

certainty(_) := 0 if not confidence

# --- Sites ------------------------------------------------------------------------------------------------------

default allowed_domains := []

allowed_domains := data.agent_workloads.settings.allowed_domains

# METADATA
# title: Reject a run with a target URL outside the allowed domains, if any are set
denials contains {
	"code": "domain-not-allowed",
	"message": concat("", ["The host \"", substring(host, 0, 120), "\" is not on the list of allowed domains."]),
	"wouldPass": "Only target URLs on the list, or the host added to it by the policy's owners.",
} if {
	count(allowed_domains) > 0
	some url in input.workload.targetUrls
	host := host_of(url)
	not host_allowed(host)
}

host_allowed(host) if {
	some domain in allowed_domains
	host == lower(domain)
}

host_allowed(host) if {
	some domain in allowed_domains
	startswith(domain, "*.")
	endswith(host, lower(substring(domain, 1, -1)))
}

default host_of(_) := "?"

# Credentials never get this far, but must not pass for a host if they do.
host_of(url) := lower(host) if {
	authority := split(split(split(split(url, "/")[2], "?")[0], "#")[0], "@")
	last := authority[count(authority) - 1]
	host := without_port(last)
	host != ""
}

without_port(authority) := split(authority, ":")[0] if {
	not startswith(authority, "[")
}

without_port(authority) := concat("", [split(authority, "]")[0], "]"]) if {
	startswith(authority, "[")
}

# --- Pages ------------------------------------------------------------------------------------------------------

# Pages per step that counts them. More cannot have failed than there were.
pages[step] := {"total": total, "failed": min([failed, total])} if {
	some step, object in input.steps
	total := whole(object.outputs.pages_total)
	failed := whole(object.outputs.pages_failed)
	total > 0
}

# Whole numbers only, so that no engine rounds.
more_failed_than(step, percent) if pages[step].failed * 100 > pages[step].total * percent

# Rounded half up.
failed_percent(step) := (doubled - (doubled % both)) / both if {
	both := pages[step].total * 2
	doubled := (pages[step].failed * 200) + pages[step].total
}

reports_pages contains step if {
	some step, object in input.steps
	object.outputs.pages_total != null
}

reports_pages contains step if {
	some step, object in input.steps
	object.outputs.pages_failed != null
}

# METADATA
# title: Require approval if a step reports no pages, or an invalid page count
reviews contains {
	"code": "pages-unknown",
	"message": concat("", ["The step \"", step, "\" reported no pages, or an invalid page count."]),
	"wouldPass": "At least one page, and whole numbers in \"pages_total\" and \"pages_failed\".",
} if {
	some step in reports_pages
	not pages[step]
}

worst_failed_percent := max([failed_percent(step) | some step, _ in pages])

hopeless_steps := {step | some step, _ in pages; more_failed_than(step, hopeless_failed_percent)}

# METADATA
# title: Reject a run if more than 80% of its pages failed
denials contains {
	"code": "pages-hopeless",
	"message": concat("", [text(worst_failed_percent), "% of the pages failed, which leaves too little evidence."]),
	"wouldPass": concat("", ["At most ", text(hopeless_failed_percent), "% failed pages."]),
} if {
	count(hopeless_steps) > 0
}

# METADATA
# title: Require approval if more than 20% of the pages failed (50% at permissive gates)
reviews contains {
	"code": "pages-failed",
	"message": concat("", [text(worst_failed_percent), "% of the pages failed, above the limit of ", text(failed_percent_limit), "%."]),
	"wouldPass": concat("", ["At most ", text(failed_percent_limit), "% failed pages."]),
} if {
	count(hopeless_steps) == 0
	some step, _ in pages
	more_failed_than(step, failed_percent_limit)
}

failed_percent_limit := failed_percent_limits[strictness]

# --- Words and numbers ------------------------------------------------------------------------------------------

# Whatever is not known is strict.
default strictness := "strict"

strictness := "permissive" if input.gate.terms.opaPolicy == "permissive"

# A number from 0 to 1 out of a decimal string: no signs, exponents, "NaN" or "inf".
share(value) := to_number(trimmed(value)) if {
	is_string(value)
	regex.match(`^(0(\.[0-9]{1,6})?|1(\.0{1,6})?)$`, value)
}

# An OPA server would write 1.00 as it was read.
trimmed(value) := trim_right(trim_right(value, "0"), ".") if contains(value, ".")

trimmed(value) := value if not contains(value, ".")

is_share(value) if {
	is_number(value)
	value >= 0
	value <= 1
}

whole(value) := to_number(value) if {
	is_string(value)
	regex.match(`^(0|[1-9][0-9]{0,8})$`, value)
}

text(number) := json.marshal(number)

# A share in percent, with at most one decimal. Rounded down, so that too little never looks like enough.
percent(number) := concat("", [text((tenths - rest) / 10), decimal(rest), "%"]) if {
	tenths := floor((number * 1000) + 0.000000001)
	rest := tenths % 10
}

decimal(digit) := "" if digit == 0

decimal(digit) := concat("", [".", text(digit)]) if digit != 0
