//! Definitions of custom resources: the API server still stores them as `v1beta1`, which it no
//! longer serves, and prints them as `v1`.

use serde_json::{Map, Value, json};

/// Makes a stored definition what the API server prints; anything else stays as it is.
pub(crate) fn serve(object: &mut Map<String, Value>) {
    let is_old = object
        .get("apiVersion")
        .is_some_and(|group| group == "apiextensions.k8s.io/v1beta1");
    if !is_old
        || object
            .get("kind")
            .is_none_or(|kind| kind != "CustomResourceDefinition")
    {
        return;
    }
    object.insert(
        "apiVersion".to_owned(),
        Value::from("apiextensions.k8s.io/v1"),
    );
    if let Some(Value::Object(spec)) = object.get_mut("spec") {
        serve_versions(spec);
        serve_conversion(spec);
        // It was the rule once, and had to be switched off.
        if spec.get("preserveUnknownFields") == Some(&Value::Bool(false)) {
            spec.remove("preserveUnknownFields");
        } else {
            spec.insert("preserveUnknownFields".to_owned(), Value::Bool(true));
        }
    }
}

/// What all versions have in common stands in each of them.
fn serve_versions(spec: &mut Map<String, Value>) {
    let common = [
        ("schema", spec.remove("validation")),
        ("subresources", spec.remove("subresources")),
        (
            "additionalPrinterColumns",
            spec.remove("additionalPrinterColumns"),
        ),
    ];
    let name = spec.remove("version");
    let versions = spec.entry("versions").or_insert_with(|| json!([]));
    let Some(versions) = versions.as_array_mut() else {
        return;
    };
    if let (true, Some(name)) = (versions.is_empty(), name) {
        versions.push(json!({"name": name, "served": true, "storage": true}));
    }
    for version in versions.iter_mut().filter_map(Value::as_object_mut) {
        for (field, value) in &common {
            if let Some(value) = value {
                version.insert((*field).to_owned(), value.clone());
            }
        }
        let columns = version.get_mut("additionalPrinterColumns");
        let columns = columns.and_then(Value::as_array_mut).into_iter().flatten();
        for column in columns.filter_map(Value::as_object_mut) {
            if let Some(path) = column.remove("JSONPath") {
                column.insert("jsonPath".to_owned(), path);
            }
        }
    }
}

fn serve_conversion(spec: &mut Map<String, Value>) {
    let conversion = spec
        .entry("conversion")
        .or_insert_with(|| json!({"strategy": "None"}));
    let Some(conversion) = conversion.as_object_mut() else {
        return;
    };
    let mut webhook = Map::new();
    for (old, new) in [
        ("webhookClientConfig", "clientConfig"),
        ("conversionReviewVersions", "conversionReviewVersions"),
    ] {
        webhook.extend(conversion.remove(old).map(|value| (new.to_owned(), value)));
    }
    if !webhook.is_empty() {
        conversion.insert("webhook".to_owned(), Value::Object(webhook));
    }
}
