//! The table of shell utilities. To add one, add a row here and the function that it names.

use super::{
    Work, basic, checksums, compare, condition, copy, directories, dump, expr, files,
    find as search, format, json_tool, ls, paths, permissions, seq, stat, system_info,
    text::{
        self, StartedProgram, cat_head_tail, column, count, cut, fold, grep, nl, paste, sort, tac,
    },
};

/// A function that runs a program to completion and returns its exit status.
pub(super) type ProgramFn = fn(&mut Work<'_>, &[Vec<u8>]) -> u8;

/// The way in which a program is started and receives its input.
#[derive(Clone, Copy)]
pub(super) enum RunMode {
    /// A bash builtin, which treats `--help` as an ordinary argument.
    Builtin(ProgramFn),
    /// A program that finishes immediately, and reads only the standard input that is already
    /// available.
    Immediate(ProgramFn),
    /// A program that may need all of its standard input. The program is restarted once the input
    /// is complete, so it must not change any file before then.
    WholeInput(ProgramFn),
    /// A program that processes input as it arrives.
    Streaming(fn(&mut Work<'_>, &[Vec<u8>]) -> StartedProgram),
    /// A program that waits for or reads the clock, and therefore runs as a `shell` job.
    Job,
}

/// An entry in the table of shell utilities.
pub(super) struct Program {
    pub(super) name: &'static str,
    /// The usage synopsis without the program name, such as `[-z] PATH...`.
    pub(super) options: &'static str,
    pub(super) begin: RunMode,
    /// The exit status if the program fails to start, such as after a usage error.
    pub(super) failure: u8,
    /// A short description in English and Chinese.
    pub(super) descriptions: [&'static str; 2],
}

impl Program {
    /// Returns whether the program can read standard input from a pipe.
    pub(super) const fn reads_stdin(&self) -> bool {
        matches!(self.begin, RunMode::WholeInput(_) | RunMode::Streaming(_))
    }
}

/// Looks up a program by name.
pub(super) fn find_program(name: &[u8]) -> Option<&'static Program> {
    PROGRAMS
        .iter()
        .chain([&JSON_TOOL])
        .find(|program| program.name.as_bytes() == name)
}

macro_rules! programs {
    ($($name:literal $options:literal $begin:ident($($body:expr)?), $failure:literal:
        $english:literal, $chinese:literal;)*) => {
        &[$(Program {
            name: $name,
            options: $options,
            begin: RunMode::$begin$(($body))?,
            failure: $failure,
            descriptions: [$english, $chinese],
        }),*]
    };
}

/// Not in [`PROGRAMS`], because its name is not a command. The shell selects it by Python's arguments.
const JSON_TOOL: Program = Program {
    name: json_tool::JSON_TOOL,
    options: "[--sort-keys] [--no-ensure-ascii] [--json-lines] \
              [--indent N | --tab | --no-indent | --compact] [FILE [OUTPUT]]",
    begin: RunMode::WholeInput(json_tool::json_tool),
    failure: 2,
    descriptions: ["formats JSON", "格式化 JSON"],
};

/// All programs, sorted by name.
pub(super) const PROGRAMS: &[Program] = programs! {
    "[" "EXPRESSION ]" Builtin(condition::run_bracket_test), 2:
        "evaluates a condition", "判断条件";
    "awk" "[-F SEP] [-v NAME=VALUE] PROGRAM [FILE]..." Streaming(text::start_awk), 2:
        "processes text line by line", "逐行处理文本";
    "base64" "[-d] [-w COLUMNS] [FILE]" Streaming(cut::base64), 1:
        "encodes or decodes base64", "base64 编码和解码";
    "basename" "[-az] [-s SUFFIX] PATH [SUFFIX]" Immediate(paths::basename), 1:
        "prints the last component of a path", "路径的最后一段";
    "cat" "[-AbeEnstTv] [FILE]..." Streaming(cat_head_tail::cat), 1:
        "prints or concatenates files", "依次输出文件";
    "chmod" "[-Rcfv] MODE PATH..." Immediate(permissions::chmod), 1:
        "changes file permissions", "修改权限";
    "cmp" "[-ls] [-n BYTES] FILE [FILE]" WholeInput(compare::cmp), 2:
        "compares two files byte by byte", "比较两个文件的字节";
    "column" "[-tx] [-s CHARS] [-o TEXT] [-N NAMES] [FILE]..." WholeInput(column::column), 1:
        "aligns text in columns", "按列对齐";
    "comm" "[-123] FILE FILE" WholeInput(compare::comm), 1:
        "compares two sorted files line by line", "比较两个已排序的文件";
    "cp" "[-afnpruvT] [-t DIR] SOURCE... TARGET" Immediate(files::cp), 1:
        "copies files", "复制文件";
    "cut" "[-s] -d SEP -f LIST | -c LIST [FILE]..." Streaming(cut::cut), 1:
        "prints parts of lines", "截取各行的一部分";
    "date" "[-u] [-d TIME] [+FORMAT]" Job(), 1:
        "shows the time", "显示时间";
    "dd" "if=FILE of=FILE [bs=N] [count=N] [skip=N] [seek=N]" WholeInput(copy::dd), 1:
        "copies blocks of bytes", "按块复制字节";
    "diff" "[-abBiNqrsuw] [-U LINES] [-x PATTERN] FILE FILE" WholeInput(compare::diff::diff), 2:
        "shows the differences between files", "比较文件的差异";
    "dirname" "[-z] PATH..." Immediate(paths::dirname), 1:
        "prints the directory part of a path", "路径中的目录部分";
    "du" "[-abchkms] [-d DEPTH] [PATH]..." Immediate(stat::du), 1:
        "shows disk usage", "统计占用空间";
    "echo" "[-neE] [TEXT]..." Builtin(basic::echo), 1:
        "prints its arguments", "输出参数";
    "egrep" "PATTERN [FILE]..." Streaming(grep::egrep), 2:
        "prints lines that match an extended regex", "输出匹配扩展正则的行";
    "env" "" Immediate(basic::env), 127:
        "prints the environment variables", "显示程序的环境变量";
    "expr" "EXPRESSION" Immediate(expr::expr), 2:
        "evaluates an expression", "计算表达式";
    "false" "" Builtin(|_, _| 1), 1:
        "exits with status 1", "返回失败";
    "fgrep" "TEXT [FILE]..." Streaming(grep::fgrep), 2:
        "prints lines that contain a fixed string", "输出包含指定字符串的行";
    "find" "[PATH]... [EXPRESSION]" Immediate(search::find), 1:
        "searches for files", "查找文件";
    "fold" "[-bs] [-w COLUMNS] [FILE]..." WholeInput(fold::fold), 1:
        "wraps long lines", "折行";
    "grep" "[-EFacHhiLlnoqrsvwx] [-ABCm NUMBER] PATTERN [FILE]..." Streaming(grep::start_grep), 2:
        "prints lines that match a pattern", "输出匹配的行";
    "head" "[-qv] [-n [-]LINES] [-c [-]BYTES] [FILE]..." Streaming(cat_head_tail::head), 1:
        "prints the first lines of a file", "输出开头几行";
    "hexdump" "[-Cv] [-n BYTES] [-s BYTES] [FILE]..." WholeInput(dump::hexdump), 1:
        "prints bytes in hexadecimal", "以十六进制显示";
    "hostname" "[-Ifis]" Immediate(seq::hostname), 4:
        "prints the hostname", "显示主机名";
    "id" "[-ugGn]" Immediate(system_info::id), 1:
        "prints user and group IDs", "显示用户标识";
    "jq" "[-cejnrsS] [--arg NAME TEXT] FILTER [FILE]..." Streaming(text::start_jq), 2:
        "filters and transforms JSON", "提取 JSON 中的内容";
    "ls" "[-1aAdFghlnoprRsStUv] [PATH]..." Immediate(ls::ls), 2:
        "lists files", "列出文件";
    "md5sum" "[-c] [FILE]..." WholeInput(checksums::md5sum), 1:
        "computes MD5 checksums", "计算 MD5 校验和";
    "mkdir" "[-pv] [-m MODE] DIR..." Immediate(directories::mkdir), 1:
        "creates directories", "创建目录";
    "mktemp" "[-dqtu] [-p DIR] [TEMPLATE]" Immediate(paths::mktemp), 1:
        "creates a temporary file", "创建临时文件";
    "mv" "[-nuvT] [-t DIR] SOURCE... TARGET" Immediate(files::mv), 1:
        "moves or renames files", "移动或重命名文件";
    "nl" "[-b STYLE] [-n FORMAT] [-w WIDTH] [-s TEXT] [FILE]..." WholeInput(nl::nl), 1:
        "adds line numbers", "给行编号";
    "nproc" "[--all]" Immediate(system_info::nproc), 1:
        "prints the number of processors", "处理器个数";
    "od" "[-bcvx] [-A RADIX] [-t FORMAT] [-N BYTES] [FILE]..." WholeInput(dump::od), 1:
        "prints bytes in octal or other formats", "以数字显示字节";
    "paste" "[-s] [-d CHARS] [FILE]..." WholeInput(paste::paste), 1:
        "merges lines of files side by side", "并排合并各行";
    "printenv" "[NAME]..." Immediate(basic::printenv), 1:
        "shows exported variables", "显示导出的变量";
    "printf" "FORMAT [TEXT]..." Builtin(format::printf), 2:
        "prints formatted text", "按格式输出";
    "readlink" "[-efmnvz] PATH..." Immediate(paths::readlink), 1:
        "prints the target of a symbolic link", "显示链接的目标";
    "realpath" "[-emqz] PATH..." Immediate(paths::realpath), 1:
        "prints the absolute path", "显示绝对路径";
    "rev" "[FILE]..." WholeInput(tac::rev), 1:
        "reverses the characters in each line", "反转每一行";
    "rm" "[-dfrv] PATH..." Immediate(directories::rm), 1:
        "removes files", "删除文件";
    "rmdir" "[-pv] DIR..." Immediate(directories::rmdir), 1:
        "removes empty directories", "删除空目录";
    "sed" "[-Ein] [-e] SCRIPT [FILE]..." Streaming(text::start_sed), 1:
        "filters and transforms text", "过滤和转换文本";
    "seq" "[-w] [-s TEXT] [-f FORMAT] [FIRST [STEP]] LAST" Immediate(seq::seq), 1:
        "prints a sequence of numbers", "输出数列";
    "sh" "[-c SCRIPT]" Builtin(basic::sh), 2:
        "runs a script", "运行脚本";
    "sha1sum" "[-c] [FILE]..." WholeInput(checksums::sha1sum), 1:
        "computes SHA-1 checksums", "计算 SHA-1 校验和";
    "sha256sum" "[-c] [FILE]..." WholeInput(checksums::sha256sum), 1:
        "computes SHA-256 checksums", "计算 SHA-256 校验和";
    "sha512sum" "[-c] [FILE]..." WholeInput(checksums::sha512sum), 1:
        "computes SHA-512 checksums", "计算 SHA-512 校验和";
    "sleep" "DURATION..." Job(), 1:
        "waits for a given time", "等待一段时间";
    "sort" "[-bcCfhmnrRsuVz] [-k FIELD[,FIELD]] [-t SEP] [FILE]..." Streaming(sort::start_sort), 2:
        "sorts lines", "按序排列各行";
    "stat" "[-c FORMAT] PATH..." Immediate(stat::stat), 1:
        "shows file metadata", "显示文件信息";
    "tac" "[-s TEXT] [FILE]..." WholeInput(tac::tac), 1:
        "prints lines in reverse order", "倒序输出各行";
    "tail" "[-qv] [-n [+]LINES] [-c [+]BYTES] [FILE]..." Streaming(cat_head_tail::tail), 1:
        "prints the last lines of a file", "输出末尾几行";
    "tee" "[-a] [FILE]..." Streaming(cut::tee), 1:
        "copies input to files and to standard output", "同时写入文件";
    "test" "EXPRESSION" Builtin(condition::test), 2:
        "evaluates a condition", "判断条件";
    "touch" "[-acm] [-d TIME] [-t TIME] [-r FILE] FILE..." Immediate(permissions::touch), 1:
        "creates empty files or updates timestamps", "创建空文件或更新时间";
    "tr" "[-cdst] SET [SET]" Streaming(cut::tr), 1:
        "translates or deletes characters", "替换或删除单个字符";
    "true" "" Builtin(|_, _| 0), 0:
        "exits with status 0", "返回成功";
    "truncate" "-s SIZE FILE..." Immediate(copy::truncate), 1:
        "sets the size of a file", "设置文件大小";
    "uname" "[-asnrvmo]" Immediate(system_info::uname), 1:
        "prints system information", "系统信息";
    "uniq" "[-cdiu] [INPUT [OUTPUT]]" Streaming(count::uniq), 1:
        "removes adjacent duplicate lines", "去除相邻的重复行";
    "wc" "[-Lclmw] [FILE]..." Streaming(count::wc), 1:
        "counts lines, words and bytes", "统计行、词、字节";
    "whoami" "" Immediate(system_info::whoami), 1:
        "prints the current user name", "显示用户名";
    "xxd" "[-pru] [-c COLUMNS] [-l BYTES] [-s BYTES] [FILE]" WholeInput(dump::xxd), 1:
        "creates or reverses a hex dump", "十六进制转储与还原";
    "yes" "[TEXT]..." Immediate(system_info::yes), 1:
        "prints a line repeatedly", "重复输出一行";
};
