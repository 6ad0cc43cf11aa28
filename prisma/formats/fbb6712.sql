PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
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
INSERT INTO _prisma_migrations VALUES('22226344-347b-4f4c-8d3a-56775cc23afb','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-03T10:43:12.208+00:00','20261123010111_first',NULL,NULL,'2027-01-03T10:43:12.207+00:00',1);
INSERT INTO _prisma_migrations VALUES('1c180a6a-eeaf-4af3-b135-9903f22b26aa','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-03T10:43:12.209+00:00','20261123073826_level_results',NULL,NULL,'2027-01-03T10:43:12.208+00:00',1);
INSERT INTO _prisma_migrations VALUES('a315f809-ace3-465e-8635-22939f1000f8','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-03T10:43:12.209+00:00','20261123074204_predictions',NULL,NULL,'2027-01-03T10:43:12.209+00:00',1);
INSERT INTO _prisma_migrations VALUES('8c1bb27c-4323-4475-bdd6-3b806ed3d9a2','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-03T10:43:12.213+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-03T10:43:12.209+00:00',1);
INSERT INTO _prisma_migrations VALUES('15472aa4-4a42-4097-b4d4-c70712a8e04b','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-03T10:43:12.214+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-03T10:43:12.213+00:00',1);
INSERT INTO _prisma_migrations VALUES('858b44f7-51b9-4c85-9d48-cb8b67782271','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-03T10:43:12.214+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-03T10:43:12.214+00:00',1);
INSERT INTO _prisma_migrations VALUES('87505e85-56ed-4245-98f9-a4ee04461cb1','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-03T10:43:12.215+00:00','20261225065018_interviews',NULL,NULL,'2027-01-03T10:43:12.214+00:00',1);
INSERT INTO _prisma_migrations VALUES('04b28967-e5d3-4974-9518-05bed304aa54','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-03T10:43:12.216+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-03T10:43:12.215+00:00',1);
INSERT INTO _prisma_migrations VALUES('7516d5c4-1a6d-4d24-9017-46d116a76a5c','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-03T10:43:12.217+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-03T10:43:12.216+00:00',1);
INSERT INTO _prisma_migrations VALUES('d87e5266-a15a-4139-b8da-637a6e068a04','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-03T10:43:12.217+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-03T10:43:12.217+00:00',1);
INSERT INTO _prisma_migrations VALUES('c5bcae23-5141-477b-a9fc-759b387074ff','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-03T10:43:12.218+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-03T10:43:12.217+00:00',1);
INSERT INTO _prisma_migrations VALUES('63534021-4626-472a-8797-524a532249b2','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-03T10:43:12.218+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-03T10:43:12.218+00:00',1);
INSERT INTO _prisma_migrations VALUES('013a41a4-8167-454a-81f3-a0026a7df4a0','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-03T10:43:12.219+00:00','20261227003550_throttles',NULL,NULL,'2027-01-03T10:43:12.218+00:00',1);
INSERT INTO _prisma_migrations VALUES('27de67cf-cc66-4e46-b0a2-666c1b4e3a39','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-03T10:43:12.219+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-03T10:43:12.219+00:00',1);
INSERT INTO _prisma_migrations VALUES('92a1a905-217a-454c-9723-dbdee6adf7c0','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-03T10:43:12.220+00:00','20261230115111_language_model',NULL,NULL,'2027-01-03T10:43:12.219+00:00',1);
INSERT INTO _prisma_migrations VALUES('1799dcf5-8b25-405d-adcc-a564ba5fde22','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-03T10:43:12.220+00:00','20270101104519_drafts',NULL,NULL,'2027-01-03T10:43:12.220+00:00',1);
INSERT INTO _prisma_migrations VALUES('b4555827-da94-4f81-81b5-4fec05079a22','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-03T10:43:12.220+00:00','20270101104853_devices',NULL,NULL,'2027-01-03T10:43:12.220+00:00',1);
INSERT INTO _prisma_migrations VALUES('4abac7a6-e5dc-4b0c-ad26-701d5e1ad1ab','dc91549c5ef082bf170bb4f265e2bb99476e9f332c545c39987aae6973fd8b8f','2027-01-03T10:43:12.221+00:00','20270102234627_miss_is_lapse',NULL,NULL,'2027-01-03T10:43:12.220+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('cd5b4a9e-2f62-400d-88d8-9efd7bf08ee6',NULL,NULL,NULL,'2027-01-03T10:43:27.140+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO User VALUES('660e1e13cb9cb71ee15a9e6c23280c06',NULL,NULL,NULL,'2027-01-03T10:44:08.699+00:00',0,NULL,NULL,NULL,NULL);
CREATE TABLE IF NOT EXISTS "OAuthAccount" (
    "provider" TEXT NOT NULL,
    "providerAccountId" TEXT NOT NULL,
    "userId" TEXT NOT NULL,

    PRIMARY KEY ("provider", "providerAccountId"),
    CONSTRAINT "OAuthAccount_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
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
    "lastReview" DATETIME, "aside" BOOLEAN NOT NULL DEFAULT false, "decay" REAL, "paused" BOOLEAN NOT NULL DEFAULT false, "lapsedAt" DATETIME,

    PRIMARY KEY ("userId", "cardId"),
    CONSTRAINT "CardState_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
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
CREATE TABLE IF NOT EXISTS "QuizAnswer" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "quizId" TEXT NOT NULL,
    "given" TEXT NOT NULL,
    "correct" BOOLEAN NOT NULL,
    "at" DATETIME NOT NULL, "sureness" INTEGER,
    CONSTRAINT "QuizAnswer_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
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
INSERT INTO Attempt VALUES('6455c8fb-9d5a-482a-9db6-ace1574bf5d3','cd5b4a9e-2f62-400d-88d8-9efd7bf08ee6','leader','{}','I would elect the coordinator with an etcd lease of 15 seconds, renewed every 5. A frozen coordinator can wake up and still think it leads. So a coordinator that cannot renew steps down before its lease runs out, on a monotonic clock. Größe 錠 guards the rest.',0,'[0,1,2,4]','2027-01-03T10:43:27.172+00:00','{"format":3,"version":0,"stage":"end","level":"senior","answer":{"text":"I would elect the coordinator with an etcd lease of 15 seconds, renewed every 5. A frozen coordinator can wake up and still think it leads. So a coordinator that cannot renew steps down before its lease runs out, on a monotonic clock. Größe 錠 guards the rest.","hearing":{"score":0.649,"points":[{"id":"lease-timing","sure":true,"evidence":[{"start":0,"end":79,"text":"I would elect the coordinator with an etcd lease of 15 seconds, renewed every 5"}]},{"id":"split-brain","sure":true,"evidence":[{"start":81,"end":138,"text":"A frozen coordinator can wake up and still think it leads"}]},{"id":"step-down","sure":true,"evidence":[{"start":140,"end":233,"text":"So a coordinator that cannot renew steps down before its lease runs out, on a monotonic clock"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"lease","stance":"used","confidence":0.987,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":79,"text":"I would elect the coordinator with an etcd lease of 15 seconds, renewed every 5"}},{"idea":"etcd-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":62,"text":"I would elect the coordinator with an etcd lease of 15 seconds"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":62,"text":"I would elect the coordinator with an etcd lease of 15 seconds"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":false,"about":[],"amounts":[{"role":"lease","value":15,"unit":"seconds"}],"evidence":{"start":52,"end":62,"text":"15 seconds"}},{"idea":"renewal","stance":"used","confidence":0,"isNamed":false,"about":[],"amounts":[{"role":"renewal","value":5,"unit":"seconds"}],"evidence":{"start":64,"end":79,"text":"renewed every 5"}},{"idea":"renewal","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":64,"end":79,"text":"renewed every 5"}},{"idea":"split-brain","stance":"used","confidence":0.991,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":81,"end":138,"text":"A frozen coordinator can wake up and still think it leads"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":81,"end":138,"text":"A frozen coordinator can wake up and still think it leads"}},{"idea":"step-down","stance":"used","confidence":0.984,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":140,"end":233,"text":"So a coordinator that cannot renew steps down before its lease runs out, on a monotonic clock"}},{"idea":"database-clock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":213,"end":233,"text":"on a monotonic clock"}}],"ways":[{"point":"lease-timing","id":"lease","says":"A standby waits out a short lease, renewed several times per TTL.","evidence":[{"start":43,"end":71,"text":"lease of 15 seconds, renewed"}]},{"point":"split-brain","id":"can-overlap","says":"Two can, because the old leader may be frozen when it loses its role.","evidence":[{"start":102,"end":138,"text":"can wake up and still think it leads"}]},{"point":"step-down","id":"before-expiry","says":"It stops before the TTL is up, timed on its monotonic clock.","evidence":[{"start":175,"end":202,"text":"steps down before its lease"}]}],"hasLock":true},"corrections":{}},"untaught":[],"whatIfs":[{"gap":"lease-timing","question":"The coordinator loses power. How does another node take over, and how soon?"},{"gap":"split-brain","question":"Suppose your election has no bugs. How many nodes can believe that they lead at once?"},{"gap":"epoch-check","question":"The old coordinator wakes up after its successor has written, and starts a write. What stops it?"},{"gap":"step-down","question":"The coordinator is healthy but cannot reach the election service. When does it stop working?"},{"gap":"why-not","question":"Why not Redlock?"}],"replies":[{"id":"059e4a0c-e0e0-4804-855f-d4fa7afeb142","at":1798973009213,"to":{"gap":"lease-timing","question":"The coordinator loses power. How does another node take over, and how soon?"},"turn":null},{"id":"c87452b4-bfd5-4509-b42e-3e8cafddfbaa","at":1798973011553,"to":{"gap":"split-brain","question":"Suppose your election has no bugs. How many nodes can believe that they lead at once?"},"turn":null},{"id":"536a66da-19be-4314-9730-4ad11ae981ef","at":1798973013720,"to":{"gap":"epoch-check","question":"The old coordinator wakes up after its successor has written, and starts a write. What stops it?"},"turn":null},{"id":"fbda0cc6-c245-4e57-b47a-4ad42fc34c98","at":1798973015943,"to":{"gap":"step-down","question":"The coordinator is healthy but cannot reach the election service. When does it stop working?"},"turn":null},{"id":"a889ee8e-5261-48fb-9e1e-5e9931d05ad1","at":1798973017883,"to":{"gap":"why-not","question":"Why not Redlock?"},"turn":{"text":"It gives me no rising number.","hearing":{"score":0,"points":[],"mistakes":[],"tooLittle":false,"claims":[]},"corrections":{}}}],"picks":[{"id":"067cc3a0-5344-4e6e-86e3-257318cc84e6","at":1798973010415,"point":"lease-timing","way":"lease","answerId":"answer-178zjpa"},{"id":"ab62780d-fa8a-4a1c-9ba5-f6bcf41ac24f","at":1798973012623,"point":"split-brain","way":"can-overlap","answerId":"answer-178zjpa"},{"id":"3dc3c58c-a7f3-4290-a7f4-be824474be6c","at":1798973014742,"point":"epoch-check","way":"refuses-lower","answerId":"answer-178zjpa"},{"id":"bc97c2b2-4693-43d4-8497-86ee6859cdd4","at":1798973016860,"point":"step-down","way":"before-expiry","answerId":"answer-178zjpa"}],"repairs":[],"dismissals":[{"id":"8cfc564c-05cf-47e4-adef-88a060882b1a","at":1798973020525,"of":"unheard","gap":"epoch-check","quote":"Größe 錠 guards the rest."}],"rounds":[],"cards":[]}',0);
INSERT INTO Attempt VALUES('adc8dce9-673b-4ad4-a5c5-49013d2b35c9','cd5b4a9e-2f62-400d-88d8-9efd7bf08ee6','leader','{}','I would elect the coordinator with an etcd lease of 15 seconds, renewed every 5. A frozen coordinator can wake up and still think it leads. So a coordinator that cannot renew steps down before its lease runs out, on a monotonic clock. The store rejects stale fencing tokens atomically.',0,'[0,1,2,4]','2027-01-03T10:43:43.461+00:00','{"format":3,"version":0,"stage":"end","level":"senior","answer":{"text":"I would elect the coordinator with an etcd lease of 15 seconds, renewed every 5. A frozen coordinator can wake up and still think it leads. So a coordinator that cannot renew steps down before its lease runs out, on a monotonic clock. The store rejects stale fencing tokens atomically.","hearing":{"score":0.786,"points":[{"id":"lease-timing","sure":true,"evidence":[{"start":0,"end":79,"text":"I would elect the coordinator with an etcd lease of 15 seconds, renewed every 5"}]},{"id":"split-brain","sure":true,"evidence":[{"start":81,"end":138,"text":"A frozen coordinator can wake up and still think it leads"}]},{"id":"epoch-check","sure":true,"evidence":[{"start":235,"end":284,"text":"The store rejects stale fencing tokens atomically"}]},{"id":"step-down","sure":true,"evidence":[{"start":140,"end":233,"text":"So a coordinator that cannot renew steps down before its lease runs out, on a monotonic clock"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"lease","stance":"used","confidence":0.99,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":79,"text":"I would elect the coordinator with an etcd lease of 15 seconds, renewed every 5"}},{"idea":"etcd-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":62,"text":"I would elect the coordinator with an etcd lease of 15 seconds"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":62,"text":"I would elect the coordinator with an etcd lease of 15 seconds"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":false,"about":[],"amounts":[{"role":"lease","value":15,"unit":"seconds"}],"evidence":{"start":52,"end":62,"text":"15 seconds"}},{"idea":"renewal","stance":"used","confidence":0,"isNamed":false,"about":[],"amounts":[{"role":"renewal","value":5,"unit":"seconds"}],"evidence":{"start":64,"end":79,"text":"renewed every 5"}},{"idea":"renewal","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":64,"end":79,"text":"renewed every 5"}},{"idea":"split-brain","stance":"used","confidence":0.992,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":81,"end":138,"text":"A frozen coordinator can wake up and still think it leads"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":81,"end":138,"text":"A frozen coordinator can wake up and still think it leads"}},{"idea":"step-down","stance":"used","confidence":0.988,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":140,"end":233,"text":"So a coordinator that cannot renew steps down before its lease runs out, on a monotonic clock"}},{"idea":"database-clock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":213,"end":233,"text":"on a monotonic clock"}},{"idea":"fencing-check","stance":"used","confidence":0.969,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":235,"end":284,"text":"The store rejects stale fencing tokens atomically"}},{"idea":"fencing-check","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":235,"end":284,"text":"The store rejects stale fencing tokens atomically"}},{"idea":"token","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":235,"end":284,"text":"The store rejects stale fencing tokens atomically"}}],"ways":[{"point":"lease-timing","id":"lease","says":"A standby waits out a short lease, renewed several times per TTL.","evidence":[{"start":43,"end":71,"text":"lease of 15 seconds, renewed"}]},{"point":"split-brain","id":"can-overlap","says":"Two can, because the old leader may be frozen when it loses its role.","evidence":[{"start":102,"end":138,"text":"can wake up and still think it leads"}]},{"point":"epoch-check","id":"refuses-lower","says":"The store rejects lower fencing tokens, which come from the election, like etcd’s revision.","evidence":[{"start":245,"end":273,"text":"rejects stale fencing tokens"}]},{"point":"step-down","id":"before-expiry","says":"It stops before the TTL is up, timed on its monotonic clock.","evidence":[{"start":175,"end":202,"text":"steps down before its lease"}]}],"hasLock":true},"corrections":{}},"untaught":[],"whatIfs":[{"gap":"epoch-check","question":"The old coordinator wakes up after its successor has written, and starts a write. What stops it?"}],"replies":[{"id":"700e6a0b-1268-46fb-8fa2-ac13de5e4124","at":1798973025110,"to":{"gap":"epoch-check","question":"The old coordinator wakes up after its successor has written, and starts a write. What stops it?"},"turn":null}],"picks":[{"id":"7ee2b68e-85fc-4cc0-8599-15e76874a3ae","at":1798973025998,"point":"epoch-check","way":"refuses-lower","answerId":"answer-2ezenq"}],"repairs":[],"dismissals":[],"rounds":[],"cards":[],"known":{"lease-timing":"right","split-brain":"right","step-down":"right"}}',0);
INSERT INTO Attempt VALUES('55d6e2e0-fb80-42cc-9ebc-5d1efbe9484e','cd5b4a9e-2f62-400d-88d8-9efd7bf08ee6','payments','{}','',0,'[0,1,2,3,4]','2027-01-03T10:43:49.452+00:00','{"format":3,"version":0,"stage":"end","level":"senior","answer":{"text":"","hearing":{"score":0,"points":[],"mistakes":[],"tooLittle":false},"corrections":{}},"untaught":[],"whatIfs":[{"gap":"unknown-result","question":"One charge times out, and another gets an HTTP 500. What do you know about those two cards?"},{"gap":"same-key","question":"A charge times out, and another worker takes over. What stops a second charge?"},{"gap":"record-first","question":"Workers can die mid-call, or overlap. What do you record about a charge, and when?"},{"gap":"conditional-state","question":"A slow call returns after another worker has finished the payment. How does your code save a result?"},{"gap":"resolve-unknown","question":"A charge timed out, and two days later you still have no answer. What happens to that payment?"},{"gap":"why-not","question":"Why not a ZooKeeper lock on each order?"}],"replies":[{"id":"175710c3-1d02-4361-891d-2f5b83079394","at":1798973031304,"to":{"gap":"unknown-result","question":"One charge times out, and another gets an HTTP 500. What do you know about those two cards?"},"turn":null},{"id":"8a3d7f86-e8db-4d10-8baf-9c89d66ec1cd","at":1798973033060,"to":{"gap":"same-key","question":"A charge times out, and another worker takes over. What stops a second charge?"},"turn":null},{"id":"35919d48-398c-4a8f-8a50-c4d503de1fff","at":1798973034954,"to":{"gap":"record-first","question":"Workers can die mid-call, or overlap. What do you record about a charge, and when?"},"turn":null},{"id":"fec29b03-e118-4367-996f-417a9011c054","at":1798973036727,"to":{"gap":"conditional-state","question":"A slow call returns after another worker has finished the payment. How does your code save a result?"},"turn":null},{"id":"ae0f6d77-cfdb-4b47-abd4-dc4a2d1cc29a","at":1798973038455,"to":{"gap":"resolve-unknown","question":"A charge timed out, and two days later you still have no answer. What happens to that payment?"},"turn":null},{"id":"d57e7a18-21f2-4d39-b939-59b3458dc708","at":1798973040162,"to":{"gap":"why-not","question":"Why not a ZooKeeper lock on each order?"},"turn":null}],"picks":[{"id":"f0c7b431-f920-4d05-88a5-10f4adbe1792","at":1798973032176,"point":"unknown-result","way":"unknown","answerId":"answer-19htkxc"},{"id":"de9ffb10-dae2-49bc-b22b-d389f1b7c948","at":1798973034057,"point":"same-key","way":"stored-key","answerId":"answer-19htkxc"},{"id":"73180618-41fb-43d0-bb5e-8490c84d3924","at":1798973035826,"point":"record-first","way":"pending-row","answerId":"answer-19htkxc"},{"id":"993c0099-db36-4f9c-83bb-f3f17f61cf48","at":1798973037593,"point":"conditional-state","way":"if-pending","answerId":"answer-19htkxc"},{"id":"85e49e8b-c17a-4bdc-a653-adedf41bb094","at":1798973039313,"point":"resolve-unknown","way":"ask","answerId":"answer-19htkxc"}],"repairs":[],"dismissals":[],"rounds":[],"cards":[]}',0);
INSERT INTO Attempt VALUES('cdc15b1b-13de-4f75-95d3-a1d527c7e724','660e1e13cb9cb71ee15a9e6c23280c06','which-lock','{"level":"senior","choices":"lock=etcd&because=correctness&ttl=30&heartbeat=10&fencing=refuses-lower&not-redlock=no-token","recalled":"so id use etcd because correctness matters more than speed thirty second ttl renewed every ten and for gc pauses fencing tokens the database rejects stale ones"}',replace('For recalculating a bill, I’d use a lock in etcd because correctness matters more than speed here. The lock would have a TTL of 30 seconds with heartbeat renewal every 10 seconds. For safety against GC pauses and clock drift, I’d use fencing tokens. The protected resource rejects operations with stale tokens.\n\nHere that means both databases, in the same atomic step as each write. The token is the revision that created the lock’s key, which rises with each grant. A new holder writes its token to both databases before it reads the bill.\n\nI wouldn’t use Redlock, because it depends on timing and gives no fencing token. Kleppmann showed that one clock jump can make two holders. Antirez replied that well-run clocks don’t jump, and that a pause hurts every lock that expires. That’s fair, but I won’t bet a bill on clocks, and the pause is why I want the token.','\n',char(10)),0,'[0,1,2,3]','2027-01-03T10:44:08.548+00:00',NULL,0);
INSERT INTO Attempt VALUES('b6600349-45da-45fa-a176-57aa2e7a10b4','660e1e13cb9cb71ee15a9e6c23280c06','booking','{}','The database decides, so I need no lock. A unique constraint on flight and seat stops a second ticket.',0,'[0,2]','2027-01-03T10:44:20.671+00:00','{"format":3,"version":0,"stage":"end","level":"senior","answer":{"text":"The database decides, so I need no lock. A unique constraint on flight and seat stops a second ticket.","hearing":{"score":0.395,"points":[{"id":"no-lock-first","sure":true,"evidence":[{"start":0,"end":39,"text":"The database decides, so I need no lock"}]},{"id":"unique-constraint","sure":true,"evidence":[{"start":41,"end":101,"text":"A unique constraint on flight and seat stops a second ticket"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"no-lock-needed","stance":"used","confidence":0.986,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":39,"text":"The database decides, so I need no lock"}},{"idea":"no-safeguard","stance":"used","confidence":0.109,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":101,"text":"The database decides, so I need no lock. A unique constraint on flight and seat stops a second ticket"}},{"idea":"no-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":22,"end":39,"text":"so I need no lock"}},{"idea":"any-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":22,"end":39,"text":"so I need no lock"}},{"idea":"unique-key","stance":"used","confidence":0.684,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":41,"end":101,"text":"A unique constraint on flight and seat stops a second ticket"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":false,"about":["seat"],"amounts":[],"evidence":{"start":41,"end":101,"text":"A unique constraint on flight and seat stops a second ticket"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":41,"end":101,"text":"A unique constraint on flight and seat stops a second ticket"}}],"ways":[{"point":"no-lock-first","id":"database","says":"The shared database decides, and refuses the second buyer.","evidence":[{"start":4,"end":20,"text":"database decides"}]},{"point":"unique-constraint","id":"flight-and-seat","says":"Tickets are unique on exactly flight and seat.","evidence":[{"start":43,"end":79,"text":"unique constraint on flight and seat"}]}],"hasLock":false},"corrections":{}},"untaught":["no-lock-first","conditional-update","unique-constraint","expiring-hold","payment-order","lock-optional"],"whatIfs":[{"gap":"no-lock-first","question":"Ana and Ben want 14A, on different servers. What has the final say?"},{"gap":"unique-constraint","question":"Another team’s script issues a second ticket for 14A. What stops it?"},{"gap":"why-not","question":"Why not lock each seat with Redlock?"}],"replies":[{"id":"c0701399-a3a8-47be-b52f-6025426f11fc","at":1798973063909,"to":{"gap":"no-lock-first","question":"Ana and Ben want 14A, on different servers. What has the final say?"},"turn":null},{"id":"1cc98869-bf1b-4fae-b9c7-248176a7caeb","at":1798973065558,"to":{"gap":"unique-constraint","question":"Another team’s script issues a second ticket for 14A. What stops it?"},"turn":null},{"id":"b9146025-e482-4da5-80c6-2035e7d54028","at":1798973067245,"to":{"gap":"why-not","question":"Why not lock each seat with Redlock?"},"turn":null}],"picks":[{"id":"85c09a3e-08c9-482e-9d18-034875044781","at":1798973064741,"point":"no-lock-first","way":"database","answerId":"answer-1ret5lt"},{"id":"55993752-473e-41e4-9cb0-cdbf199e343d","at":1798973066408,"point":"unique-constraint","way":"flight-and-seat","answerId":"answer-1ret5lt"}],"repairs":[],"dismissals":[],"rounds":[],"cards":[]}',0);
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
INSERT INTO "Plan" VALUES('660e1e13cb9cb71ee15a9e6c23280c06','2027-01-24',25,'senior','[]','UTC','2027-01-03T10:44:14.910+00:00',NULL,'2027-01-03',NULL);
CREATE TABLE IF NOT EXISTS "Evening" (
    "userId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "steps" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,

    PRIMARY KEY ("userId", "date"),
    CONSTRAINT "Evening_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Evening VALUES('660e1e13cb9cb71ee15a9e6c23280c06','2027-01-03','[{"minutes":10,"kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout","taking-the-money","check-yourself"],"outcome":"moved"},{"minutes":7,"kind":"answer","question":"booking"}]','2027-01-03T10:44:15.712+00:00',NULL);
CREATE TABLE IF NOT EXISTS "RuleChange" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "since" DATETIME NOT NULL
);
INSERT INTO RuleChange VALUES('elapsed-days','2027-01-03T10:43:12.214+00:00');
INSERT INTO RuleChange VALUES('same-day','2027-01-03T10:43:12.216+00:00');
INSERT INTO RuleChange VALUES('miss-is-lapse','2027-01-03T10:43:12.221+00:00');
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
CREATE TABLE IF NOT EXISTS "Note" (
    "userId" TEXT NOT NULL,
    "about" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "changedAt" DATETIME NOT NULL,

    PRIMARY KEY ("userId", "about"),
    CONSTRAINT "Note_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "Media" (
    "userId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "bytes" BLOB NOT NULL,

    PRIMARY KEY ("userId", "name"),
    CONSTRAINT "Media_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "Fit" (
    "userId" TEXT NOT NULL PRIMARY KEY,
    "weights" TEXT NOT NULL,
    "reviews" INTEGER NOT NULL,
    "lossBefore" REAL NOT NULL,
    "lossAfter" REAL NOT NULL,
    "at" DATETIME NOT NULL,
    CONSTRAINT "Fit_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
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
CREATE TABLE IF NOT EXISTS "Throttle" (
    "key" TEXT NOT NULL PRIMARY KEY,
    "tries" TEXT NOT NULL,
    "until" DATETIME NOT NULL
);
CREATE TABLE IF NOT EXISTS "PassedModel" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "at" DATETIME NOT NULL
);
CREATE TABLE IF NOT EXISTS "Draft" (
    "userId" TEXT NOT NULL,
    "id" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "writer" TEXT NOT NULL,
    "at" DATETIME NOT NULL,
    "value" TEXT,

    PRIMARY KEY ("userId", "id"),
    CONSTRAINT "Draft_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Draft VALUES('cd5b4a9e-2f62-400d-88d8-9efd7bf08ee6','leader.spoken c48664a8-4ee9-4373-a037-a7c396660782','leader.spoken','c48664a8-4ee9-4373-a037-a7c396660782','2027-01-03T10:43:26.673+00:00',NULL);
INSERT INTO Draft VALUES('cd5b4a9e-2f62-400d-88d8-9efd7bf08ee6','6455c8fb-9d5a-482a-9db6-ace1574bf5d3.why-not 26f892d8-ea4a-49bd-b9e1-be3d04183c70','6455c8fb-9d5a-482a-9db6-ace1574bf5d3.why-not','26f892d8-ea4a-49bd-b9e1-be3d04183c70','2027-01-03T10:43:37.772+00:00',NULL);
INSERT INTO Draft VALUES('cd5b4a9e-2f62-400d-88d8-9efd7bf08ee6','leader.spoken 8d0592ee-4511-4c53-95e7-3ae58446e1ff','leader.spoken','8d0592ee-4511-4c53-95e7-3ae58446e1ff','2027-01-03T10:43:43.246+00:00',NULL);
INSERT INTO Draft VALUES('660e1e13cb9cb71ee15a9e6c23280c06','which-lock 020e079b-b9d3-4cf9-b19a-ff3981f56223','which-lock','020e079b-b9d3-4cf9-b19a-ff3981f56223','2027-01-03T10:44:08.560+00:00',NULL);
INSERT INTO Draft VALUES('660e1e13cb9cb71ee15a9e6c23280c06','which-lock.recalled b0c9c50e-0796-4b63-9228-bd527336d2cb','which-lock.recalled','b0c9c50e-0796-4b63-9228-bd527336d2cb','2027-01-03T10:44:10.309+00:00',NULL);
INSERT INTO Draft VALUES('660e1e13cb9cb71ee15a9e6c23280c06','booking.spoken 9dddc7ee-6486-4bd2-9935-88fd4d04fe72','booking.spoken','9dddc7ee-6486-4bd2-9935-88fd4d04fe72','2027-01-03T10:44:20.564+00:00',NULL);
CREATE TABLE IF NOT EXISTS "MergedGuest" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "ownerId" TEXT NOT NULL,
    CONSTRAINT "MergedGuest_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "Device" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "ownerId" TEXT NOT NULL,
    "isSignedOut" BOOLEAN NOT NULL DEFAULT false,
    CONSTRAINT "Device_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Device VALUES('43lodweuswDXoCEU','cd5b4a9e-2f62-400d-88d8-9efd7bf08ee6',0);
INSERT INTO Device VALUES('rt5Tlhz0OI6VGf_T','660e1e13cb9cb71ee15a9e6c23280c06',0);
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
CREATE INDEX "MergedGuest_ownerId_idx" ON "MergedGuest"("ownerId");
CREATE INDEX "Device_ownerId_idx" ON "Device"("ownerId");
COMMIT;
