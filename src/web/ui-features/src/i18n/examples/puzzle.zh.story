format 10
title 换掉 Leader

step
puzzle
moves crash wait
say 让另一个成员当上 Leader。
expect role infra2 leader or role infra3 leader
goal 另一个成员成为 Leader
hint Follower 什么时候发起选举？
then 三个成员中有两个就能完成选举。
solution
$ crash 1
$ wait
