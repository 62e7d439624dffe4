"""Asks for approval, waits for the answer, and withdraws the request if the caller is cancelled.

Needs only Python 3.10. See docs/how-to/ask-for-approval.md.
"""

import asyncio
import concurrent.futures
import http.client
import json
import logging
import os
import signal
import ssl
import threading
import time
import urllib.error
import urllib.request
import uuid
from collections.abc import Callable
from typing import Any

log = logging.getLogger(__name__)


class ApprovalError(Exception):
    """The backend refused a call with the HTTP `status`, or stayed unavailable."""

    def __init__(self, message: str, status: int | None = None) -> None:
        super().__init__(message)
        self.status = status


class _NotTheApi(Exception):
    """A maintenance page can have the status 200 too."""


class Approval(dict[str, Any]):
    """The backend's answer. It is true only if `mayProceed` is, so `if ask_approval(...)` is safe."""

    def __bool__(self) -> bool:
        return self.get("mayProceed") is True


def ask_approval(title: str, **options: Any) -> Approval:
    """Blocks until the request has ended. Takes the options of `_Request` and the fields of `POST /approvals`."""
    request = _Request(title, **options)
    try:
        return request.wait()
    except BaseException:
        request.withdraw()
        raise


async def ask_approval_async(title: str, **options: Any) -> Approval:
    """Like `ask_approval`, and also withdraws the request if the task is cancelled."""
    request = _Request(title, **options)
    answer: concurrent.futures.Future[Approval] = concurrent.futures.Future()

    def wait() -> None:
        if answer.set_running_or_notify_cancel():
            try:
                answer.set_result(request.wait())
            except BaseException as error:
                answer.set_exception(error)

    try:
        # In the loop's small thread pool, long polls would block each other and delay the exit.
        threading.Thread(target=wait, daemon=True).start()
        return await asyncio.wrap_future(answer)
    except (Exception, asyncio.CancelledError):
        await asyncio.shield(asyncio.get_running_loop().run_in_executor(None, request.withdraw))
        raise


class _NoRedirects(urllib.request.HTTPRedirectHandler):
    """urllib would send the token to the target of a redirect."""

    def redirect_request(self, *args: Any) -> None:
        return None


class _Request:
    def __init__(
        self,
        title: str,
        *,
        url: str | None = None,
        token: str | Callable[[], str] | None = None,
        key: str | None = None,
        retry_seconds: float = 600,
        **fields: Any,
    ) -> None:
        self.url = (url or os.environ["BACKSTAGE_URL"]).rstrip("/") + "/api/agent-workloads/approvals"
        self.token = token or os.environ["BACKSTAGE_TOKEN"]
        self.key = key or str(uuid.uuid4())
        self.retry_seconds = retry_seconds
        body = {"title": title, "actions": [{"id": "proceed", "title": title}], **fields}
        self.body = json.dumps(body, allow_nan=False).encode()
        self.id: str | None = None
        self.cancelled = threading.Event()

    def wait(self) -> Approval:
        _open_requests.add(self)
        try:
            receipt = self.call("POST", "", self.retry_seconds)
        except ApprovalError as error:
            if error.status and error.status < 500:
                _open_requests.discard(self)
            raise
        self.id = receipt["id"]
        for message in [*receipt.get("warnings", []), f"Waiting for approval at {receipt['url']}"]:
            log.warning("%s", message)
        while not self.cancelled.is_set():
            answer = self.call("GET", f"/{self.id}?wait=25", self.retry_seconds)
            if (answer["isEnded"] or answer["mayProceed"]) and not self.cancelled.is_set():
                _open_requests.discard(self)
                return Approval(answer)
        raise ApprovalError(f"The request {self.id} was cancelled")

    def withdraw(self) -> None:
        self.cancelled.set()
        if self not in _open_requests:
            return
        try:
            # If the response to the POST is missing, repeating it with the same key returns the id.
            self.id = self.id or self.call("POST", "", 4, timeout=5)["id"]
            answer = self.call("DELETE", f"/{self.id}", 4, timeout=5)
            if answer["isStopped"]:
                log.warning("Withdrew %s", self.id)
            else:
                log.warning("%s had already ended: %s", self.id, answer["state"])
        except Exception as error:
            log.warning("Failed to withdraw %s. If it is open, stop it in Backstage. %s", self.id or "the request", error)
        finally:
            _open_requests.discard(self)

    def call(self, method: str, path: str, retry_seconds: float, timeout: float = 40) -> dict[str, Any]:
        deadline = time.monotonic() + retry_seconds
        may_renew = callable(self.token)
        was_cancelled = self.cancelled.is_set()
        while True:
            token = (self.token() if callable(self.token) else self.token).strip()
            if not token.isprintable():
                # The error of http.client would quote the token.
                raise ApprovalError("The token contains a line break or another control character", 401)
            headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json", "Idempotency-Key": self.key}
            request = urllib.request.Request(self.url + path, self.body if method == "POST" else None, headers, method=method)
            try:
                with urllib.request.build_opener(_NoRedirects).open(request, timeout=timeout) as response:
                    return _read_answer(response)
            except urllib.error.HTTPError as error:
                status, message = error.code, _read_message(error)
                # A backend that is starting answers 404 without a message.
                is_starting = status == 404 and not message
                is_temporary = is_starting or status >= 500 or status == 408 or (status == 429 and method != "POST")
                problem = f"HTTP {status}. {message or 'Check the URL and the backend.'}"
            except (OSError, http.client.HTTPException, _NotTheApi) as error:
                status, problem = None, str(error)
                is_temporary = not isinstance(getattr(error, "reason", None), ssl.SSLCertVerificationError)
            if status == 401 and may_renew:
                may_renew = False
                continue
            if is_temporary and time.monotonic() < deadline:
                log.warning("The backend is unavailable, retrying: %s", problem)
                time.sleep(2)
                # Only the calls of `withdraw` go on after a cancellation.
                if was_cancelled or not self.cancelled.is_set():
                    continue
            raise ApprovalError(f"{method} /approvals{path} failed: {problem}", status)


def _read_answer(response: http.client.HTTPResponse) -> dict[str, Any]:
    try:
        answer = json.load(response)
    except ValueError:
        answer = None
    if isinstance(answer, dict) and "id" in answer and "url" in answer:
        return answer
    raise _NotTheApi(f"HTTP {response.status}, but not from the approvals API")


def _read_message(error: urllib.error.HTTPError) -> str | None:
    try:
        with error:
            return json.load(error)["error"]["message"]
    except (OSError, http.client.HTTPException, ValueError, LookupError, TypeError):
        return None


def _withdraw_and_terminate(signum: int, frame: object) -> None:
    for other in _SIGNALS:
        signal.signal(other, signal.SIG_IGN)
    for request in list(_open_requests):
        request.withdraw()
    signal.signal(signum, signal.SIG_DFL)
    signal.raise_signal(signum)


_open_requests: set[_Request] = set()
# Windows has no SIGHUP.
_SIGNALS = [getattr(signal, name) for name in ("SIGTERM", "SIGHUP") if hasattr(signal, name)]
# By default, these signals end Python without any clean-up. Only the main thread can change that, so it happens on import.
for _signum in _SIGNALS:
    if threading.current_thread() is threading.main_thread() and signal.getsignal(_signum) == signal.SIG_DFL:
        signal.signal(_signum, _withdraw_and_terminate)
if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_open_requests.clear)
