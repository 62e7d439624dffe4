//! Evaluates Rego text. `worker.js` is the only caller. It uses each instance once, so nothing is freed.
mod go_pattern;
mod regex_builtins;

use regorus::{Engine, Value};
use serde::{Deserialize, Serialize};
use std::error::Error;

#[derive(Deserialize)]
struct Policy {
    /// Name of the file, for messages.
    name: String,
    text: String,
}

#[derive(Deserialize)]
struct Request {
    policies: Vec<Policy>,
    data: Value,
    input: Value,
    /// Path of a rule, e.g. `data.example.allow`.
    query: String,
}

/// Without a result and an error, the rule is undefined.
#[derive(Default, Serialize)]
struct Answer {
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<Value>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<String>,
}

fn evaluate(request: &[u8]) -> Result<Value, Box<dyn Error>> {
    let request: Request = serde_json::from_slice(request)?;
    let mut engine = Engine::new();
    // As in an OPA server, a function that fails is undefined.
    engine.set_strict_builtin_errors(false);
    regex_builtins::register(&mut engine)?;
    for Policy { name, text } in request.policies {
        engine.add_policy(name, text)?;
    }
    engine.add_data(request.data)?;
    engine.set_input(request.input);
    Ok(engine.eval_rule(request.query)?)
}

fn to_buffer(bytes: Vec<u8>) -> &'static mut [u8] {
    Box::leak(bytes.into_boxed_slice())
}

/// Returns memory for a request.
#[no_mangle]
pub extern "C" fn reserve(length: usize) -> *mut u8 {
    to_buffer(vec![0; length]).as_mut_ptr()
}

/// Takes a request as JSON. Returns the address of the answer's length (4 bytes, little endian), followed by the answer as JSON.
///
/// # Safety
/// `request` comes from `reserve(length)`.
#[no_mangle]
pub unsafe extern "C" fn answer(request: *const u8, length: usize) -> *const u8 {
    let mut answer = Answer::default();
    match evaluate(std::slice::from_raw_parts(request, length)) {
        Ok(Value::Undefined) => {}
        Ok(value) => answer.result = Some(value),
        Err(error) => answer.error = Some(error.to_string()),
    }
    let mut reply = vec![0; 4];
    serde_json::to_writer(&mut reply, &answer).expect("an answer is always JSON");
    let size = (reply.len() - 4) as u32;
    reply[..4].copy_from_slice(&size.to_le_bytes());
    to_buffer(reply).as_ptr()
}
