package main

import (
	"slices"
	"sync"
)

// A version is a write with the Lamport timestamp of its transaction.
type version struct {
	Time   int    `json:"time"`
	Writer string `json:"writer"`
	Key    int    `json:"key"`
	Value  any    `json:"value"`
}

func (v version) after(other version) bool {
	return v.Time > other.Time || v.Time == other.Time && v.Writer > other.Writer
}

// txnRWRegister commits locally and gossips afterwards, so it is totally available. It is read
// committed because dependencies follow the timestamps, and only a key's final write is published.
func txnRWRegister(n *Node, publishOverwritten bool) {
	var mu sync.Mutex
	clock := 0
	registers := map[int]version{}

	versions := Gossip[version]{OnReceive: func(batch []version) {
		mu.Lock()
		defer mu.Unlock()
		for _, v := range batch {
			clock = max(clock, v.Time)
			if v.after(registers[v.Key]) {
				registers[v.Key] = v
			}
		}
	}}
	versions.Attach(n)

	Handle(n, "txn", func(_ string, req struct{ Txn []step }) (Body, error) {
		mu.Lock()
		defer mu.Unlock()
		clock++
		var writes []version
		for i, s := range req.Txn {
			if !s.writes() {
				req.Txn[i].value = registers[s.key].Value
				continue
			}
			if !publishOverwritten {
				writes = slices.DeleteFunc(writes, func(v version) bool { return v.Key == s.key })
			}
			registers[s.key] = version{clock, n.Incarnation, s.key, s.value}
			writes = append(writes, registers[s.key])
		}
		versions.Add(writes...)
		return Body{"txn": req.Txn}, nil
	})
}
