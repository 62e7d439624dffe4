"""An agent of the OpenAI Agents SDK whose tool calls need approval. Needs: pip install openai-agents

Usage: python openai_refunds.py JOB_ID, with OPENAI_API_KEY, and optionally OPENAI_BASE_URL and OPENAI_DEFAULT_MODEL
"""

import asyncio
import copy
import json
import signal
import sys
from typing import Any

from agents import Agent, FunctionTool, Runner, function_tool, set_default_openai_api, set_tracing_disabled
from agents.tool_context import ToolContext
from approved_call import run_if_approved


def require_approval(tool: FunctionTool) -> FunctionTool:
    """Use this instead of `needs_approval`: `state.approve(call)` runs the model's arguments, not the approver's."""

    async def invoke(context: ToolContext[str], text: str) -> str:
        async def run(arguments: dict[str, Any]) -> object:
            return await tool.on_invoke_tool(context, json.dumps(arguments))

        return await run_if_approved(context.context, tool.name, json.loads(text or "{}"), tool.params_json_schema, run)

    gated = copy.copy(tool)
    gated.on_invoke_tool = invoke
    return gated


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
