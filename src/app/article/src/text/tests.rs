//! Tests of code block extraction from Markdown, HTML and plain text.

use super::{BlockKind, parse_blocks};

/// Returns the code blocks of a text as `(language, one-based first line, contents)`.
fn code_blocks(text: &str) -> Vec<(String, usize, String)> {
    let blocks = parse_blocks(text).into_iter();
    let code = blocks.filter_map(|block| match &block.kind {
        BlockKind::Code(language) => Some((language.clone(), block.rows[0].0 + 1, block.text())),
        BlockKind::Text | BlockKind::Title => None,
    });
    code.collect()
}

fn single_code_block(language: &str, line: usize, text: &str) -> Vec<(String, usize, String)> {
    vec![(language.to_owned(), line, text.to_owned())]
}

#[test]
fn markdown_code_is_found_in_fences_indents_lists_quotes_and_shortcodes() {
    for (text, language, line, expected) in [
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
        (
            "<Tab>\n```sh\nx <y\n\nz\n```\n</Tab>\n",
            "sh",
            3,
            "x <y\n\nz",
        ),
        ("=== \"a\"\n\n    ```sh\n    x\n    ```\n", "sh", 4, "x"),
        ("a\n\n`put a 1`\n`get a`\nb\n", "", 3, "put a 1\nget a"),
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
        assert_eq!(
            code_blocks(text),
            single_code_block(language, line, expected),
            "{text}"
        );
    }
    // Indented text that continues a list item is not code.
    let listed = parse_blocks("1. a\n\n   b\n\n```\nx\n```\n");
    assert_eq!(listed.len(), 2, "{listed:?}");
    let titled = parse_blocks("---\ntitle: a\n---\n## B ##\nc\n```\nx\n```\n");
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
    assert_eq!(code_blocks(page), single_code_block("sh", 6, "put a 1\nOK"));
    let texts = parse_blocks(page);
    let texts: Vec<String> = texts.iter().map(super::Block::text).collect();
    assert_eq!(texts[..2], ["A & B", "one etcdctl two"]);
}

#[test]
fn transcript_without_markup_becomes_one_code_block() {
    assert_eq!(
        code_blocks("$ etcdctl put a 1\nOK\n"),
        single_code_block("", 1, "$ etcdctl put a 1\nOK")
    );
    assert_eq!(code_blocks(""), Vec::new().into_iter().collect::<Vec<_>>());
}
