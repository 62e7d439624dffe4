"""Tells a retry of a tool call from a later call with the same arguments, for the `step` of `run_if_approved`.

A model that is asked again invents new call ids, and may reach the same call in more or fewer turns.
So a step counts how often the conversation has made this very call before.
"""

import functools
import hashlib
import itertools
import json
from collections import Counter
from collections.abc import Hashable
from typing import Any


def hash_call(tool: str, arguments: Any) -> str:
    return hashlib.sha256(json.dumps([tool, arguments], sort_keys=True).encode()).hexdigest()[:16]


def find_step(job: Hashable, call: str, earlier: Counter[str], turn: Hashable) -> str:
    """`earlier` counts the calls that the conversation has answers to. `turn` identifies the model's current reply."""
    # Runs that share no history all start at the same position. If a run in between did something else there
    # (scale to 2, to 0, to 2), this one is no retry. Only this process counts them, so a restart replays them all.
    turns = _get_turns_at(job, earlier.total())
    turns.setdefault(turn, set()).add(call)
    so_far = list(turns.values())[: list(turns).index(turn) + 1]
    returns = sum(made for made, _ in itertools.groupby(call in calls for calls in so_far)) - 1
    return f"{returns}.{earlier[call]}"


@functools.lru_cache(maxsize=10_000)
def _get_turns_at(job: Hashable, position: int) -> dict[Hashable, set[str]]:
    return {}
