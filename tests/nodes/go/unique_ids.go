package main

import (
	"fmt"
	"sync/atomic"
)

// uniqueIDs counts after a prefix that changes when a crash resets the counter.
func uniqueIDs(n *Node, reusePrefix bool) {
	var counter atomic.Int64
	Handle(n, "generate", func(string, struct{}) (Body, error) {
		prefix := n.Incarnation
		if reusePrefix {
			prefix = n.ID
		}
		return Body{"id": fmt.Sprintf("%s-%d", prefix, counter.Add(1))}, nil
	})
}

// uniqueIDsFromOracle hands out the timestamps of lin-tso. It has no wrong variant.
func uniqueIDsFromOracle(n *Node, _ bool) {
	Handle(n, "generate", func(string, struct{}) (Body, error) {
		var answer struct{ TS int64 }
		err := n.Call("lin-tso", Body{"type": "ts"}, &answer)
		return Body{"id": answer.TS}, err
	})
}
