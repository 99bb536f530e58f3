package main

import "encoding/json"

// A step of a transaction travels as the triple [kind, key, value].
type step struct {
	kind  string
	key   int
	value any
}

func (s step) writes() bool { return s.kind != "r" }

func (s step) MarshalJSON() ([]byte, error) {
	return json.Marshal([]any{s.kind, s.key, s.value})
}

func (s *step) UnmarshalJSON(data []byte) error {
	return json.Unmarshal(data, &[]any{&s.kind, &s.key, &s.value})
}
