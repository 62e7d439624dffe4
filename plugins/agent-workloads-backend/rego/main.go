//go:build wasip1

// OPA's evaluator as a WASI module. worker.js is the only caller.
package main

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"runtime"
	"runtime/debug"
	"unsafe"

	"github.com/open-policy-agent/opa/v1/ast"
	"github.com/open-policy-agent/opa/v1/topdown"
)

// The module can't grow past 256 MiB, so garbage is collected well before that.
const softMemoryLimit = 176 << 20

// A call evaluates a query, or looks at the rules behind a reference. An empty call only compiles the program.
type call struct {
	Query string `json:"query"`
	// Several queries, for each input of a list.
	Queries         []string `json:"queries"`
	Defines         string   `json:"defines"`
	EscapedSearches []string `json:"escapedSearches"`
}

// A problem is an error or a finding, with its place if OPA knows it.
type problem struct {
	Code    string `json:"code"`
	Message string `json:"message"`
	File    string `json:"file,omitempty"`
	Line    int    `json:"line,omitempty"`
	Column  int    `json:"column,omitempty"`
}

// Without a result and errors, the query is undefined.
type reply struct {
	Result *any      `json:"result,omitempty"`
	Errors []problem `json:"errors,omitempty"`
}

// Globals keep the buffers alive while the caller uses them.
var requestBuffer, replyBuffer []byte

func init() {
	debug.SetMemoryLimit(softMemoryLimit)
	// The heap is small, so at the default of 100 it is collected so often that evaluations take up to a tenth longer.
	debug.SetGCPercent(150)
}

//go:wasmexport reserve
func reserve(length int32) unsafe.Pointer {
	requestBuffer = make([]byte, length)
	return unsafe.Pointer(&requestBuffer[0])
}

// Answers the request in the reserved buffer. Returns the address of the reply's length (4 bytes, little endian),
// which is followed by the reply as JSON.
//
//go:wasmexport answer
func answer() unsafe.Pointer {
	// See yielder.
	runtime.Gosched()
	result, err := handle(requestBuffer)
	text, err := encode(result, err)
	if err != nil {
		text, _ = encode(nil, err)
	}
	requestBuffer = nil
	replyBuffer = append(binary.LittleEndian.AppendUint32(nil, uint32(len(text))), text...)
	return unsafe.Pointer(&replyBuffer[0])
}

// A request is three lines of JSON: the program, the call and the input. The first line is the key of the cache, so
// that a known program isn't even parsed.
func handle(request []byte) (*any, error) {
	lines := bytes.SplitN(request, []byte("\n"), 3)
	var c call
	if err := json.Unmarshal(lines[1], &c); err != nil {
		return nil, err
	}
	p, err := loadProgram(lines[0])
	if err != nil {
		return nil, err
	}
	var result any
	switch {
	case c.Query != "":
		return p.evaluateOne(c.Query, lines[2])
	case c.Queries != nil:
		result, err = p.evaluateAll(c.Queries, lines[2])
	case c.Defines != "":
		result = len(p.compiler.GetRules(ast.MustParseRef(c.Defines))) > 0
	case c.EscapedSearches != nil:
		result = findEscapedSearches(p.outline, c.EscapedSearches, p.data)
	}
	return &result, err
}

func encode(result *any, err error) ([]byte, error) {
	if err != nil {
		return json.Marshal(reply{Errors: toProblems(err)})
	}
	return json.Marshal(reply{Result: result})
}

func toProblems(err error) []problem {
	if list, ok := errors.AsType[ast.Errors](err); ok {
		problems := make([]problem, len(list))
		for i, e := range list {
			problems[i] = newProblem(e.Code, e.Message, e.Location)
			if details, ok := e.Details.(*ast.ArgErrDetail); ok {
				lines := details.Lines()
				problems[i].Message += ": " + lines[0] + ", " + lines[1]
			}
		}
		return problems
	}
	if e, ok := errors.AsType[*topdown.Error](err); ok {
		return []problem{newProblem(e.Code, e.Message, e.Location)}
	}
	if e, ok := errors.AsType[*ast.Error](err); ok {
		return []problem{newProblem(e.Code, e.Message, e.Location)}
	}
	return []problem{{Message: err.Error()}}
}

func newProblem(code, message string, at *ast.Location) problem {
	if at == nil {
		return problem{Code: code, Message: message}
	}
	return problem{Code: code, Message: message, File: at.File, Line: at.Row, Column: at.Col}
}

func main() {}
