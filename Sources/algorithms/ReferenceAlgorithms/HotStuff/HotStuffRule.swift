/// The safety rules of HotStuff. A test can disable each one to show that the checkers detect the
/// resulting bug.
package enum HotStuffRule: Sendable, Hashable, CaseIterable {
  /// A replica votes for at most one block per view.
  case oneVotePerView
  /// A block that conflicts with the locked block needs a newer certificate than the lock.
  case keepLock
  /// A vote and its lock are durable before the vote is sent.
  case syncBeforeVote
  /// A chain of three certified blocks commits its first block only if their views are consecutive.
  case consecutiveViews
}
