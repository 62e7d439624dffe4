package main

import (
	"slices"

	"github.com/open-policy-agent/opa/v1/ast"
)

// The fields that PolicyInput requires.
var requiredFields = []string{
	"input.actions", "input.artifacts", "input.cluster", "input.modelReadsInternet", "input.steps",
	"input.gate.attempt", "input.gate.name", "input.gate.terms.mode",
	"input.now.iso", "input.now.minuteOfDay", "input.now.timeZone", "input.now.weekday",
	"input.pipeline.approvedBefore", "input.pipeline.name",
	"input.workload.jobId", "input.workload.name", "input.workload.namespace", "input.workload.objective",
	"input.workload.targetUrls",
}

// Functions that have a result for every value that a policy would give them. `lower(null)` has none, for example.
var totalFunctions = []string{
	"is_array", "is_boolean", "is_null", "is_number", "is_object", "is_set", "is_string", "type_name",
	"object.get", "object.keys", "sprintf",
}

// A scope knows which terms have a value wherever a body is true.
type scope struct {
	rules   []*ast.Rule
	defined []ast.Value
}

// A term in an expression without `not` must have a value, or the body is false in both engines.
func (s scope) enter(body ast.Body) scope {
	for _, expr := range body {
		if expr.Negated || expr.IsNot() || expr.IsOr() || expr.With != nil {
			continue
		}
		ast.NewGenericVisitor(func(node any) bool {
			switch n := node.(type) {
			case ast.Ref:
				s = s.with(n)
			case ast.Call:
				s = s.with(n)
			case *ast.ArrayComprehension, *ast.SetComprehension, *ast.ObjectComprehension, *ast.Every:
				return true
			}
			return false
		}).Walk(expr)
		s = s.withFacts(expr)
	}
	return s
}

func (s scope) withFacts(expr *ast.Expr) scope {
	if call := iterationOf(expr); call != nil {
		return s.withElement(call[len(call)-2], call[len(call)-1])
	}
	if expr.IsAssignment() {
		if ref, ok := expr.Operand(1).Value.(ast.Ref); ok {
			return s.withElement(expr.Operand(0), ast.NewTerm(ref[:len(ref)-1]))
		}
	}
	// "key" in object.keys(x)
	if expr.IsCall() && expr.Operator().Equal(ast.Member.Ref()) {
		if keys, ok := expr.Operand(1).Value.(ast.Call); ok && keys[0].String() == "object.keys" {
			if ref, ok := keys[1].Value.(ast.Ref); ok {
				return s.with(ref.Append(expr.Operand(0)))
			}
			return s.with(ast.Ref{keys[1], expr.Operand(0)})
		}
	}
	return s
}

// Every action has an ID and a title.
func (s scope) withElement(element, collection *ast.Term) scope {
	if collection.String() != "input.actions" {
		return s
	}
	return s.with(ast.Ref{element, ast.StringTerm("id")}).with(ast.Ref{element, ast.StringTerm("title")})
}

func (s scope) with(value ast.Value) scope {
	s.defined = append(slices.Clip(s.defined), value)
	return s
}

// OPA evaluates the operands of a negated expression before the `not`, so one without a value makes the whole body
// false. A reference that stands alone, or on one side of `==`, stays inside the negation.
func (s scope) canEvaluateOperands(expr *ast.Expr) bool {
	operands := expr.Operands()
	if term, ok := expr.Terms.(*ast.Term); ok {
		operands = []*ast.Term{term}
	}
	keepsRefs := !expr.IsCall() || expr.IsEquality() || expr.Operator().Equal(ast.Equal.Ref())
	for _, operand := range operands {
		parts := []*ast.Term{operand}
		if ref, ok := operand.Value.(ast.Ref); ok && keepsRefs {
			parts = ref
		}
		if !s.haveValues(parts...) {
			return false
		}
	}
	return true
}

func (s scope) haveValues(terms ...*ast.Term) bool {
	return !slices.ContainsFunc(terms, s.mayLackValue)
}

func (s scope) mayLackValue(term *ast.Term) bool {
	switch value := term.Value.(type) {
	case ast.Ref:
		return !s.isDefined(value)
	case ast.Call:
		isKnown := slices.ContainsFunc(s.defined, func(known ast.Value) bool { return value.Compare(known) == 0 })
		return !isKnown && !(s.isTotal(value) && s.haveValues(value[1:]...))
	case *ast.Array:
		return value.Until(s.mayLackValue)
	case ast.Set:
		return value.Until(s.mayLackValue)
	case ast.Object:
		return value.Until(func(key, field *ast.Term) bool { return !s.haveValues(key, field) })
	}
	return false
}

func (s scope) isTotal(call ast.Call) bool {
	name, _ := call[0].Value.(ast.Ref)
	if name.Equal(ast.Count.Ref()) {
		ref, _ := call[1].Value.(ast.Ref)
		return ast.IsComprehension(call[1].Value) || call[1].String() == "input.actions" || s.hasRule(ref, isCollection)
	}
	return slices.Contains(totalFunctions, name.String()) || s.hasRule(name, s.alwaysApplies)
}

func (s scope) isDefined(ref ast.Ref) bool {
	extends := func(known ast.Value) bool {
		longer, ok := known.(ast.Ref)
		return ok && longer.HasPrefix(ref)
	}
	return slices.ContainsFunc(s.defined, extends) ||
		slices.ContainsFunc(requiredFields, func(field string) bool { return extends(ast.MustParseRef(field)) }) ||
		s.hasRule(ref, isCollection) || s.hasRule(ref, s.alwaysApplies) || s.isInConstant(ref)
}

func (s scope) hasRule(ref ast.Ref, matches func(*ast.Rule) bool) bool {
	return slices.ContainsFunc(s.rules, func(rule *ast.Rule) bool { return pathOf(rule).Equal(ref) && matches(rule) })
}

// `deny contains x` and `limits[x] := y` are empty if nothing matches.
func isCollection(rule *ast.Rule) bool {
	return rule.Head.RuleKind() == ast.MultiValue || !rule.Head.Ref().IsGround()
}

func (s scope) alwaysApplies(rule *ast.Rule) bool {
	if rule.Default || rule.Else != nil && s.alwaysApplies(rule.Else) {
		return true
	}
	takesAnything := !slices.ContainsFunc(rule.Head.Args, func(arg *ast.Term) bool { return arg.IsGround() })
	return takesAnything && isUnconditional(rule) && scope{rules: s.rules}.haveValues(rule.Head.Value)
}

// For `limits.EUR`, with `limits := {"EUR": 100}`.
func (s scope) isInConstant(ref ast.Ref) bool {
	return slices.ContainsFunc(s.rules, func(rule *ast.Rule) bool {
		path := pathOf(rule)
		if !ref.HasPrefix(path) || !isUnconditional(rule) || !ast.IsConstant(rule.Head.Value.Value) {
			return false
		}
		_, err := rule.Head.Value.Value.Find(ref[len(path):])
		return err == nil
	})
}

func isUnconditional(rule *ast.Rule) bool {
	return rule.Head.Value != nil && len(rule.Body) == 1 && rule.Body[0].String() == "true"
}
