#!/bin/sh
# Asks for approval, waits for the answer, and withdraws the request if it is cancelled.
# Needs curl, jq, BACKSTAGE_URL and BACKSTAGE_TOKEN. See docs/how-to/ask-for-approval.md.
#
# Exit codes: 0 go ahead, 1 error, 2 wrong usage, 10 rejected, 11 sent back, 12 expired,
# 13 approved with changes, 14 stopped or failed, 128 + signal cancelled.
set -eu
set +x # A trace would print the token.

log() { printf 'ask-approval: %s\n' "$*" >&2; }
usage() {
  log 'Set BACKSTAGE_URL and BACKSTAGE_TOKEN, and run: ask-approval.sh TITLE, or: ask-approval.sh --file REQUEST.json'
  exit 2
}
# Prints a part of the response as one line of JSON, because CI systems read commands such as ::error and ##[ in logs.
show() { jq -r "$1"' | tojson | split("##") | join("#\\u0023")' "$dir/response"; }
# Unlike a command in the foreground, `wait` ends as soon as a signal arrives.
await() {
  child=$! result=0
  wait "$child" || result=$?
  child=''
  return "$result"
}

# call METHOD PATH [CURL_OPTION...]: retries until the backend answers, and fails if it refuses.
call() {
  method=$1 path=$2 deadline=$(($(date +%s) + retry_seconds))
  shift 2
  while :; do
    : >"$dir/response"
    # printf is built into the shell, so the token is in no process's arguments. curl follows no redirect.
    printf 'Authorization: Bearer %s\n' "$BACKSTAGE_TOKEN" |
      curl -q -sS -H @- -X "$method" --max-time "$call_seconds" -o "$dir/response" -w '%{http_code}' "$@" \
        --url "${BACKSTAGE_URL%/}/api/agent-workloads/approvals$path" >"$dir/status" &
    if await; then status=$(cat "$dir/status"); else status=000; fi
    problem=$(show '.error.message | strings' 2>/dev/null) || problem=''
    case $method:$status:$problem in
    # A maintenance page can have the status 200 too.
    *:20[01]:*)
      [ "$(show '[.id, .url] | all(type == "string")' 2>/dev/null)" != true ] || return 0
      status="$status, but not from the approvals API"
      ;;
    # A backend that is starting answers 404 without a message.
    *:000: | POST:5* | GET:5* | DELETE:5* | GET:429:* | *:408: | *:404:) ;;
    *) break ;;
    esac
    [ "$(date +%s)" -lt "$deadline" ] || break
    log "The backend is unavailable, or BACKSTAGE_URL is wrong (HTTP $status). Retrying."
    sleep 2 &
    await
  done
  log "$method failed with HTTP $status. ${problem:-Check BACKSTAGE_URL and the backend.}"
  return 1
}

submit() {
  call POST '' -H "Idempotency-Key: $key" -H 'Content-Type: application/json' --data-binary "@$dir/request" || return 1
  id=$(jq -er '.id | @uri' "$dir/response")
}

# shellcheck disable=SC2329 # The EXIT trap calls it.
finish() {
  code=$?
  trap '' HUP INT TERM
  [ -z "$child" ] || kill "$child" 2>/dev/null || :
  if [ "$is_open" = true ]; then
    retry_seconds=4 call_seconds=5
    # If the response to the POST is missing, repeating it with the same key returns the id.
    if { [ -n "$id" ] || submit; } && call DELETE "/$id"; then
      if [ "$(show .isStopped)" = true ]; then
        log "Withdrew $id: $(show .message)"
      else
        log "$id had already ended: $(show '{state, message}')"
      fi
    else
      log "Failed to withdraw the request${id:+ $id}. If it is open, stop it in Backstage."
    fi
  fi
  rm -rf "$dir"
  exit "$code"
}

if [ -z "${BACKSTAGE_URL:-}" ] || [ -z "${BACKSTAGE_TOKEN:-}" ]; then usage; fi
child='' id='' is_open=false retry_seconds=${APPROVAL_RETRY_SECONDS:-600} call_seconds=40
# Each run has its own key, so a job that runs again never finds an earlier approval.
key=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
dir=$(mktemp -d)
trap finish EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM

case $#:${1:-} in
2:--file) cat -- "$2" >"$dir/request" ;;
1:[!-]*) jq -n --arg title "$1" '{title: $title, actions: [{id: "proceed", title: $title}]}' >"$dir/request" ;;
*) usage ;;
esac

is_open=true
if ! submit; then
  case $status in 3* | 4*) is_open=false ;; esac
  exit 1
fi
show '.warnings[]? | {warning: .}' >&2
log "Waiting for approval at $(jq -r .url "$dir/response")"

while :; do
  call GET "/$id?wait=25" || exit 1
  is_over=$(jq '.isEnded or .mayProceed' "$dir/response") || exit 1
  [ "$is_over" != true ] || break
done
is_open=false

log "$(show '{state, message, comments}')"
show .
case $(jq -r 'if .mayProceed == true then "proceed" else .state end' "$dir/response") in
proceed) exit 0 ;;
Rejected) exit 10 ;;
SentBack) exit 11 ;;
Expired) exit 12 ;;
Approved) exit 13 ;;
*) exit 14 ;;
esac
