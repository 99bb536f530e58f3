package main

// broadcast ignores the suggested topology, since a star needs only two hops.
func broadcast(n *Node, noRetry bool) {
	messages := Gossip[int]{NoRetry: noRetry}
	messages.Attach(n)
	Handle(n, "topology", func(string, struct{}) (Body, error) { return nil, nil })
	Handle(n, "broadcast", func(_ string, req struct{ Message int }) (Body, error) {
		messages.Add(req.Message)
		return nil, nil
	})
	Handle(n, "read", func(string, struct{}) (Body, error) {
		return Body{"messages": messages.Values()}, nil
	})
}
