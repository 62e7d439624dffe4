package main

import (
	"context"
	"fmt"
	"slices"

	"github.com/open-policy-agent/opa/v1/ast"
	"github.com/open-policy-agent/opa/v1/metrics"
	"github.com/open-policy-agent/opa/v1/rego"
	"github.com/open-policy-agent/opa/v1/storage"
	"github.com/open-policy-agent/opa/v1/storage/inmem"
	"github.com/open-policy-agent/opa/v1/topdown"
	"github.com/open-policy-agent/opa/v1/util"
)

// A compiled policy takes up to 100 times the size of its text, and all of them share the memory limit.
const (
	maxCachedBytes    = 400 << 10
	maxCachedPrograms = 64
)

// The compiler refuses a policy that calls one of these, because they reach the network or the host.
var hostFunctions = map[string]struct{}{
	ast.HTTPSend.Name:        {},
	ast.NetLookupIPAddr.Name: {},
	ast.OPARuntime.Name:      {},
}

// A program is a set of compiled policies with their data.
type program struct {
	key              string
	outline          outline
	data             ast.Value
	compiler         *ast.Compiler
	store            storage.Store
	queries          map[string]rego.PreparedEvalQuery
	invalidConstants []problem
}

// An outcome has no value if the query is undefined. As in `opa eval`, a function that fails is undefined.
type outcome struct {
	Value    *any      `json:"value,omitempty"`
	Failures []problem `json:"failures"`
}

// A batch has, for each input, the outcome of each query.
type batch struct {
	Outcomes         [][]outcome `json:"outcomes"`
	InvalidConstants []problem   `json:"invalidConstants"`
}

// The most recently used program comes first.
var cache []*program

func loadProgram(source []byte) (*program, error) {
	index := slices.IndexFunc(cache, func(p *program) bool { return p.key == string(source) })
	if index >= 0 {
		p := cache[index]
		cache = slices.Insert(slices.Delete(cache, index, index+1), 0, p)
		return p, nil
	}
	size := len(source)
	for i, p := range cache {
		if size += len(p.key); size > maxCachedBytes || i+1 >= maxCachedPrograms {
			cache = slices.Delete(cache, i, len(cache))
			break
		}
	}
	p, err := compile(source)
	if err == nil {
		cache = slices.Insert(cache, 0, p)
	}
	return p, err
}

func compile(source []byte) (*program, error) {
	var parts struct {
		Policies []struct{ Name, Text string }
		Data     map[string]any
		// Constants are checked in the rules that these read.
		Entrypoints []string
	}
	if err := util.UnmarshalJSON(source, &parts); err != nil {
		return nil, err
	}
	modules := map[string]*ast.Module{}
	for _, policy := range parts.Policies {
		module, err := ast.ParseModule(policy.Name, policy.Text)
		if err != nil {
			return nil, err
		}
		modules[policy.Name] = module
	}
	compiler := ast.NewCompiler().WithUnsafeBuiltins(hostFunctions)
	if compiler.Compile(modules); compiler.Failed() {
		return nil, compiler.Errors
	}
	o, err := newOutline(modules)
	if err != nil {
		return nil, err
	}
	data, err := ast.InterfaceToValue(parts.Data)
	if err != nil {
		return nil, err
	}
	return &program{
		key:              string(source),
		outline:          o,
		data:             data,
		invalidConstants: findInvalidConstants(o, parts.Entrypoints),
		compiler:         compiler,
		store:            inmem.NewFromObjectWithOpts(parts.Data, inmem.OptReturnASTValuesOnRead(true)),
		queries:          map[string]rego.PreparedEvalQuery{},
	}, nil
}

func (p *program) evaluateOne(query string, inputText []byte) (*any, error) {
	input, err := parseInput(inputText)
	if err != nil {
		return nil, err
	}
	result, err := p.evaluate(query, input)
	return result.Value, err
}

func (p *program) evaluateAll(queries []string, inputsText []byte) (batch, error) {
	all := batch{Outcomes: [][]outcome{}, InvalidConstants: p.invalidConstants}
	inputs, err := parseInput(inputsText)
	if err != nil {
		return all, err
	}
	for _, input := range elementsOf(ast.NewTerm(inputs)) {
		outcomes := make([]outcome, len(queries))
		for i, query := range queries {
			if outcomes[i], err = p.evaluate(query, input.Value); err != nil {
				return all, err
			}
		}
		all.Outcomes = append(all.Outcomes, outcomes)
	}
	return all, nil
}

func parseInput(text []byte) (ast.Value, error) {
	var document any
	if err := util.UnmarshalJSON(text, &document); err != nil {
		return nil, err
	}
	return ast.InterfaceToValue(document)
}

func (p *program) evaluate(query string, input ast.Value) (outcome, error) {
	prepared, err := p.prepare(query)
	if err != nil {
		return outcome{}, err
	}
	var failures []topdown.Error
	results, err := prepared.Eval(
		context.Background(),
		rego.EvalParsedInput(input),
		rego.EvalBuiltinErrorList(&failures),
		rego.EvalExternalCancel(&scheduler),
		rego.EvalMetrics(metrics.NoOp()),
	)
	result := outcome{Failures: summarizeFailures(failures)}
	if len(results) > 0 {
		result.Value = new(results[0].Bindings["result"])
	}
	return result, err
}

func (p *program) prepare(query string) (rego.PreparedEvalQuery, error) {
	if prepared, ok := p.queries[query]; ok {
		return prepared, nil
	}
	prepared, err := rego.New(
		rego.Compiler(p.compiler),
		rego.Store(p.store),
		rego.Query(fmt.Sprintf("result = %s", query)),
	).PrepareForEval(context.Background())
	if err == nil {
		p.queries[query] = prepared
	}
	return prepared, err
}
