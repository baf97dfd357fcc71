//! Strings for the playground's scenes.

use playground_logic::scene::PlaygroundScene;

const fn english(scene: PlaygroundScene) -> [&'static str; 2] {
    match scene {
        PlaygroundScene::Config => [
            "Config history",
            "The last write set the pool size to 0. Select `/config/app`, find the last good version, and restore it.",
        ],
        PlaygroundScene::Discovery => [
            "Service discovery",
            "A server is listed while its lease lasts, and one has stopped renewing. Drag the Store’s handle past “now” to see it drop out.",
        ],
        PlaygroundScene::Lock => [
            "A lock",
            "The oldest key holds the lock. Select lease A and stop its client. Ctrl-C releases the lock at once, but after a crash it stays until the lease expires.",
        ],
        PlaygroundScene::PubSub => [
            "Publish and subscribe",
            "Select a watch and stop it. Put a key under `/news/sports/`, then watch from where it stopped to get what it missed.",
        ],
        PlaygroundScene::Election => [
            "Leader election",
            "The oldest key wins. This is your leader, not Raft's. Select lease A and stop its client, which resigns. After a crash, the next one waits for the lease to expire.",
        ],
        PlaygroundScene::Queue => [
            "A work queue",
            "The oldest key is the next job. Run `del /queue/7f3a` twice, as two workers would. Only the one that gets 1 has the job, and if it crashes, the job is lost.",
        ],
        PlaygroundScene::Tutorial => [
            "The Go client",
            "`hello` was written at revisions 20 and 21. Run the program: it reads both, then attaches a lease of 5 s and watches it expire.",
        ],
        PlaygroundScene::Balancing => [
            "Load balancing",
            "Clients pick the server with the lowest value. Change web-2 to `9` and repeat the `get`. Values sort as text, not numbers.",
        ],
    }
}

const fn chinese(scene: PlaygroundScene) -> [&'static str; 2] {
    match scene {
        PlaygroundScene::Config => [
            "配置历史",
            "最后一次写入把 pool 设成了 0。选中 `/config/app`，找到上一个正常的版本并恢复它。",
        ],
        PlaygroundScene::Discovery => [
            "服务发现",
            "租约还在，服务器就在列表里。有一台已经停止续约。把存储图顶部的滑块拖到“现在”右边，看它何时消失。",
        ],
        PlaygroundScene::Lock => [
            "分布式锁",
            "最早创建的 key 持有锁。选中租约 A，停止它的客户端。Ctrl-C 会立即释放锁；如果是崩溃，则要等租约到期。",
        ],
        PlaygroundScene::PubSub => [
            "发布与订阅",
            "选中一个监听并停止它。在 `/news/sports/` 下写入一个 key，再从停下的位置继续监听，就能补上错过的消息。",
        ],
        PlaygroundScene::Election => [
            "选主",
            "最早创建的 key 获胜。这是应用的主节点，不是 Raft 的 Leader。选中租约 A，停止它的客户端，它会主动让位；如果是崩溃，则要等租约到期。",
        ],
        PlaygroundScene::Queue => [
            "任务队列",
            "最早创建的 key 就是下一个任务。运行两次 `del /queue/7f3a`，模拟两个 worker 争抢：得到 1 的才领到任务；它若崩溃，任务就丢了。",
        ],
        PlaygroundScene::Tutorial => [
            "Go 客户端教程",
            "`hello` 在 revision 20 和 21 各写入过一次。运行程序：它先读出这两个版本，再给 key 关联 5 秒的租约，并监听到它到期。",
        ],
        PlaygroundScene::Balancing => [
            "负载均衡",
            "客户端选择值最小的服务器。把 web-2 改成 `9`，再运行一次那条 `get`。值按文本排序，不按数值。",
        ],
    }
}

const fn english_captions(scene: PlaygroundScene) -> &'static [&'static str] {
    match scene {
        PlaygroundScene::Config => &[
            "An app’s settings are one JSON value. Each put creates a revision.",
            "All keys share the revision counter.",
            "The app moves to another database.",
            "This change sets the pool size to 0 by mistake.",
        ],
        PlaygroundScene::Discovery => &[
            "A client watches the list of servers.",
            "The first server registers under a lease, and keeps renewing it.",
            "The second server registers, but never renews.",
            "The third server registers and renews.",
        ],
        PlaygroundScene::Lock => &[
            "A client asks for the lock, and gets it.",
            "Two more clients ask. Each creates a key, and waits.",
            "The oldest key belongs to the holder.",
        ],
        PlaygroundScene::PubSub => &[
            "One client watches all news, and another only sports.",
            "Both get a put under `/news/sports/`.",
            "Only the first gets the weather.",
        ],
        PlaygroundScene::Election => &[
            "node-a stands first, and wins.",
            "node-b stands too, and waits.",
            "The oldest key names the leader.",
        ],
        PlaygroundScene::Queue => &[
            "Each job is a key under `/queue/`.",
            "A worker asks for the oldest one.",
        ],
        PlaygroundScene::Balancing => &[
            "Each server reports its load.",
            "A client asks for the lowest value.",
        ],
        PlaygroundScene::Tutorial => &[
            "Earlier writes bring the store to revision 19.",
            "`hello` is written twice.",
        ],
    }
}

const fn chinese_captions(scene: PlaygroundScene) -> &'static [&'static str] {
    match scene {
        PlaygroundScene::Config => &[
            "应用的配置是一个 JSON 值。每次 put 产生一个 revision。",
            "所有 key 共用同一个 revision 计数。",
            "应用换了一个数据库。",
            "这次修改误把 pool 设成了 0。",
        ],
        PlaygroundScene::Discovery => &[
            "一个客户端监听服务器列表。",
            "第一台服务器用租约注册，并不断续约。",
            "第二台服务器也注册了，但从不续约。",
            "第三台服务器注册并续约。",
        ],
        PlaygroundScene::Lock => &[
            "一个客户端请求锁，并得到了它。",
            "又有两个客户端请求锁。它们各自创建一个 key，然后等待。",
            "最早创建的 key 属于持有者。",
        ],
        PlaygroundScene::PubSub => &[
            "一个客户端监听全部新闻，另一个只监听体育。",
            "`/news/sports/` 下的写入，两个客户端都会收到。",
            "天气只有第一个客户端会收到。",
        ],
        PlaygroundScene::Election => &[
            "node-a 第一个参选，于是当选。",
            "node-b 也参选，然后等待。",
            "最早创建的 key 记录着谁是主节点。",
        ],
        PlaygroundScene::Queue => &[
            "每个任务是 `/queue/` 下的一个 key。",
            "worker 读取最早创建的那个。",
        ],
        PlaygroundScene::Balancing => &["每台服务器上报自己的负载。", "客户端读取最小的那个值。"],
        PlaygroundScene::Tutorial => &["之前的写入让 revision 到了 19。", "`hello` 被写入两次。"],
    }
}

ui_base::texts! {
    pub struct Scenes;

    menu: &'static str = "Scenes", "场景";

    /// Returns a scene's title, and the thing to try in it.
    scene: fn(PlaygroundScene) -> [&'static str; 2] = english, chinese;

    /// Returns the captions of the commands that set a scene up.
    captions: fn(PlaygroundScene) -> &'static [&'static str] = english_captions, chinese_captions;

    invitation: &'static str = "No keys yet. Write one at the prompt, or open a scene.", "还没有 key。在命令行写入一个，或打开一个场景。";

    /// Describes the first three scenes.
    summaries: [&'static str; 3] =
        ["Find a bad change and undo it", "See a silent server drop out", "Let one worker in at a time"],
        ["找到改错的配置并恢复", "看失联的服务自动下线", "同一时间只让一个进程工作"];

    new_cluster: &'static str = "New cluster…", "新建集群…";

    unknown: fn(&str) -> String =
        |name| format!("There is no scene named “{name}”. Choose one from the Scenes menu."),
        |name| format!("没有名为“{name}”的场景。请从“场景”菜单中选择。");

    started_over: &'static str =
        "This is a new cluster. Undo returns to your last one.",
        "已换成新集群。点“撤销”可以回到原来的集群。";

    undid_start: &'static str = "Undid the switch to a new cluster.", "已撤销，回到了原来的集群。";
}
