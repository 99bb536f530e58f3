package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"maps"
	"math/rand"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

const rpcTimeout = time.Second

// Code is an error of Maelstrom's protocol.
type Code int

const (
	Timeout            Code = 0
	NotSupported       Code = 10
	Malformed          Code = 12
	Crash              Code = 13
	KeyMissing         Code = 20
	PreconditionFailed Code = 22
)

func (c Code) Error() string { return fmt.Sprintf("error %d", int(c)) }

// Body holds the fields of an outgoing message.
type Body map[string]any

type message struct {
	Src    string
	Body   json.RawMessage
	header header
}

type header struct {
	Type      string
	MsgID     int64 `json:"msg_id"`
	InReplyTo int64 `json:"in_reply_to"`
	Code      Code
}

// Node handles each request in a goroutine of its own.
type Node struct {
	ID  string
	IDs []string
	// Incarnation differs between nodes, and between the lives of one node.
	Incarnation string
	// OnInit runs once the fields above are set.
	OnInit func()

	handlers map[string]func(message) (Body, error)
	lastID   atomic.Int64
	pending  sync.Map // from msg_id to chan message
	stdout   sync.Mutex
}

// NewNode returns a node that handles only init.
func NewNode() *Node {
	n := &Node{OnInit: func() {}, handlers: map[string]func(message) (Body, error){}}
	// An answer to a request from before a crash must not match a new request.
	n.lastID.Store(rand.Int63n(1 << 30))
	type request struct {
		ID  string   `json:"node_id"`
		IDs []string `json:"node_ids"`
	}
	Handle(n, "init", func(_ string, req request) (Body, error) {
		n.ID, n.IDs = req.ID, req.IDs
		n.Incarnation = fmt.Sprintf("%s-%x", n.ID, rand.Uint64())
		n.OnInit()
		log.Printf("%s is ready", n.ID)
		return nil, nil
	})
	return n
}

// Handle answers the requests of one type with the fields or the error that handler returns.
func Handle[R any](n *Node, kind string, handler func(src string, req R) (Body, error)) {
	n.handlers[kind] = func(msg message) (Body, error) {
		var req R
		if err := json.Unmarshal(msg.Body, &req); err != nil {
			return nil, fmt.Errorf("%w: %v", Malformed, err)
		}
		return handler(msg.Src, req)
	}
}

// Run serves messages until the input ends.
func (n *Node) Run() error {
	var serving sync.WaitGroup
	defer serving.Wait()
	input := json.NewDecoder(os.Stdin)
	for {
		var msg message
		if err := input.Decode(&msg); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
		if err := json.Unmarshal(msg.Body, &msg.header); err != nil {
			return err
		}
		switch {
		case msg.header.InReplyTo != 0:
			if caller, ok := n.pending.LoadAndDelete(msg.header.InReplyTo); ok {
				caller.(chan message) <- msg
			}
		case msg.header.Type == "init":
			n.serve(msg)
		case n.ID != "":
			serving.Add(1)
			go func() {
				defer serving.Done()
				n.serve(msg)
			}()
		}
	}
}

// Call sends a request once and waits. It decodes the answer into result, unless that is nil.
func (n *Node) Call(dest string, body Body, result any) error {
	id, answer := n.lastID.Add(1), make(chan message, 1)
	n.pending.Store(id, answer)
	defer n.pending.Delete(id)
	timer := time.NewTimer(rpcTimeout)
	defer timer.Stop()

	n.send(dest, body, Body{"msg_id": id})
	select {
	case <-timer.C:
		return Timeout
	case msg := <-answer:
		if msg.header.Type == "error" {
			return msg.header.Code
		}
		if result == nil {
			return nil
		}
		return json.Unmarshal(msg.Body, result)
	}
}

func (n *Node) serve(msg message) {
	var body Body
	var err error = NotSupported
	if handler, ok := n.handlers[msg.header.Type]; ok {
		body, err = handler(msg)
	}
	kind := msg.header.Type + "_ok"
	if err != nil {
		var code Code
		if !errors.As(err, &code) {
			code = Crash
		}
		kind, body = "error", Body{"code": code, "text": err.Error()}
	}
	n.send(msg.Src, body, Body{"type": kind, "in_reply_to": msg.header.MsgID})
}

func (n *Node) send(dest string, parts ...Body) {
	body := Body{}
	for _, part := range parts {
		maps.Copy(body, part)
	}
	n.stdout.Lock()
	defer n.stdout.Unlock()
	if err := json.NewEncoder(os.Stdout).Encode(Body{"src": n.ID, "dest": dest, "body": body}); err != nil {
		log.Fatal(err)
	}
}
