package main

import (
	"maps"
	"slices"

	"github.com/open-policy-agent/opa/v1/ast"
)

// An outline has the rules of a program as they were written, except that names of rules are complete references.
type outline struct {
	rules []*ast.Rule
	paths []ast.Ref
}

// A callSite is a call of a built-in function, or of one that the policy defines.
type callSite struct {
	name string
	args []*ast.Term
	at   *ast.Location
	// The rule, or its `else` branch.
	rule *ast.Rule
}

func newOutline(modules map[string]*ast.Module) (outline, error) {
	var o outline
	// Later stages rewrite the expressions beyond recognition.
	compiler := ast.NewCompiler().WithOnlyStagesUpTo(ast.StageResolveRefs)
	if compiler.Compile(modules); compiler.Failed() {
		return o, compiler.Errors
	}
	for _, name := range slices.Sorted(maps.Keys(compiler.Modules)) {
		for _, rule := range compiler.Modules[name].Rules {
			o.rules = append(o.rules, rule)
			o.paths = append(o.paths, pathOf(rule))
		}
	}
	return o, nil
}

func pathOf(rule *ast.Rule) ast.Ref {
	return rule.Module.Package.Path.Extend(rule.Head.Ref().GroundPrefix())
}

// Returns the rules that a reference may read.
func (o outline) rulesAt(ref ast.Ref) (rules []*ast.Rule) {
	if !ref.HasPrefix(ast.DefaultRootRef) {
		return nil
	}
	prefix := ref.GroundPrefix()
	for i, path := range o.paths {
		if path.HasPrefix(prefix) || prefix.HasPrefix(path) {
			rules = append(rules, o.rules[i])
		}
	}
	return rules
}

// Returns the entry points and the rules that they read, directly or not.
func (o outline) usedRules(entrypoints []string) (used []*ast.Rule) {
	seen := map[*ast.Rule]bool{}
	add := func(ref ast.Ref) bool {
		for _, rule := range o.rulesAt(ref) {
			if !seen[rule] {
				seen[rule] = true
				used = append(used, rule)
			}
		}
		return false
	}
	for _, entrypoint := range entrypoints {
		add(ast.MustParseRef(entrypoint))
	}
	for i := 0; i < len(used); i++ {
		ast.WalkRefs(used[i], add)
	}
	return used
}

// Returns the calls in the used rules, by line.
func (o outline) usedCalls(entrypoints []string) (calls []callSite) {
	for _, rule := range o.usedRules(entrypoints) {
		for branch := rule; branch != nil; branch = branch.Else {
			walkBranch(branch, func(node any) {
				if call, at := asCall(node); call != nil && at != nil {
					calls = append(calls, callSite{call[0].String(), call[1:], at, branch})
				}
			})
		}
	}
	slices.SortStableFunc(calls, func(a, b callSite) int { return a.at.Row - b.at.Row })
	return calls
}

func asCall(node any) (ast.Call, *ast.Location) {
	switch n := node.(type) {
	case *ast.Expr:
		terms, _ := n.Terms.([]*ast.Term)
		return terms, n.Location
	case *ast.Term:
		call, _ := n.Value.(ast.Call)
		return call, n.Location
	}
	return nil, nil
}

// Visits a rule without its `else`.
func walkBranch(rule *ast.Rule, visit func(node any)) {
	visitor := ast.NewGenericVisitor(func(node any) bool {
		visit(node)
		return false
	})
	visitor.Walk(rule.Body)
	visitor.Walk(rule.Head)
}

// A binding gives the variables in `target` their values: from `source`, or from each of its elements.
type binding struct {
	target, source *ast.Term
	isIteration    bool
}

// Comprehensions can use a name again, so a variable can have several bindings.
func bindingsOf(name ast.Var, rule *ast.Rule) (bindings []binding) {
	add := func(b binding) {
		if _, isRef := b.target.Value.(ast.Ref); !isRef && b.target.Vars().Contains(name) {
			bindings = append(bindings, b)
		}
	}
	walkBranch(rule, func(node any) {
		expr, ok := node.(*ast.Expr)
		if !ok {
			return
		}
		if every, ok := expr.Terms.(*ast.Every); ok {
			add(binding{every.Value, every.Domain, true})
		} else if call := iterationOf(expr); call != nil {
			add(binding{call[len(call)-2], call[len(call)-1], true})
		} else if !expr.Negated && (expr.IsAssignment() || expr.IsEquality()) {
			add(binding{expr.Operand(0), expr.Operand(1), false})
		}
	})
	return bindings
}

// Returns the call behind `some x in xs`, or nil.
func iterationOf(expr *ast.Expr) ast.Call {
	if some, ok := expr.Terms.(*ast.SomeDecl); ok {
		call, _ := some.Symbols[0].Value.(ast.Call)
		return call
	}
	return nil
}
