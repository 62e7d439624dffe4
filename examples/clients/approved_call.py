"""Runs an agent's tool call at most once, after its approval, with the arguments that were approved."""

import asyncio
import contextlib
import json
import os
import sqlite3
import uuid
from collections.abc import Awaitable, Callable
from typing import Any

from ask_approval import ApprovalError, ask_approval_async

STARTED = "This call has already started, and its outcome is unknown. Do not repeat it."


def _execute(sql: str, *values: str) -> Any:
    """Returns the row of a SELECT, or else the number of changed rows."""
    with contextlib.closing(sqlite3.connect(os.environ.get("APPROVED_CALLS_DB", "approved-calls.db"))) as db, db:
        db.execute("CREATE TABLE IF NOT EXISTS calls (call TEXT PRIMARY KEY, key TEXT NOT NULL, result TEXT)")
        cursor = db.execute(sql, values)
        return cursor.fetchone() if cursor.description else cursor.rowcount


async def run_if_approved(
    job: str,
    tool: str,
    arguments: dict[str, Any],
    schema: dict[str, Any],
    run: Callable[[dict[str, Any]], Awaitable[object]],
) -> str:
    """Returns what the model should read. Within a job, the same tool and arguments are the same call."""
    # A model's call ids change when it is asked again, so they can't identify a call.
    text = json.dumps(arguments, sort_keys=True, ensure_ascii=False)
    call = json.dumps([job, tool, text])
    # The key is random, so if the database is lost, people are asked again and no old approval is reused.
    _execute("INSERT OR IGNORE INTO calls (call, key) VALUES (?, ?)", call, str(uuid.uuid4()))
    key, result = _execute("SELECT key, result FROM calls WHERE call = ?", call)
    if result is not None:
        return f"Not run again. {result}"

    title = f"{tool} {text}" if len(text) <= 120 and text.isprintable() else tool
    action = {"id": "call", "title": tool, "parameters": json.loads(text), "schema": schema}
    try:
        try:
            answer = await ask_approval_async(title, actions=[{**action, "kind": tool}], key=key, metadata={"job": job})
        except ApprovalError as error:
            if error.status != 409:
                raise
            # An earlier version of this file asked with this key, and without a kind.
            answer = await ask_approval_async(title, actions=[action], key=key, metadata={"job": job})
    except asyncio.CancelledError:
        # The request is withdrawn, so the next run has to ask with a new key.
        _execute("DELETE FROM calls WHERE key = ? AND result IS NULL", key)
        raise
    state = "Excluded" if answer["excluded"] else answer["state"]
    if state != "Approved":
        details = {field: answer[field] for field in ("comments", "changes") if answer.get(field)}
        return f"Not run, because this call was not approved. State: {state}. {json.dumps(details)}"

    # Recording the start first keeps a crash or a parallel run from repeating the call.
    if not _execute("UPDATE calls SET result = ? WHERE key = ? AND result IS NULL", STARTED, key):
        return f"Not run again. {STARTED}"
    approved = answer["actions"][0].get("parameters", {})
    result = f"Ran with the approved arguments {json.dumps(approved)}: {await run(approved)}"
    _execute("UPDATE calls SET result = ? WHERE key = ?", result, key)
    return result
