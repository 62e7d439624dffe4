//! Replaces the `regex.*` functions of regorus. Those read patterns in Rust's syntax and are undefined for a pattern that
//! they can't compile, so a deny rule that works in OPA would let everything pass.
use crate::go_pattern::translate;
use anyhow::{bail, Result};
use regex::{escape, Regex};
use regex_syntax::ast::{parse::Parser, ErrorKind::*};
use regorus::{Engine, Value};
use std::{cell::RefCell, collections::BTreeMap, rc::Rc};

const MAX_CACHED: usize = 100;

thread_local! {
    /// A rule usually applies the same pattern to every action.
    static CACHE: RefCell<BTreeMap<String, Rc<Regex>>> = RefCell::default();
}

pub fn register(engine: &mut Engine) -> Result<()> {
    let first: GetPattern = |args| text(&args[0]).map(String::from);
    add(engine, "regex.match", 2, first, |regex, args| Some(regex.is_match(text(&args[1])?).into()))?;
    add(engine, "regex.split", 2, first, |regex, args| Some(split(regex, text(&args[1])?).into()))?;
    add(engine, "regex.find_n", 3, first, |regex, args| {
        let matches = regex.find_iter(text(&args[1])?).take(limit(&args[2])?);
        Some(array(matches.map(|found| found.as_str().into())))
    })?;
    add(engine, "regex.find_all_string_submatch_n", 3, first, |regex, args| {
        let matches = regex.captures_iter(text(&args[1])?).take(limit(&args[2])?);
        Some(array(matches.map(|groups| array(groups.iter().map(|group| group.map_or("", |found| found.as_str()).into())))))
    })?;
    add(
        engine,
        "regex.replace",
        3,
        |args| text(&args[1]).map(String::from),
        |regex, args| Some(regex.replace_all(text(&args[0])?, text(&args[2])?).as_ref().into()),
    )?;
    add(engine, "regex.template_match", 4, template_pattern, |regex, args| Some(regex.is_match(text(&args[1])?).into()))?;
    let is_valid = move |args: Vec<Value>| Ok(compile(first(&args))?.is_some().into());
    engine.add_extension("regex.is_valid".into(), 1, Box::new(is_valid))
}

type GetPattern = fn(&[Value]) -> Option<String>;

/// As in OPA, a call with an invalid pattern or an argument of the wrong type is undefined.
fn add(engine: &mut Engine, name: &str, arity: u8, pattern: GetPattern, apply: fn(&Regex, &[Value]) -> Option<Value>) -> Result<()> {
    let function = move |args: Vec<Value>| {
        let result = compile(pattern(&args))?.and_then(|regex| apply(&regex, &args));
        Ok(result.unwrap_or(Value::Undefined))
    };
    engine.add_extension(name.into(), arity, Box::new(function))
}

/// Returns `None` if OPA rejects the pattern too. If OPA might accept it, the error ends the evaluation.
fn compile(pattern: Option<String>) -> Result<Option<Rc<Regex>>> {
    let Some(pattern) = pattern else { return Ok(None) };
    if let Some(regex) = CACHE.with_borrow(|cache| cache.get(&pattern).cloned()) {
        return Ok(Some(regex));
    }
    let Some(translated) = translate(&pattern) else { return Ok(None) };
    let regex = match Regex::new(&translated) {
        Ok(regex) => Rc::new(regex),
        Err(_) if is_invalid_in_go(&translated) => return Ok(None),
        Err(_) => bail!(
            "the built-in engine can't compile this regular expression. Check its group names, flags and \\p classes, or make it smaller"
        ),
    };
    CACHE.with_borrow_mut(|cache| {
        if cache.len() < MAX_CACHED {
            cache.insert(pattern, regex.clone());
        }
    });
    Ok(Some(regex))
}

fn is_invalid_in_go(translated: &str) -> bool {
    Parser::new().parse(translated).is_err_and(|error| match error.kind() {
        ClassRangeInvalid | FlagUnexpectedEof | FlagUnrecognized | GroupNameEmpty | GroupNameUnexpectedEof => true,
        GroupUnclosed | GroupUnopened | RepetitionCountInvalid | UnsupportedLookAround => true,
        // Go accepts a repetition after flags, as in `a(?i)*`.
        RepetitionMissing => !translated[..error.span().start.offset].ends_with(')'),
        _ => false,
    })
}

/// Unlike `Regex::split`, Go returns no empty part for an empty match at the start or the end.
fn split(regex: &Regex, text: &str) -> Vec<Value> {
    let mut parts = Vec::new();
    let (mut start, mut end) = (0, 0);
    for found in regex.find_iter(text) {
        end = found.start();
        if found.end() > 0 {
            parts.push(text[start..end].into());
        }
        start = found.end();
    }
    if end < text.len() || (text.is_empty() && !regex.as_str().is_empty()) {
        parts.push(text[start..].into());
    }
    parts
}

/// Turns a template such as `urn:{[0-9]{2}}` into one pattern.
fn template_pattern(args: &[Value]) -> Option<String> {
    let (open, close): (char, char) = (text(&args[2])?.parse().ok()?, text(&args[3])?.parse().ok()?);
    let mut pattern = String::new();
    let mut depth = 0u32;
    for c in text(&args[0])?.chars() {
        let before = depth;
        depth = (depth + u32::from(c == open)).checked_sub(u32::from(c == close))?;
        match (before, depth) {
            (0, 0) => pattern += &escape(&c.to_string()),
            (0, _) => pattern.push('('),
            (_, 0) => pattern.push(')'),
            _ => pattern.push(c),
        }
    }
    (depth == 0).then(|| format!("^{pattern}$"))
}

fn text(value: &Value) -> Option<&str> {
    value.as_string().ok().map(AsRef::as_ref)
}

/// A negative number means all matches.
fn limit(value: &Value) -> Option<usize> {
    Some(value.as_i64().ok()?.try_into().unwrap_or(usize::MAX))
}

fn array(items: impl Iterator<Item = Value>) -> Value {
    items.collect::<Vec<_>>().into()
}
