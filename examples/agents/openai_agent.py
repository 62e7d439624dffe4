"""An agent of the OpenAI Agents SDK whose tool needs an approval. Needs: pip install openai-agents"""

import asyncio
import collections
import hashlib
import json
import os
import pathlib
import sys
import traceback

from agents import Agent, Runner, function_tool, set_default_openai_api, set_tracing_disabled
from agents.tool_context import ToolContext


def refund(customer: str, amount: int):
    """Pays money back to a customer."""
    print(f"Paid {amount} EUR to {customer}")


tools = {"refund": refund}
agent = pathlib.Path(os.environ["AGENT_DIR"])


def ids(calls: list[dict]):
    """Gives the same call the same id in each attempt. The model's own `call_id` is new each time."""
    seen = collections.Counter()
    for call in calls:
        text = json.dumps(call, sort_keys=True)
        seen[text] += 1
        digest = hashlib.sha256(text.encode()).hexdigest()[:12]
        yield f"{call['tool']}-{digest}-{seen[text]}"


async def act():
    done = []
    (agent / "out").mkdir(exist_ok=True)
    for action in json.loads((agent / "in/approved.json").read_bytes())["actions"]:
        try:
            name, arguments = action["parameters"]["tool"], json.dumps(action["parameters"]["arguments"])
            # Rules approve by kind, so no other tool may run.
            kind = action.get("kind")
            if kind not in tools or kind != name:
                raise ValueError(f"The kind {kind} is unknown, or is not the tool {name}")
            # The SDK parses the arguments and awaits async tools. By default, it would return an error as a result.
            tool = function_tool(tools[kind], failure_error_function=None)
            context = ToolContext(None, tool_name=name, tool_call_id=action["id"], tool_arguments=arguments)
            await tool.on_invoke_tool(context, arguments)
            done.append({"id": action["id"], "ok": True})
        except Exception as error:
            traceback.print_exc()
            done.append({"id": action["id"], "ok": False, "message": repr(error)[:200]})
        # Written after each action, so that a crash does not hide what has run.
        (agent / "out/result.json").write_text(json.dumps({"done": done}))
    sys.exit(0 if all(result["ok"] for result in done) else 1)


set_tracing_disabled(True)
if sys.argv[1] == "propose":
    set_default_openai_api("chat_completions")
    support = Agent(
        name="Support",
        model="agent-vision",  # as the environment calls it
        instructions="Refund customers whose parcel is lost.",
        tools=[function_tool(tool, needs_approval=True) for tool in tools.values()],
    )
    request = json.loads((agent / "in/request.json").read_text())
    asked = Runner.run_sync(support, request["objective"]).interruptions
    calls = [{"tool": call.name, "arguments": json.loads(call.arguments)} for call in asked]
    actions = [
        {"id": id, "kind": call["tool"], "title": f"{call['tool']} {json.dumps(call['arguments'])}"[:256], "parameters": call}
        for id, call in zip(ids(calls), calls)
    ]
    (agent / "out/proposal.json").write_text(json.dumps({"actions": actions}))
else:
    asyncio.run(act())
