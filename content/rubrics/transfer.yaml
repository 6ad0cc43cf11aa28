trap:
  point: guarded-debit
  ask: What if Ann has 100, and pays two different shops 80 each in the same millisecond?
  reply: Both debits need Ann’s row, so the database runs them in turn. The first leaves 20. The second subtracts only if the balance covers 80, so it changes no row, and I credit nothing.
deciding: [guarded-debit, transfer-id, one-transaction]
whyNot:
  ask: Why not Redlock on both accounts?
  reply: Redlock can expire while its holder is paused, and it rolls nothing back after a crash. I’d still need the database’s transaction and checks, so it only adds servers and round trips.
points:
  - id: one-transaction
    idea: one-transaction
    label: A crash loses no money
    topic: how a transfer survives a crash
    text: A crash between the debit and the credit loses no money.
    advice: The debit and the credit commit in one transaction, so a crash can’t lose money.
    detail: The debit’s commit must include the credit, or a durable task for it.
    case: The server dies after taking 50 from Ann. Bob never gets it, and the money is gone.
    level: mid
    weight: 3
    ask: The server dies between taking 50 from Ann and giving it to Bob. What keeps that money from vanishing?
    reply: The debit and the credit are in one transaction, so both commit or neither does. After the crash, Ann still has her 50.
    card:
      q: Two accounts are in one database. What keeps a crash during a transfer from losing money?
      a: The debit and the credit commit in one transaction.
      remember: A transfer’s debit and credit commit in one transaction, so a crash between them loses no money.
    ways:
      - id: together
        says: "One transaction is enough: the debit and the credit commit together."
        words:
          - '(?:debit|credit|both|transfer|everything|updates|legs)\w* ~~ (?:one|single|same|1) (?:\S+ ){0,2}transaction(?! each)'
        unless: ['credit\w* ~ (?:afterwards|later|async\w*|after (?:the )?commit)']
      - id: one-entry
        says: The debit and the credit are a single entry in a ledger.
        advice: The debit and the credit are one ledger entry, so a crash can’t separate them.
        isUnlisted: true
        words:
          - '(?:one|single) (?:\S+ )?(?:ledger|journal) (?:row|entry)'
      - id: pending-credit
        says: The debit commits with an outbox row, which a worker credits once.
        advice: The debit commits together with an outbox row, and a worker applies that credit once.
        words: ["debit ~ (?:outbox|pending (?:credit|transfer)) ~~ (?:one|same|single) transaction"]
        also: ['idempotency|exactly once|dedup\w*|unique']
      - id: refund
        says: If the credit doesn’t commit, my error handler refunds the debit.
        flaw: A server that dies after the debit runs no error handler, so the money is gone.
        words: ['credit fails ~ (?:catch|handler|refund\w*) ~ (?:debit|sender|payer|money)']
        unless: ['(?:one|single|same) (?:\S+ )?transaction|outbox|saga|workflow']
      - id: two-commits
        says: The debit commits atomically in a short transaction, and the credit in a second.
        flaw: A crash after the first commit leaves the debit without its credit.
        words:
          - 'credit\w* ~ in (?:a|its|an) ?(?:second|separate|own|other) transaction(?! ~ (?:crash|los)\w*)'
          - 'debit\w* ~ commit\w* (?:it )?(?:and )?then credit\w*(?! ~~ (?:crash|los)\w*)'
          - 'debit\w* ~~ commit\w* ~~ then credit\w* ~ commit\w* again'
        unless: ["outbox|pending|saga|workflow"]
      - id: publish-after
        says: I commit the debit, then publish an event, which a worker turns into the credit.
        flaw: The server dies after the commit and before it publishes. Nothing records the credit, so the money is gone.
        advice: The debit commits together with an outbox row, and a worker applies that credit once.
  - id: guarded-debit
    idea: conditional-write
    label: No overdraft
    topic: how you prevent an overdraft
    text: Transfers that arrive at once never take a balance below zero.
    advice: The database debits only if the balance still covers it, and I check that it did.
    detail: Nothing may come between check and debit, and a refusal must stop the credit.
    case: Ann has 100, and two transfers of 80 both pass. Or her debit changes nothing, and Bob is credited anyway.
    level: mid
    weight: 3
    ask: Ann has 100, and two servers each send 80 of it at once. What stops the second?
    reply: The update subtracts the amount only if the balance is high enough. The second one waits for the row, finds 20 and changes nothing, so I roll back.
    card:
      q: How do you stop two concurrent transfers from overdrawing one account?
      a: Debit with `WHERE balance >= :amount`, and roll back if no row changes.
      remember: Debit an account `WHERE balance >= amount`, and stop the transfer if no row changes.
    condition:
      names:
        balance: '\w*bal\w*|funds|saldo'
        amount: '\$\w+|\w*(?:amount|amt)\w*|x|sum|value'
      rows:
        - { case: Ann has 1 and sends 100, values: { balance: 1, amount: 100 }, passes: false }
        - { case: Ann has 100 and sends 30, values: { balance: 100, amount: 30 }, passes: true }
    groups:
      A debit with a condition or a constraint: [covers, check-constraint, positive, read-first, count-ignored]
      A lock, a transaction or a version check: [row-lock, refused-by-database, read-first, outside-lock]
    ways:
      - id: covers
        says: I debit `WHERE balance >= amount`, and stop if no row changes.
        condition: balance >= amount
        words:
          - '(?:only (?:\S+ ){0,2}(?:if|when|where)|where|condition\w*) ~ (?:balance|funds|saldo|it) ~ (?:enough|covers?|sufficient|(?:at least|>=|equal|gte) ~ amount)'
        unless: ['unconditional\w*|balance is (?:above zero|positive)']
      - id: row-lock
        says: I lock her account in PostgreSQL, say `FOR UPDATE`, before reading the balance.
        advice: I check and debit the balance only while the sender’s row is locked.
        words:
          - '(?:forupdate|for no key update|advisory (?:\S+ )?locks?|row locks?|lock\w* (?:\S+ ){0,3}(?:rows?|accounts)) ~~ (?:(?:check|verif|compar|validat)\w* ~ (?:balance|funds|enough)|then (?:check|read|look)\w*)'
          - "(?:single|one) (?:consumer|writer) ~~ one at a time"
        unless: ['for share|replica|cached?|second transaction|lock\w* (?:only )?the (?:receiver|recipient|payee)']
        also: ["balances?|funds|enough|money"]
      - id: refused-by-database
        says: The second write hits a version conflict, as under serializable isolation, and retries.
        advice: If the balance changed since I read it, the database refuses my write, and I retry.
        words:
          - "(?:serializable|repeatable read) ~~ (?:balance|funds|retr(?:y|ies))"
          - '(?:changed|conflict)\w* ~ serialization (?:error|failure)'
        unless: ["read committed"]
      - id: check-constraint
        says: I subtract in SQL, and `CHECK (balance >= 0)` aborts the overdraft.
      - id: positive
        says: I debit `WHERE balance > 0`, and stop if no row changes.
        condition: balance > 0
        flaw: "Ann has 1 and sends 100: your condition lets that through."
        design: { check: none }
      - id: read-first
        says: "An ordinary transaction is enough: I read the balance, check it, then write."
        flaw: At the default isolation level, every transfer reads the same balance and passes the check.
        advice: I check and debit the balance only while the sender’s row is locked.
        words:
          [
            '(?:select|read)s? the (?:\S+ ){0,2}balance (?:and )?check\w* ~ then lock\w*',
            "(?:plain|normal|ordinary|simple) (?:select|read) (?:(?:this|which|it|that|already) ){0,2}locks the row",
          ]
        unless: ['again|recheck\w*|re check\w*|serializable|version|constraint|where']
        design: { lock: none, check: none }
      - id: count-ignored
        says: I debit `WHERE balance >= amount`, and credit unless that throws.
        flaw: An update that changes no row is no error, so the credit commits without its debit.
        words:
          - '(?<!(?:never|not) (?:\S+ ){0,4})without (?:check|look|read)\w* (?:at )?(?:the )?(?:row ?count|affected rows|rows affected)'
          - "(?:not|never) (?:check|look|read) (?:at )?(?:the )?(?:row ?count|affected rows|rows affected)"
          - 'credit\w* ~ (?:regardless|either way|anyway)'
        unless: ["constraint|balance >= (?:0|zero)|forupdate"]
      - id: before-turn
        says: I check the balance first, and then start the transaction that debits it.
        isUnlisted: true
        flaw: Two transfers both see enough money before their transactions start, and then both debit.
        advice: I check and debit the balance only while the sender’s row is locked.
      - id: outside-lock
        says: A lock outside the database is enough, like a Redis lock per account.
        flaw: A Redis lock can expire during a pause, and a mutex covers one server. Two transfers then spend the same balance.
  - id: lock-order
    idea: lock-order
    label: Opposite transfers both finish
    topic: how two opposite transfers both finish
    text: When two people pay each other at once, both transfers finish.
    advice: I always lock the lower account id first, so opposite transfers can’t deadlock.
    detail: Updates lock rows too, so check for one order or a retry after deadlock.
    case: Ann’s transfer holds her row, and Bob’s holds his. Each waits for the other, until the database aborts one.
    level: senior
    weight: 2
    ask: Ann pays Bob just as Bob pays Ann. How do you make sure both transfers finish?
    reply: I always lock the account with the lower id first, whichever way the money goes. One transfer waits for the other, so they can’t deadlock.
    card:
      q: Why can transfers deadlock if each locks its sender first?
      a: Opposite transfers each hold the row that the other needs. Lock the lower id first.
      remember: Opposite transfers cannot deadlock if both lock their accounts in id order.
    groups:
      They lock the accounts in a set order: [by-id, sender-first, by-balance]
      A retry, a single lock or a single statement: [retry, no-cycle, unsorted]
    ways:
      - id: by-id
        says: Both transfers lock their accounts in id order, the lower first.
        words:
          - '(?:low|lower|lowest|smaller|smallest|higher|minor|ascending|increasing|sort\w*|order by|ordered by|order of) (?:\S+ ){0,2}(?:ids?|uuids?|primarykey|account numbers?)'
        unless: ["locks? then sort"]
      - id: retry
        says: If they deadlock, the database aborts one, and my code retries it.
        advice: If two transfers deadlock, the database aborts one, and I retry it.
        words:
          - '(?:deadlock|40 p 01|40001|serialization)\w* ~~ (?:retr(?:y|ies|ied)|reruns?|run it again)'
          - '(?:retr(?:y|ies|ied)|reruns?) ~ (?:deadlock|40001|serialization)\w*'
          - '(?:postgres|database) aborts one (?:and )?(?:we |i )?retr\w+'
      - id: no-cycle
        says: No transaction locks a second account, not even by updating it.
        advice: No transaction locks more than one account, so transfers can’t deadlock.
        words:
          - 'lock\w* (?:only|just) (?:the )?(?:payer|sender|source|one)|only (?:one|the (?:payer|sender) is) (?:row|account) (?:is )?(?:ever )?locked'
          - '(?:single|one) (?:consumer|writer|thread) ~~ (?:one at a time|deadlock|serial\w*)'
        also: ['ledger|append\w*|insert\w*|consumer|writer|journal']
      - id: sender-first
        says: Each transfer locks its sender first, so there’s no deadlock to retry.
        flaw: Ann’s transfer holds her row and Bob’s holds his, and each waits for the other.
        words:
          - '(?:locks?|orders?|takes?) ~ (?:sender|payer|source)(?: \S+){0,2} first(?! or)'
          - 'always lock\w* (?:the )?(?:sender|payer|source|from) (?:\S+ ){0,3}(?:then|before) (?:the )?(?:receiver|recipient|payee|destination|to)'
        unless:
          [
            '(?:deadlock|40001)\w* ~~ retr(?:y|ies|ied)|retr(?:y|ies|ied) ~ deadlock\w*',
            '(?:can|would|will|could|may) (?:end up )?(?:deadlock|wait\w* for (?:the|each) other)',
          ]
      - id: by-balance
        says: Both transfers lock the account with the larger balance first.
        flaw: Balances change, so two transfers can pick opposite orders and deadlock.
        words:
          [
            '(?:lock|order)\w* ~~ (?:larger|higher|bigger|smaller|lower) balance first',
            '(?:sort|order)\w* (?:\S+ ){0,2}by (?:their )?balance',
          ]
      - id: turn-away
        says: I reject the later transfer, so that the two never clash.
        isUnlisted: true
        flaw: Both payments are valid, and one of them never happens.
      - id: unsorted
        says: One statement locks both rows atomically, so their order doesn’t matter.
        flaw: A statement locks rows one by one, as it finds them. Two statements can take opposite orders, and one transfer fails.
        advice: My statement sorts the accounts by id before it locks them, so transfers can’t deadlock.
  - id: transfer-id
    idea: idempotency-key
    section: sql#when-the-phone-retries
    label: A retry moves no money
    topic: how you recognise a retried transfer
    text: A retry of a transfer that has committed moves no money, and a second real transfer does.
    advice: The phone resends the same id, and a unique constraint rolls back the whole repeated transfer.
    detail: The id must survive resends, differ between real payments, and commit with the money.
    case: The phone’s retry moves the money again, and Ann pays twice. Or her second real payment looks like a retry, and is dropped.
    level: senior
    weight: 2
    ask: The transfer commits, but Ann’s phone gets no reply and resends it. What stops a second payment?
    reply: The phone sends the same transfer id. I insert it under a unique constraint in the same transaction, so the repeat is rejected and I return the first result.
    card:
      q: What stops a retried transfer from moving the money twice?
      a: The client’s transfer id, inserted under a unique constraint in the same transaction.
      remember: A resent transfer repeats its id, so a unique constraint rolls the whole repeat back.
    groups:
      A unique constraint: [client-id, fresh-id, same-fields, saved-after, conflict-ignored]
      A lookup, or a separate store of ids: [same-fields, saved-after, look-up]
    ways:
      - id: client-id
        says: The phone repeats its id, and a unique constraint rolls back the whole repeat.
        words:
          - '(?:client|phone|mobile|app|caller|device)\w* ~ (?:id|key|uuid|identifier|nonce|token|reference|primarykey)'
        also: ['unique\w*|primarykey|on conflict']
        unless:
          [
            "(?:each|every) (?:resend|retry|attempt) ~ (?:new|fresh)|id on each|carry on|in redis|(?:separate|own|earlier) transaction",
          ]
      - id: server-id
        says: The server gives each request a unique id, which commits with the money.
        isUnlisted: true
        flaw: The retry gets a new id, so the money moves again.
        words:
          [
            "(?:server|backend|api|handler) (?:generates|creates|assigns|mints|makes) (?:(?:a|an|the|new|fresh|unique|random|transfer|request|idempotency) ){0,4}(?:id|key|uuid)",
            "(?:id|key|uuid) (?:(?:that|which) the (?:server|backend|api) (?:generates|creates|assigns|mints)|(?:generated|created|assigned) (?:by|on) the (?:server|backend|api))",
          ]
        unless:
          [
            "(?:phone|client|app) ~ (?:first|repeats?|reuses?|resends?|confirms?|sends? (?:it|that|the same))|intent|two step",
          ]
      - id: fresh-id
        says: Each request gets a new unique id, which commits with the money.
        flaw: The retry has a new id, so the money moves again.
        words:
          [
            '(?:new|fresh) (?:\S+ )?(?:id|key|uuid) (?:for|on|with|per) (?:every |each )?(?:attempt|retry|resend|try)(?! (?:would|will|defeats|breaks))',
          ]
      - id: same-fields
        says: A unique constraint on sender, receiver and amount refuses the second transfer atomically.
        flaw: A second real transfer of the same amount looks like a retry, and is dropped.
        words:
          [
            '(?:key|unique|hash|dedup\w*) (?:(?:is|=|on|of|by|a|the|hash|from|made|built|constraint|index) ){0,5}(?:sender|payer|from) (?:\S+ ){0,2}(?:receiver|recipient|payee|to) (?:\+ |and )?amount(?! (?:and |\+ )?(?:\S+ ){0,2}(?:nonce|id|uuid))',
          ]
      - id: saved-after
        says: The phone repeats its id, which I store outside the transfer’s transaction, say in Redis.
        flaw: A crash separates the id from the money. The retry then moves the money again, or is dropped although nothing moved.
        advice: I store the phone’s id under a unique constraint, in the transaction that moves the money.
        words:
          - 'after (?:the )?commit\w* ~ (?:stor|sav|record|writ|insert)\w* (?:\S+ ){0,3}(?:id|key)'
          - '(?:id|key) ~ (?:stor|sav|record|writ|insert)\w* (?:\S+ ){0,3}(?:after|once) (?:the )?(?:transaction |transfer )?(?:has )?commit\w*'
        unless: ["(?:id|key) ~~ same transaction"]
      - id: look-up
        says: The phone repeats its id, and I look it up beforehand instead of adding a constraint.
        flaw: The retry arrives while the first request is still running. Both find no id, and both move the money.
      - id: conflict-ignored
        says: I insert the phone’s id `ON CONFLICT DO NOTHING`, then always debit and credit.
        flaw: On a retry, only the insert is skipped. The debit and the credit commit again.
        advice: If the phone’s id is already there, I skip the debit and the credit too.
  - id: database-suffices
    idea: no-lock-needed
    label: No distributed lock needed
    topic: how you coordinate the app servers
    text: The design adds no lock service, since the one database already coordinates all servers.
    advice: I need no distributed lock, because the database’s locks and constraints cover every server.
    detail: Say that the database’s locks and constraints already apply to every server.
    case: A distributed lock can expire during a transfer, and a mutex covers only one server. The database already coordinates all six.
    level: senior
    weight: 1
    ask: We grow to fifty app servers. What do you add to coordinate them?
    reply: Nothing. Both accounts are in one database, so I don’t need a distributed lock. Its row locks apply to every server, and a transaction that loses them can’t commit.
    card:
      q: Why does a transfer within one database need no distributed lock?
      a: Row locks apply to every server, and a transaction that loses them cannot commit.
      remember: Within one database, its locks and constraints coordinate any number of servers.
    ways:
      - id: database
        says: The database’s locks and constraints are enough for any number of servers.
        words:
          - "(?:no|not need an?|without an?|without) (?:distributed|redis|external) (?:locks?|locking)|no lock service"
      - id: transactions
        says: I add no new service, because transactions and constraints are enough.
        isUnlisted: true
        words:
          - '(?:one|single|same|serializable) (?:\S+ )?(?:transaction|statement)|forupdate|advisory lock|per transaction'
        also:
          - 'unique\w*|primarykey'
        unless:
          - 'redis\w*|redlock|zookeeper|etcd|consul|hazelcast|dynamodb|mutex\w*|synchroni[sz]ed|semaphore|(?:distributed|global|external|process) lock\w*|lock (?:service|server|manager)|lease'
      - id: redis-too
        says: I add a distributed lock, because the database’s row locks cover only one server.
        flaw: Row locks live in the database, so they already apply to every server.
      - id: mutex
        says: I add a mutex per account, so that its transfers take turns.
        flaw: The other servers do not see that mutex.
  - id: limit-waiting
    idea: hot-row
    label: Busy accounts keep moving
    topic: how you keep a busy account moving
    text: One busy account does not make transfers pile up.
    advice: For a busy account, I batch the credits or split the balance across several rows.
    detail: Your fix must mean shorter or fewer transactions on the busy row.
    case: Transfers queue on the shop’s row and use up the connections, so every other payment waits too.
    level: staff
    weight: 1
    ask: One shop receives a thousand transfers a second, and they start to pile up. What do you do?
    reply: A row serves one transaction at a time, so I keep the transaction short, with no network calls inside. Then I’d batch the shop’s credits or split its balance across several rows.
    card:
      q: Transfers queue up on one busy account’s row. What are three fixes?
      a: Shorten the transaction, batch the credits, or split the balance across rows.
      remember: If transfers pile up on one busy account, keep transactions short and batch its credits.
    ways:
      - id: short
        says: I keep transactions short, and batch the shop’s credits.
        words:
          - 'keep\w* (?:the )?transactions? short'
      - id: split-balance
        says: I split the shop’s balance into sub-accounts, each with its own row.
      - id: more-servers
        says: I spread the shop’s transactions across more database connections.
        flaw: A row serves one transaction at a time, however many servers wait for it.
      - id: redis-lock
        says: I queue them behind a Redis lock, so database transactions stay short.
        flaw: The transfers still take turns, and each now pays for two more round trips.
mistakes:
  - id: check-then-write
    idea: check-then-write
    label: Checks a balance that can change before the write
    correction: Two transfers can both pass the check before either writes. Put the check in the update, or lock the row before reading it.
    central: true
    fixedBy: [guarded-debit]
    ask: Two servers both read a balance of 100, and both approve a transfer of 80. What happens next?
    reply: Both would pay. So the update itself must subtract only if the balance is high enough, and I roll back if no row changes.
  - id: transaction-suffices
    idea: plain-transaction
    label: Believes that a plain transaction stops the race
    correction: At the default isolation level, two transactions can read the same balance and both spend it. Use a conditional debit or a row lock.
    central: true
    fixedBy: [guarded-debit]
    ask: Two transactions at read committed both select Ann’s balance. What makes either of them wait?
    reply: Nothing, because a plain read takes no row lock. I’d lock the row with SELECT FOR UPDATE before checking the balance.
  - id: outside-lock
    idea: lock-alone
    label: Relies on a distributed lock to protect the balances
    correction: The lock can expire while its holder is paused, and the late write still succeeds. Let the database check the debit.
    central: true
    fixedBy: [guarded-debit, database-suffices]
    ask: Your server reads the balance and freezes until its lock has expired. What stops its write?
    reply: Only the database can. I’d debit with an update that requires enough balance, and then I don’t need a distributed lock.
  - id: local-mutex
    idea: local-mutex
    label: Relies on a lock or a single thread inside one server
    correction: The other servers do not see that lock and can change the same account. Guard the debit in the database that they share.
    central: true
    fixedBy: [guarded-debit]
    ask: Two transfers from Ann’s account reach different servers. What makes one wait for the other?
    reply: A mutex doesn’t. I’d lock her row in the database with SELECT FOR UPDATE, and only then check the balance.
  - id: separate-commits
    idea: separate-commits
    label: Commits the debit and the credit separately
    correction: A crash in between leaves half a transfer to repair. Both accounts are in one database, so use one transaction.
    central: true
    fixedBy: [one-transaction]
    ask: The first account is saved, and then the server loses power. What do the two balances add up to?
    reply: The wrong total. I’d put the debit and the credit in one transaction, so a crash rolls both back.
  - id: any-order
    idea: any-order
    label: Locks the accounts in an order that can deadlock
    correction: Opposite transfers can each hold the row that the other needs, even with plain updates. Always take the lower id first.
    central: false
    fixedBy: [lock-order]
    ask: One transfer holds Ann’s row and wants Bob’s. Another holds Bob’s and wants Ann’s. What now?
    reply: That’s a deadlock, and the database aborts one, which I retry. To prevent it, I always lock the lower account id first.
  - id: unsafe-retry
    idea: changing-key
    label: Handles retries without a stable transfer id
    correction: A transfer that timed out may have committed. Have the client repeat one id, and store it in the same transaction.
    central: true
    fixedBy: [transfer-id]
    ask: Two requests each send 20 from Ann to Bob. How do you tell a retry from a second transfer?
    reply: The client creates one id per transfer and repeats it on every retry. A unique constraint on that id rejects the duplicate.
  - id: global-lock
    idea: coarse-lock
    label: Makes all transfers wait for one lock
    correction: Unrelated transfers then block each other, and one slow transfer stops them all. Lock only the two rows, in id order.
    central: false
    fixedBy: [lock-order]
    ask: Each transfer takes 10 ms, and a thousand arrive every second. How do you keep up?
    reply: One lock allows only a hundred a second. I’d lock just the two account rows, always the lower id first.
  - id: slow-transaction
    idea: long-transaction
    label: Holds row locks while waiting for a service or a person
    correction: Every transfer on those accounts waits too, and uses up a connection. Do slow work before or after the transaction.
    central: false
    fixedBy: [limit-waiting]
    ask: A step inside your transaction takes thirty seconds. What happens to other transfers on those accounts?
    reply: They all wait. So I keep the transaction short, make network calls before or after it, and set a lock timeout.
  - id: no-safeguard
    idea: no-safeguard
    label: Dismisses the database’s safeguards as unnecessary
    correction: Races and crashes are routine, and the money may be gone before you notice. Use one transaction with a conditional debit.
    central: true
    fixedBy: [one-transaction, guarded-debit]
    ask: A customer sends their whole balance fifty times at once. How many of those transfers succeed?
    reply: Without a guard, several could. I’d debit and credit in one transaction, and subtract only if the balance is high enough.
