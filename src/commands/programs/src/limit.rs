//! The limits of the simulated programs that would otherwise change a result without an error.
//!
//! A program only records the limit that it has reached, and goes on as far as it can. The shell then
//! ends the command line.

use units::sentences;

sentences! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Limit;

    EndlessInput
        "stopped: yes, /dev/zero and /dev/urandom end after 64 KiB here. For more, start with head -c BYTES /dev/urandom",
        "已停止：yes、/dev/zero 和 /dev/urandom 在这里最多输出 64 KiB。需要更多时，请以 head -c 字节数 /dev/urandom 开头";
    DeviceBytes "stopped: head and dd read at most 64 MiB from a device", "已停止：head 和 dd 最多从设备读取 64 MiB";
    PipeBytes "stopped: a pipe carries at most 64 MiB", "已停止：一个管道最多传输 64 MiB";
    Sequence "stopped: seq prints at most 5,000,000 numbers", "已停止：seq 最多输出 5,000,000 个数";
    PrintfWidth "stopped: printf's field width can be at most 16,777,216", "已停止：printf 的字段宽度最大为 16,777,216";
    Precision
        "stopped: a precision, or a field width in awk or seq, can be at most 60,000",
        "已停止：精度，以及 awk 和 seq 的字段宽度，最大为 60,000";
    DirectiveWidth
        "stopped: a field width in a format for date, strftime, stat or find can be at most 1,000",
        "已停止：date、strftime、stat 和 find 的格式中，字段宽度最大为 1,000";
    Digits
        "stopped: printf keeps nine decimal places, and numbers below 1e29. awk has no such limit",
        "已停止：printf 只保留九位小数，且数值必须小于 1e29；awk 没有这个限制";
    Backreference
        "stopped: a pattern with a backreference or lookaround may take at most 1,000,000 steps per line",
        "已停止：含反向引用或环视的模式每行最多匹配 1,000,000 步";
    Fields "stopped: an awk record can have at most 100,000 fields", "已停止：awk 的一条记录最多有 100,000 个字段";
    Columns "stopped: xxd prints at most 4,096 bytes per line", "已停止：xxd 每行最多输出 4,096 字节";
    Array "stopped: an array holds at most 1,000,000 elements and 64 MiB", "已停止：一个数组最多有 1,000,000 个元素，总计 64 MiB";
    Socket
        "stopped: /dev/tcp and /dev/udp are not simulated. To test a member, use curl HOST:PORT/health",
        "已停止：没有模拟 /dev/tcp 和 /dev/udp。要探测成员，请使用 curl 主机:端口/health";
    PauseSignal
        "stopped: signals that pause a process, such as SIGSTOP, are not simulated. Use sim freeze",
        "已停止：没有模拟 SIGSTOP 等暂停进程的信号。请使用 sim freeze";
    GoSignal
        "stopped: a simulated Go program can receive only SIGINT, SIGTERM and SIGKILL",
        "已停止：模拟的 Go 程序只能接收 SIGINT、SIGTERM 和 SIGKILL";
}

/// The maximum field width in a format for `strftime`, `stat` or `find`.
pub(crate) const DIRECTIVE_WIDTH_MAX: usize = 1_000;

impl Limit {
    /// The start of every English message.
    pub const PREFIX: &str = "stopped: ";

    pub const ALL: [Self; 15] = [
        Self::EndlessInput,
        Self::DeviceBytes,
        Self::PipeBytes,
        Self::Sequence,
        Self::PrintfWidth,
        Self::Precision,
        Self::DirectiveWidth,
        Self::Digits,
        Self::Backreference,
        Self::Fields,
        Self::Columns,
        Self::Array,
        Self::Socket,
        Self::PauseSignal,
        Self::GoSignal,
    ];

    /// Returns the limit that a format for `strftime`, `stat` or `find` exceeds, if any.
    pub fn exceeded_by_format(format: &[u8]) -> Option<Self> {
        let mut bytes = format.iter().peekable();
        while bytes.any(|byte| *byte == b'%') {
            while bytes.next_if(|byte| b"-_^#+".contains(byte)).is_some() {}
            let mut width = 0;
            while let Some(digit) = bytes.next_if(|byte| byte.is_ascii_digit()) {
                width = width * 10 + usize::from(digit - b'0');
                if width > DIRECTIVE_WIDTH_MAX {
                    return Some(Self::DirectiveWidth);
                }
            }
            // Skip the conversion, which may be another `%`.
            bytes.next();
        }
        None
    }

    /// Returns whether the output is right, but ends early. That is harmless if its reader stops before
    /// the end, as in `yes | head -3`.
    pub const fn only_shortens_output(self) -> bool {
        matches!(
            self,
            Self::EndlessInput | Self::DeviceBytes | Self::Sequence
        )
    }
}
