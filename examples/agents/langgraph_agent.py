"""A LangGraph graph that stops at interrupt(). Needs: pip install langgraph"""

import asyncio
import json
import os
import pathlib
import sys
import traceback
from typing import TypedDict

from langgraph.checkpoint.memory import InMemorySaver
from langgraph.graph import END, START, StateGraph
from langgraph.types import Command, Send, interrupt


class State(TypedDict):
    refunds: list[dict]


def find(state: State):
    # Your model finds them here.
    refund = {"id": "T-1", "kind": "refund", "title": "Refund 20 EUR to Noor", "destructive": False, "parameters": {"customer": "Noor", "amount": 20}}
    return {"refunds": [refund]}


def review(state: State):
    return {"refunds": interrupt(state["refunds"])}


def pay(state: State):
    for refund in state["refunds"]:
        print("Paid {amount} EUR to {customer}".format(**refund["parameters"]))


graph = StateGraph(State).add_sequence([find, review, pay]).set_entry_point("find").compile(checkpointer=InMemorySaver())
# For each kind of action, the node that asks for its approval.
nodes = {"refund": "review"}
agent = pathlib.Path(os.environ["AGENT_DIR"])


async def propose():
    if graph.builder.waiting_edges:
        sys.exit("Each action continues the graph alone, so no node can wait for several others. Add one edge for each.")
    config = {"configurable": {"thread_id": "run"}}
    await graph.ainvoke({"refunds": []}, config)
    actions = []
    for task in (await graph.aget_state(config)).tasks:
        for pause in task.interrupts:
            if not isinstance(pause.value, list):
                sys.exit(f"The node {task.name} must pass a list of actions to interrupt().")
            actions += [{**action, "group": task.name} for action in pause.value]
    (agent / "out/proposal.json").write_text(json.dumps({"confidence": 0.9, "actions": actions}))


async def resume(action: dict):
    """Continues the graph at the node that proposed the action. The graph knows only this action."""
    config = {"configurable": {"thread_id": f"act-{action['id']}"}}
    # Rules approve by kind, so nothing else may choose the node.
    node = nodes.get(action.get("kind"))
    if not node:
        raise ValueError(f"Unknown kind {action.get('kind')}")
    # A new thread would also run from the start, and call the model again. One that has ended does not.
    await graph.aupdate_state(config, {"refunds": []}, as_node=START)
    await graph.aupdate_state(config, None, as_node=END)
    paused = await graph.ainvoke(Command(goto=Send(node, {"refunds": [action]})), config) or {}
    if len(paused.get("__interrupt__", [])) != 1:
        sys.exit(f"The node {node} must call interrupt() exactly once for the action {action['id']}.")
    ended = await graph.ainvoke(Command(resume=[action]), config) or {}
    if "__interrupt__" in ended:
        # The action may have run in part. It stays out of result.json, so its outcome counts as unknown.
        sys.exit(f"The action {action['id']} reached a second interrupt(), which nobody has approved. A gate asks only once.")


async def act():
    done = []
    (agent / "out").mkdir(exist_ok=True)
    for action in json.loads((agent / "in/approved.json").read_bytes())["actions"]:
        try:
            await resume(action)
            done.append({"id": action["id"], "ok": True})
        except Exception as error:
            traceback.print_exc()
            done.append({"id": action["id"], "ok": False, "message": repr(error)[:200]})
        # Written after each action, so that a crash does not hide what has run.
        (agent / "out/result.json").write_text(json.dumps({"done": done}))
    sys.exit(0 if all(result["ok"] for result in done) else 1)


asyncio.run(propose() if sys.argv[1] == "propose" else act())
