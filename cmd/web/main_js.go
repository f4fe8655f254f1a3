// This setting allows seeding the global source of math/rand, from which raft draws its time-outs.
//
//go:debug randseednop=0

package main

import (
	"syscall/js"

	"statefulsim/sim/ui/web/worker"
)

func main() {
	js.Global().Set("simCall", js.FuncOf(func(_ js.Value, args []js.Value) any {
		args = append(args, js.Undefined(), js.Undefined()) // a call with too few arguments is refused like any other wrong one
		return string(worker.Call(args[0].String(), []byte(args[1].String()), progress))
	}))
	select {}
}

// progress is called inside a bubble of virtual time, where JavaScript must not call back.
func progress(news []byte) {
	if tell := js.Global().Get("simProgress"); tell.Type() == js.TypeFunction {
		tell.Invoke(string(news))
	}
}
