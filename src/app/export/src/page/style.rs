//! The style sheet of a page. Its selectors are scoped, so that a blog can take the page's `main` element.

pub(super) const STYLE: &str = "\
.etcdscope { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; background: #fff; color: #16181d; font: 15px/1.5 system-ui, sans-serif; overflow-wrap: anywhere; }
.etcdscope h1 { margin: 0; font-size: 1.5rem; }
.etcdscope h2 { margin: 2rem 0 0.5rem; font-size: 1.15rem; break-after: avoid; }
.etcdscope h3 { margin: 0; font-size: 0.875rem; }
.etcdscope hr { margin-top: 2.5rem; border: 0; border-top: 2px solid #cfd4dc; }
.etcdscope a { color: #1652ad; }
.etcdscope .question { padding-left: 0.75rem; border-left: 4px solid #d48800; }
.etcdscope :is(pre, code, td) { font: 13px/1.5 ui-monospace, monospace; white-space: pre-wrap; tab-size: 4; }
.etcdscope pre { margin: 0.5rem 0; }
.etcdscope :is(.note, small, i) { color: #606877; font-style: normal; }
.etcdscope small { float: right; margin-left: 1rem; font: 12px/20px system-ui, sans-serif; }
.etcdscope em { color: #b2361c; font-style: normal; }
.etcdscope :is(.event, .program) { margin: 0.5rem 0; padding: 0.25rem 0.5rem; border-radius: 6px; background: #f0f3f8; }
.etcdscope figure { margin: 1rem 0; border: 1px solid #cfd4dc; border-radius: 8px; break-inside: avoid; }
.etcdscope figure > svg { display: block; max-width: 100%; height: auto; margin: auto; }
.etcdscope table { width: 100%; margin: 1rem 0; border-collapse: collapse; }
.etcdscope caption { font-weight: 600; text-align: left; }
.etcdscope :is(th, td) { padding: 0.2rem 0.5rem; border: 1px solid #cfd4dc; text-align: left; vertical-align: top; }
.etcdscope :is(th, td:first-child) { min-width: 5rem; }
.etcdscope tr { break-inside: avoid; }
";
