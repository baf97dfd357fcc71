//! The programs: a row for each. A new one is its row here and the code that this names.

use super::{
    Work, compare, condition, copy, dump, expr, files, find as search, folders, format, list,
    machine, paths, plain, rights, seq, stat, sums,
    text::{self, Begun, column, count, cut, ends, fold, grep, nl, paste, sort, tac},
};

/// Does all of a program's work; its status.
pub(super) type Body = fn(&mut Work<'_>, &[Vec<u8>]) -> u8;

/// How a program begins.
#[derive(Clone, Copy)]
pub(super) enum Begin {
    /// One of bash's own, for which `--help` is a word like others.
    Own(Body),
    /// It is done at once, and reads no standard input but what is there already.
    Once(Body),
    /// It may want all of its input at once, and begins anew with that. Until then it may not
    /// change a file.
    Whole(Body),
    /// It takes text as it comes.
    Lines(fn(&mut Work<'_>, &[Vec<u8>]) -> Begun),
    /// It takes time, or shows it: a job of `shell`.
    Job,
}

/// A program.
pub(super) struct Program {
    pub(super) name: &'static str,
    /// What may stand behind its name.
    pub(super) options: &'static str,
    pub(super) begin: Begin,
    /// Its status where it cannot begin.
    pub(super) failure: u8,
    /// What it does, in English and in Chinese.
    pub(super) says: [&'static str; 2],
}

impl Program {
    /// Whether it takes text from a pipe.
    pub(super) const fn reads(&self) -> bool {
        matches!(self.begin, Begin::Whole(_) | Begin::Lines(_))
    }
}

/// The program of a name.
pub(super) fn find(name: &[u8]) -> Option<&'static Program> {
    PROGRAMS
        .iter()
        .find(|program| program.name.as_bytes() == name)
}

macro_rules! programs {
    ($($name:literal $options:literal $begin:ident($($body:expr)?), $failure:literal:
        $english:literal, $chinese:literal;)*) => {
        &[$(Program {
            name: $name,
            options: $options,
            begin: Begin::$begin$(($body))?,
            failure: $failure,
            says: [$english, $chinese],
        }),*]
    };
}

/// In the order of their names.
pub(super) const PROGRAMS: &[Program] = programs! {
    "[" "EXPRESSION ]" Own(condition::bracket), 2:
        "answers a question by its status", "判断条件";
    "awk" "[-F SIGN] [-v NAME=VALUE] PROGRAM [FILE]..." Lines(text::awk), 2:
        "does a program for each line", "逐行处理文本";
    "base64" "[-d] [-w COLUMNS] [FILE]" Lines(cut::base64), 1:
        "writes bytes as letters, or reads them", "base64 编码和解码";
    "basename" "[-az] [-s SUFFIX] PATH [SUFFIX]" Once(paths::basename), 1:
        "the last part of a path", "路径的最后一段";
    "cat" "[-AbeEnstTv] [FILE]..." Lines(ends::cat), 1:
        "joins files", "依次输出文件";
    "chmod" "[-Rcfv] MODE PATH..." Once(rights::chmod), 1:
        "sets who may read, write and run", "修改权限";
    "cmp" "[-ls] [-n BYTES] FILE [FILE]" Whole(compare::cmp), 2:
        "where two files differ first", "比较两个文件的字节";
    "column" "[-tx] [-s SIGNS] [-o TEXT] [-N NAMES] [FILE]..." Whole(column::column), 1:
        "lines in columns", "按列对齐";
    "comm" "[-123] FILE FILE" Whole(compare::comm), 1:
        "lines that two sorted files share", "比较两个已排序的文件";
    "cp" "[-afnpruvT] [-t FOLDER] SOURCE... TARGET" Once(files::cp), 1:
        "copies files", "复制文件";
    "cut" "[-s] -d SIGN -f LIST | -c LIST [FILE]..." Lines(cut::cut), 1:
        "prints parts of lines", "截取各行的一部分";
    "date" "[-u] [-d TIME] [+FORMAT]" Job(), 1:
        "shows the time", "显示时间";
    "dd" "if=FILE of=FILE [bs=N] [count=N] [skip=N] [seek=N]" Whole(copy::dd), 1:
        "copies blocks of bytes", "按块复制字节";
    "diff" "[-abBiNqrsuw] [-U LINES] [-x PATTERN] FILE FILE" Whole(compare::diff::diff), 2:
        "what was changed between files", "比较文件的差异";
    "dirname" "[-z] PATH..." Once(paths::dirname), 1:
        "a path without its last part", "路径中的目录部分";
    "du" "[-abchkms] [-d DEPTH] [PATH]..." Once(stat::du), 1:
        "how much files take", "统计占用空间";
    "echo" "[-neE] [TEXT]..." Own(plain::echo), 1:
        "prints its words", "输出参数";
    "egrep" "PATTERN [FILE]..." Lines(grep::egrep), 2:
        "lines that match an extended pattern", "匹配扩展正则的行";
    "env" "" Once(plain::env), 127:
        "shows what programs see", "显示程序的环境变量";
    "expr" "EXPRESSION" Once(expr::expr), 2:
        "counts and compares", "计算表达式";
    "false" "" Own(|_, _| 1), 1:
        "fails", "返回失败";
    "fgrep" "TEXT [FILE]..." Lines(grep::fgrep), 2:
        "lines that hold a text", "包含给定文字的行";
    "find" "[PATH]... [EXPRESSION]" Once(search::find), 1:
        "looks for files", "查找文件";
    "fold" "[-bs] [-w COLUMNS] [FILE]..." Whole(fold::fold), 1:
        "breaks long lines", "折行";
    "grep" "[-EFacHhiLlnoqrsvwx] [-ABCm NUMBER] PATTERN [FILE]..." Lines(grep::begin), 2:
        "lines that match", "匹配的行";
    "head" "[-qv] [-n [-]LINES] [-c [-]BYTES] [FILE]..." Lines(ends::head), 1:
        "the first lines", "开头几行";
    "hexdump" "[-Cv] [-n BYTES] [-s BYTES] [FILE]..." Whole(dump::hexdump), 1:
        "bytes as numbers", "以十六进制显示";
    "hostname" "[-Ifis]" Once(seq::hostname), 4:
        "the machine's name", "显示主机名";
    "id" "[-ugGn]" Once(machine::id), 1:
        "who types", "显示用户标识";
    "jq" "[-cejnrsS] [--arg NAME TEXT] FILTER [FILE]..." Lines(text::jq), 2:
        "picks out of JSON", "提取 JSON 中的内容";
    "ls" "[-1aAdFghlnoprRsStUv] [PATH]..." Once(list::ls), 2:
        "lists files", "列出文件";
    "md5sum" "[-c] [FILE]..." Whole(sums::md5sum), 1:
        "MD5 digests", "计算 MD5 校验和";
    "mkdir" "[-pv] [-m MODE] FOLDER..." Once(folders::mkdir), 1:
        "makes folders", "创建目录";
    "mktemp" "[-dqtu] [-p FOLDER] [TEMPLATE]" Once(paths::mktemp), 1:
        "makes a file with a new name", "创建临时文件";
    "mv" "[-nuvT] [-t FOLDER] SOURCE... TARGET" Once(files::mv), 1:
        "moves or renames files", "移动或重命名文件";
    "nl" "[-b STYLE] [-n FORMAT] [-w WIDTH] [-s TEXT] [FILE]..." Whole(nl::nl), 1:
        "numbers lines", "给行编号";
    "nproc" "[--all]" Once(machine::nproc), 1:
        "how many processors there are", "处理器个数";
    "od" "[-bcvx] [-A RADIX] [-t FORMAT] [-N BYTES] [FILE]..." Whole(dump::od), 1:
        "bytes as numbers", "以数字显示字节";
    "paste" "[-s] [-d SIGNS] [FILE]..." Whole(paste::paste), 1:
        "lines side by side", "并排合并各行";
    "printenv" "[NAME]..." Once(plain::printenv), 1:
        "shows exported variables", "显示导出的变量";
    "printf" "FORMAT [TEXT]..." Own(format::printf), 2:
        "prints words in a form", "按格式输出";
    "readlink" "[-efmnvz] PATH..." Once(paths::readlink), 1:
        "where a link leads", "显示链接的目标";
    "realpath" "[-emqz] PATH..." Once(paths::realpath), 1:
        "the absolute path", "显示绝对路径";
    "rev" "[FILE]..." Whole(tac::rev), 1:
        "turns each line around", "反转每一行";
    "rm" "[-dfrv] PATH..." Once(folders::rm), 1:
        "removes files", "删除文件";
    "rmdir" "[-pv] FOLDER..." Once(folders::rmdir), 1:
        "removes empty folders", "删除空目录";
    "sed" "[-Ein] [-e] SCRIPT [FILE]..." Lines(text::sed), 1:
        "changes lines", "修改各行";
    "seq" "[-w] [-s TEXT] [-f FORMAT] [FIRST [STEP]] LAST" Once(seq::seq), 1:
        "counts", "输出数列";
    "sh" "[-c SCRIPT]" Own(plain::sh), 2:
        "runs a script", "运行脚本";
    "sha1sum" "[-c] [FILE]..." Whole(sums::sha1sum), 1:
        "SHA-1 digests", "计算 SHA-1 校验和";
    "sha256sum" "[-c] [FILE]..." Whole(sums::sha256sum), 1:
        "SHA-256 digests", "计算 SHA-256 校验和";
    "sha512sum" "[-c] [FILE]..." Whole(sums::sha512sum), 1:
        "SHA-512 digests", "计算 SHA-512 校验和";
    "sleep" "SPAN..." Job(), 1:
        "waits", "等待一段时间";
    "sort" "[-bcCfhmnrRsuVz] [-k FIELD[,FIELD]] [-t SIGN] [FILE]..." Lines(sort::begin), 2:
        "lines in order", "按序排列各行";
    "stat" "[-c FORMAT] PATH..." Once(stat::stat), 1:
        "what is known of a file", "显示文件信息";
    "tac" "[-s TEXT] [FILE]..." Whole(tac::tac), 1:
        "the last line first", "倒序输出各行";
    "tail" "[-qv] [-n [+]LINES] [-c [+]BYTES] [FILE]..." Lines(ends::tail), 1:
        "the last lines", "末尾几行";
    "tee" "[-a] [FILE]..." Lines(cut::tee), 1:
        "writes into files too", "同时写入文件";
    "test" "EXPRESSION" Own(condition::test), 2:
        "answers a question by its status", "判断条件";
    "touch" "[-acm] [-d TIME] [-t TIME] [-r FILE] FILE..." Once(rights::touch), 1:
        "makes empty files, or dates them", "创建空文件或更新时间";
    "tr" "[-cdst] SET [SET]" Lines(cut::tr), 1:
        "changes or deletes single letters", "替换或删除单个字符";
    "true" "" Own(|_, _| 0), 0:
        "succeeds", "返回成功";
    "truncate" "-s SIZE FILE..." Once(copy::truncate), 1:
        "cuts a file", "截断文件";
    "uname" "[-asnrvmo]" Once(machine::uname), 1:
        "the machine's system", "系统信息";
    "uniq" "[-cdiu] [INPUT [OUTPUT]]" Lines(count::uniq), 1:
        "equal lines once", "合并相同的行";
    "wc" "[-Lclmw] [FILE]..." Lines(count::wc), 1:
        "counts lines, words, bytes", "统计行、词、字节";
    "whoami" "" Once(machine::whoami), 1:
        "the user's name", "显示用户名";
    "xxd" "[-pru] [-c COLUMNS] [-l BYTES] [-s BYTES] [FILE]" Whole(dump::xxd), 1:
        "bytes as numbers, and back", "十六进制转储与还原";
    "yes" "[TEXT]..." Once(machine::yes), 1:
        "says it again and again", "重复输出一行";
};
