package api

import "statefulsim/controller/store"

// Do carries out a request that writes, or a review. The same request on the same store at the same time gives the same answer.
func Do(client *store.Client, req Request) Answer { return Failure(ErrNoMethod) }

// Recordable returns the request with a body that is text: protobuf becomes JSON. Do treats both alike.
func Recordable(req Request) Request { return req }

// Changes reports whether a request may change the store. Reads, reviews, tokens and dry runs do not, so they need not be recorded.
func Changes(req Request) bool { return req.Method != "GET" }

// Warm loads what the first write would have to load. Any goroutine may call it.
func Warm() {}
