//! Why a move was not made.

use crate::Refusal;
use units::sentences;

sentences! {
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub enum MoveError;

    Impossible "That move is not possible now.", "现在不能这样操作。";
    /// The command is a read or has failed. The app shows its output.
    ChangesNothing "That changed nothing, so it cost no move. See the console.", "这条命令没有改变任何东西，不计步数。结果或报错见控制台。";
    SeveralCommands "One command per move, please.", "一步只能执行一条命令。";
    NotAllowed
        "This puzzle needs only `put`, `del`, `txn`, `lease`, `compact`, `watch` and `sleep`.",
        "这一关只用得到 `put`、`del`、`txn`、`lease`、`compact`、`watch` 和 `sleep`。";
    NeedsInput
        "That command is incomplete. Write `put KEY VALUE` on one line, or type just `txn` to get a form.",
        "命令没写完。请在一行里写完 `put KEY VALUE`；写事务可以只输入 `txn`，再填表。";
    NoLease(letter: String)
        "There is no lease {letter} yet. Grant one with `lease grant SECONDS`.",
        "还没有租约 {letter}，请先用 `lease grant 秒数` 创建。";
    TooLong(seconds: u64) "A move must end within {seconds} seconds.", "一步必须在 {seconds} 秒内结束。";
    TooMany(most: usize) "A game can have {most} moves. Undo some, or reset.", "一局最多 {most} 步，请撤销或重来。";
    Rejected(why: Box<Refusal>) [why = &**why] "{why}";
}

impl From<Refusal> for MoveError {
    fn from(error: Refusal) -> Self {
        Self::Rejected(Box::new(error))
    }
}
