//! What each way of publishing code gives.

use super::{BlockKind, blocks};

/// The code of a text: language, first line from 1, text.
fn code(text: &str) -> Vec<(String, usize, String)> {
    let blocks = blocks(text).into_iter();
    let code = blocks.filter_map(|block| match &block.kind {
        BlockKind::Code(language) => Some((language.clone(), block.rows[0].0 + 1, block.text())),
        BlockKind::Text | BlockKind::Title => None,
    });
    code.collect()
}

fn one(language: &str, line: usize, text: &str) -> Vec<(String, usize, String)> {
    vec![(language.to_owned(), line, text.to_owned())]
}

#[test]
fn markdown_marks_code_in_many_ways() {
    for (text, language, line, want) in [
        ("a\n\n```bash\nput a 1\n```\n", "bash", 4, "put a 1"),
        ("~~~~ sh\n```\n~~~\nx\n~~~~\n", "sh", 2, "```\n~~~\nx"),
        ("```{.console}\nx\n", "console", 2, "x"),
        (
            "a\n\n    put a 1\n\n      b\n\nc\n",
            "",
            3,
            "put a 1\n\n  b",
        ),
        ("a\n\tb\n\n\tput a 1\n", "", 4, "put a 1"),
        (
            "1. a\n\n   b\n\n   ```sh\n   x\n     y\n   ```\n",
            "sh",
            6,
            "x\n  y",
        ),
        ("- a\n  - b\n\n        put a 1\n", "", 4, "put a 1"),
        ("- ```sh\n  x\n  ```\n", "sh", 2, "x"),
        ("> a\n>\n> ```sh\n> x\n>\n> y\n> ```\n", "sh", 4, "x\n\ny"),
        ("> ```sh\n> > x\n> ```\n", "sh", 2, "> x"),
        ("```sh\n> x\n>\n```\n", "sh", 2, "> x\n>"),
        (
            "{{< highlight bash >}}\nx\n{{< /highlight >}}\ny",
            "bash",
            2,
            "x",
        ),
        ("{% highlight sh %}\nx\n{% endhighlight %}\ny", "sh", 2, "x"),
        (
            "a\n<pre><code class=\"language-sh\">x &lt;y&gt;\nz</code></pre>\nb\n",
            "sh",
            2,
            { "x <y>\nz" },
        ),
    ] {
        assert_eq!(code(text), one(language, line, want), "{text}");
    }
    // Text in a list's item is none, however far it is indented.
    let listed = blocks("1. a\n\n   b\n\n```\nx\n```\n");
    assert_eq!(listed.len(), 2, "{listed:?}");
    let titled = blocks("---\ntitle: a\n---\n## B ##\nc\n```\nx\n```\n");
    assert_eq!(
        (&titled[0].kind, titled[0].text()),
        (&BlockKind::Title, "B".to_owned())
    );
}

#[test]
fn html_is_read_without_its_tags() {
    let page = "<!doctype html><html><head><title>t</title></head>\n<body><h2>A &amp; B</h2>\n\
        <p>one <code>etcdctl</code>\ntwo</p><script>x()</script>\n\
        <table><td><pre>1\n2</pre></td><td><pre class=\"lang-sh\"><span>put</span> a 1<br>OK\n\
        </pre></td></table>";
    assert_eq!(code(page), one("sh", 6, "put a 1\nOK"));
    let texts = blocks(page);
    let texts: Vec<String> = texts.iter().map(super::Block::text).collect();
    assert_eq!(texts[..2], ["A & B", "one etcdctl two"]);
}

#[test]
fn a_text_without_marks_is_code_from_end_to_end() {
    assert_eq!(
        code("$ etcdctl put a 1\nOK\n"),
        one("", 1, "$ etcdctl put a 1\nOK")
    );
    assert_eq!(code(""), Vec::new().into_iter().collect::<Vec<_>>());
}
