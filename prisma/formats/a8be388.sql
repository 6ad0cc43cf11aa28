PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE IF NOT EXISTS "Attempt" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "questionId" TEXT NOT NULL,
    "blanks" TEXT NOT NULL,
    "paragraph" TEXT NOT NULL,
    "seconds" INTEGER NOT NULL,
    "ticked" TEXT NOT NULL DEFAULT '[]',
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP, "interview" TEXT, "mistakes" INTEGER,
    CONSTRAINT "Attempt_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Attempt VALUES('1725ad84-a82b-4991-bf12-cc3b8f9761d3','92eb22e2-e191-4b53-9f6b-fffd392f9084','booking','{}','The database decides. Both servers write to the same primary, so it can refuse the second buyer by itself. I don’t need a distributed lock or any new system. I use one update that takes the seat only if it is still free, and check how many rows changed. The second update changes no row, so that customer hears that the seat is taken. The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it. The row stores which order holds the seat and until when. After ten minutes, the next buyer can take it. I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again. I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation. Each payment call has its own idempotency key, so a retry cannot charge twice.',0,'[0,1,2,3,4]','2026-12-27T20:00:02.910+00:00','{"version":1,"stage":"end","level":"senior","answer":{"text":"The database decides. Both servers write to the same primary, so it can refuse the second buyer by itself. I don’t need a distributed lock or any new system. I use one update that takes the seat only if it is still free, and check how many rows changed. The second update changes no row, so that customer hears that the seat is taken. The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it. The row stores which order holds the seat and until when. After ten minutes, the next buyer can take it. I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again. I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation. Each payment call has its own idempotency key, so a retry cannot charge twice.","hearing":{"score":0.85,"points":[{"id":"no-lock-first","sure":true,"evidence":[{"start":0,"end":105,"text":"The database decides. Both servers write to the same primary, so it can refuse the second buyer by itself"}]},{"id":"conditional-update","sure":true,"evidence":[{"start":158,"end":252,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}]},{"id":"unique-constraint","sure":true,"evidence":[{"start":335,"end":471,"text":"The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it"}]},{"id":"expiring-hold","sure":true,"evidence":[{"start":578,"end":690,"text":"I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again"}]},{"id":"payment-order","sure":true,"evidence":[{"start":692,"end":812,"text":"I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"no-lock-needed","stance":"used","confidence":0.992,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":105,"text":"The database decides. Both servers write to the same primary, so it can refuse the second buyer by itself"}},{"idea":"distributed-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":107,"end":156,"text":"I don’t need a distributed lock or any new system"}},{"idea":"any-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":107,"end":156,"text":"I don’t need a distributed lock or any new system"}},{"idea":"conditional-write","stance":"used","confidence":0.991,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":158,"end":252,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":195,"end":219,"text":"only if it is still free"}},{"idea":"unique-key","stance":"used","confidence":0.99,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":335,"end":471,"text":"The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":false,"about":["seat"],"amounts":[],"evidence":{"start":335,"end":395,"text":"The tickets table has a unique constraint on flight and seat"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":335,"end":395,"text":"The tickets table has a unique constraint on flight and seat"}},{"idea":"expiring-hold","stance":"used","confidence":0.992,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":578,"end":690,"text":"I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again"}},{"idea":"lease","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":628,"end":656,"text":"and the hold has not expired"}},{"idea":"retry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":658,"end":690,"text":"so the late customer picks again"}},{"idea":"payment-order","stance":"used","confidence":0.985,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":692,"end":812,"text":"I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation"}},{"idea":"idempotency-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":814,"end":859,"text":"Each payment call has its own idempotency key"}}]},"corrections":{}},"followUps":[],"rounds":[],"cards":[],"untaught":[],"moveIds":["d80f750e-a959-4235-b97d-f353c4f3e6a3"]}',0);
INSERT INTO Attempt VALUES('7b7ed907-628d-45ae-ae82-5ad5e47fad33','92eb22e2-e191-4b53-9f6b-fffd392f9084','rate-limit','{}','I take a Redis lock with a TTL of 30 seconds, do the work and release the lock.',0,'[]','2026-12-28T20:00:11.716+00:00','{"version":12,"stage":"end","level":"senior","answer":{"text":"I take a Redis lock with a TTL of 30 seconds, do the work and release the lock.","hearing":{"score":0.272,"points":[],"mistakes":[{"id":"lock-counter","sure":true,"evidence":[{"start":0,"end":78,"text":"I take a Redis lock with a TTL of 30 seconds, do the work and release the lock"}]}],"tooLittle":false,"claims":[{"idea":"needless-lock","stance":"used","confidence":0.866,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":78,"text":"I take a Redis lock with a TTL of 30 seconds, do the work and release the lock"}},{"idea":"redis-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":44,"text":"I take a Redis lock with a TTL of 30 seconds"}},{"idea":"any-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":44,"text":"I take a Redis lock with a TTL of 30 seconds"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":44,"text":"I take a Redis lock with a TTL of 30 seconds"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":false,"about":[],"amounts":[{"role":"lease","value":30,"unit":"seconds"}],"evidence":{"start":34,"end":44,"text":"30 seconds"}}]},"corrections":{}},"followUps":[{"gap":"lock-counter","reply":null},{"gap":"window-edge","reply":null},{"gap":"redis-down","reply":null}],"rounds":[{"source":"heard","design":{"lock":"redis","leaseSeconds":30,"renews":false,"check":"none","said":"I take a Redis lock with a TTL of 30 seconds"},"text":"","threat":null}],"cards":["no-lock","atomic-count","window-edge"],"untaught":["scale-out"],"mock":{"setting":"too-much","prompt":"Our customers sometimes get more than we meant to give. How would you stop that?","facts":[{"topic":"what","text":"Each customer of our API may send a hundred requests a minute, and some send far more. A colleague suggests a lock.","isDeciding":true,"found":"no"},{"topic":"harm","text":"A few extra requests do no harm, but we must not block a customer by mistake.","isDeciding":true,"found":"no"},{"topic":"duration","text":"The check runs on every request, so it may add about a millisecond.","isDeciding":false,"found":"no"},{"topic":"store","text":"We already run one Redis server.","isDeciding":true,"found":"no"},{"topic":"regions","text":"Everything runs in one region.","isDeciding":false,"found":"no"},{"topic":"load","text":"Fifty servers, and any of them can get any customer’s request. Traffic may grow a lot.","isDeciding":false,"found":"no"},{"topic":"failures","text":"A server can crash between two commands, and Redis is sometimes down for minutes.","isDeciding":false,"found":"no"}],"change":{"suppose":"Now suppose each request uses a prepaid credit, and the balance must never be lost or go below zero.","options":[{"title":"No lock: a conditional update on the balance","why":"The database checks the limit and records the spending in one durable step. A Redis counter can lose its latest increments in a failover."},{"title":"No lock: an atomic counter","why":"A Redis failover can lose the latest increments, and a balance must not expire."},{"title":"A sharded counter, summed when you read it","why":"No shard knows the total, so two requests can both pass the limit."}],"lesson":"alternatives"},"wizardHref":"/wizard?guarded=counter&count=window","code":{"exercise":"invoice-run","outcome":"found","isPassed":true}},"moveIds":["5397fdcc-850f-4890-8128-8eb2f5c931d0","eac64968-f31e-4c04-9c57-f10ca7995089","fe6addf6-ea75-4e26-bfb5-64779d2b5085","c3494ea8-ab29-4153-99bb-d1364ce8a7b5","0bc6c389-2dec-4e2f-b63e-c18d27d28a91","450ccc5a-b533-47f5-afb9-9b5d9b9a13d2","137c47a8-af57-4b6b-acd2-f359f27270f5","25dd7287-fcf5-458a-ab52-2c2a49d925b9","6e0d288e-a145-4d76-8264-3b78c8edda5b","49431604-e666-4cb3-87c2-d5de6fba3599","95a6e911-fb81-479e-89f2-2acc2a26aa10","b885d9b8-7096-4ce1-a94c-9ce8f7658573"],"isBroken":true}',1);
CREATE TABLE IF NOT EXISTS "CardState" (
    "userId" TEXT NOT NULL,
    "cardId" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "due" DATETIME NOT NULL,
    "stability" REAL NOT NULL,
    "difficulty" REAL NOT NULL,
    "scheduledDays" INTEGER NOT NULL,
    "learningSteps" INTEGER NOT NULL,
    "reps" INTEGER NOT NULL,
    "lapses" INTEGER NOT NULL,
    "state" INTEGER NOT NULL,
    "lastReview" DATETIME, "aside" BOOLEAN NOT NULL DEFAULT false, "decay" REAL, "paused" BOOLEAN NOT NULL DEFAULT false,

    PRIMARY KEY ("userId", "cardId"),
    CONSTRAINT "CardState_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-race',2,'2026-12-28T20:00:04.889+00:00',2.3065000000000002167,2.1112142399999997977,2,0,2,0,2,'2026-12-26T20:00:04.889+00:00',0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-conditional-update',2,'2026-12-28T20:00:05.024+00:00',2.3065000000000002167,2.1112142399999997977,2,0,2,0,2,'2026-12-26T20:00:05.024+00:00',0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-expired-hold',2,'2026-12-28T20:00:05.138+00:00',2.3065000000000002167,2.1112142399999997977,2,0,2,0,2,'2026-12-26T20:00:05.138+00:00',0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-checkout-order',2,'2026-12-28T20:00:05.274+00:00',2.3065000000000002167,2.1112142399999997977,2,0,2,0,2,'2026-12-26T20:00:05.274+00:00',0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','thirty-seconds-purposes',2,'2026-12-28T20:00:05.475+00:00',2.3065000000000002167,2.1112142399999997977,2,0,2,0,2,'2026-12-26T20:00:05.475+00:00',0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','answer-template-first-sentence',2,'2026-12-28T20:00:05.605+00:00',2.3065000000000002167,2.1112142399999997977,2,0,2,0,2,'2026-12-26T20:00:05.605+00:00',0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','use-cases-payment-crash',2,'2026-12-29T20:00:01.920+00:00',2.3065000000000002167,2.1112142399999997977,2,0,2,0,2,'2026-12-27T20:00:01.920+00:00',0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','use-cases-cron-key',2,'2026-12-29T20:00:02.070+00:00',2.3065000000000002167,2.1112142399999997977,2,0,2,0,2,'2026-12-27T20:00:02.070+00:00',0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','options-redis-acquire',1,'2026-12-28T20:00:05.467+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','practice-rate-limit-atomic-count',1,'2026-12-28T20:00:12.870+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','practice-rate-limit-no-lock',1,'2026-12-28T20:00:12.870+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','practice-rate-limit-window-edge',1,'2026-12-28T20:00:12.870+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('d0bd45b2-6ec1-420d-a765-dc3d6861d191','options-release',1,'2026-12-26T21:01:08.960+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('d0bd45b2-6ec1-420d-a765-dc3d6861d191','redis-watch-release',1,'2026-12-26T21:01:09.368+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('d0bd45b2-6ec1-420d-a765-dc3d6861d191','redis-refused-release',1,'2026-12-26T21:01:09.379+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','own_76dea06118b458cbda66-0',1,'1970-01-01T00:00:00.000+00:00',0.0,0.0,0,0,0,0,0,NULL,1,NULL,1);
INSERT INTO CardState VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','own_1579afb8931e479fcb11-0',2,'1970-01-01T00:00:00.000+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
CREATE TABLE IF NOT EXISTS "Evening" (
    "userId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "steps" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,

    PRIMARY KEY ("userId", "date"),
    CONSTRAINT "Evening_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Evening VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','2026-12-26','[{"minutes":10,"outcome":"done","kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","holding-a-seat-during-checkout","would-a-lock-work","follow-up-questions","booking-five-nights-together","check-yourself"]},{"minutes":4,"outcome":"done","kind":"lesson","slug":"thirty-seconds","passages":["intro","why-a-distributed-lock-is-harder","first-ask-what-it-is-for","must-the-lock-itself-be-distributed","your-thirty-second-answer"]},{"minutes":3,"outcome":"done","kind":"lesson","slug":"answer-template","passages":["intro","what-goes-into-each-blank","example-a-booking-without-a-lock"]},{"minutes":3,"outcome":"done","kind":"lesson","slug":"need-a-lock","passages":["intro","start-with-the-rule","when-can-the-store-replace-the-lock","one-ride-offer-per-driver","flash-sales"]},{"minutes":5,"kind":"cards","cards":["seat-14a-race","seat-14a-conditional-update","seat-14a-expired-hold","seat-14a-checkout-order","thirty-seconds-purposes","answer-template-first-sentence"],"areNew":true,"outcome":"done"}]','2026-12-26T20:00:00.452+00:00','2026-12-26T20:00:05.722+00:00');
INSERT INTO Evening VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','2026-12-27','[{"minutes":1,"outcome":"done","kind":"lesson","slug":"need-a-lock","passages":["when-redis-and-the-database-disagree"]},{"minutes":7,"outcome":"done","kind":"lesson","slug":"use-cases","passages":["intro","inventory-and-booking","payments","cron-jobs","rate-limiting","leader-election","files-and-objects","in-the-interview","can-a-scheduler-guarantee-one-run","when-the-rate-limiter-fails"]},{"minutes":1,"outcome":"done","kind":"lesson","slug":"bathroom-key","passages":["intro","the-analogy","the-receipt-number"]},{"minutes":2,"outcome":"done","kind":"cards","cards":["use-cases-payment-crash","use-cases-cron-key"],"areNew":true},{"minutes":4,"outcome":"moved","kind":"level","level":"open-seat"},{"minutes":10,"kind":"answer","question":"booking","outcome":"done"}]','2026-12-27T20:00:00.548+00:00','2026-12-27T20:00:03.670+00:00');
INSERT INTO Evening VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','2026-12-28','[{"minutes":2,"outcome":"moved","kind":"cards","cards":["seat-14a-race","seat-14a-conditional-update","thirty-seconds-purposes","answer-template-first-sentence","seat-14a-expired-hold","seat-14a-checkout-order"]},{"minutes":5,"outcome":"moved","kind":"lesson","slug":"redis","passages":["intro","acquire","release-and-extend","what-can-still-go-wrong"]},{"minutes":6,"outcome":"moved","kind":"lesson","slug":"leases","passages":["intro","too-short-or-too-long","choosing-the-number","when-the-work-takes-longer-than-the-lease","when-the-holder-must-stop"]},{"minutes":3,"outcome":"moved","kind":"cards","cards":["redis-crash-part","options-redis-acquire","options-release","leases-crash"],"areNew":true},{"minutes":4,"outcome":"moved","kind":"level","level":"open-seat"},{"minutes":5,"kind":"exercise","exercise":"ticket-sale","outcome":"done"}]','2026-12-28T20:00:01.180+00:00','2026-12-28T20:00:09.381+00:00');
CREATE TABLE IF NOT EXISTS "ExerciseWork" (
    "userId" TEXT NOT NULL,
    "exerciseId" TEXT NOT NULL,
    "wasRight" BOOLEAN,
    "reviewedAt" DATETIME,
    "passedAt" DATETIME,
    "draft" TEXT,
    "draftedAt" DATETIME,

    PRIMARY KEY ("userId", "exerciseId"),
    CONSTRAINT "ExerciseWork_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO ExerciseWork VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','ticket-sale',0,'2026-12-28T20:00:05.467+00:00','2026-12-28T20:00:08.419+00:00',replace('const RELEASE = `\n  if redis.call(''GET'', KEYS[1]) == ARGV[1]\n  then return redis.call(''DEL'', KEYS[1]) end\n  return 0`;\n\nexport async function withLock(ctx, work) {\n  const { redis, key, id, ttl } = ctx;\n  const reply = await redis.set(\n    key, id, ''PX'', ttl, ''NX'');\n  if (reply !== ''OK'') return false;\n  try {\n    await work();\n  } finally {\n    await redis.eval(RELEASE, 1, key, id);\n  }\n  return true;\n}\n','\n',char(10)),'2026-12-28T20:00:07.646+00:00');
INSERT INTO ExerciseWork VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','invoice-run',1,'2026-12-28T20:00:22.953+00:00','2026-12-28T20:00:25.079+00:00',NULL,NULL);
INSERT INTO ExerciseWork VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','own',NULL,NULL,NULL,replace('// Replace this lock with your own.\n// ctx.redis is an ioredis client.\n\nconst RELEASE = `\n  if redis.call(''GET'', KEYS[1]) == ARGV[1]\n  then return redis.call(''DEL'', KEYS[1]) end\n  return 0`;\n\nexport async function withLock(ctx, work) {\n  const { redis, key, id, ttl } = ctx;\n  const reply = await redis.set(\n    key, id, ''PX'', ttl, ''NX'');\n  if (reply !== ''OK'') return false;\n  try {\n    await work();\n  } finally {\n    await redis.eval(RELEASE, 1, key, id);\n  }\n  return true;\n}\n// A saved draft','\n',char(10)),'2026-12-28T20:00:27.095+00:00');
INSERT INTO ExerciseWork VALUES('cc2e1f5c-7812-4d09-8e47-51a28b65b994','from-scratch',NULL,NULL,'2026-12-26T20:42:14.738+00:00',NULL,NULL);
INSERT INTO ExerciseWork VALUES('d0bd45b2-6ec1-420d-a765-dc3d6861d191','cache-rebuild',0,'2026-12-26T21:01:08.960+00:00',NULL,NULL,NULL);
INSERT INTO ExerciseWork VALUES('d0bd45b2-6ec1-420d-a765-dc3d6861d191','stock-count',0,'2026-12-26T21:01:09.368+00:00',NULL,NULL,NULL);
INSERT INTO ExerciseWork VALUES('d0bd45b2-6ec1-420d-a765-dc3d6861d191','email-digest',0,'2026-12-26T21:01:09.379+00:00',NULL,NULL,NULL);
CREATE TABLE IF NOT EXISTS "Fit" (
    "userId" TEXT NOT NULL PRIMARY KEY,
    "weights" TEXT NOT NULL,
    "reviews" INTEGER NOT NULL,
    "lossBefore" REAL NOT NULL,
    "lossAfter" REAL NOT NULL,
    "at" DATETIME NOT NULL,
    CONSTRAINT "Fit_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "LessonRead" (
    "userId" TEXT NOT NULL,
    "slug" TEXT NOT NULL,
    "at" DATETIME NOT NULL, "level" TEXT,

    PRIMARY KEY ("userId", "slug"),
    CONSTRAINT "LessonRead_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "LevelResult" (
    "userId" TEXT NOT NULL,
    "levelId" TEXT NOT NULL,
    "best" INTEGER NOT NULL,
    "at" DATETIME NOT NULL,

    PRIMARY KEY ("userId", "levelId"),
    CONSTRAINT "LevelResult_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "Media" (
    "userId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "bytes" BLOB NOT NULL,

    PRIMARY KEY ("userId", "name"),
    CONSTRAINT "Media_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "Note" (
    "userId" TEXT NOT NULL,
    "about" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "changedAt" DATETIME NOT NULL,

    PRIMARY KEY ("userId", "about"),
    CONSTRAINT "Note_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "OAuthAccount" (
    "provider" TEXT NOT NULL,
    "providerAccountId" TEXT NOT NULL,
    "userId" TEXT NOT NULL,

    PRIMARY KEY ("provider", "providerAccountId"),
    CONSTRAINT "OAuthAccount_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "OwnCard" (
    "userId" TEXT NOT NULL,
    "id" TEXT NOT NULL,
    "guid" TEXT NOT NULL,
    "gap" INTEGER NOT NULL,
    "front" TEXT NOT NULL,
    "back" TEXT NOT NULL,
    "tags" TEXT NOT NULL DEFAULT '[]',
    "lesson" TEXT,
    "createdAt" DATETIME NOT NULL,
    "changedAt" DATETIME NOT NULL,

    PRIMARY KEY ("userId", "id"),
    CONSTRAINT "OwnCard_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO OwnCard VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','own_76dea06118b458cbda66-0','e2TQ8peMXBB-6tFTyW5M',0,'le verrou','the lock','["french","imported"]',NULL,'2026-12-27T06:31:28.309+00:00','2000-01-01T00:00:00.000+00:00');
INSERT INTO OwnCard VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','own_1579afb8931e479fcb11-0','vPVY3AFSIdeu5omBfLZp',0,'le bail','the lease','["french","imported"]',NULL,'2026-12-27T06:31:28.310+00:00','2000-01-01T00:00:00.000+00:00');
CREATE TABLE IF NOT EXISTS "Plan" (
    "userId" TEXT NOT NULL PRIMARY KEY,
    "interview" TEXT,
    "minutes" INTEGER NOT NULL,
    "level" TEXT NOT NULL,
    "kept" TEXT NOT NULL DEFAULT '[]',
    "zone" TEXT NOT NULL,
    "changedAt" DATETIME NOT NULL, "outcome" TEXT, "startedOn" TEXT, "stoppedAt" DATETIME,
    CONSTRAINT "Plan_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "Plan" VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084','2027-01-07',25,'senior','[]','UTC','2026-12-26T20:00:01.594+00:00',NULL,'2026-12-26',NULL);
CREATE TABLE IF NOT EXISTS "Prediction" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "demoId" TEXT NOT NULL,
    "question" TEXT NOT NULL,
    "given" TEXT NOT NULL,
    "sureness" INTEGER NOT NULL,
    "correct" BOOLEAN NOT NULL,
    "at" DATETIME NOT NULL,
    CONSTRAINT "Prediction_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "QuizAnswer" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "quizId" TEXT NOT NULL,
    "given" TEXT NOT NULL,
    "correct" BOOLEAN NOT NULL,
    "at" DATETIME NOT NULL, "sureness" INTEGER,
    CONSTRAINT "QuizAnswer_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "ReviewLog" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "cardId" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "kind" TEXT NOT NULL,
    "grade" INTEGER,
    "undoes" TEXT,
    "at" DATETIME NOT NULL, "memory" TEXT, "seen" INTEGER,
    CONSTRAINT "ReviewLog_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO ReviewLog VALUES('99d31431-8275-4da3-adb7-dbc539169139','92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-race',1,'grade',3,NULL,'2026-12-26T20:00:04.038+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('70085295-9b8d-4273-9d18-58da46d5cb22','92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-conditional-update',1,'grade',3,NULL,'2026-12-26T20:00:04.190+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('597fd995-9e09-41f6-a8f6-f4cf18d3916d','92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-expired-hold',1,'grade',3,NULL,'2026-12-26T20:00:04.322+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('9398db28-e9e3-4c95-a7f8-398ca21dba65','92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-checkout-order',1,'grade',3,NULL,'2026-12-26T20:00:04.472+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('2f1b03b3-92c5-4c08-9a87-115fa4dd4820','92eb22e2-e191-4b53-9f6b-fffd392f9084','thirty-seconds-purposes',1,'grade',3,NULL,'2026-12-26T20:00:04.622+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('ad322150-55f9-4676-ab5a-b21ab4d59b0b','92eb22e2-e191-4b53-9f6b-fffd392f9084','answer-template-first-sentence',1,'grade',3,NULL,'2026-12-26T20:00:04.771+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('e6fb1e13-f4f0-4bae-aa3c-55beeefbde27','92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-race',2,'grade',3,NULL,'2026-12-26T20:00:04.889+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('d00fe1f9-21c7-4339-a755-6ba361617ff3','92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-conditional-update',2,'grade',3,NULL,'2026-12-26T20:00:05.024+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('45ce00ab-a216-46ba-a16f-d72736037cc0','92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-expired-hold',2,'grade',3,NULL,'2026-12-26T20:00:05.138+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('cc757be1-1344-4760-a9d0-db168064c32b','92eb22e2-e191-4b53-9f6b-fffd392f9084','seat-14a-checkout-order',2,'grade',3,NULL,'2026-12-26T20:00:05.274+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c5672db1-5ce3-4eb7-806c-ab59a2007629','92eb22e2-e191-4b53-9f6b-fffd392f9084','thirty-seconds-purposes',2,'grade',3,NULL,'2026-12-26T20:00:05.475+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('29083f31-4d2a-4c0b-85c4-d22132614360','92eb22e2-e191-4b53-9f6b-fffd392f9084','answer-template-first-sentence',2,'grade',3,NULL,'2026-12-26T20:00:05.605+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('79c45617-32a8-4630-b074-fe13985f6557','92eb22e2-e191-4b53-9f6b-fffd392f9084','use-cases-payment-crash',1,'grade',3,NULL,'2026-12-27T20:00:01.636+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('ff91dfc9-0402-4ee7-9179-a183c390c5cf','92eb22e2-e191-4b53-9f6b-fffd392f9084','use-cases-cron-key',1,'grade',3,NULL,'2026-12-27T20:00:01.770+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('2edeb62f-06fd-438b-86f5-61ea915479b7','92eb22e2-e191-4b53-9f6b-fffd392f9084','use-cases-payment-crash',2,'grade',3,NULL,'2026-12-27T20:00:01.920+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('b4357227-8cdd-46cc-b6b3-f36a37e0dee0','92eb22e2-e191-4b53-9f6b-fffd392f9084','use-cases-cron-key',2,'grade',3,NULL,'2026-12-27T20:00:02.070+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('e367d3ce-6dc1-4249-b3ad-acffe49cffe7 options-redis-acquire','92eb22e2-e191-4b53-9f6b-fffd392f9084','options-redis-acquire',1,'bring',NULL,NULL,'2026-12-28T20:00:05.467+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('7b7ed907-628d-45ae-ae82-5ad5e47fad33 practice-rate-limit-atomic-count','92eb22e2-e191-4b53-9f6b-fffd392f9084','practice-rate-limit-atomic-count',1,'bring',NULL,NULL,'2026-12-28T20:00:12.870+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('7b7ed907-628d-45ae-ae82-5ad5e47fad33 practice-rate-limit-no-lock','92eb22e2-e191-4b53-9f6b-fffd392f9084','practice-rate-limit-no-lock',1,'bring',NULL,NULL,'2026-12-28T20:00:12.870+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('7b7ed907-628d-45ae-ae82-5ad5e47fad33 practice-rate-limit-window-edge','92eb22e2-e191-4b53-9f6b-fffd392f9084','practice-rate-limit-window-edge',1,'bring',NULL,NULL,'2026-12-28T20:00:12.870+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('85a4aeb2-93d4-409f-a44c-7a573d97a244 options-release','d0bd45b2-6ec1-420d-a765-dc3d6861d191','options-release',1,'bring',NULL,NULL,'2026-12-26T21:01:08.960+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('10a5b034-e579-47f6-bc09-6acbc011fc8e redis-watch-release','d0bd45b2-6ec1-420d-a765-dc3d6861d191','redis-watch-release',1,'bring',NULL,NULL,'2026-12-26T21:01:09.368+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('92f3e5d7-f02c-41a4-9418-e6d153033671 redis-refused-release','d0bd45b2-6ec1-420d-a765-dc3d6861d191','redis-refused-release',1,'bring',NULL,NULL,'2026-12-26T21:01:09.379+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('359f4177-b7d4-49ed-a6b1-679646d666f0-0','92eb22e2-e191-4b53-9f6b-fffd392f9084','own_76dea06118b458cbda66-0',1,'pause',NULL,NULL,'2026-12-27T06:31:48.309+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('359f4177-b7d4-49ed-a6b1-679646d666f0-1','92eb22e2-e191-4b53-9f6b-fffd392f9084','own_1579afb8931e479fcb11-0',1,'pause',NULL,NULL,'2026-12-27T06:31:48.309+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c2ccadd0-ee41-4fc7-a580-61aff098ad0d-0','92eb22e2-e191-4b53-9f6b-fffd392f9084','own_1579afb8931e479fcb11-0',2,'resume',NULL,NULL,'2026-12-27T06:31:49.309+00:00',NULL,NULL);
CREATE TABLE IF NOT EXISTS "RuleChange" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "since" DATETIME NOT NULL
);
INSERT INTO RuleChange VALUES('elapsed-days','2026-12-26T20:40:54.970+00:00');
INSERT INTO RuleChange VALUES('same-day','2026-12-26T20:40:54.971+00:00');
CREATE TABLE IF NOT EXISTS "Throttle" (
    "key" TEXT NOT NULL PRIMARY KEY,
    "tries" TEXT NOT NULL,
    "until" DATETIME NOT NULL
);
INSERT INTO Throttle VALUES('kXStZpUH1CmgE_S1v__JVd5c-zTVzRLHBQfFsD0P78A','[1798344935102]','2026-12-27T04:30:35.102+00:00');
INSERT INTO Throttle VALUES('DQBQhFAGRepjXXbXE0xd_3uw-V9lUOUjOZctqMWEZnQ','[1798344935102]','2026-12-27T04:30:35.102+00:00');
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT);
INSERT INTO User VALUES('92eb22e2-e191-4b53-9f6b-fffd392f9084',NULL,NULL,NULL,'2026-12-26T20:00:01.587+00:00',0,NULL,NULL,NULL);
INSERT INTO User VALUES('cc2e1f5c-7812-4d09-8e47-51a28b65b994',NULL,NULL,NULL,'2026-12-26T20:42:14.845+00:00',0,NULL,NULL,NULL);
INSERT INTO User VALUES('d0bd45b2-6ec1-420d-a765-dc3d6861d191',NULL,NULL,NULL,'2026-12-26T21:01:09.031+00:00',0,NULL,NULL,NULL);
CREATE TABLE IF NOT EXISTS "_prisma_migrations" (
    "id"                    TEXT PRIMARY KEY NOT NULL,
    "checksum"              TEXT NOT NULL,
    "finished_at"           DATETIME,
    "migration_name"        TEXT NOT NULL,
    "logs"                  TEXT,
    "rolled_back_at"        DATETIME,
    "started_at"            DATETIME NOT NULL DEFAULT current_timestamp,
    "applied_steps_count"   INTEGER UNSIGNED NOT NULL DEFAULT 0
);
INSERT INTO _prisma_migrations VALUES('5e4f6b29-32d4-4ce6-8148-8063b0948d07','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2026-12-26T20:40:54.969+00:00','20261123010111_first',NULL,NULL,'2026-12-26T20:40:54.968+00:00',1);
INSERT INTO _prisma_migrations VALUES('1c282485-4ab9-4e55-9e5b-bbbf300d476b','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2026-12-26T20:40:54.969+00:00','20261123073826_level_results',NULL,NULL,'2026-12-26T20:40:54.969+00:00',1);
INSERT INTO _prisma_migrations VALUES('ce8c3aad-489a-48f0-9497-302d6a432cee','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2026-12-26T20:40:54.969+00:00','20261123074204_predictions',NULL,NULL,'2026-12-26T20:40:54.969+00:00',1);
INSERT INTO _prisma_migrations VALUES('fcc076df-f21e-4046-9875-52d938e2d688','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2026-12-26T20:40:54.970+00:00','20261123150000_quiz_sureness',NULL,NULL,'2026-12-26T20:40:54.969+00:00',1);
INSERT INTO _prisma_migrations VALUES('8da3a738-7c65-47dc-9f89-f7b8e898254d','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2026-12-26T20:40:54.970+00:00','20261123210000_cards_aside',NULL,NULL,'2026-12-26T20:40:54.970+00:00',1);
INSERT INTO _prisma_migrations VALUES('a60146a1-16bd-4548-b2a4-bffc9823bbde','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2026-12-26T20:40:54.970+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2026-12-26T20:40:54.970+00:00',1);
INSERT INTO _prisma_migrations VALUES('948a7a89-9766-4ade-89d7-44adae5b1bfd','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2026-12-26T20:40:54.970+00:00','20261225065018_interviews',NULL,NULL,'2026-12-26T20:40:54.970+00:00',1);
INSERT INTO _prisma_migrations VALUES('dbb35e28-e2d1-475f-a9ca-0393470453f1','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2026-12-26T20:40:54.971+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2026-12-26T20:40:54.970+00:00',1);
INSERT INTO _prisma_migrations VALUES('6bdeaef6-8543-42a6-8001-81402970a395','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2026-12-26T20:40:54.972+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2026-12-26T20:40:54.971+00:00',1);
INSERT INTO _prisma_migrations VALUES('4cab5baa-5bac-44bb-b95c-234aa85a2553','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2026-12-26T20:40:54.972+00:00','20261226044038_drop_clock',NULL,NULL,'2026-12-26T20:40:54.972+00:00',1);
INSERT INTO _prisma_migrations VALUES('942cb0f9-65a0-435a-ad20-5d1eeb9ffd21','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2026-12-26T20:40:54.973+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2026-12-26T20:40:54.972+00:00',1);
INSERT INTO _prisma_migrations VALUES('bdc493da-9ff3-41cd-9479-6984f9a4e1c9','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2026-12-26T20:40:54.973+00:00','20261226200115_exercise_work',NULL,NULL,'2026-12-26T20:40:54.973+00:00',1);
INSERT INTO _prisma_migrations VALUES('253f32f4-ed71-4cf2-942c-cadb2632586f','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2026-12-27T04:15:34.709+00:00','20261227003550_throttles',NULL,NULL,'2026-12-27T04:15:34.708+00:00',1);
INSERT INTO _prisma_migrations VALUES('69507d02-d9a9-4da0-896a-102e5e38fafd','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2026-12-27T06:31:48.305+00:00','20261227005448_paused_cards',NULL,NULL,'2026-12-27T06:31:48.302+00:00',1);
CREATE UNIQUE INDEX "User_email_key" ON "User"("email");
CREATE INDEX "OAuthAccount_userId_idx" ON "OAuthAccount"("userId");
CREATE INDEX "ReviewLog_userId_at_idx" ON "ReviewLog"("userId", "at");
CREATE UNIQUE INDEX "ReviewLog_userId_cardId_version_key" ON "ReviewLog"("userId", "cardId", "version");
CREATE INDEX "QuizAnswer_userId_quizId_at_idx" ON "QuizAnswer"("userId", "quizId", "at");
CREATE INDEX "Attempt_userId_questionId_createdAt_idx" ON "Attempt"("userId", "questionId", "createdAt");
CREATE INDEX "Prediction_userId_demoId_question_at_idx" ON "Prediction"("userId", "demoId", "question", "at");
CREATE INDEX "OwnCard_userId_guid_idx" ON "OwnCard"("userId", "guid");
CREATE UNIQUE INDEX "User_resetHash_key" ON "User"("resetHash");
CREATE INDEX "CardState_queue_idx" ON "CardState"("userId", "aside", "due", "cardId", "version");
CREATE INDEX "OwnCard_userId_createdAt_id_idx" ON "OwnCard"("userId", "createdAt", "id");
COMMIT;
