package main

import "math/rand"

// gCounter keeps the sum in seq-kv.
func gCounter(n *Node, writeWithoutCAS bool) {
	store := Store[int]{Node: n, Service: "seq-kv"}
	// seq-kv may show any state since this node's last write, so a write brings it up to date.
	catchUp := func() error { return store.Write("barrier", int(rand.Int31())) }

	Handle(n, "add", func(_ string, req struct{ Delta int }) (Body, error) {
		if writeWithoutCAS {
			sum, err := store.Read("sum")
			if err != nil {
				return nil, err
			}
			return nil, store.Write("sum", sum+req.Delta)
		}
		return nil, store.Update("sum", func(sum int) int { return sum + req.Delta })
	})
	Handle(n, "read", func(string, struct{}) (Body, error) {
		if err := catchUp(); err != nil {
			return nil, err
		}
		sum, err := store.Read("sum")
		return Body{"value": sum}, err
	})
}
