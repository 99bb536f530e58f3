package main

import (
	"slices"
	"sync"
)

type lists map[int][]any

// txnListAppend is strictly serializable: the whole database is one value in lin-kv.
// With reads from the cache it is still serializable, but not strictly.
func txnListAppend(n *Node, readFromCache bool) {
	store := Store[lists]{Node: n, Service: "lin-kv"}
	var mu sync.Mutex
	var cache lists

	Handle(n, "txn", func(_ string, req struct{ Txn []step }) (Body, error) {
		mu.Lock()
		defer mu.Unlock()
		if readFromCache && !slices.ContainsFunc(req.Txn, step.writes) {
			cache.execute(req.Txn)
			return Body{"txn": req.Txn}, nil
		}
		var next lists
		err := store.Update("database", func(db lists) lists {
			next = db.execute(req.Txn)
			return next
		})
		if err != nil {
			return nil, err
		}
		cache = next
		return Body{"txn": req.Txn}, nil
	})
}

// execute fills in the reads of txn, and returns the database with its appends.
func (db lists) execute(txn []step) lists {
	if db == nil {
		db = lists{}
	}
	for i, s := range txn {
		if s.writes() {
			db[s.key] = append(db[s.key], s.value)
		} else {
			txn[i].value = db[s.key]
		}
	}
	return db
}
