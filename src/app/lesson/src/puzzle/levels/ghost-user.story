format 5
title en The ghost user
title zh 幽灵用户
about en After a compaction error, list again and replace the whole cache.
about zh 遇到压缩错误，要重新读取并替换整个缓存。

step
puzzle
moves step
say en A mirrors the users, and has no gap. If its revision has been **compacted**, it skips to the oldest one that is left. Make it keep a deleted user.
say zh A 在本地同步用户列表，读和监听之间没有空窗期。如果要的 revision 已被**压缩**，它就跳到现存最早的那个。让它留下一个已删除的用户。
process A mirror infra1
process B tidy infra1
code
| func mirror() {
| 	users := map[string]bool{}
| 	next := listInto(users) + 1
| 	for {
| 		for w := range watchFrom(next) {
| 			apply(users, w.Events)
| 			if w.CompactRevision != 0 { next = w.CompactRevision }
| 		}
| 	}
| }
other code
| func tidy() {
| 	r, _ := cli.Delete(ctx, "u/eve")
| 	cli.Compact(ctx, r.Header.Revision)
| 	p, _ := cli.Put(ctx, "u/sam", "1")
| 	cli.Compact(ctx, p.Header.Revision)
| }
hidden code
| // listInto adds all users to the map, and returns the revision of the read.
| func listInto(users map[string]bool) int64 {
| 	for {
| 		if r, err := cli.Get(ctx, "u/", clientv3.WithPrefix()); err == nil {
| 			for _, kv := range r.Kvs {
| 				users[string(kv.Key)] = true
| 			}
| 			reportUsers(users)
| 			return r.Header.Revision
| 		}
| 	}
| }
|
| func watchFrom(revision int64) clientv3.WatchChan {
| 	return cli.Watch(ctx, "u/", clientv3.WithPrefix(), clientv3.WithRev(revision))
| }
|
| func apply(users map[string]bool, events []*clientv3.Event) {
| 	for _, event := range events {
| 		users[string(event.Kv.Key)] = event.Type == clientv3.EventTypePut
| 		reportUsers(users)
| 	}
| }
|
| func reportUsers(users map[string]bool) {
| 	var names []string
| 	for _, name := range []string{"eve", "sam"} {
| 		if users["u/"+name] {
| 			names = append(names, name)
| 		}
| 	}
| 	report("users", names)
| }
setup
$ put u/eve 1
expect not there u/eve
goal en eve is deleted
goal zh eve 已被删除
expect listening A and reported A users = *eve*
goal en A is watching, and still lists eve
goal zh A 正在监听，列表里却还有 eve
when listening A or reported A users = * and not reported A users = *eve*
feedback en A has heard of the deletion, or will. Undo, and erase the evidence before it watches.
feedback zh A 已经知道或马上会知道这次删除。撤销，在它监听之前销毁证据。
hint en A must list eve first. Then the deletion must vanish from the history.
hint zh 先让 A 读到 eve，再让这次删除从历史里消失。
hint en Compacting at a revision keeps that revision itself.
hint zh 在某个 revision 压缩，这个 revision 本身会保留。
lost en Deleted, but still logged in
lost zh 账号删了，人还在线
then en The deletion was in the part that A skipped. No event will ever mention eve again.
then zh 删除恰好在 A 跳过的那段里，以后再也不会有事件提到 eve。
solution
$ step A
$ step B
$ step B
$ step B
$ step B
$ step A
$ step A
wrong way
$ step A
$ step B
$ step B
$ step A
wrong way
$ step B
$ step A
$ step A

job reported A users = [sam] and listening A
$ step A
$ step B
feedback en A must follow B’s changes.
feedback zh A 必须跟上 B 的修改。

job reported A users = [eve]
$ step A
feedback en A must list the existing users.
feedback zh A 必须列出已有的用户。
patch-hint en A list says which keys exist. Does it say which are gone?
patch-hint zh 读取结果只告诉你哪些 key 存在，它会告诉你哪些没了吗？

patch en List the users again
patch zh 重新读取用户
code
| func mirror() {
| 	users := map[string]bool{}
| 	next := listInto(users) + 1
| 	for {
| 		for w := range watchFrom(next) {
| 			apply(users, w.Events)
| 			if w.CompactRevision != 0 { next = listInto(users) + 1 }
| 		}
| 	}
| }
feedback en The list adds the new users, but nothing removes eve from the old map.
feedback zh 重新读取补上了新用户，但没有谁把 eve 从旧 map 里删掉。
attack
$ step A
$ step B
$ step B
$ step B
$ step B
$ step A
$ step A
$ step A

patch en Start a fresh watch
patch zh 重新开始监听
code
| func mirror() {
| 	users := map[string]bool{}
| 	next := listInto(users) + 1
| 	for {
| 		for w := range watchFrom(next) {
| 			apply(users, w.Events)
| 			if w.CompactRevision != 0 { next = 0 }
| 		}
| 	}
| }
feedback en Revision 0 means “from now”, so this skips even more.
feedback zh revision 0 表示“从现在起”，漏掉的反而更多。
attack
$ step A
$ step B
$ step B
$ step B
$ step B
$ step A
$ step A

patch en Throw the cache away
patch zh 丢掉整个缓存
code
| func mirror() {
| 	users := map[string]bool{}
| 	next := listInto(users) + 1
| 	for {
| 		for w := range watchFrom(next) {
| 			apply(users, w.Events)
| 			if w.CompactRevision != 0 { clear(users); next = listInto(users) + 1 }
| 		}
| 	}
| }
feedback en Lost history cannot be repaired. A new list replaces the cache, as in a Kubernetes informer.
feedback zh 丢了的历史补不回来，只能重新读取、整体替换。Kubernetes 的 informer 就是这么做的。
