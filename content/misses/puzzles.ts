// The card for each puzzle that a learner missed. A puzzle's story and hints speak of the player and of the puzzle
// before it, so they would make no sense in a review.

/** Question and answer, by the id of the puzzle. */
export const puzzleCards: Readonly<Record<string, readonly [string, string]>> = {
  'open-seat': [
    'Two clients each check that a seat is free, then book it, without a lock. How is it sold twice?',
    'Both read before either writes.',
  ],
  'locked-seat': [
    'A 30-second lock protects a booking that takes milliseconds. Without faults, can the seat be sold twice?',
    'No. Only the holder reads, and it writes long before its lease expires.',
  ],
  'paused-holder': [
    'Two clients each add 1 to a number under a 30 s lease. Where does a 60 s pause lose an update?',
    'A pause between the read and the write. The lease expires, the other client writes, and the paused one overwrites that.',
  ],
  'careful-holder': [
    'A holder checks its lease just before it writes. How can a pause still lose an update?',
    'The pause comes between the check and the write.',
  ],
  'late-packet': [
    'No client pauses, and each sends its write within its lease. How can an update still be lost?',
    'The network delays a write until the next holder has read the old value.',
  ],
  'two-ms-left': [
    'A holder checks its lease, finds 2 s left and writes. What can go wrong without any fault?',
    'The write can take longer than 2 s and arrive after the next holder’s.',
  ],
  'fast-clock': [
    'A holder needs 20 s of its 30 s lease. Which fault of the server’s clock gives two holders?',
    'The server’s clock runs fast, so it expires the lease while the holder’s clock still shows time left.',
  ],
  'dead-holder': [
    'A lock has a 30 s lease and promises a wait of at most 22 s. How does one crash break that promise?',
    'The holder crashes right after the grant, so the next client waits for the whole lease.',
  ],
  'bare-delete': [
    'Clients release a lock with `DEL`. How does a pause make one delete another’s lock?',
    'The holder’s lease expires during the pause. Its `DEL` arrives after the next grant.',
  ],
  'own-value-only': [
    'The server deletes a lock only if the holder’s unique value matches. Can a late release delete another client’s lock?',
    'No. The server compares and deletes in one atomic step.',
  ],
  'released-twice': [
    'A client releases a lock with `DEL`, gets no reply and retries. What can go wrong?',
    'The first `DEL` worked and another client got the lock. The retry deletes that lock.',
  ],
  'lost-grant': [
    '`SET NX` succeeds, but the reply is lost and the client retries. What happens to the lock?',
    'The client’s own key blocks its retry and all other clients until it expires.',
  ],
  failover: [
    'How can one Redis failover lead to two holders?',
    'The primary grants the lock and fails before the replica has the key. The replica then grants it again.',
  ],
  'same-number': [
    'Fencing tokens come from a counter in Redis with a replica. How can two grants get the same token?',
    'The primary fails before the increment reaches the replica.',
  ],
  'cut-off': [
    'A holder is cut off from the lock service and keeps working. How does a second client get the lock?',
    'The service gets no heartbeats, expires the session and grants the lock again.',
  ],
  'consistent-record': [
    'etcd never records two holders. How can two clients still believe that they hold the lock?',
    'One client pauses and stops renewing. Its lease expires, and it does not notice.',
  ],
  'clock-jump': [
    'A holds Redlock on two of three nodes. How does one clock jump let B hold it too?',
    'The jump expires A’s key on one node. B takes that node and the third.',
  ],
  'forgetful-node': [
    'A holds Redlock on two of three nodes that keep nothing on disk. How does one restart let B hold it too?',
    'One node restarts without A’s key. B takes that node and the third.',
  ],
  'token-at-the-door': [
    'A store checks the fencing token of each write. Can an old holder’s write land after the new holder’s?',
    'No. The store has seen the higher token and refuses the lower one.',
  ],
  'fencing-gap': [
    'A store checks fencing tokens on writes only. How can an update still be lost?',
    'The old holder writes between the new holder’s read and write. The store has not seen the new token yet.',
  ],
  sealed: [
    'A store records the fencing token of each read and write. Can pauses still lose an update?',
    'No. An old write after the new holder’s read is refused, and an earlier one is seen by that read.',
  ],
  'one-transaction': [
    'Clients run `SELECT … FOR UPDATE`, write and commit in one transaction. Can a pause or a crash lose an update?',
    'No. A paused client keeps the lock. A crashed one loses the lock and its uncommitted write together.',
  ],
  'fix-paused-holder': [
    'A holder may pause for longer than any lease you choose. What stops it from overwriting the next holder’s write?',
    'The store checks a fencing token on each write.',
  ],
  'fix-dead-holder': [
    'A lease must outlast the work, but a crashed holder must not block others for long. How do you get both?',
    'Use a short lease and renew it while the holder works.',
  ],
  'fix-bare-delete': [
    'A holder pauses past its lease, then writes and releases with `DEL`. Which two changes make that safe?',
    'Delete the key only if the value is yours, and let the store check the token of each read and write.',
  ],
  'fix-failover': [
    'A Redis failover can grant a lock twice. Which kind of lock service prevents that?',
    'One that stores each grant on a majority before it answers, such as ZooKeeper.',
  ],
  'fix-clock-jump': [
    'A jump of one server’s wall clock can break Redlock. How must a lock service measure expiry instead?',
    'With a monotonic clock, which never jumps.',
  ],
  'fix-hung-worker': [
    'A worker hangs while it holds a lock. How do you let the next one in without losing an update?',
    'Do not renew the lease forever, and let the store check the token of each read and write.',
  ],
  'fix-double-job': [
    'Two hosts start the same nightly job, one after the other has released the lock. What stops the second run?',
    'Each host first inserts a row with that night as a unique key. The second insert fails.',
  ],
  'fix-fencing-gap': [
    'Tokens on writes alone can lose an update between a read and a write. What prevents that without a lock?',
    'A conditional update, which fails if the value has changed since the read.',
  ],
};
