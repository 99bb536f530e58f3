package main

import "sync"

// kafka keeps each log under one key of lin-kv. A message's offset is its index.
func kafka(n *Node, countOffsetsLocally bool) {
	logs := Store[[]int]{Node: n, Service: "lin-kv"}
	commits := Store[*int]{Node: n, Service: "lin-kv"}
	var mu sync.Mutex
	sent := map[string]int{}

	type send struct {
		Key string
		Msg int
	}
	type positions struct{ Offsets map[string]int }

	Handle(n, "send", func(_ string, req send) (Body, error) {
		var offset int
		err := logs.Update("log/"+req.Key, func(log []int) []int {
			offset = len(log)
			return append(log, req.Msg)
		})
		if countOffsetsLocally {
			mu.Lock()
			defer mu.Unlock()
			offset = sent[req.Key]
			sent[req.Key]++
		}
		return Body{"offset": offset}, err
	})
	Handle(n, "poll", func(_ string, req positions) (Body, error) {
		msgs := map[string][][2]int{}
		for key, from := range req.Offsets {
			log, err := logs.Read("log/" + key)
			if err != nil {
				return nil, err
			}
			for offset := from; offset < len(log); offset++ {
				msgs[key] = append(msgs[key], [2]int{offset, log[offset]})
			}
		}
		return Body{"msgs": msgs}, nil
	})
	Handle(n, "commit_offsets", func(_ string, req positions) (Body, error) {
		for key, offset := range req.Offsets {
			err := commits.Update("commit/"+key, func(old *int) *int {
				if old != nil && *old > offset {
					return old
				}
				return &offset
			})
			if err != nil {
				return nil, err
			}
		}
		return nil, nil
	})
	Handle(n, "list_committed_offsets", func(_ string, req struct{ Keys []string }) (Body, error) {
		offsets := map[string]int{}
		for _, key := range req.Keys {
			offset, err := commits.Read("commit/" + key)
			if err != nil {
				return nil, err
			}
			if offset != nil {
				offsets[key] = *offset
			}
		}
		return Body{"offsets": offsets}, nil
	})
}
