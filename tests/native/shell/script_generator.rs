//! Generates random shell scripts from a grammar. The same seed always gives the same script. Every
//! script terminates, needs only a directory of its own, and has deterministic output.

use units::Rng;

/// The names of the generated script's string variables.
const STRING_VARIABLES: [&str; 4] = ["a", "b", "c", "name"];
const NUMBER_VARIABLES: [&str; 3] = ["n", "m", "k"];
const ARRAY_VARIABLES: [&str; 2] = ["xs", "ys"];
const SAMPLE_STRINGS: [&str; 14] = [
    "one",
    "two",
    "infra1",
    "a.b.c",
    "x=y",
    "/etc/etcd",
    "",
    "two words",
    " edge ",
    "k:v",
    "ÄÖ",
    "it's",
    "tab\tbed",
    "100%",
];
const GLOB_PATTERNS: [&str; 8] = ["*", "a*", "*1", "?n*", "[a-m]*", "*.*", "two*", "x"];

struct ScriptGenerator {
    rng: Rng,
    depth: u32,
    function_count: u64,
    loop_count: u64,
    text: String,
    indent: usize,
}

/// Generates the shell script for `seed`.
pub(super) fn generate_script(seed: u64) -> String {
    let mut generator = ScriptGenerator {
        rng: Rng::new(seed),
        depth: 0,
        function_count: 0,
        loop_count: 0,
        text: String::new(),
        indent: 0,
    };
    for name in STRING_VARIABLES {
        let word = generator.random_literal();
        generator.push_line(&format!("{name}={word}"));
    }
    for name in NUMBER_VARIABLES {
        let number = generator.rng.below(20);
        generator.push_line(&format!("{name}={number}"));
    }
    for name in ARRAY_VARIABLES {
        let list = generator.random_array_items();
        generator.push_line(&format!("{name}=({list})"));
    }
    for _ in 0..4 + generator.rng.below(8) {
        generator.push_statement();
    }
    generator.push_line("echo \"$a|$b|$c|$name|$n $m $k|${xs[*]}|${#ys[@]}\"");
    generator.text
}

impl ScriptGenerator {
    fn pick<'a>(&mut self, choices: &[&'a str]) -> &'a str {
        choices[self.rng.below(choices.len() as u64) as usize]
    }

    fn push_line(&mut self, text: &str) {
        for line in text.split('\n') {
            self.text.push_str(&"  ".repeat(self.indent));
            self.text.push_str(line);
            self.text.push('\n');
        }
    }

    /// Returns a random string literal, quoted so that the shell does not expand it.
    fn random_literal(&mut self) -> String {
        let word = self.pick(&SAMPLE_STRINGS);
        match self.rng.below(3) {
            0 if !word.contains(['$', '`', '"', '\\']) => format!("\"{word}\""),
            1 => format!("$'{}'", word.replace('\'', "\\'").replace('\t', "\\t")),
            _ => format!("'{}'", word.replace('\'', "'\\''")),
        }
    }

    fn random_array_items(&mut self) -> String {
        let count = self.rng.below(4);
        (0..count)
            .map(|_| self.random_literal())
            .collect::<Vec<_>>()
            .join(" ")
    }

    /// Returns a random parameter expansion, arithmetic expansion or command substitution, without
    /// surrounding quotes.
    fn random_expansion(&mut self) -> String {
        let (text, list) = (self.pick(&STRING_VARIABLES), self.pick(&ARRAY_VARIABLES));
        let (pattern, index) = (self.pick(&GLOB_PATTERNS), self.rng.below(3));
        match self.rng.below(18) {
            0..4 => format!("${text}"),
            4 => format!("${{#{text}}}"),
            5 => format!("${{{text}:-none}}"),
            6 => format!("${{{text}#{pattern}}}"),
            7 => format!("${{{text}%%{pattern}}}"),
            8 => format!("${{{text}/o/0}}"),
            9 => format!("${{{text}//[aeiou]/}}"),
            10 => format!("${{{text}:{index}}}"),
            11 => format!("${{{text}:{index}:2}}"),
            12 => format!("${{{text}^}}${{{text},,}}"),
            13 => format!("${{{list}[{index}]}}"),
            14 => format!("${{#{list}[@]}}"),
            15 => format!("${{{text}:+set}}"),
            16 => format!("$(({}))", self.random_arithmetic()),
            _ => format!("$({})", self.random_print_command()),
        }
    }

    fn random_arithmetic(&mut self) -> String {
        let (one, other) = (self.pick(&NUMBER_VARIABLES), self.rng.below(9) + 1);
        let operator = self.pick(&["+", "-", "*", "/", "%", "<<", "&", "|", ">", "<=", "=="]);
        match self.rng.below(4) {
            0 => format!("{one} {operator} {other}"),
            1 => format!("({one} + 1) {operator} {other}"),
            2 => format!("{one} > {other} ? {one} : {other}"),
            _ => format!("{one} {operator} {other} + {}", self.rng.below(5)),
        }
    }

    fn random_argument(&mut self) -> String {
        match self.rng.below(6) {
            0 => self.random_literal(),
            1 => format!(
                "\"{} and {}\"",
                self.random_expansion(),
                self.random_expansion()
            ),
            2 => format!("pre{{1,2}}{}", self.pick(&["", "x", ".db"])),
            3 => {
                let list = self.pick(&ARRAY_VARIABLES);
                format!("\"${{{list}[@]}}\"")
            }
            4 => self.random_expansion(),
            _ => format!("\"{}\"", self.random_expansion()),
        }
    }

    fn random_arguments(&mut self) -> String {
        let count = 1 + self.rng.below(3);
        (0..count)
            .map(|_| self.random_argument())
            .collect::<Vec<_>>()
            .join(" ")
    }

    /// Returns a random command that prints output and has no side effects.
    fn random_print_command(&mut self) -> String {
        self.depth += 1;
        let text = match self.rng.below(6) {
            _ if self.depth > 3 => format!("echo {}", self.pick(&["deep", "\"$a\"", "$n"])),
            0 => format!("printf '<%s>\\n' {}", self.random_arguments()),
            1 => format!("echo {} | tr a-z A-Z", self.random_arguments()),
            2 => format!(
                "printf '%s\\n' {} | sort | uniq -c",
                self.random_arguments()
            ),
            3 => format!(
                "seq $((n % 5)) | wc -l | tr -d ' '; echo {}",
                self.random_argument()
            ),
            _ => format!("echo {}", self.random_arguments()),
        };
        self.depth -= 1;
        text
    }

    fn random_condition(&mut self) -> String {
        let (text, number) = (self.pick(&STRING_VARIABLES), self.pick(&NUMBER_VARIABLES));
        let (pattern, count) = (self.pick(&GLOB_PATTERNS), self.rng.below(20));
        match self.rng.below(8) {
            0 => format!("[ \"${text}\" = {} ]", self.random_literal()),
            1 => format!("[ ${number} -gt {count} ]"),
            2 => format!("[[ ${text} == {pattern} ]]"),
            3 => format!("[[ -n ${text} && ${number} -lt {count} ]]"),
            4 => format!("(({}))", self.random_arithmetic()),
            5 => format!("[[ ${text} =~ ^([a-z]+)[0-9]*$ ]]"),
            6 => format!("! [ -z \"${text}\" ]"),
            _ => format!(
                "echo \"${text}\" | grep -q {}",
                self.pick(&["o", "1", "^t", "x$"])
            ),
        }
    }

    fn push_block(&mut self) {
        self.depth += 1;
        self.indent += 1;
        for _ in 0..=self.rng.below(2) {
            self.push_statement();
        }
        self.indent -= 1;
        self.depth -= 1;
    }

    fn push_statement(&mut self) {
        if self.depth > 2 {
            let text = self.random_print_command();
            return self.push_line(&text);
        }
        match self.rng.below(16) {
            0 | 1 => {
                let (name, word) = (self.pick(&STRING_VARIABLES), self.random_expansion());
                self.push_line(&format!("{name}={word}"));
            }
            2 => {
                let (name, expression) = (self.pick(&NUMBER_VARIABLES), self.random_arithmetic());
                self.push_line(&format!("{name}=$(({expression}))"));
            }
            3 => {
                let (name, word) = (self.pick(&ARRAY_VARIABLES), self.random_argument());
                self.push_line(&format!("{name}+=({word})"));
            }
            4 => self.push_if(),
            5 => self.push_for_loop(),
            6 => self.push_while_loop(),
            7 => self.push_case(),
            8 => self.push_function(),
            9 => {
                let (condition, one, other) = (
                    self.random_condition(),
                    self.random_print_command(),
                    self.random_print_command(),
                );
                self.push_line(&format!("{condition} && {{ {one}; }} || {{ {other}; }}"));
            }
            10 => {
                let (word, name) = (self.random_expansion(), self.pick(&STRING_VARIABLES));
                self.push_line("cat <<END | sed 's/e/E/'");
                // A here-document's body and terminator must not be indented.
                self.text.push_str(&format!("{word} and ${name}\nEND\n"));
            }
            11 => {
                let (one, other) = (self.random_print_command(), self.random_print_command());
                self.push_line(&format!(
                    "{{ {one}; {other}; }} > f; wc -l < f; head -n 1 f"
                ));
            }
            12 => {
                let (name, text) = (self.pick(&STRING_VARIABLES), self.random_print_command());
                self.push_line(&format!("({name}=inner; {text}; exit 3); echo $?"));
            }
            13 => {
                let list = self.pick(&ARRAY_VARIABLES);
                let text = "while read -r one rest; do echo \"$rest-$one\"; done";
                self.push_line(&format!("{text} < <(printf '%s\\n' \"${{{list}[@]}}\")"));
            }
            _ => {
                let text = self.random_print_command();
                self.push_line(&text);
            }
        }
    }

    fn push_if(&mut self) {
        let condition = self.random_condition();
        self.push_line(&format!("if {condition}; then"));
        self.push_block();
        if self.rng.below(2) == 0 {
            self.push_line("else");
            self.push_block();
        }
        self.push_line("fi");
    }

    fn push_for_loop(&mut self) {
        let (name, words) = (self.pick(&STRING_VARIABLES), self.random_arguments());
        self.push_line(&format!("for {name} in {words}; do"));
        self.push_block();
        if self.rng.below(3) == 0 {
            let condition = self.random_condition();
            let jump = self.pick(&["break", "continue"]);
            self.push_line(&format!("  {condition} && {jump}"));
        }
        self.push_line("done");
    }

    fn push_while_loop(&mut self) {
        self.loop_count += 1;
        let (name, count) = (format!("i{}", self.loop_count), 1 + self.rng.below(3));
        self.push_line(&format!("{name}=0; while ((({name}++) < {count})); do"));
        self.push_block();
        self.push_line("done");
    }

    fn push_case(&mut self) {
        let name = self.pick(&STRING_VARIABLES);
        self.push_line(&format!("case \"${name}\" in"));
        for _ in 0..=self.rng.below(2) {
            let (one, other) = (self.pick(&GLOB_PATTERNS), self.pick(&GLOB_PATTERNS));
            self.push_line(&format!("  {one}|{other})"));
            self.push_block();
            let end = self.pick(&[";;", ";;", ";&", ";;&"]);
            self.push_line(&format!("  {end}"));
        }
        self.push_line("esac");
    }

    fn push_function(&mut self) {
        self.function_count += 1;
        let (name, local) = (
            format!("f{}", self.function_count),
            self.pick(&STRING_VARIABLES),
        );
        self.push_line(&format!("{name}() {{"));
        self.push_line(&format!("  local {local}=\"$1\""));
        self.push_block();
        let status = self.rng.below(4);
        self.push_line(&format!("  echo \"$# $*\"; return {status}\n}}"));
        let words = self.random_arguments();
        self.push_line(&format!("{name} {words}; echo \"= $?\""));
    }
}
