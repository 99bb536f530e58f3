//! A small lesson for unit tests.

/// A prediction whose second choice is right, an exercise of two moves, and a last step.
pub const LESSON: &str = "---
title: Two leaders
question: Can a cluster have two leaders?
topic: Leader election
about: raft
description: Cut off a leader.
---

```scenario
interleave 1
raft nodes=3
seed 1
until 2s
```

## One leader
Three servers.

```predict
question: How many leaders will there be?
run to: 1s
choice: Two | count leader = 2
why not: A majority has one.
choice: One | count leader = 1
choice: None | count leader = 0
why: One wins.
```

## A second one

```exercise
goal: Get two leaders.
done when: count leader = 2
without: crash
try: Cut off | isolate leader
try: Wait | wait 1s
try: Heal | heal; wait 1s
try: Crash | crash leader
moves: Cut off; Wait
wrong: Wait | Nothing is broken.
wrong: Cut off | No time has passed.
hint: Keep it running.
why: They lead different terms.
```

## Recap
That is all.
";
