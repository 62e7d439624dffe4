"""Runs the examples' `require_approval` in a real agent loop, with a model that follows a script and invents new call ids.

Usage: python scripted_agent.py FRAMEWORK MEMORY RUN...

A run is a list of turns, such as "scale:2 lookup scale:0+scale:0". All runs belong to one job.
MEMORY is what the agent keeps: `none` between runs, the whole `history`, or only the last turn (`trimmed`).
"""

import asyncio
import json
import operator
import sys
import uuid
from typing import Annotated, Any

OPTIONS = {"mode": "PolicyThenManual", "destructive": False}


def scale(count: int) -> str:
    """Scales the shop."""
    print(f"Scaled to {count}", flush=True)
    if count == 99:
        raise TimeoutError("The cluster didn't answer")
    return f"{count} replicas"


def lookup() -> str:
    """Needs no approval."""
    return "Found"


def parse_turn(turn: str) -> list[dict[str, Any]]:
    calls = [call.partition(":") for call in turn.split("+")]
    return [{"id": str(uuid.uuid4()), "name": name, "args": {"count": int(count)} if count else {}} for name, _, count in calls]


async def run_langgraph(memory: str, runs: list[str]) -> None:
    from langchain_core.messages import AIMessage, RemoveMessage, ToolMessage
    from langchain_core.tools import InjectedToolCallId, tool
    from langgraph.checkpoint.memory import InMemorySaver
    from langgraph.graph import MessagesState, StateGraph
    from langgraph.prebuilt import ToolNode, tools_condition
    from langgraph.types import Command
    from langgraph_refunds import require_approval

    class State(MessagesState):
        saved: Annotated[list[int], operator.add]

    @tool
    def save(count: int, tool_call_id: Annotated[str, InjectedToolCallId]) -> Command:
        """Updates the state."""
        scale(count)
        return Command(update={"saved": [count], "messages": [ToolMessage("Saved", tool_call_id=tool_call_id)]})

    def model(state: State) -> dict[str, Any]:
        messages = state["messages"]
        asked = [call["id"] for message in messages for call in getattr(message, "tool_calls", [])]
        assert asked == [message.tool_call_id for message in messages if isinstance(message, ToolMessage)]
        if isinstance(messages[-1], ToolMessage):
            print("Model read:", messages[-1].content)
        forgotten = [RemoveMessage(id=message.id) for message in messages[:-2]] if memory == "trimmed" else []
        return {"messages": [*forgotten, AIMessage("", tool_calls=parse_turn(turns.pop(0)) if turns else [])]}

    async def wrap(request: Any, execute: Any) -> Any:
        return await (execute(request) if request.tool.name == "lookup" else require_approval(request, execute, **OPTIONS))

    builder = StateGraph(State).add_node("model", model).add_node("tools", ToolNode([scale, lookup, save], awrap_tool_call=wrap))
    builder.set_entry_point("model").add_conditional_edges("model", tools_condition).add_edge("tools", "model")
    graph = builder.compile(checkpointer=None if memory == "none" else InMemorySaver())
    for run in runs:
        turns = run.split()
        state = await graph.ainvoke({"messages": ["Go"]}, {"configurable": {"thread_id": "job"}})
        print("State:", state["saved"])


async def run_openai(memory: str, runs: list[str]) -> None:
    from agents import Agent, Model, ModelResponse, Runner, SQLiteSession, Usage, function_tool, set_tracing_disabled
    from openai.types.responses import ResponseFunctionToolCall, ResponseOutputMessage, ResponseOutputText
    from openai_refunds import require_approval

    class ScriptedModel(Model):
        stream_response = None

        async def get_response(self, system_instructions: str, input: list[Any], *args: Any, **more: Any) -> ModelResponse:
            if "output" in input[-1]:
                print("Model read:", input[-1]["output"])
            text = ResponseOutputText(type="output_text", text="Done", annotations=[])
            output = [
                ResponseFunctionToolCall(type="function_call", call_id=call["id"], name=call["name"], arguments=json.dumps(call["args"]))
                for call in (parse_turn(turns.pop(0)) if turns else [])
            ] or [ResponseOutputMessage(id=str(uuid.uuid4()), type="message", role="assistant", status="completed", content=[text])]
            return ModelResponse(output=output, usage=Usage(requests=1), response_id=None)

    set_tracing_disabled(True)
    agent = Agent(name="Shop", model=ScriptedModel(), tools=[require_approval(function_tool(scale), **OPTIONS), function_tool(lookup)])
    session = None if memory == "none" else SQLiteSession("job")
    for run in runs:
        turns = run.split()
        await Runner.run(agent, "Go", context="job", session=session)


asyncio.run({"langgraph": run_langgraph, "openai": run_openai}[sys.argv[1]](sys.argv[2], sys.argv[3:]))
