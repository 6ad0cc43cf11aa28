trap:
  point: fix-cause
  ask: What if, after your fix, the provider takes the money and its reply never reaches you?
  reply: The payment stays pending, and the retry sends the same idempotency key, so the provider returns the first result. If that key may have expired, I ask the provider instead of resending.
deciding: [refund-once, stop-harm, fix-cause]
whyNot:
  ask: Why not a Redis lock around billing?
  reply: It keeps two runs from overlapping. But a worker that retries after a lost reply holds the lock both times, and still charges twice.
points:
  - id: stop-harm
    idea: stop-harm
    label: You stop the harm first
    topic: how you protect customers while you investigate
    text: No more customers are charged twice while you investigate.
    advice: First I pause billing, and I resume it only after the fix is in.
    detail: Your first step must stop double charges, whatever their cause.
    case: You are still reading logs when the next run starts, and it charges more customers twice.
    level: mid
    weight: 3
    ask: You don’t know the cause yet. What happens to the next billing run?
    reply: I pause the billing job before its next run. A late charge is easy to make up for, and then I have time to investigate.
    card:
      q: A billing job charged customers twice, and it runs again soon. What do you do first?
      a: Pause it. A late charge is easier to repair than a double one.
      remember: When customers are charged twice, first pause billing, and resume it only after the fix.
    ways:
      - id: pause
        says: I pause it, and resume billing after the fix is in.
        words:
          - 'scale\w* ~ to (?:0|zero)|(?:run|job) (?:does|must|will|can) not (?:happen|start|run|fire)|no (?:more|further|new) charges|take\w* ~ offline'
      - id: no-retries
        says: It runs on one worker, with all retries and reruns turned off.
        advice: Until the fix is in, billing runs on one worker, with all retries turned off.
        words:
          ['(?:disabl\w+|(?:turn|switch)\w* off|stop|paus\w+) (?:\S+ ){0,2}retries|retries (?:\S+ )?(?:off|disabled)']
      - id: keep-running
        says: It runs on schedule, and I watch it closely while I investigate.
        flaw: The bug is still there, so the next run can charge more customers twice.
        words: ["(?:leave|keep|let)s? (?:the )?(?:billing job|job|billing|cron|next run) (?:running|run|go ahead|on)"]
        unless: ['retries (?:\S+ )?(?:off|disabled)|(?:disabl\w+|off|without|no) (?:\S+ ){0,2}retries']
      - id: restart
        says: It runs on schedule, after I restart the workers.
        isUnlisted: true
        flaw: A restart removes no bug, and can itself interrupt a charge that is then repeated.
      - id: rollback
        says: It runs on schedule, after I roll back last night’s deploy.
        flaw: The cause may be a retry after a timeout, which the old code makes too. The next run then charges twice again.
      - id: quick-patch
        says: It runs under a lock, so one worker makes every charge and retry.
        flaw: One worker that retries after a lost reply still charges twice.
        advice: Until the fix is in, billing runs on one worker, with all retries turned off.
  - id: find-affected
    idea: scope-from-provider
    label: Every affected customer is found
    topic: how you find every affected customer
    text: You find every extra charge, also those that your table and the complaints do not show.
    advice: I export all the provider’s charges and match them to our records by id.
    detail: Start from all the provider’s charges, and match by id.
    case: Your table and the complaints miss extra charges. Matching by amount also flags a customer with two real invoices.
    level: mid
    weight: 2
    ask: Twelve customers have complained. How do you get the full list?
    reply: I export last night’s charges from the provider and group them by invoice. Every invoice with more than one successful charge is affected.
    card:
      q: Customers were charged twice, but your table shows one payment each. How do you find them all?
      a: Export the provider’s charges, and group them by invoice.
      remember: To find every double charge, export the provider’s charges and match them by invoice id.
    needs: ["provider|psp|gateway|stripe|adyen|processor|acquirer|settlement|bank"]
    ways:
      - id: by-invoice
        says: I export the provider’s charges and match them by invoice id.
        words:
          - '(?:provider|psp|gateway|stripe|adyen|processor|acquirer|settlement) ~~ (?:group|match|join|count|compar|diff)\w* ~ (?:invoices?|order ids?|references?)'
      - id: unmatched
        says: I list the provider’s charges whose ids our table lacks.
        isUnlisted: true
        words:
          - '(?:provider|psp|gateway|stripe|adyen|processor|acquirer|settlement) ~~ (?:diff|match|join|compar)\w* (?:\S+ )?(?:against|with|to) our'
      - id: own-table
        says: I query our payments table for invoices that have two charges.
        flaw: Our table shows one payment for each invoice. Only the provider recorded the extra charges.
        words:
          [
            '(?:quer\w+|search\w*|scan\w*|group\w*|select) ~ (?:our|payments) (?:\S+ )?(?:table|database) ~ (?:duplicates?|two rows|twice|more than one|having)',
          ]
        unless: ["provider|psp|gateway|stripe|adyen|processor|settlement"]
      - id: same-amount
        says: I export the provider’s charges and match them by customer and amount.
        flaw: A customer can have two real invoices for the same amount, and you would refund one of them.
        words: ['(?:same|by) (?:customer|card|user)(?: id)? (?:and |\+ )?(?:the )?(?:same )?amount']
        unless: ['(?:by|same|per|against|to) (?:\S+ )?invoices?|candidates?|review\w*|by hand']
      - id: complaints
        says: I collect the support tickets and confirm each one with the provider.
        flaw: Many customers have not noticed yet, and they would never get their money back.
        words:
          ['refund\w* (?:only )?(?:\S+ ){0,2}(?:who|that|whoever) (?:complains?|complained|writes? in|calls?|asks?)']
        unless: ["provider|psp|gateway|stripe|adyen|processor|settlement"]
      - id: timeouts
        says: I search the logs for every call that timed out.
        flaw: A timeout does not prove a second charge. And two overlapping workers can both charge without any timeout.
  - id: find-cause
    idea: cause-from-evidence
    label: Evidence shows the cause
    topic: how you find the cause
    text: You tell a retry from two workers by evidence, before you choose the fix.
    advice: For a few affected invoices, I trace both requests to see what sent the second.
    detail: You need evidence of what sent each request.
    case: You guess the deploy and revert it. The cause was a retry, so the next timeout charges twice again.
    level: senior
    weight: 2
    ask: One colleague blames the deploy, and another the timeouts. How do you settle it?
    reply: I take a few affected invoices and compare their two requests in the logs. The keys, times and workers show whether it was a retry or an overlap.
    card:
      q: An invoice was charged twice. What evidence tells a retry from two overlapping workers?
      a: The keys, times and senders of its two requests.
      remember: To find the cause of a double charge, reconstruct from evidence, such as logs, what sent each request.
    ways:
      - id: compare
        says: I reconstruct what sent an invoice’s two requests, for example from logs.
        words:
          - '(?:compar|trac|check|look|read|inspect|correlat|follow|grep|dig|pull|examin)\w* ~~ (?:logs?|traces|request ids?|worker ids?)'
          - '(?:logs?|traces) ~ (?:show|tell|confirm|reveal)\w*|timeline|reproduc\w+'
      - id: blame-deploy
        says: "The timing settles it: last night’s deploy let two workers race."
        flaw: That is a guess. If a retry caused it, the bug stays, and the next timeout charges twice again.
        words: ['(?:obviously|clearly|must (?:be|have been)) (?:the |a )?(?:deploy\w*|race)']
        unless: ['confirm\w*|verif\w+|evidence|reproduc\w+|compar\w+|trac\w+']
      - id: blame-provider
        says: The provider timed out that same night, so that’s the cause.
        flaw: A timeout alone charges no one twice. You still do not know whether a retry or another worker sent the second request.
  - id: refund-once
    idea: safe-repair
    label: Each extra charge is refunded once
    topic: how you refund each extra charge once
    text: Customers get back exactly the extra charges, even if the repair crashes and runs again.
    advice: I refund only the extra charges, using each charge’s id as the idempotency key.
    detail: A rerun must pick the same charge, and see that it’s already refunded.
    case: The customer gets the money back twice, or also gets back the charge that they owed.
    level: mid
    weight: 3
    ask: Your refund script dies halfway, and you rerun it. How does everyone get the right amount?
    reply: Each refund names one extra charge, and has an idempotency key made from that charge’s id. A second run refunds nothing twice.
    card:
      q: How do you make a script that refunds double charges safe to run again?
      a: Tie each refund to the extra charge’s id, for example as its idempotency key.
      remember: Make each refund’s idempotency key from the extra charge’s id, so that a rerun refunds nothing twice.
    needs: ['refund\w*|void\w*|revers\w+|credit\w*|back|reimburs\w+']
    groups:
      An idempotency key on each refund: [keyed, newest, pay-out, refund-all]
      The script’s own list, record or lookup: [recorded, newest, start-over, mark-after]
    ways:
      - id: keyed
        says: Each refund’s idempotency key comes from the extra charge’s id.
        words:
          - '(?:refund|void|revers)\w* ~~ (?:using|by|with) (?:its|their) (?:own )?(?:charge |transaction )?ids?'
          - '(?:refund|void|revers)\w* ~~ (?:key\w*|unique|by its|by the|ticking off) ~ (?:charge|transaction|duplicate)(?: is)? ?ids?'
          - 'refunds? (?:\S+ ){0,3}(?:idempotency|keyed) ~ (?:per|by|for each) (?:\S+ )?(?:charge|duplicate|invoice)'
      - id: recorded
        says: I list the extra charges once, and check each at the provider before refunding.
        advice: I list the extra charges once, and check each at the provider before I refund it.
        words:
          - '(?:finance|person|colleague) ~ review\w* ~ refund\w* ~ (?:by hand|manually|dashboard)'
      - id: newest
        says: The script looks up each affected customer’s latest charge, and refunds that.
        flaw: After a crash, the second run also refunds the rightful charge of customers that it had already done.
        advice: I list the extra charges once, and check each at the provider before I refund it.
        words: ['refund\w* ~ (?:latest|newest|last|most recent) (?:\S+ )?(?:charge|payment)']
        unless: ['refund\w* ~~ (?:charge(?: is)? ?id|keyed)']
      - id: pay-out
        says: I pay each amount back with a fresh UUID as its idempotency key.
        flaw: After a crash or a timeout, a second run pays some customers again.
        words: ['refund\w* ~ (?:fresh|new|random) (?:\S+ )?(?:uuid|key)']
        unless: ['(?:stor|sav|persist|record)\w* ~ (?:before|first)']
      - id: start-over
        says: The script starts again at the top, and sends each customer their amount.
        flaw: The customers that the first run had already paid get their money a second time.
      - id: refund-all
        says: I refund both charges of each affected invoice, keyed by charge id.
        flaw: One of the two was owed, so those invoices are now unpaid while our table says paid.
        words: ['refund\w* both(?: charges| payments| of them)']
      - id: mark-after
        says: I pay each customer their amount, then record that so reruns skip them.
        flaw: The script dies between a refund and its mark. The second run pays that customer again.
        advice: I list the extra charges once, and check each at the provider before I refund it.
  - id: fix-cause
    idea: idempotency-key
    label: The cause is removed
    topic: how you stop the next double charge
    text: Before billing resumes, neither a retry nor a second worker can charge an invoice again.
    advice: Each invoice has one idempotency key, and every attempt sends it, starting with the first.
    detail: Any resend, from any worker or later run, must carry the same key.
    case: The retry looks new to the provider, so it charges again. Your table still shows one payment.
    level: mid
    weight: 2
    ask: Suppose a worker resent the charge after a timeout. What do you change before billing resumes?
    reply: Every charge sends its payment row’s id as its idempotency key. A retry then has the same key, and the provider returns the first result.
    card:
      q: A retry after a timeout charged invoices twice. What must change before billing resumes?
      a: Every try for an invoice sends the same idempotency key.
      remember: To prevent double charges, give each invoice one idempotency key that stays the same across retries and runs.
    groups:
      An idempotency key: [invoice-key, changing, replays-old]
      A lock, a claim, a constraint or a timeout: [never-blind, own-side, unique-row, longer-timeout]
    ways:
      - id: invoice-key
        says: Each invoice gets one idempotency key, the same across retries and runs.
        design: { check: idempotency-key }
        words:
          - '(?<!refund\w* ~ )(?:invoice|payment row|row whose|whose)(?: is)? ?(?:id|number) (?:\S+ ){0,3}(?:idempotency|key)'
        unless:
          [
            'invoice ?(?:id )?(?:and|plus|\+) (?:the |a )?(?:current )?(?:timestamp|time|attempt|retry|worker|hostname|run|random|uuid)',
          ]
      - id: never-blind
        says: Each invoice is claimed once, and never resent while its result is unknown.
        advice: One worker claims each invoice, and never resends its charge while the result is unknown.
        design: { check: idempotency-key }
        words:
          [
            '(?:unknown|pending|timeouts?) ~~ (?:never|not|no) ~ (?:again|retr\w+) ~ (?:until|unless|before) ~ (?:provider|psp|gateway|stripe)',
          ]
        also: ['unique|claim\w*|conditional\w*']
      - id: changing
        says: The idempotency key is the invoice id plus something new, like a timestamp.
        flaw: A later retry or another worker makes a different key, so the provider charges again.
        design: { check: none }
        words:
          [
            'key ~ invoice ?(?:id )?(?:and|plus|\+) (?:the |a )?(?:current )?(?:timestamp|time|(?:attempt|retry) (?:number|count\w*)|worker ?id|hostname|run ?id)',
          ]
      - id: own-side
        says: A lock per invoice, perhaps with fencing tokens, and retries only while unpaid.
        flaw: After a lost reply the invoice looks unpaid, so the lock’s holder charges again. Fencing doesn’t help either, because the provider checks no fencing token.
        design: { check: none }
      - id: unique-row
        says: Our database’s unique constraint on the invoice id stops the second charge.
        flaw: Our table already has one row for each invoice. The provider never sees that constraint, so the retry charges again.
        design: { check: none }
      - id: longer-timeout
        says: I raise the timeout, so slow charges finish before any retry.
        flaw: That makes it rarer. A reply can still be lost, and the retry then charges again.
        design: { check: none }
        words: ['fix (?:is |it |by |i |to ){0,3}(?:rais\w+|increas\w+|a longer|longer) (?:the )?timeout']
        unless: ["same (?:idempotency )?key|invoice ?id"]
      - id: broad
        says: The idempotency key is a hash of the customer and the amount.
        isUnlisted: true
        flaw: A second real invoice gets the same key, so it is never paid.
      - id: replays-old
        says: I add one idempotency key per invoice, then replay last night’s timed-out calls.
        flaw: The provider never saw those keys with the first charges, so each replay is a new charge.
        advice: Every invoice gets one idempotency key, and I look up old calls instead of replaying them.
  - id: detect-repeat
    idea: reconciliation
    label: You notice a repeat first
    topic: how you notice it next time
    text: A regular check against the provider’s records raises an alert if it happens again.
    advice: I keep checking the provider’s own records against our invoices, and alert on any extra charge.
    detail: The alert must read the provider’s records.
    case: It happens again. Your tables look right, the alert stays silent, and customers notice first.
    level: senior
    weight: 1
    ask: This time, customers told you. How will you know first next time?
    reply: A daily reconciliation compares the provider’s charges with our payments, and alerts us to any charge that we can’t match.
    card:
      q: Why does an alert on duplicate rows in your payments table miss double charges?
      a: A charge whose reply was lost may be recorded only at the provider.
      remember: To notice double charges before customers do, alert when your payments differ from the provider’s records.
    needs:
      [
        'alert\w*|alarm\w*|pages?|paging|monitor\w*|daily|nightly|hourly|(?:every|each) (?:day|night|morning|hour|run)|regular\w*|periodic\w*|reconciliation|next time',
      ]
    ways:
      - id: reconcile
        says: I alert when our payments don’t match the provider’s records.
        words:
          - '(?:daily|nightly|hourly|regular\w*|periodic\w*|automat\w+|scheduled|add an?) (?:\S+ ){0,2}reconcil\w+'
      - id: provider-events
        says: I alert when the provider’s events show two charges for one invoice.
        isUnlisted: true
        words:
          - '(?:alert|alarm|page|monitor)\w* ~ (?:provider|psp|gateway|stripe|webhooks?) ~ (?:two|second|more than one|duplicate)'
          - '(?:alert|alarm|page|monitor)\w* ~ (?:two|second|more than one|duplicate) ~ (?:provider|psp|gateway|stripe|webhooks?)'
      - id: own-rows
        says: I alert when our database records two payments for one invoice.
        flaw: Last night our table looked right, so this alert would have stayed silent.
        words:
          [
            '(?:alert|alarm|monitor)\w* ~ (?:duplicate|two) (?:rows|payments|entries) ~ (?:our|payments) (?:\S+ )?(?:table|database)',
          ]
        unless: ['reconcil\w+|webhooks?']
      - id: job-errors
        says: I alert whenever a billing run ends with a failed charge.
        flaw: A retry that charges again succeeds, so the run ends without an error.
mistakes:
  - id: lock-suffices
    idea: lock-alone
    label: Expects a lock to end the double charges
    correction: A worker that retries after a lost reply holds the lock both times. Send the provider the same idempotency key.
    central: true
    onlyWith: lock
    fixedBy: [fix-cause]
    ask: The worker holds your new lock, its charge times out, and it tries again. What does the provider do?
    reply: It charges again, unless the retry sends the same idempotency key. I’d use the payment row’s id as that key.
  - id: edit-records
    idea: edit-records
    label: Repairs the records instead of the money
    correction: Deleting a record returns no money, and destroys evidence. Refund the extra charge at the provider, and record the refund.
    central: true
    fixedBy: [refund-once]
    ask: You have cleaned up the records. What does the customer’s card statement show?
    reply: Still two charges. I have to refund the extra one at the provider, with a key made from that charge’s id.
  - id: new-key
    idea: changing-key
    label: Fixes it with a key that changes on a retry
    correction: The provider takes a new key for a new charge. Use one key for the invoice, and send it with every retry.
    central: true
    fixedBy: [fix-cause]
    ask: Both of last night’s requests had a key, and the provider charged both. How can that be?
    reply: The keys differed. Every retry must send the same idempotency key, so I’d use the payment row’s id.
