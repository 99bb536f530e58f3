package main

// linKV passes each request on to a service, and relies on it arriving there at most once.
func linKV(n *Node, weakService bool) {
	service := "lin-kv"
	if weakService {
		service = "seq-kv"
	}
	for _, kind := range []string{"read", "write", "cas"} {
		Handle(n, kind, func(_ string, req Body) (Body, error) {
			var answer Body
			err := n.Call(service, req, &answer)
			return answer, err
		})
	}
}
