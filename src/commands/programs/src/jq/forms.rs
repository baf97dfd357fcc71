//! jq's forms of text: `@base64`, `@csv` and their like.

use base64::{
    Engine as _,
    alphabet::STANDARD as LETTERS,
    engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig, general_purpose::STANDARD},
};

use super::{
    json::Json,
    parts::{JqResult, shown},
};

const NAMES: [&str; 9] = [
    "text", "json", "csv", "tsv", "html", "uri", "sh", "base64", "base64d",
];

/// The form of this name.
pub(super) fn named(name: &str) -> Option<&'static str> {
    NAMES.iter().copied().find(|known| *known == name)
}

/// A value in a form.
pub(super) fn written(form: &str, value: &Json) -> JqResult<String> {
    let own = value.bare();
    Ok(match form {
        "json" => value.line(),
        "base64" => STANDARD.encode(own.as_bytes()),
        "base64d" => decoded(value, &own)?,
        "csv" => row(value, form, ",", |text| {
            format!("\"{}\"", text.replace('"', "\"\""))
        })?,
        "tsv" => row(value, form, "\t", |text| {
            let text = text.replace('\\', "\\\\").replace('\t', "\\t");
            text.replace('\n', "\\n").replace('\r', "\\r")
        })?,
        "sh" => {
            let quoted = |json: &Json| match json {
                Json::String(text) => Ok(format!("'{}'", text.replace('\'', "'\\''"))),
                Json::Array(..) | Json::Object(..) => {
                    Err(format!("{} can not be escaped for shell", shown(json)))
                }
                other => Ok(other.line()),
            };
            match value {
                Json::Array(values, _) => {
                    let words: JqResult<Vec<String>> = values.iter().map(quoted).collect();
                    words?.join(" ")
                }
                other => quoted(other)?,
            }
        }
        "uri" => {
            let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.!~*'()".contains(&byte);
            let letter = |byte: u8| match plain(byte) {
                true => char::from(byte).to_string(),
                false => format!("%{byte:02X}"),
            };
            own.bytes().map(letter).collect()
        }
        "html" => {
            let own = own.replace('&', "&amp;").replace('<', "&lt;");
            let own = own.replace('>', "&gt;").replace('\'', "&apos;");
            own.replace('"', "&quot;")
        }
        _ => own.to_string(),
    })
}

fn row(value: &Json, form: &str, sign: &str, cell: fn(&str) -> String) -> JqResult<String> {
    let Json::Array(values, _) = value else {
        let value = shown(value);
        return Err(format!("{value} cannot be {form}-formatted, only array"));
    };
    let cells = values.iter().map(|value| match value {
        Json::String(text) => Ok(cell(text)),
        Json::Null => Ok(String::new()),
        Json::Array(..) | Json::Object(..) => {
            Err(format!("{} is not valid in a csv row", shown(value)))
        }
        other => Ok(other.line()),
    });
    let cells: JqResult<Vec<String>> = cells.collect();
    Ok(cells?.join(sign))
}

fn decoded(value: &Json, text: &str) -> JqResult<String> {
    let bare = text.trim_end_matches('=');
    let config = GeneralPurposeConfig::new()
        .with_decode_padding_mode(DecodePaddingMode::Indifferent)
        .with_decode_allow_trailing_bits(true);
    let wrong = |why: &str| format!("{} {why}", shown(value));
    if bare.len() % 4 == 1 && bare.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(wrong("trailing base64 byte found"));
    }
    let bytes = GeneralPurpose::new(&LETTERS, config).decode(bare);
    let bytes = bytes.map_err(|_| wrong("is not valid base64 data"))?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}
