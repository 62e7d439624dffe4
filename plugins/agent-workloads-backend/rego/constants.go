package main

import (
	"context"
	"slices"

	"github.com/open-policy-agent/opa/v1/ast"
	"github.com/open-policy-agent/opa/v1/metrics"
	"github.com/open-policy-agent/opa/v1/topdown"
)

// Valid arguments for the functions that parse a text. Whether one argument is valid never depends on the others, so a
// constant that fails beside these fails for every input.
var validArguments = map[string]string{
	"glob.match":                       `["a", [], "a"]`,
	"json.unmarshal":                   `["1"]`,
	"net.cidr_contains":                `["10.0.0.0/8", "10.0.0.1"]`,
	"net.cidr_intersects":              `["10.0.0.0/8", "10.0.0.0/8"]`,
	"regex.find_all_string_submatch_n": `["a", "a", 1]`,
	"regex.find_n":                     `["a", "a", 1]`,
	"regex.match":                      `["a", "a"]`,
	"regex.replace":                    `["a", "a", "a"]`,
	"regex.split":                      `["a", "a"]`,
	"semver.compare":                   `["1.0.0", "1.0.0"]`,
	"time.clock":                       `[[0, "UTC"]]`,
	"time.date":                        `[[0, "UTC"]]`,
	"time.diff":                        `[[0, "UTC"], [0, "UTC"]]`,
	"time.format":                      `[[0, "UTC"]]`,
	"time.parse_duration_ns":           `["1s"]`,
	"time.parse_rfc3339_ns":            `["2000-01-01T00:00:00Z"]`,
	"time.weekday":                     `[[0, "UTC"]]`,
	"to_number":                        `["1"]`,
	"units.parse":                      `["1"]`,
	"units.parse_bytes":                `["1"]`,
}

// How many names may stand between a constant and its use.
const maxIndirections = 6

// Finds calls with a constant argument that the function refuses, such as an invalid pattern or time zone.
func findInvalidConstants(o outline, entrypoints []string) []problem {
	var failures []topdown.Error
	calls := o.usedCalls(entrypoints)
	for _, call := range calls {
		for _, args := range listProbes(o, call, calls) {
			site := topdown.BuiltinContext{Context: context.Background(), Metrics: metrics.NoOp(), Location: call.at}
			err := topdown.GetBuiltin(call.name)(site, args, func(*ast.Term) error { return nil })
			if failure, ok := err.(*topdown.Error); ok {
				failures = append(failures, *failure)
				break
			}
		}
	}
	return summarizeFailures(failures)
}

// Returns lists of arguments, each with one constant of the call among valid ones.
func listProbes(o outline, call callSite, calls []callSite) (probes [][]*ast.Term) {
	// Its layout and its text are valid only together.
	if call.name == ast.ParseNanos.Name && isText(call.args[0]) && isText(call.args[1]) {
		return [][]*ast.Term{call.args[:2]}
	}
	samples, ok := validArguments[call.name]
	if !ok {
		return nil
	}
	valid := elementsOf(ast.MustParseTerm(samples))
	for i, sample := range valid {
		arg, inPlace := call.args[i], func(text *ast.Term) *ast.Term { return text }
		if pair := elementsOf(sample); len(pair) == 2 && len(elementsOf(arg)) >= 2 {
			arg, inPlace = elementsOf(arg)[1], func(zone *ast.Term) *ast.Term { return ast.ArrayTerm(pair[0], zone) }
		} else if !isText(sample) {
			continue
		}
		if !isText(arg) && isTested(arg, call, calls) {
			continue
		}
		for _, value := range o.resolve(arg, call.rule, maxIndirections) {
			// A name for the empty text stands for a setting that is switched off.
			if isText(value) && (value == arg || value.Value != ast.String("")) {
				probes = append(probes, slices.Replace(slices.Clone(valid), i, i+1, inPlace(value)))
			}
		}
	}
	return probes
}

// With a test such as `regex.is_valid(pattern)` or `limit != "none"`, a bad value may never reach the call. A variable
// is tested in its rule, and a rule's value anywhere.
func isTested(arg *ast.Term, call callSite, calls []callSite) bool {
	ref, _ := arg.Value.(ast.Ref)
	return slices.ContainsFunc(calls, func(other callSite) bool {
		_, isParser := validArguments[other.name]
		isBinding := other.name == ast.Assign.Name || other.name == ast.Member.Name || other.name == ast.MemberWithKey.Name
		return !isParser && !isBinding && (other.rule == call.rule || ref.HasPrefix(ast.DefaultRootRef)) &&
			slices.ContainsFunc(other.args, arg.Equal)
	})
}

// Returns the literals that a term stands for, as far as that doesn't depend on the input.
func (o outline) resolve(term *ast.Term, rule *ast.Rule, depth int) []*ast.Term {
	if depth == 0 {
		return nil
	}
	switch value := term.Value.(type) {
	case ast.Var:
		bindings := bindingsOf(value, rule)
		if len(bindings) != 1 || !bindings[0].target.Equal(term) || rule.Head.Args.Vars().Contains(value) {
			return nil
		}
		values := o.resolve(bindings[0].source, rule, depth-1)
		if bindings[0].isIteration {
			return elementsOf(values...)
		}
		return values
	case ast.Ref:
		rules := o.rulesAt(value)
		if len(rules) != 1 || !isUnconditional(rules[0]) || isCollection(rules[0]) || !value.HasPrefix(pathOf(rules[0])) {
			return nil
		}
		return selectPath(o.resolve(rules[0].Head.Value, rules[0], depth-1), value[len(pathOf(rules[0])):])
	}
	return []*ast.Term{term}
}

// `deny contains x` and `limits[x] := y` are empty if nothing matches.
func isCollection(rule *ast.Rule) bool {
	return rule.Head.RuleKind() == ast.MultiValue || !rule.Head.Ref().IsGround()
}

func isUnconditional(rule *ast.Rule) bool {
	return rule.Head.Value != nil && len(rule.Body) == 1 && rule.Body[0].String() == "true"
}

// Follows constant keys and `[_]`. Any other key may skip the bad values.
func selectPath(values []*ast.Term, path ast.Ref) []*ast.Term {
	for _, key := range path {
		if name, ok := key.Value.(ast.Var); ok && name.IsWildcard() {
			values = elementsOf(values...)
			continue
		}
		var selected []*ast.Term
		for _, value := range values {
			if found, err := value.Value.Find(ast.Ref{key}); err == nil {
				selected = append(selected, ast.NewTerm(found))
			}
		}
		values = selected
	}
	return values
}

func elementsOf(collections ...*ast.Term) (elements []*ast.Term) {
	add := func(element *ast.Term) { elements = append(elements, element) }
	for _, collection := range collections {
		switch value := collection.Value.(type) {
		case *ast.Array:
			value.Foreach(add)
		case ast.Set:
			value.Foreach(add)
		}
	}
	return elements
}

func isText(term *ast.Term) bool {
	_, ok := term.Value.(ast.String)
	return ok
}
