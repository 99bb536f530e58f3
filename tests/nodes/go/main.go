// Nodes speaks Maelstrom's protocol, with a right and a wrong node for each workload.
//
// Usage:
//
//	nodes NAME [wrong]
package main

import (
	"log"
	"os"
)

// Each function registers a node's handlers. Its second parameter names the bug that "wrong" plants.
var nodes = map[string]func(n *Node, wrong bool){
	"echo":            echo,
	"unique-ids":      uniqueIDs,
	"unique-ids-tso":  uniqueIDsFromOracle,
	"broadcast":       broadcast,
	"g-set":           gSet,
	"g-counter":       gCounter,
	"pn-counter":      pnCounter,
	"lin-kv":          linKV,
	"kafka":           kafka,
	"kafka-alone":     kafkaAlone,
	"kafka-forgetful": kafkaForgetful,
	"txn-list-append": txnListAppend,
	"txn-alone":       txnListAppendAlone,
	"txn-rw-register": txnRWRegister,
}

func main() {
	log.SetFlags(0)
	args := os.Args[1:]
	wrong := len(args) == 2 && args[1] == "wrong"
	if len(args) != 1 && !wrong {
		log.Fatal("usage: nodes NAME [wrong]")
	}
	register, ok := nodes[args[0]]
	if !ok {
		log.Fatalf("no node is called %q", args[0])
	}
	n := NewNode()
	register(n, wrong)
	if err := n.Run(); err != nil {
		log.Fatal(err)
	}
}
