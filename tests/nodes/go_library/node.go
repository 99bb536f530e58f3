// Package maelstrom stands in for the part of Maelstrom's library that the manual uses.
package maelstrom

import (
	"bufio"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync"
)

type Message struct {
	Src  string          `json:"src"`
	Dest string          `json:"dest"`
	Body json.RawMessage `json:"body"`
}

type header struct {
	Type   string `json:"type"`
	MsgID  int    `json:"msg_id"`
	NodeID string `json:"node_id"`
}

type Node struct {
	id       string
	handlers map[string]func(Message) error
	stdout   sync.Mutex
}

func NewNode() *Node { return &Node{handlers: map[string]func(Message) error{}} }

func (n *Node) ID() string { return n.id }

func (n *Node) Handle(kind string, handler func(Message) error) { n.handlers[kind] = handler }

func (n *Node) Reply(request Message, body map[string]any) error {
	var asked header
	if err := json.Unmarshal(request.Body, &asked); err != nil {
		return err
	}
	body["in_reply_to"] = asked.MsgID
	n.stdout.Lock()
	defer n.stdout.Unlock()
	return json.NewEncoder(os.Stdout).Encode(map[string]any{"src": n.id, "dest": request.Src, "body": body})
}

func (n *Node) Run() error {
	lines := bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		var request Message
		var asked header
		if json.Unmarshal(lines.Bytes(), &request) != nil || json.Unmarshal(request.Body, &asked) != nil {
			return fmt.Errorf("not a message: %s", lines.Bytes())
		}
		log.Printf("Received %s", lines.Bytes())
		if asked.Type == "init" {
			n.id = asked.NodeID
			if err := n.Reply(request, map[string]any{"type": "init_ok"}); err != nil {
				return err
			}
			continue
		}
		go n.handlers[asked.Type](request)
	}
	return lines.Err()
}
