package main

import (
	"regexp"
	"slices"
	"strings"

	"github.com/open-policy-agent/opa/v1/ast"
)

// For each function that searches, which argument is the text and which the pattern.
var searches = map[string]struct{ text, pattern int }{
	"contains": {0, 1}, "startswith": {0, 1}, "endswith": {0, 1}, "indexof": {0, 1}, "indexof_n": {0, 1},
	"split": {0, 1}, "replace": {0, 1}, "strings.count": {0, 1},
	"strings.any_prefix_match": {0, 1}, "strings.any_suffix_match": {0, 1},
	"regex.match": {1, 0}, "regex.split": {1, 0}, "regex.find_n": {1, 0}, "regex.find_all_string_submatch_n": {1, 0},
	"regex.replace": {0, 1}, "glob.match": {2, 0},
}

var escapes = map[string]string{"<": "u003c", ">": "u003e", "&": "u0026"}

var namedGroup = regexp.MustCompile(`\(\?P?<\w+>`)

// Finds searches for <, > or & in the result of json.marshal, which escapes them.
func findEscapedSearches(o outline, entrypoints []string, data ast.Value) []problem {
	findings := []problem{}
	calls := o.usedCalls(entrypoints)
	trace := func(call callSite, index int) *origins {
		found := &origins{outline: o, calls: calls, data: data, seen: map[*ast.Term]bool{}}
		found.add(call.args[index], call.rule)
		return found
	}
	for _, call := range calls {
		search, ok := searches[call.name]
		if !ok {
			continue
		}
		text := trace(call, search.text)
		if !text.isMarshaled {
			continue
		}
		pattern := trace(call, search.pattern)
		for character, escape := range escapes {
			// A policy that names the escape has allowed for it.
			if pattern.mentions(character) && !pattern.mentions(escape) && !text.mentions(escape) {
				findings = append(findings, newProblem("marshal", string(call.at.Text), call.at))
				break
			}
		}
	}
	return findings
}

// What a value may be made of, through variables, rules, functions and settings.
type origins struct {
	outline
	calls       []callSite
	data        ast.Value
	seen        map[*ast.Term]bool
	texts       []string
	isMarshaled bool
}

func (o *origins) mentions(part string) bool {
	return slices.ContainsFunc(o.texts, func(text string) bool { return strings.Contains(text, part) })
}

func (o *origins) add(term *ast.Term, rule *ast.Rule) {
	if term == nil || o.seen[term] {
		return
	}
	o.seen[term] = true
	ast.WalkTerms(term, func(part *ast.Term) bool {
		switch value := part.Value.(type) {
		case ast.String:
			o.texts = append(o.texts, namedGroup.ReplaceAllString(string(value), ""))
		case ast.Var:
			o.addVariable(value, rule)
		case ast.Ref:
			o.addDocument(value, rule)
		case ast.Call:
			name := value[0].String()
			o.isMarshaled = o.isMarshaled || strings.HasPrefix(name, ast.JSONMarshal.Name)
			return name == ast.JSONUnmarshal.Name
		}
		return false
	})
}

func (o *origins) addVariable(name ast.Var, rule *ast.Rule) {
	for _, b := range bindingsOf(name, rule) {
		o.add(b.source, rule)
	}
	index := slices.IndexFunc(rule.Head.Args, func(arg *ast.Term) bool { return arg.Vars().Contains(name) })
	if index < 0 {
		return
	}
	function := pathOf(rule).String()
	for _, call := range o.calls {
		if call.name == function {
			o.add(call.args[index], call.rule)
		}
	}
}

func (o *origins) addDocument(ref ast.Ref, from *ast.Rule) {
	if !ref.HasPrefix(ast.DefaultRootRef) {
		return
	}
	if setting, err := o.data.Find(ref.GroundPrefix()[1:]); err == nil {
		o.add(ast.NewTerm(setting), from)
	}
	for _, rule := range o.rulesAt(ref) {
		for branch := rule; branch != nil; branch = branch.Else {
			o.add(branch.Head.Key, branch)
			o.add(branch.Head.Value, branch)
		}
	}
}
