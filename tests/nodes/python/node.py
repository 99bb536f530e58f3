#!/usr/bin/env python3
"""Nodes that speak Maelstrom's protocol.

usage: node.py echo|unique-ids|broadcast [wrong]
       node.py stubborn FILE
"""

import json
import os
import signal
import subprocess
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

Body = dict[str, Any]
# Takes the sender and the body. Returns the fields of the answer, if there is one.
Handler = Callable[[str, Body], Body | None]

GOSSIP_SECONDS = 0.2
STUBBORN_SECONDS = 120


class Node:
    """Runs handlers and timers one at a time."""

    def __init__(self) -> None:
        self.id = ""
        self.peers: list[str] = []
        self._lock = threading.Lock()

    def send(self, dest: str, body: Body) -> None:
        print(json.dumps({"src": self.id, "dest": dest, "body": body}), flush=True)

    def every(self, seconds: float, action: Callable[[], None]) -> None:
        def repeat() -> None:
            while True:
                time.sleep(seconds)
                with self._lock:
                    action()

        threading.Thread(target=repeat, daemon=True).start()

    def serve(self, **handlers: Handler) -> None:
        """Passes each message to the handler named as its type, until the input ends."""
        handlers["init"] = self._init
        for line in sys.stdin:
            message = json.loads(line)
            src, body = message["src"], message["body"]
            kind = body["type"]
            with self._lock:
                answer = handlers[kind](src, body)
                if answer is not None:
                    self.send(src, {"type": f"{kind}_ok", "in_reply_to": body["msg_id"], **answer})

    def _init(self, _src: str, body: Body) -> Body:
        self.id = body["node_id"]
        self.peers = [peer for peer in body["node_ids"] if peer != self.id]
        print(f"{self.id} is ready", file=sys.stderr)
        return {}


def echo(node: Node, encode_twice: bool) -> None:
    def answer(_src: str, body: Body) -> Body:
        return {"echo": json.dumps(body["echo"]) if encode_twice else body["echo"]}

    node.serve(echo=answer)


def unique_ids(node: Node, forget_to_save: bool) -> None:
    """Counts in a file of the working directory, which must be this node's own."""
    saved, draft = Path("counter"), Path("counter.new")
    counter = int(saved.read_text()) if saved.exists() else 0

    def generate(_src: str, _body: Body) -> Body:
        nonlocal counter
        counter += 1
        if not forget_to_save:
            # Renaming is atomic, so a killed process leaves no half-written counter.
            draft.write_text(str(counter))
            draft.replace(saved)
        return {"id": f"{node.id}-{counter}"}

    node.serve(generate=generate)


def broadcast(node: Node, no_retry: bool) -> None:
    """Sends the values of its own clients to every peer until that acknowledges them."""
    seen: set[int] = set()
    owed: dict[str, set[int]] = {}

    def accept(_src: str, body: Body) -> Body:
        seen.add(body["message"])
        for peer in node.peers:
            owed.setdefault(peer, set()).add(body["message"])
        return {}

    def flush() -> None:
        for peer, values in owed.items():
            if values:
                node.send(peer, {"type": "gossip", "batch": sorted(values)})
        if no_retry:
            owed.clear()

    def gossip(src: str, body: Body) -> None:
        seen.update(body["batch"])
        node.send(src, {"type": "ack", "batch": body["batch"]})

    def ack(src: str, body: Body) -> None:
        owed.get(src, set()).difference_update(body["batch"])

    node.every(GOSSIP_SECONDS, flush)
    node.serve(
        topology=lambda _src, _body: {},
        read=lambda _src, _body: {"messages": sorted(seen)},
        broadcast=accept,
        gossip=gossip,
        ack=ack,
    )


def stubborn(node: Node, pid_file: Path) -> None:
    """An echo with a child. Both ignore polite requests to end, but not for ever."""
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    signal.signal(signal.SIGINT, signal.SIG_IGN)
    signal.alarm(STUBBORN_SECONDS)
    child = subprocess.Popen(["sleep", str(STUBBORN_SECONDS)])
    with pid_file.open("a") as pids:
        pids.write(f"{os.getpid()}\n{child.pid}\n")
    try:
        echo(node, encode_twice=False)
    finally:
        time.sleep(STUBBORN_SECONDS)


def main() -> None:
    # The last parameter of each names the bug that `wrong` plants.
    nodes: dict[str, Callable[[Node, bool], None]] = {
        "echo": echo,
        "unique-ids": unique_ids,
        "broadcast": broadcast,
    }
    match sys.argv[1:]:
        case ["stubborn", pid_file]:
            stubborn(Node(), Path(pid_file))
        case [name] if name in nodes:
            nodes[name](Node(), False)
        case [name, "wrong"] if name in nodes:
            nodes[name](Node(), True)
        case _:
            sys.exit(__doc__)


if __name__ == "__main__":
    main()
