"""A LangGraph graph whose tool calls need approval. Needs: pip install langgraph

Usage: python langgraph_refunds.py THREAD_ID
"""

import asyncio
import dataclasses
import signal
import sys
from collections import Counter
from collections.abc import Awaitable, Callable
from typing import Any

from approved_call import remember, run_if_approved
from call_steps import find_step, hash_call
from langchain_core.messages import AIMessage, ToolMessage
from langchain_core.tools import tool
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.checkpoint.serde.jsonplus import JsonPlusSerializer
from langgraph.graph import MessagesState, StateGraph
from langgraph.prebuilt import ToolNode
from langgraph.prebuilt.tool_node import ToolCallRequest
from langgraph.types import Command


@tool
async def refund(customer: str, amount: int) -> str:
    """Pays money back to a customer, in EUR."""
    print(f"Paid {amount} EUR to {customer}", flush=True)
    return "Paid"


async def require_approval(
    request: ToolCallRequest,
    execute: Callable[[ToolCallRequest], Awaitable[Any]],
    *,
    mode: str | None = None,
    destructive: bool | None = None,
) -> Any:
    call = request.tool_call
    if request.tool is None:
        return await execute(request)  # Tells the model that there is no such tool.

    job = str(request.runtime.config["configurable"]["thread_id"])
    hashed = hash_call(call["name"], call["args"])
    step = None
    if messages := _find_conversation(request.state, call["id"]):
        first = next(other for other in messages[-1].tool_calls if hash_call(other["name"], other["args"]) == hashed)
        if first["id"] != call["id"]:
            return ToolMessage("Not run again. This message has the same call twice.", tool_call_id=call["id"])
        # Subgraphs that run side by side are not runs that follow each other.
        subgraph = request.runtime.config["configurable"].get("checkpoint_ns", "").rpartition("|")[0]
        turn = messages[-1].id or messages[-1].tool_calls[0]["id"]
        step = find_step((job, subgraph), hashed, _count_answered(job, messages), turn)
    note = ["command", job, hashed, step]
    command = None

    async def run(arguments: dict[str, Any]) -> object:
        nonlocal command
        output = await execute(request.override(tool_call={**call, "args": arguments}))
        if isinstance(output, ToolMessage):
            return output.content
        # LangGraph drops the updates of a node that fails, so a retry has to return the Command again.
        command = output
        try:
            format, data = JsonPlusSerializer().dumps_typed(output)
        except TypeError:
            return "(The state update can't be recorded, so it is missing after a retry.) "
        remember(note, [call["id"], format, data.hex()])
        return ""

    schema = request.tool.tool_call_schema.model_json_schema()
    text = await run_if_approved(job, call["name"], call["args"], schema, run, step=step, mode=mode, destructive=destructive)
    if command is not None:
        return _rewrite_reply(command, call["id"], call["id"], text)
    if recorded := remember(note):
        old_id, format, data = recorded
        return _rewrite_reply(JsonPlusSerializer().loads_typed((format, bytes.fromhex(data))), old_id, call["id"], text)
    return ToolMessage(text, tool_call_id=call["id"])


def _find_conversation(state: Any, call_id: str) -> list[Any]:
    """Returns the messages up to the one that makes this call, under whichever key the state has them."""
    values = [state] if isinstance(state, list) else (state if isinstance(state, dict) else vars(state)).values()
    for messages in values:
        for index, message in reversed(list(enumerate(messages if isinstance(messages, list) else []))):
            if isinstance(message, AIMessage) and any(call["id"] == call_id for call in message.tool_calls):
                return messages[: index + 1]
    return []


def _count_answered(job: str, messages: list[Any]) -> Counter[str]:
    counts: Counter[str] = Counter()
    calls = {}
    for message in messages:
        if isinstance(message, AIMessage):
            calls = {call["id"]: hash_call(call["name"], call["args"]) for call in message.tool_calls}
            if message.id:
                # The messages before this one may be trimmed or summarized later.
                counts = Counter(remember(["counts", job, message.id], counts))
        # An error means that `require_approval` itself failed, so the next such call continues its request.
        elif isinstance(message, ToolMessage) and message.status != "error" and message.tool_call_id in calls:
            answered = calls[message.tool_call_id]
            counts[answered] += 1
            calls = {id: call for id, call in calls.items() if call != answered}
    return counts


def _rewrite_reply(value: Any, old_id: str, new_id: str, prefix: str) -> Any:
    """Makes a Command answer the call `new_id`, with `prefix` before the tool's own reply."""

    def rewrite(part: Any) -> Any:
        if isinstance(part, Command):
            return dataclasses.replace(part, update=rewrite(part.update))
        if type(part) is list:
            return [rewrite(item) for item in part]
        if isinstance(part, dict) and part.get("tool_call_id") == old_id and "content" in part:
            return {**part, "tool_call_id": new_id, "content": f"{prefix}{part['content']}"}
        if type(part) is dict:
            return {key: rewrite(item) for key, item in part.items()}
        if isinstance(part, ToolMessage) and part.tool_call_id == old_id:
            return part.model_copy(update={"tool_call_id": new_id, "content": f"{prefix}{part.content}", "status": "success"})
        if isinstance(part, AIMessage):  # A handoff passes the call along with its reply.
            calls = [{**call, "id": new_id} if call["id"] == old_id else call for call in part.tool_calls]
            return part.model_copy(update={"tool_calls": calls})
        return part

    return rewrite(value)


def model(state: MessagesState) -> MessagesState:
    # Call your model here, e.g. llm.bind_tools([refund]).invoke(state["messages"]).
    calls = [
        {"id": "1", "name": "refund", "args": {"customer": "Noor", "amount": 20}},
        {"id": "2", "name": "refund", "args": {"customer": "Sam", "amount": 35}},
    ]
    return {"messages": [AIMessage("", tool_calls=calls)]}


async def main(thread_id: str) -> None:
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, asyncio.current_task().cancel)
    tools = ToolNode([refund], awrap_tool_call=require_approval)
    builder = StateGraph(MessagesState).add_sequence([model, ("tools", tools)]).set_entry_point("model")
    graph = builder.compile(checkpointer=InMemorySaver())
    state = await graph.ainvoke({"messages": ["Refund the lost parcels."]}, {"configurable": {"thread_id": thread_id}})
    for message in state["messages"][2:]:
        print(message.content)


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1]))
