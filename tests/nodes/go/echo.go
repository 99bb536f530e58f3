package main

// echo answers with what it was sent.
func echo(n *Node, wrapPayload bool) {
	Handle(n, "echo", func(_ string, req struct{ Echo any }) (Body, error) {
		if wrapPayload {
			return Body{"echo": req}, nil
		}
		return Body{"echo": req.Echo}, nil
	})
}
