package main

import (
	"encoding/json"
	"errors"
	"sync"
)

// Store keeps values of type T in a key-value service. A missing key holds T's zero value.
type Store[T any] struct {
	Node    *Node
	Service string

	mu      sync.Mutex
	updates int
}

type record[T any] struct {
	Data T `json:"data"`
	// Applied numbers each incarnation's latest update, so that a retry never applies it twice.
	Applied map[string]int `json:"applied,omitempty"`
}

// Read returns a value that is as fresh as the service promises.
func (s *Store[T]) Read(key string) (T, error) {
	rec, _, err := s.load(key)
	return rec.Data, err
}

// Write overwrites a value.
func (s *Store[T]) Write(key string, value T) error {
	return s.Node.Call(s.Service, Body{"type": "write", "key": key, "value": record[T]{Data: value}}, nil)
}

// Update changes a value atomically. Of several calls of change, only the last takes effect.
// After an error, it may or may not have.
func (s *Store[T]) Update(key string, change func(T) T) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.updates++
	for {
		rec, raw, err := s.load(key)
		if err != nil {
			return err
		}
		if rec.Applied[s.Node.Incarnation] == s.updates {
			return nil // The refusal was for a duplicate of a cas that succeeded.
		}
		rec.Data = change(rec.Data)
		rec.Applied[s.Node.Incarnation] = s.updates
		cas := Body{"type": "cas", "key": key, "from": raw, "to": rec, "create_if_not_exists": true}
		if err := s.Node.Call(s.Service, cas, nil); !errors.Is(err, PreconditionFailed) {
			return err
		}
	}
}

func (s *Store[T]) load(key string) (record[T], json.RawMessage, error) {
	rec := record[T]{Applied: map[string]int{}}
	var answer struct{ Value json.RawMessage }
	err := s.Node.Call(s.Service, Body{"type": "read", "key": key}, &answer)
	if errors.Is(err, KeyMissing) {
		return rec, nil, nil
	}
	if err == nil {
		err = json.Unmarshal(answer.Value, &rec)
	}
	return rec, answer.Value, err
}
