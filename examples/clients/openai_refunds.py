"""An agent of the OpenAI Agents SDK whose tool calls need approval. Needs: pip install openai-agents

Usage: python openai_refunds.py JOB_ID, with OPENAI_API_KEY, and optionally OPENAI_BASE_URL and OPENAI_DEFAULT_MODEL
"""

import asyncio
import contextlib
import copy
import json
import signal
import sys
import uuid
from collections import Counter
from typing import Any

from agents import Agent, FunctionTool, Runner, function_tool, set_default_openai_api, set_tracing_disabled
from agents.tool import maybe_invoke_function_tool_failure_error_function, set_function_tool_failure_error_function
from agents.tool_context import ToolContext
from approved_call import STARTED, run_if_approved
from call_steps import find_step, hash_call


def require_approval(tool: FunctionTool, *, mode: str | None = None, destructive: bool | None = None) -> FunctionTool:
    """Use this instead of `needs_approval`: `state.approve(call)` runs the model's arguments, not the approver's."""

    # The SDK turns an exception into a result. Such a call would count as finished, and a later one could repeat it.
    raising = set_function_tool_failure_error_function(copy.copy(tool), None)

    async def invoke(context: ToolContext[str], text: str) -> str:
        has_started = False

        async def run(arguments: dict[str, Any]) -> object:
            nonlocal has_started
            has_started = True
            return await raising.on_invoke_tool(context, json.dumps(arguments))

        job, arguments, schema = context.context, json.loads(text or "{}"), tool.params_json_schema
        call = hash_call(tool.name, arguments)
        # A tool sees the run's input, but not its earlier turns. `usage` is the one object that lasts as long as the run.
        run_id, answered = vars(context.usage).setdefault("approved_calls", (uuid.uuid4(), set()))
        turn = context.usage.requests or context.tool_call_id
        earlier = _count_answered(context.turn_input) + Counter(other for when, other in answered if when != turn)
        step = find_step(json.dumps(job), call, earlier, (run_id, context.usage.requests))
        try:
            result = await run_if_approved(job, tool.name, arguments, schema, run, step=step, mode=mode, destructive=destructive)
        except Exception as error:
            if not has_started:
                raise
            message = await maybe_invoke_function_tool_failure_error_function(function_tool=tool, context=context, error=error)
            if message is None:
                raise
            result = f"{message} {STARTED}"
        answered.add((turn, call))
        return result

    gated = copy.copy(tool)
    gated.on_invoke_tool = invoke
    return gated


def _count_answered(items: list[Any]) -> Counter[str]:
    """Counts the calls of earlier runs, which come from a session or from `to_input_list()`."""
    answered = {item["call_id"] for item in items if item.get("type") == "function_call_output"}
    counts: Counter[str] = Counter()
    for item in items:
        if item.get("type") == "function_call" and item["call_id"] in answered:
            with contextlib.suppress(json.JSONDecodeError):
                counts[hash_call(item["name"], json.loads(item["arguments"] or "{}"))] += 1
    return counts


@require_approval
@function_tool
async def refund(customer: str, amount: int) -> str:
    """Pays money back to a customer, in EUR."""
    print(f"Paid {amount} EUR to {customer}", flush=True)
    return "Paid"


async def main(job: str) -> None:
    asyncio.get_running_loop().add_signal_handler(signal.SIGTERM, asyncio.current_task().cancel)
    set_default_openai_api("chat_completions")
    set_tracing_disabled(True)
    agent = Agent(name="Support", instructions="Refund customers whose parcel is lost.", tools=[refund])
    result = await Runner.run(agent, "Two parcels are lost: Noor's for 20 EUR, and Sam's for 35 EUR.", context=job)
    print(result.final_output)


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1]))
