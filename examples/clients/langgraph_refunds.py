"""A LangGraph graph whose tool calls need approval. Needs: pip install langgraph

Usage: python langgraph_refunds.py THREAD_ID
"""

import asyncio
import signal
import sys
from collections.abc import Awaitable, Callable
from typing import Any

from approved_call import run_if_approved
from langchain_core.messages import AIMessage, ToolMessage
from langchain_core.tools import tool
from langgraph.checkpoint.memory import InMemorySaver
from langgraph.graph import MessagesState, StateGraph
from langgraph.prebuilt import ToolNode
from langgraph.prebuilt.tool_node import ToolCallRequest


@tool
async def refund(customer: str, amount: int) -> str:
    """Pays money back to a customer, in EUR."""
    print(f"Paid {amount} EUR to {customer}", flush=True)
    return "Paid"


async def require_approval(request: ToolCallRequest, execute: Callable[[ToolCallRequest], Awaitable[Any]]) -> ToolMessage:
    call = request.tool_call
    if request.tool is None:
        return await execute(request)  # Tells the model that there is no such tool.

    async def run(arguments: dict[str, Any]) -> object:
        return (await execute(request.override(tool_call={**call, "args": arguments}))).content

    job = str(request.runtime.config["configurable"]["thread_id"])
    schema = request.tool.tool_call_schema.model_json_schema()
    return ToolMessage(await run_if_approved(job, call["name"], call["args"], schema, run), tool_call_id=call["id"])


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
