package main

import (
	"log"
	"sync"
	"time"
)

const gossipInterval = 100 * time.Millisecond

// Gossip is a growing set that spreads in batches over a star around the first node.
// It survives partitions, loss and duplicates, but not crashes.
type Gossip[T comparable] struct {
	// OnReceive, if set, sees every batch from a peer, repeated ones included.
	OnReceive func(batch []T)
	// NoRetry and NoRelay are planted bugs.
	NoRetry, NoRelay bool

	mu     sync.Mutex
	seen   map[T]bool
	values []T
	owed   map[string][]T // by peer, until acknowledged
}

// Attach makes n take part in the gossip from its init on.
func (g *Gossip[T]) Attach(n *Node) {
	g.seen, g.owed = map[T]bool{}, map[string][]T{}
	n.OnInit = func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		peers := n.IDs[:1]
		if n.ID == n.IDs[0] {
			peers = n.IDs[1:]
		}
		for _, peer := range peers {
			g.owed[peer] = nil
			go g.feed(n, peer)
		}
	}
	Handle(n, "gossip", func(src string, req struct{ Batch []T }) (Body, error) {
		g.learn(req.Batch, func(peer string) bool { return peer != src && !g.NoRelay })
		if g.OnReceive != nil {
			g.OnReceive(req.Batch)
		}
		return nil, nil
	})
}

// Add puts values into the set.
func (g *Gossip[T]) Add(values ...T) {
	g.learn(values, func(string) bool { return true })
}

// Values returns a copy of the set, which is never nil.
func (g *Gossip[T]) Values() []T {
	g.mu.Lock()
	defer g.mu.Unlock()
	return append([]T{}, g.values...)
}

func (g *Gossip[T]) learn(values []T, tell func(peer string) bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, value := range values {
		if g.seen[value] {
			continue
		}
		g.seen[value] = true
		g.values = append(g.values, value)
		for peer, owed := range g.owed {
			if tell(peer) {
				g.owed[peer] = append(owed, value)
			}
		}
	}
}

func (g *Gossip[T]) feed(n *Node, peer string) {
	for range time.Tick(gossipInterval) {
		g.mu.Lock()
		batch := g.owed[peer]
		g.mu.Unlock()
		if len(batch) == 0 {
			continue
		}
		err := n.Call(peer, Body{"type": "gossip", "batch": batch}, nil)
		if err != nil {
			log.Printf("%s did not acknowledge a batch of %d", peer, len(batch))
		}
		if err == nil || g.NoRetry {
			g.mu.Lock()
			g.owed[peer] = g.owed[peer][len(batch):]
			g.mu.Unlock()
		}
	}
}
