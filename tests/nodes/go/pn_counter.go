package main

import "sync"

// A tally is what one node has added and subtracted. Both only grow, so the largest is the latest.
type tally struct {
	Owner string `json:"owner"`
	Up    int    `json:"up"`
	Down  int    `json:"down"`
}

// pnCounter gossips tallies. With a single total, taking the largest undoes subtractions.
func pnCounter(n *Node, singleTotal bool) {
	var (
		mu       sync.Mutex
		up, down int
		tallies  Gossip[tally]
	)
	tallies.Attach(n)
	Handle(n, "add", func(_ string, req struct{ Delta int }) (Body, error) {
		mu.Lock()
		defer mu.Unlock()
		if req.Delta >= 0 || singleTotal {
			up += req.Delta
		} else {
			down -= req.Delta
		}
		tallies.Add(tally{n.Incarnation, up, down})
		return nil, nil
	})
	Handle(n, "read", func(string, struct{}) (Body, error) {
		latest := map[string]tally{}
		for _, t := range tallies.Values() {
			known := latest[t.Owner]
			latest[t.Owner] = tally{t.Owner, max(known.Up, t.Up), max(known.Down, t.Down)}
		}
		sum := 0
		for _, t := range latest {
			sum += t.Up - t.Down
		}
		return Body{"value": sum}, nil
	})
}
