"""Runs an agent's tool call at most once, after its approval, with the arguments that were approved."""

import asyncio
import contextlib
import json
import os
import sqlite3
import uuid
from collections.abc import Awaitable, Callable
from typing import Any

from ask_approval import Approval, ask_approval_async

STARTED = "This call has already started, and its outcome is unknown. Do not repeat it."


def _execute(sql: str, *values: str) -> Any:
    """Returns the row of a SELECT, or else the number of changed rows."""
    with contextlib.closing(sqlite3.connect(os.environ.get("APPROVED_CALLS_DB", "approved-calls.db"))) as db, db:
        db.execute("CREATE TABLE IF NOT EXISTS calls (call TEXT PRIMARY KEY, key TEXT NOT NULL, result TEXT)")
        db.execute("CREATE TABLE IF NOT EXISTS notes (name TEXT PRIMARY KEY, value TEXT NOT NULL)")
        cursor = db.execute(sql, values)
        return cursor.fetchone() if cursor.description else cursor.rowcount


def remember(name: list[str | None], value: Any = None) -> Any:
    """Returns the first JSON value that was stored under this name, next to the calls. `None` only reads."""
    if value is not None:
        _execute("INSERT OR IGNORE INTO notes VALUES (?, ?)", json.dumps(name), json.dumps(value))
    row = _execute("SELECT value FROM notes WHERE name = ?", json.dumps(name))
    return json.loads(row[0]) if row else None


async def _ask(title: str, action: dict[str, Any], mode: str | None, destructive: bool | None, **fields: Any) -> Approval:
    # A key resumes its request only with the same content, so the options stay as they were when it was first used.
    mode, destructive = remember(["options", fields["key"]], [mode, destructive])
    with_kind = {**action, "kind": action["title"]}
    marked = with_kind if destructive is None else {**with_kind, "destructive": destructive}
    return await ask_approval_async(title, actions=[marked], **({"mode": mode} if mode else {}), **fields)


async def run_if_approved(
    job: str,
    tool: str,
    arguments: dict[str, Any],
    schema: dict[str, Any],
    run: Callable[[dict[str, Any]], Awaitable[object]],
    *,
    step: str | int | None = None,
    mode: str | None = None,
    destructive: bool | None = None,
) -> str:
    """Returns what the model should read. Within a job, the same tool, arguments and `step` are the same call.

    `mode` and `destructive` decide what can be auto-approved, so never take them from the model.
    """
    # A model's call ids change when it is asked again, so they can't identify a call.
    text = json.dumps(arguments, sort_keys=True, ensure_ascii=False)
    stepless = json.dumps([job, tool, text])
    # The records of this call at all steps, and the one without a step, sort between these two.
    all_steps = (stepless[:-1], stepless)
    if step is None:
        newest = _execute("SELECT call FROM calls WHERE call BETWEEN ? AND ? ORDER BY rowid DESC", *all_steps)
        call = newest[0] if newest else stepless
    elif _execute("SELECT 1 FROM calls WHERE call = ?", stepless):
        call = stepless  # Nobody knows at which step it was made, so it stands for all of them.
    else:
        call = json.dumps([job, tool, text, str(step)])
    # The key is random, so if the database is lost, people are asked again and no old approval is reused.
    _execute("INSERT OR IGNORE INTO calls (call, key) VALUES (?, ?)", call, str(uuid.uuid4()))
    key, result = _execute("SELECT key, result FROM calls WHERE call = ?", call)
    if result is not None:
        return f"Not run again. {result}"
    unfinished = "SELECT 1 FROM calls WHERE call BETWEEN ? AND ? AND result = ?"
    if _execute(unfinished, *all_steps, STARTED):
        return f"Not run again. {STARTED}"

    title = f"{tool} {text}" if len(text) <= 120 and text.isprintable() else tool
    action = {"id": "call", "title": tool, "parameters": json.loads(text), "schema": schema}
    try:
        answer = await _ask(title, action, mode, destructive, key=key, metadata={"job": job})
    except asyncio.CancelledError:
        # The request is withdrawn, so the next run has to ask with a new key.
        _execute("DELETE FROM calls WHERE key = ? AND result IS NULL", key)
        raise
    state = "Excluded" if answer["excluded"] else answer["state"]
    if state != "Approved":
        details = {field: answer[field] for field in ("comments", "changes") if answer.get(field)}
        return f"Not run, because this call was not approved. State: {state}. {json.dumps(details)}"

    # Recording the start first keeps a crash or a parallel run from repeating the call.
    start = f"UPDATE calls SET result = ? WHERE key = ? AND result IS NULL AND NOT EXISTS ({unfinished})"
    if not _execute(start, STARTED, key, *all_steps, STARTED):
        return f"Not run again. {STARTED}"
    approved = answer["actions"][0].get("parameters", {})
    result = f"Ran with the approved arguments {json.dumps(approved)}: {await run(approved)}"
    _execute("UPDATE calls SET result = ? WHERE key = ?", result, key)
    return result
