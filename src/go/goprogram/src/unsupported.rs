//! Translates the errors about unsupported Go features into Chinese. These messages are etcdscope's
//! own, unlike those that imitate the Go compiler.

use gocompiler::{MISSING, PACKAGE_ALTERNATIVES, SUPPORTED_PACKAGES_INTRO};

/// The English and Chinese descriptions of the unsupported features that are not Go identifiers.
const FEATURE_TRANSLATIONS: &[(&str, &str)] = &[
    (
        "predicting the exact capacity of this slice",
        "精确预测这个切片的容量",
    ),
    ("complex numbers", "复数"),
    ("an expression of this length", "这么长的表达式"),
    (
        "a chain of declarations of this length",
        "这么长的声明依赖链",
    ),
    ("a type that is nested this deeply", "嵌套这么深的类型"),
    ("a string constant beyond 1 MiB", "超过 1 MiB 的字符串常量"),
    ("a constant beyond 127 bits", "超过 127 位的常量"),
    (
        "converting a slice to an array pointer",
        "把切片转换为数组指针",
    ),
];

/// Translates an error about an unsupported feature, or a note about a fragment, into Chinese. Returns
/// `None` for any other line, so that the Go compiler's own messages stay in English.
#[must_use]
pub fn translate_unsupported_error(line: &str) -> Option<String> {
    let Some((head, rest)) = line.split_once(MISSING) else {
        return gocompiler::translate_fragment_note(line);
    };
    let (position, feature) = head.rsplit_once(": ").unwrap_or(("", head));
    let feature = feature.trim_end_matches(" is ").trim_end_matches(" are ");
    let feature = match feature.strip_prefix("package ") {
        Some(path) => format!(" {path} 包"),
        None => match FEATURE_TRANSLATIONS.iter().find(|kind| kind.0 == feature) {
            Some((_, chinese)) => (*chinese).to_owned(),
            None => format!(" {feature}"),
        },
    };
    let position = if position.is_empty() {
        String::new()
    } else {
        format!("{position}: ")
    };
    let advice = rest.strip_prefix(": ").map_or_else(String::new, |advice| {
        let instead = PACKAGE_ALTERNATIVES
            .iter()
            .find(|instead| instead.1 == advice);
        let others = || {
            format!(
                "：{}",
                advice.replacen(SUPPORTED_PACKAGES_INTRO.0, SUPPORTED_PACKAGES_INTRO.1, 1)
            )
        };
        instead.map_or_else(others, |instead| format!("：{}", instead.2))
    });
    Some(format!("{position}etcdscope 暂不支持{feature}{advice}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::compile_errors;
    use units::Release;

    #[test]
    fn every_unsupported_package_error_has_a_chinese_translation() {
        let foreign = "github.com/a/b";
        for path in PACKAGE_ALTERNATIVES
            .iter()
            .map(|instead| instead.0)
            .chain([foreign])
        {
            let path = if path == "net/" { "net/http" } else { path };
            let program = format!("package main\n\nimport _ {path:?}\n\nfunc main() {{}}\n");
            let errors = compile_errors(Release::V3_7, "a.go", &program, &[]);
            let chinese = translate_unsupported_error(errors.trim()).expect(&errors);
            let prefix = format!(": etcdscope 暂不支持 {path} 包：");
            let (_, advice) = chinese.split_once(&prefix).expect(&chinese);
            assert!(
                !advice.starts_with(|character: char| character.is_ascii()),
                "{advice}"
            );
        }
        assert_eq!(translate_unsupported_error("a.go:1:2: undefined: x"), None);
        let complex = translate_unsupported_error(
            "./a.go:1:2: complex numbers are not yet supported by etcdscope",
        );
        assert_eq!(
            complex.as_deref(),
            Some("./a.go:1:2: etcdscope 暂不支持复数")
        );
    }
}
