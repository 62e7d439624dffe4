package main

import (
	"maps"
	"slices"
	"strings"

	"github.com/open-policy-agent/opa/v1/ast"
)

// Finds expressions that were true for some input in regorus, the engine of earlier releases, and aren't in OPA.
// Only the entry points and the rules that they read count. A finding's message is the expression's text.
func findChangedForms(modules map[string]*ast.Module, entrypoints []string) ([]problem, error) {
	// Later stages rewrite the expressions beyond recognition.
	compiler := ast.NewCompiler().WithOnlyStagesUpTo(ast.StageResolveRefs)
	if compiler.Compile(modules); compiler.Failed() {
		return nil, compiler.Errors
	}
	in := inspector{seen: map[*ast.Rule]bool{}, findings: []problem{}}
	for _, name := range slices.Sorted(maps.Keys(compiler.Modules)) {
		in.rules = append(in.rules, compiler.Modules[name].Rules...)
	}
	for _, entrypoint := range entrypoints {
		in.follow(ast.MustParseRef(entrypoint))
	}
	if in.usesGlob {
		in.findings = append(in.findings, findChangedGlobs(in.texts)...)
	}
	slices.SortStableFunc(in.findings, func(a, b problem) int { return a.Line - b.Line })
	return in.findings, nil
}

type inspector struct {
	rules    []*ast.Rule
	seen     map[*ast.Rule]bool
	findings []problem
	// A pattern often stands in another rule than its call, so every text counts if any rule calls glob.match.
	texts    []*ast.Term
	usesGlob bool
}

func pathOf(rule *ast.Rule) ast.Ref {
	return rule.Module.Package.Path.Extend(rule.Head.Ref().GroundPrefix())
}

// Inspects the rules that a reference may read.
func (in *inspector) follow(ref ast.Ref) {
	prefix := ref.GroundPrefix()
	for _, rule := range in.rules {
		if path := pathOf(rule); in.seen[rule] || !(path.HasPrefix(prefix) || prefix.HasPrefix(path)) {
			continue
		}
		in.seen[rule] = true
		for _, arg := range rule.Head.Args {
			if isObjectPattern(arg.Value) {
				in.findings = append(in.findings, toFinding("object-pattern", arg.Location))
			}
		}
		for branch := rule; branch != nil; branch = branch.Else {
			in.inspectBody(branch.Body, scope{rules: in.rules}, branch.Head.Key, branch.Head.Value)
		}
	}
}

// `results` are the terms that the body yields.
func (in *inspector) inspectBody(body ast.Body, outer scope, results ...*ast.Term) {
	s := outer.enter(body)
	for _, expr := range body {
		if expr.Negated && !s.canEvaluateOperands(expr) {
			in.findings = append(in.findings, toFinding("negation", expr.Location))
		}
		if matchesObjectPattern(expr) {
			in.findings = append(in.findings, toFinding("object-pattern", expr.Location))
		}
		in.inspectNode(expr, s)
	}
	for _, term := range results {
		if term != nil {
			in.inspectNode(term, s)
		}
	}
}

func (in *inspector) inspectNode(node any, s scope) {
	ast.NewGenericVisitor(func(node any) bool {
		switch n := node.(type) {
		case *ast.ArrayComprehension:
			in.inspectBody(n.Body, s, n.Term)
		case *ast.SetComprehension:
			in.inspectBody(n.Body, s, n.Term)
		case *ast.ObjectComprehension:
			in.inspectBody(n.Body, s, n.Key, n.Value)
		case *ast.Every:
			in.inspectBody(n.Body, s.withElement(n.Value, n.Domain), n.Domain)
		case *ast.Term:
			in.inspectTerm(n)
			return false
		default:
			return false
		}
		return true
	}).Walk(node)
}

func (in *inspector) inspectTerm(term *ast.Term) {
	switch value := term.Value.(type) {
	case ast.Ref:
		in.usesGlob = in.usesGlob || value.Equal(ast.GlobMatch.Ref())
		if value.HasPrefix(ast.DefaultRootRef) {
			in.follow(value)
		}
	case ast.String:
		in.texts = append(in.texts, term)
	}
}

// In regorus, `**/` also matched no folder at all. A second pattern without it covers that case.
func findChangedGlobs(texts []*ast.Term) (findings []problem) {
	known := ast.NewSet(texts...)
	for _, term := range texts {
		pattern := string(term.Value.(ast.String))
		if !known.Contains(ast.StringTerm(strings.ReplaceAll(pattern, "**/", ""))) {
			findings = append(findings, toFinding("glob", term.Location))
		}
	}
	return findings
}

// In regorus, `{"name": name} := object` also matched an object with more keys.
func matchesObjectPattern(expr *ast.Expr) bool {
	var patterns []*ast.Term
	if call := iterationOf(expr); call != nil {
		patterns = call[1 : len(call)-1]
	} else if expr.IsAssignment() {
		patterns = expr.Operands()[:1]
	} else if expr.IsEquality() {
		patterns = expr.Operands()
	}
	return slices.ContainsFunc(patterns, func(term *ast.Term) bool { return isObjectPattern(term.Value) })
}

func isObjectPattern(value ast.Value) bool {
	switch v := value.(type) {
	case ast.Object:
		return v.Until(func(_, field *ast.Term) bool {
			_, isVariable := field.Value.(ast.Var)
			return isVariable || isObjectPattern(field.Value)
		})
	case *ast.Array:
		return v.Until(func(item *ast.Term) bool { return isObjectPattern(item.Value) })
	}
	return false
}

// Returns the call behind `some x in xs`, or nil.
func iterationOf(expr *ast.Expr) ast.Call {
	if some, ok := expr.Terms.(*ast.SomeDecl); ok {
		call, _ := some.Symbols[0].Value.(ast.Call)
		return call
	}
	return nil
}

func toFinding(code string, at *ast.Location) problem {
	return newProblem(code, string(at.Text), at)
}
