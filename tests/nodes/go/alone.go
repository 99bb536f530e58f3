package main

import "sync"

// The highest offset that kafkaAlone delivers with its bug.
const lastOffset = 40

// kafkaAlone is right on one node. A poll gives one message of each key.
func kafkaAlone(n *Node, hideTail bool) {
	var mu sync.Mutex
	logs, commits := map[string][]int{}, map[string]int{}

	Handle(n, "send", func(_ string, req struct {
		Key string
		Msg int
	}) (Body, error) {
		mu.Lock()
		defer mu.Unlock()
		logs[req.Key] = append(logs[req.Key], req.Msg)
		return Body{"offset": len(logs[req.Key]) - 1}, nil
	})
	Handle(n, "poll", func(_ string, req struct{ Offsets map[string]int }) (Body, error) {
		mu.Lock()
		defer mu.Unlock()
		msgs := map[string][][2]int{}
		for key, at := range req.Offsets {
			if at < len(logs[key]) && !(hideTail && at > lastOffset) {
				msgs[key] = [][2]int{{at, logs[key][at]}}
			}
		}
		return Body{"msgs": msgs}, nil
	})
	Handle(n, "commit_offsets", func(_ string, req struct{ Offsets map[string]int }) (Body, error) {
		mu.Lock()
		defer mu.Unlock()
		for key, offset := range req.Offsets {
			commits[key] = max(commits[key], offset)
		}
		return Body{}, nil
	})
	Handle(n, "list_committed_offsets", func(_ string, req struct{ Keys []string }) (Body, error) {
		mu.Lock()
		defer mu.Unlock()
		offsets := Body{}
		for _, key := range req.Keys {
			if offset, isKnown := commits[key]; isKnown {
				offsets[key] = offset
			}
		}
		return Body{"offsets": offsets}, nil
	})
}

// kafkaForgetful lists no committed offset.
func kafkaForgetful(n *Node, _ bool) {
	kafkaAlone(n, false)
	Handle(n, "list_committed_offsets", func(string, struct{}) (Body, error) {
		return Body{"offsets": Body{}}, nil
	})
}

// txnListAppendAlone is right on one node. Several nodes never hear of each other's appends.
func txnListAppendAlone(n *Node, _ bool) {
	var mu sync.Mutex
	var db lists

	Handle(n, "txn", func(_ string, req struct{ Txn []step }) (Body, error) {
		mu.Lock()
		defer mu.Unlock()
		db = db.execute(req.Txn)
		return Body{"txn": req.Txn}, nil
	})
}
