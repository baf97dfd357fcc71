//! jq's string formats, such as `@base64` and `@csv`.

use base64::{
    Engine as _,
    alphabet::STANDARD as LETTERS,
    engine::{DecodePaddingMode, GeneralPurpose, GeneralPurposeConfig, general_purpose::STANDARD},
};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use super::{
    indexing::{JqResult, describe_value},
    json::Json,
};

const FORMAT_NAMES: [&str; 9] = [
    "text", "json", "csv", "tsv", "html", "uri", "sh", "base64", "base64d",
];

/// Returns `name` as a static string if it names a supported format.
pub(super) fn find_format(name: &str) -> Option<&'static str> {
    FORMAT_NAMES.iter().copied().find(|known| *known == name)
}

/// Converts a value to a string in the given format, such as `csv`.
pub(super) fn apply_format(format_name: &str, value: &Json) -> JqResult<String> {
    let raw = value.to_raw_string();
    Ok(match format_name {
        "json" => value.to_compact_json(),
        "base64" => STANDARD.encode(raw.as_bytes()),
        "base64d" => decode_base64(value, &raw)?,
        "csv" => format_csv_or_tsv_row(value, format_name, ",", |text| {
            format!("\"{}\"", text.replace('"', "\"\""))
        })?,
        "tsv" => format_csv_or_tsv_row(value, format_name, "\t", |text| {
            let text = text.replace('\\', "\\\\").replace('\t', "\\t");
            text.replace('\n', "\\n").replace('\r', "\\r")
        })?,
        "sh" => {
            let quoted = |json: &Json| match json {
                Json::String(text) => Ok(format!("'{}'", text.replace('\'', "'\\''"))),
                Json::Array(..) | Json::Object(..) => Err(format!(
                    "{} can not be escaped for shell",
                    describe_value(json)
                )),
                other => Ok(other.to_compact_json()),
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
            const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
                .remove(b'-')
                .remove(b'_')
                .remove(b'.')
                .remove(b'!')
                .remove(b'~')
                .remove(b'*')
                .remove(b'\'')
                .remove(b'(')
                .remove(b')');
            utf8_percent_encode(&raw, ESCAPED).collect()
        }
        "html" => {
            let raw = raw.replace('&', "&amp;").replace('<', "&lt;");
            let raw = raw.replace('>', "&gt;").replace('\'', "&apos;");
            raw.replace('"', "&quot;")
        }
        _ => raw.to_string(),
    })
}

fn format_csv_or_tsv_row(
    value: &Json,
    format_name: &str,
    separator: &str,
    escape_cell: fn(&str) -> String,
) -> JqResult<String> {
    let Json::Array(values, _) = value else {
        let value = describe_value(value);
        return Err(format!(
            "{value} cannot be {format_name}-formatted, only array"
        ));
    };
    let cells = values.iter().map(|value| match value {
        Json::String(text) => Ok(escape_cell(text)),
        Json::Null => Ok(String::new()),
        Json::Array(..) | Json::Object(..) => Err(format!(
            "{} is not valid in a csv row",
            describe_value(value)
        )),
        other => Ok(other.to_compact_json()),
    });
    let cells: JqResult<Vec<String>> = cells.collect();
    Ok(cells?.join(separator))
}

fn decode_base64(value: &Json, text: &str) -> JqResult<String> {
    let unpadded = text.trim_end_matches('=');
    let config = GeneralPurposeConfig::new()
        .with_decode_padding_mode(DecodePaddingMode::Indifferent)
        .with_decode_allow_trailing_bits(true);
    let error_message = |problem: &str| format!("{} {problem}", describe_value(value));
    if unpadded.len() % 4 == 1 && unpadded.bytes().all(|byte| byte.is_ascii_alphanumeric()) {
        return Err(error_message("trailing base64 byte found"));
    }
    let bytes = GeneralPurpose::new(&LETTERS, config).decode(unpadded);
    let bytes = bytes.map_err(|_| error_message("is not valid base64 data"))?;
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}
