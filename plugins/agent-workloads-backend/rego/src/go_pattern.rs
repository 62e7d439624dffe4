//! Rewrites a regular expression from the syntax of Go, which OPA uses, to that of the `regex` crate.
use regex::escape;

/// Returns `None` for some patterns that are invalid in Go. The `regex` crate finds the other mistakes.
pub fn translate(mut rest: &str) -> Option<String> {
    let mut out = String::new();
    while !rest.is_empty() {
        if let Some(class) = named_class(&mut rest) {
            out += &class;
        } else if skip(&mut rest, "[") {
            out += &bracket_class(&mut rest)?;
        } else if skip(&mut rest, r"\Q") {
            let (quoted, after) = rest.split_once(r"\E").unwrap_or((rest, ""));
            out += &escape(quoted);
            rest = after;
        } else if [r"\b", r"\B", r"\A", r"\z"].iter().any(|anchor| rest.starts_with(anchor)) {
            out += &format!("(?-u:{})", take(&mut rest, 2)?);
        } else if rest.starts_with('\\') || (rest.starts_with('{') && !starts_with_count(rest)) {
            out += &literal(&mut rest)?;
        } else {
            out.push(next(&mut rest)?);
        }
    }
    Some(out)
}

/// In Go, `\d`, `\s` and `\w` match only ASCII.
fn named_class(rest: &mut &str) -> Option<String> {
    let class = match rest.get(..2)? {
        r"\d" => "[0-9]",
        r"\D" => "[^0-9]",
        r"\s" => r"[\t\n\f\r ]",
        r"\S" => r"[^\t\n\f\r ]",
        r"\w" => "[0-9A-Za-z_]",
        r"\W" => "[^0-9A-Za-z_]",
        r"\p" | r"\P" => {
            let length = if rest[2..].starts_with('{') { rest.find('}')? + 1 } else { 3 };
            return Some(take(rest, length)?.replace("p{^", "P{").replace("P{^", "p{"));
        }
        _ => return None,
    };
    take(rest, 2);
    Some(class.into())
}

/// Escapes every member, because Go has neither nested classes nor the operators `&&`, `--` and `~~`.
fn bracket_class(rest: &mut &str) -> Option<String> {
    let negation = if skip(rest, "^") { "^" } else { "" };
    let mut members = String::new();
    while members.is_empty() || !skip(rest, "]") {
        if let Some(end) = rest.strip_prefix("[:").and_then(|name| name.find(":]")) {
            members += take(rest, end + 4)?;
        } else if let Some(class) = named_class(rest) {
            members += &class;
        } else {
            members += &literal(rest)?;
            if !rest.starts_with("-]") && skip(rest, "-") {
                members += &format!("-{}", literal(rest)?);
            }
        }
    }
    Some(format!("[{negation}{members}]"))
}

/// Reads one character, which may be escaped.
fn literal(rest: &mut &str) -> Option<String> {
    let code = if skip(rest, r"\x") {
        let length = if skip(rest, "{") { rest.find('}')? + 1 } else { 2 };
        u32::from_str_radix(take(rest, length)?.trim_end_matches('}'), 16).ok()?
    } else if skip(rest, r"\") {
        let digits = rest.chars().take(3).take_while(|c| c.is_digit(8)).count();
        if digits > 1 || rest.starts_with('0') {
            u32::from_str_radix(take(rest, digits)?, 8).ok()?
        } else {
            match next(rest)? {
                c if "afnrtv".contains(c) => return Some(format!(r"\{c}")),
                c if c.is_ascii() && !c.is_ascii_alphanumeric() => c.into(),
                _ => return None,
            }
        }
    } else {
        next(rest)?.into()
    };
    Some(format!(r"\x{{{code:x}}}"))
}

/// In Go, `{` is an ordinary character unless it starts `{n}`, `{n,}` or `{n,m}`.
fn starts_with_count(rest: &str) -> bool {
    let is_number = |text: &str| text == "0" || (text.starts_with(|c| c != '0') && text.bytes().all(|b| b.is_ascii_digit()));
    rest[1..].split_once('}').is_some_and(|(count, _)| {
        let (min, max) = count.split_once(',').unwrap_or((count, ""));
        is_number(min) && (max.is_empty() || is_number(max))
    })
}

fn skip(rest: &mut &str, prefix: &str) -> bool {
    rest.starts_with(prefix) && take(rest, prefix.len()).is_some()
}

fn take<'a>(rest: &mut &'a str, bytes: usize) -> Option<&'a str> {
    let (taken, after) = rest.split_at_checked(bytes)?;
    *rest = after;
    Some(taken)
}

fn next(rest: &mut &str) -> Option<char> {
    let c = rest.chars().next()?;
    take(rest, c.len_utf8());
    Some(c)
}
