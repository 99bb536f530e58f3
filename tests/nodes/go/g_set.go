package main

// gSet gossips its elements. Without relaying, they get no further than the hub.
func gSet(n *Node, noRelay bool) {
	elements := Gossip[int]{NoRelay: noRelay}
	elements.Attach(n)
	Handle(n, "add", func(_ string, req struct{ Element int }) (Body, error) {
		elements.Add(req.Element)
		return nil, nil
	})
	Handle(n, "read", func(string, struct{}) (Body, error) {
		return Body{"value": elements.Values()}, nil
	})
}
