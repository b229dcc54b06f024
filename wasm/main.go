//go:build js

// Command wasm runs the simulator in the browser. It defines a global JavaScript object named
// controllerscope with one function for each method of package api. Each function takes a JSON
// string and returns one. During a long call, it calls that object's onProgress, if the host has set one.
package main

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"

	"github.com/hack-pad/safejs"

	"controllerscope/wasm/api"
)

const usageError = `{"error":"want exactly one argument, a JSON string"}`

// tuneGC lets about the same amount of garbage collect, whatever the size of the heap. WebAssembly has one
// thread, so each collection delays a command, but it also never returns memory to the browser.
func tuneGC() {
	const garbageBytes, minPercent, maxPercent = 48 << 20, 50, 1000
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	percent := 100 * garbageBytes / max(1, live[0].Value.Uint64())
	debug.SetGCPercent(int(min(max(percent, minPercent), maxPercent)))
}

// collectEarly collects garbage if that will soon be due. After 30 minutes in the sandbox, a collection takes about
// 400 ms, and preparing a spare run could otherwise leave it to the reader's next command.
func collectEarly() {
	heap := []metrics.Sample{
		{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/objects:bytes"}, {Name: "/gc/heap/goal:bytes"},
	}
	metrics.Read(heap)
	live, used, goal := heap[0].Value.Uint64(), heap[1].Value.Uint64(), heap[2].Value.Uint64()
	if used > (live+goal)/2 {
		runtime.GC()
	}
}

func main() {
	tuneGC()
	if err := register(api.New()); err != nil {
		panic(err)
	}
	select {} // the functions can only be called while the program is running
}

func register(a *api.API) error {
	objectClass, err := safejs.Global().Get("Object")
	if err != nil {
		return err
	}
	exports, err := objectClass.New()
	if err != nil {
		return err
	}
	a.Progress = func(states int) {
		// WebAssembly has no preemption. Unless a long search yields, a garbage collection can drag on
		// while the heap grows past the memory limit.
		runtime.Gosched()
		if listener, err := exports.Get("onProgress"); err == nil && listener.Type() == safejs.TypeFunction {
			_, _ = listener.Invoke(states) // a failure must not end the check
		}
	}
	a.Idle = collectEarly
	for _, method := range api.Methods() {
		function, err := safejs.FuncOf(func(_ safejs.Value, args []safejs.Value) any {
			if len(args) != 1 {
				return usageError
			}
			request, err := args[0].String()
			if err != nil {
				return usageError
			}
			defer tuneGC()
			return a.Call(method, request)
		})
		if err != nil {
			return err
		}
		if err := exports.Set(method, function); err != nil {
			return err
		}
	}
	return safejs.Global().Set("controllerscope", exports)
}
