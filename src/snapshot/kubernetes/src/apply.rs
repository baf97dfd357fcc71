//! An object without what the API server adds: to be read, and to be applied again.

use serde_json::Value;

/// Who wrote an object last, by its own account: a program's name.
pub fn last_writer(object: &Value) -> Option<&str> {
    let fields = object["metadata"]["managedFields"].as_array()?;
    let last = fields.iter().max_by_key(|field| field["time"].as_str())?;
    last["manager"].as_str()
}

/// What the API server, or a controller, writes into objects: the kind, or `*` for all, then the
/// way to the field. An object that brings them along is refused, deleted again, or bound to what
/// is gone.
const WRITTEN: &str = "
    * status
    * metadata uid
    * metadata resourceVersion
    * metadata generation
    * metadata selfLink
    * metadata creationTimestamp
    * metadata deletionTimestamp
    * metadata deletionGracePeriodSeconds
    * metadata managedFields
    * metadata ownerReferences
    * metadata annotations kubectl.kubernetes.io/last-applied-configuration
    Deployment metadata annotations deployment.kubernetes.io/revision
    PersistentVolume spec claimRef uid
    PersistentVolume spec claimRef resourceVersion
    PersistentVolumeClaim metadata annotations pv.kubernetes.io/bind-completed
    PersistentVolumeClaim metadata annotations pv.kubernetes.io/bound-by-controller
    Pod spec nodeName
    Secret metadata annotations kubernetes.io/service-account.uid
    Service spec clusterIP
    Service spec clusterIPs
";

/// Labels by which a Job finds its own Pods; the API server makes new ones.
const JOB_LABELS: [&str; 4] = [
    "controller-uid",
    "job-name",
    "batch.kubernetes.io/controller-uid",
    "batch.kubernetes.io/job-name",
];

/// A stored object, ready for `kubectl apply`.
pub fn applicable(object: &Value) -> Value {
    let mut object = object.clone();
    let kind = object["kind"].as_str().unwrap_or_default().to_owned();
    // Without an address of its own a Service is of another sort.
    let is_headless = object
        .pointer("/spec/clusterIP")
        .is_some_and(|address| address == "None");
    for line in WRITTEN.lines() {
        let mut way = line.split_whitespace();
        let of = way.next().unwrap_or_default();
        let is_kept = line.contains("clusterIP") && is_headless;
        if (of == "*" || of == kind) && !is_kept {
            remove(&mut object, &way.collect::<Vec<_>>());
        }
    }
    if kind == "Job" && object.pointer("/spec/manualSelector") != Some(&Value::Bool(true)) {
        remove(&mut object, &["spec", "selector"]);
        for label in JOB_LABELS {
            remove(&mut object, &["metadata", "labels", label]);
            remove(
                &mut object,
                &["spec", "template", "metadata", "labels", label],
            );
        }
    }
    object
}

/// Removes a field, and what is empty without it.
fn remove(object: &mut Value, way: &[&str]) {
    let (Some(fields), [first, rest @ ..]) = (object.as_object_mut(), way) else {
        return;
    };
    let Some(inner) = fields.get_mut(*first) else {
        return;
    };
    remove(inner, rest);
    let is_empty = inner.as_object().is_some_and(serde_json::Map::is_empty);
    if rest.is_empty() || (is_empty && way.len() == 2) {
        fields.remove(*first);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn an_object_to_apply_has_only_what_somebody_wrote() {
        let service = json!({
            "kind": "Service",
            "metadata": {
                "name": "web", "uid": "1", "resourceVersion": "7", "creationTimestamp": "t",
                "annotations": {"kubectl.kubernetes.io/last-applied-configuration": "{}"},
            },
            "spec": {"clusterIP": "10.0.0.1", "clusterIPs": ["10.0.0.1"], "ports": [{"port": 80}]},
            "status": {"loadBalancer": {}},
        });
        let expected = json!({
            "kind": "Service", "metadata": {"name": "web"}, "spec": {"ports": [{"port": 80}]},
        });
        assert_eq!(applicable(&service), expected);
        let headless = json!({"kind": "Service", "spec": {"clusterIP": "None"}});
        assert_eq!(applicable(&headless), headless);
    }

    #[test]
    fn a_job_finds_its_pods_anew() {
        let labels = json!({"app": "report", "controller-uid": "1", "job-name": "report-1"});
        let job = json!({"kind": "Job", "spec": {
            "selector": {"matchLabels": {"controller-uid": "1"}},
            "template": {"metadata": {"labels": labels}},
        }});
        let template = json!({"metadata": {"labels": {"app": "report"}}});
        let expected = json!({"kind": "Job", "spec": {"template": template}});
        assert_eq!(applicable(&job), expected);
    }
}
