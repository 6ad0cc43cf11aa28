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
INSERT INTO _prisma_migrations VALUES('c99459c9-a763-4766-97f1-7a1320161acd','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2026-12-31T11:25:05.192+00:00','20261123010111_first',NULL,NULL,'2026-12-31T11:25:05.181+00:00',1);
INSERT INTO _prisma_migrations VALUES('2794e33e-8814-4644-91c2-d577b00a5e0c','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2026-12-31T11:25:05.192+00:00','20261123073826_level_results',NULL,NULL,'2026-12-31T11:25:05.192+00:00',1);
INSERT INTO _prisma_migrations VALUES('71b7bbf6-22c9-468d-b423-49fe89171467','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2026-12-31T11:25:05.192+00:00','20261123074204_predictions',NULL,NULL,'2026-12-31T11:25:05.192+00:00',1);
INSERT INTO _prisma_migrations VALUES('f822a6bd-beff-4787-b0ad-da45f3482f1b','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2026-12-31T11:25:05.192+00:00','20261123150000_quiz_sureness',NULL,NULL,'2026-12-31T11:25:05.192+00:00',1);
INSERT INTO _prisma_migrations VALUES('e5917ae3-1b31-4c60-9976-1c9dd4cc537b','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2026-12-31T11:25:05.192+00:00','20261123210000_cards_aside',NULL,NULL,'2026-12-31T11:25:05.192+00:00',1);
INSERT INTO _prisma_migrations VALUES('c607030a-6ef0-4920-85df-5ae2293f5bf1','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2026-12-31T11:25:05.193+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2026-12-31T11:25:05.192+00:00',1);
INSERT INTO _prisma_migrations VALUES('6d42436b-3afa-4aa9-812e-b020bb97c558','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2026-12-31T11:25:05.193+00:00','20261225065018_interviews',NULL,NULL,'2026-12-31T11:25:05.193+00:00',1);
INSERT INTO _prisma_migrations VALUES('40a3ddc2-a056-43e4-8eec-354738de7494','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2026-12-31T11:25:05.193+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2026-12-31T11:25:05.193+00:00',1);
INSERT INTO _prisma_migrations VALUES('0fe7c3f4-4c54-4da0-8f80-cbd4f084de5b','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2026-12-31T11:25:05.200+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2026-12-31T11:25:05.193+00:00',1);
INSERT INTO _prisma_migrations VALUES('4feb245f-bf49-4038-bd90-c2b8c63ba286','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2026-12-31T11:25:05.200+00:00','20261226044038_drop_clock',NULL,NULL,'2026-12-31T11:25:05.200+00:00',1);
INSERT INTO _prisma_migrations VALUES('d62a098d-77a4-4f12-84e9-b2f7e6892c75','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2026-12-31T11:25:05.201+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2026-12-31T11:25:05.200+00:00',1);
INSERT INTO _prisma_migrations VALUES('0c552f8f-0ee5-417f-bf71-e2dd6c2b8a2c','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2026-12-31T11:25:05.201+00:00','20261226200115_exercise_work',NULL,NULL,'2026-12-31T11:25:05.201+00:00',1);
INSERT INTO _prisma_migrations VALUES('c4a6fd6f-37ca-4573-91ca-eaa5c4af4c03','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2026-12-31T11:25:05.201+00:00','20261227003550_throttles',NULL,NULL,'2026-12-31T11:25:05.201+00:00',1);
INSERT INTO _prisma_migrations VALUES('d6e22b26-4c9f-42a3-88b6-24a3e488424e','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2026-12-31T11:25:05.201+00:00','20261227005448_paused_cards',NULL,NULL,'2026-12-31T11:25:05.201+00:00',1);
INSERT INTO _prisma_migrations VALUES('e97c1421-4d3f-4eb9-89e2-af8e2418b4d7','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2026-12-31T11:25:05.201+00:00','20261230115111_language_model',NULL,NULL,'2026-12-31T11:25:05.201+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('7d34f56e-bff0-4968-b2c6-dc2a2fe1d2c9','learner@example.org',NULL,'scrypt$32768$8$3$55pXs1mSrIkFakTMeeHUEQ$36kUMJ9BuGPR_B-BZ631EhvW2j5z7mN9fdS9d6bDHZo','2026-12-31T11:26:16.206+00:00',2018982540,NULL,NULL,NULL,'yes 4d60c933e8eaa7f6f594dda65805cfe5');
INSERT INTO User VALUES('73b430b7-6b0b-4007-bda9-1e9d2647857f',NULL,NULL,NULL,'2026-12-31T11:28:21.406+00:00',0,NULL,NULL,NULL,'no 4d60c933e8eaa7f6f594dda65805cfe5');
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
    "lastReview" DATETIME, "aside" BOOLEAN NOT NULL DEFAULT false, "decay" REAL, "paused" BOOLEAN NOT NULL DEFAULT false,

    PRIMARY KEY ("userId", "cardId"),
    CONSTRAINT "CardState_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO CardState VALUES('73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-transfer-guarded-debit',1,'2026-12-31T11:28:49.700+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-transfer-lock-order',1,'2026-12-31T11:28:49.700+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-transfer-transfer-id',1,'2026-12-31T11:28:49.700+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-long-job-lease',1,'2026-12-31T11:29:41.955+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-long-job-fence',1,'2026-12-31T11:29:41.955+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-long-job-claim',1,'2026-12-31T11:29:41.955+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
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
INSERT INTO ReviewLog VALUES('c85ab31d-5f20-427d-ba1a-829b30ddc4e5 practice-transfer-guarded-debit','73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-transfer-guarded-debit',1,'bring',NULL,NULL,'2026-12-31T11:28:49.700+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c85ab31d-5f20-427d-ba1a-829b30ddc4e5 practice-transfer-lock-order','73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-transfer-lock-order',1,'bring',NULL,NULL,'2026-12-31T11:28:49.700+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c85ab31d-5f20-427d-ba1a-829b30ddc4e5 practice-transfer-transfer-id','73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-transfer-transfer-id',1,'bring',NULL,NULL,'2026-12-31T11:28:49.700+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('14818063-292e-44bb-b973-2c3624540566 practice-long-job-lease','73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-long-job-lease',1,'bring',NULL,NULL,'2026-12-31T11:29:41.955+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('14818063-292e-44bb-b973-2c3624540566 practice-long-job-fence','73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-long-job-fence',1,'bring',NULL,NULL,'2026-12-31T11:29:41.955+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('14818063-292e-44bb-b973-2c3624540566 practice-long-job-claim','73b430b7-6b0b-4007-bda9-1e9d2647857f','practice-long-job-claim',1,'bring',NULL,NULL,'2026-12-31T11:29:41.955+00:00',NULL,NULL);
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
INSERT INTO Attempt VALUES('8608870e-1743-492e-9086-c33a4c7a9d9a','7d34f56e-bff0-4968-b2c6-dc2a2fe1d2c9','leader','{"level":"senior","choices":"lock=etcd&ttl=3600&heartbeat=3600&epoch-check=leader-compares&lease-timing=own-view&split-brain=clocks-only&epoch-first=seal&step-down=before-expiry"}','For electing one coordinator, I’d use an etcd lock because correctness matters more than speed. The lock would have a TTL of 1 h with heartbeat renewal every 1 h. For safety against GC pauses and clock drift, I’d use fencing tokens. The metadata store takes any write, since the leader has just checked its token. Another node takes over when it cannot reach the leader, and has the lowest id it can see. Two leaders at once are possible only if the nodes’ clocks disagree. A new leader shuts the old one out at the store, and only then reads. A leader that cannot renew stops before its lease can end, by its own monotonic clock.',29,'[4]','2026-12-31T11:27:51.591+00:00',NULL,5);
INSERT INTO Attempt VALUES('9921a1a7-8b1b-4154-91fd-5809d49d7585','7d34f56e-bff0-4968-b2c6-dc2a2fe1d2c9','booking','{}','One update takes the seat only if it is still free, and I check how many rows changed. The hold expires after ten minutes.',0,'[0,2,4]','2026-12-31T11:27:57.889+00:00','{"format":2,"version":4,"stage":"end","followUps":[{"gap":"no-lock-first","question":"Ana and Ben want 14A, on different servers. Which part of your system decides, and what new infrastructure does that need?","reply":{"text":"The database decides, since both servers write to it.","hearing":{"score":0.22,"points":[{"id":"no-lock-first","sure":true,"evidence":[{"start":0,"end":52,"text":"The database decides, since both servers write to it"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"no-lock-needed","stance":"used","confidence":0.818,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":52,"text":"The database decides, since both servers write to it"}}],"ways":[]},"corrections":{}}},{"gap":"own-design","question":"What if your update commits, and its reply is lost?","reply":{"text":"She tries again and sees her own hold.","hearing":{"score":0.188,"points":[],"mistakes":[],"tooLittle":false,"claims":[{"idea":"retry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":37,"text":"She tries again and sees her own hold"}}],"ways":[]},"corrections":{}}}],"rounds":[],"cards":[],"level":"senior","answer":{"text":"One update takes the seat only if it is still free, and I check how many rows changed. The hold expires after ten minutes.","hearing":{"score":0.6,"points":[{"id":"conditional-update","sure":true,"evidence":[{"start":0,"end":50,"text":"One update takes the seat only if it is still free"}]},{"id":"expiring-hold","sure":true,"evidence":[{"start":87,"end":121,"text":"The hold expires after ten minutes"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"conditional-write","stance":"used","confidence":0.834,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":50,"text":"One update takes the seat only if it is still free"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":26,"end":50,"text":"only if it is still free"}},{"idea":"expiring-hold","stance":"used","confidence":0.914,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":87,"end":121,"text":"The hold expires after ten minutes"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":87,"end":121,"text":"The hold expires after ten minutes"}}],"ways":[{"point":"conditional-update","id":"if-free","says":"To take the seat, I update it only if it is still free, and check that a row changed.","evidence":[{"start":4,"end":50,"text":"update takes the seat only if it is still free"}]}],"hasLock":false},"corrections":{},"checks":{"no-lock-first":{"result":"yes","words":["One update takes the seat only if it is still free, and I check how many rows changed.","The database decides, since both servers write to it."]}}},"untaught":["no-lock-first","conditional-update","unique-constraint","expiring-hold","payment-order","lock-optional"],"readings":[{"answerId":"answer-13zkcf2","points":{"no-lock-first":{"result":"right","quote":"One update takes the seat only if it"},"conditional-update":{"result":"flawed","quote":"One update takes the seat only if it","breakingCase":"A buyer pays late, and another has the seat by then. Größe 錠"},"unique-constraint":{"result":"right","quote":"One update takes the seat only if it"},"expiring-hold":{"result":"flawed","quote":"One update takes the seat only if it","breakingCase":"A buyer pays late, and another has the seat by then. Größe 錠"},"payment-order":{"result":"right","quote":"One update takes the seat only if it"},"lock-optional":{"result":"right","quote":"One update takes the seat only if it"}},"usesLock":false,"whatIf":"What if your update commits, and its reply is lost?","model":"invented-model"},{"answerId":"answer-14gpn6b","points":{"no-lock-first":{"result":"right","quote":"One update takes the seat only if it"},"conditional-update":{"result":"flawed","quote":"One update takes the seat only if it","breakingCase":"A buyer pays late, and another has the seat by then. Größe 錠"},"unique-constraint":{"result":"right","quote":"One update takes the seat only if it"},"expiring-hold":{"result":"flawed","quote":"One update takes the seat only if it","breakingCase":"A buyer pays late, and another has the seat by then. Größe 錠"},"payment-order":{"result":"right","quote":"One update takes the seat only if it"},"lock-optional":{"result":"right","quote":"One update takes the seat only if it"}},"usesLock":false,"whatIf":"What if your update commits, and its reply is lost?","model":"invented-model"},{"answerId":"answer-xxq02v","points":{"no-lock-first":{"result":"right","quote":"A guarded update takes the seat only if"},"conditional-update":{"result":"right","quote":"A guarded update takes the seat only if"},"unique-constraint":{"result":"right","quote":"A guarded update takes the seat only if"},"expiring-hold":{"result":"right","quote":"A guarded update takes the seat only if"},"payment-order":{"result":"right","quote":"A guarded update takes the seat only if"},"lock-optional":{"result":"right","quote":"A guarded update takes the seat only if"}},"usesLock":false,"whatIf":"What if your update commits, and its reply is lost?","model":"invented-model"}],"moveIds":["4a357311-97dd-4de6-af11-0d0a1b7a5057","6de60607-f796-43c7-af57-91270d1b04ea","1ffa95b7-32e9-4772-8e3e-71f61221c85a","9314add4-0e78-4a7f-9df7-aa1b3ddf0994"],"repair":{"text":"A guarded update takes the seat only if it is still free. The hold ends after ten minutes, and confirming checks the holder. I capture the payment once the ticket exists.","hearing":{"score":0.668,"points":[{"id":"conditional-update","sure":true,"evidence":[{"start":0,"end":56,"text":"A guarded update takes the seat only if it is still free"}]},{"id":"expiring-hold","sure":true,"evidence":[{"start":58,"end":123,"text":"The hold ends after ten minutes, and confirming checks the holder"}]},{"id":"payment-order","sure":true,"evidence":[{"start":58,"end":169,"text":"The hold ends after ten minutes, and confirming checks the holder. I capture the payment once the ticket exists"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"conditional-write","stance":"used","confidence":0.889,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":56,"text":"A guarded update takes the seat only if it is still free"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":32,"end":56,"text":"only if it is still free"}},{"idea":"expiring-hold","stance":"used","confidence":0.967,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":58,"end":123,"text":"The hold ends after ten minutes, and confirming checks the holder"}},{"idea":"payment-order","stance":"used","confidence":0.737,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":58,"end":169,"text":"The hold ends after ten minutes, and confirming checks the holder. I capture the payment once the ticket exists"}},{"idea":"forced-write","stance":"used","confidence":0.12,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":91,"end":123,"text":"and confirming checks the holder"}},{"idea":"check-then-write","stance":"used","confidence":0.12,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":147,"end":169,"text":"once the ticket exists"}}],"ways":[{"point":"conditional-update","id":"if-free","says":"To take the seat, I update it only if it is still free, and check that a row changed.","evidence":[{"start":10,"end":56,"text":"update takes the seat only if it is still free"}]}],"hasLock":false},"corrections":{},"checks":{}}}',2);
INSERT INTO Attempt VALUES('c85ab31d-5f20-427d-ba1a-829b30ddc4e5','73b430b7-6b0b-4007-bda9-1e9d2647857f','transfer','{}','Debit and credit go in one transaction. The debit is a conditional update, and I check the row count. I update the accounts in id order.',0,'[0]','2026-12-31T11:28:21.418+00:00','{"format":2,"version":14,"stage":"findings","followUps":[{"gap":"transfer-id","question":"The transfer commits, but Ann’s phone gets no reply and sends it again. What happens?","reply":{"text":"The phone sends the same transfer id again.","hearing":{"score":0.165,"points":[{"id":"transfer-id","sure":false,"evidence":[{"start":0,"end":42,"text":"The phone sends the same transfer id again"}]}],"mistakes":[{"id":"unsafe-retry","sure":false,"evidence":[{"start":0,"end":42,"text":"The phone sends the same transfer id again"}]}],"tooLittle":false,"claims":[{"idea":"changing-key","stance":"used","confidence":0.342,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":42,"text":"The phone sends the same transfer id again"}},{"idea":"idempotency-key","stance":"used","confidence":0.318,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":42,"text":"The phone sends the same transfer id again"}},{"idea":"retry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":42,"text":"The phone sends the same transfer id again"}}],"ways":[]},"corrections":{}}},{"gap":"guarded-debit","question":"What if Ann has 100, and pays two different shops 80 each in the same millisecond?","reply":null}],"rounds":[],"cards":["guarded-debit","lock-order","transfer-id"],"level":"senior","answer":{"text":"Debit and credit go in one transaction. The debit is a conditional update, and I check the row count. I update the accounts in id order.","hearing":{"score":0.564,"points":[{"id":"one-transaction","sure":true,"evidence":[{"start":0,"end":38,"text":"Debit and credit go in one transaction"}]},{"id":"guarded-debit","sure":true,"evidence":[{"start":40,"end":100,"text":"The debit is a conditional update, and I check the row count"}]},{"id":"lock-order","sure":true,"evidence":[{"start":102,"end":135,"text":"I update the accounts in id order"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"one-transaction","stance":"used","confidence":0.806,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":38,"text":"Debit and credit go in one transaction"}},{"idea":"lock-scope","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":38,"text":"Debit and credit go in one transaction"}},{"idea":"conditional-write","stance":"used","confidence":0.937,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":40,"end":100,"text":"The debit is a conditional update, and I check the row count"}},{"idea":"conditional-write","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":40,"end":73,"text":"The debit is a conditional update"}},{"idea":"lock-order","stance":"used","confidence":0.95,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":102,"end":135,"text":"I update the accounts in id order"}}],"ways":[{"point":"one-transaction","id":"together","says":"The debit and the credit are saved together, in one database transaction.","evidence":[{"start":0,"end":38,"text":"Debit and credit go in one transaction"}]}],"hasLock":false},"corrections":{},"checks":{"one-transaction":{"result":"yes","words":["Debit and credit go in one transaction."]},"guarded-debit":{"result":"no","words":["The debit is a conditional update, and I check the row count."]},"lock-order":{"result":"unsure","words":["I update the accounts in id order."]},"transfer-id":{"result":"missing","words":["The phone sends the same transfer id again."]}}},"untaught":[],"moveIds":["fea9754c-dd40-4bc5-b0fe-bc018cf9ffb6","dd006e85-f25c-409a-9306-71670dee9c29","49c05893-49a2-4ae8-af6f-bbc6127b4b13","3c904d9f-779e-4890-8c89-6682fcac9f3d","8a20ebba-d6af-47c0-b63a-6c0ef45ac01c","b914e94d-e2b1-45d2-bed0-d45c011b321c","8ce2eda8-bb26-4208-908e-1a4c6681189b","dc9b7b01-e990-4ac8-bc53-b71bb07937cf","ada4206a-959b-4a9e-ab8a-daa965817591","f1164785-ad0b-42bf-acf2-7815a4281221","8d17d08c-8e8c-495b-b004-2c558093a0d3","01fddc0b-40d8-48e5-984e-ef9e2a30443f","3e5afd3c-8651-4fd9-a8b2-f5c67c115cc8","981ddc6d-0b0f-4e59-bc5e-104ccdfb0070"],"readings":[{"answerId":"answer-1sezm4a","points":{"one-transaction":{"result":"right","quote":"Debit and credit go in one transaction. The"},"guarded-debit":{"result":"right","quote":"Debit and credit go in one transaction. The"},"lock-order":{"result":"right","quote":"Debit and credit go in one transaction. The"},"transfer-id":{"result":"right","quote":"Debit and credit go in one transaction. The"},"database-suffices":{"result":"flawed","quote":"Debit and credit go in one transaction. The","breakingCase":"Your chat imagines a second database. The money is in neither."},"limit-waiting":{"result":"right","quote":"Debit and credit go in one transaction. The"}},"usesLock":false,"whatIf":"What if your update commits, and its reply is lost?","model":null}],"repair":{"text":"Debit and credit go in one transaction. In a tunnel I add that the lower account id is locked first.","hearing":{"score":0.428,"points":[{"id":"one-transaction","sure":true,"evidence":[{"start":0,"end":38,"text":"Debit and credit go in one transaction"}]},{"id":"lock-order","sure":true,"evidence":[{"start":52,"end":99,"text":"I add that the lower account id is locked first"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"one-transaction","stance":"used","confidence":0.806,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":38,"text":"Debit and credit go in one transaction"}},{"idea":"lock-scope","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":38,"text":"Debit and credit go in one transaction"}},{"idea":"lock-order","stance":"used","confidence":0.808,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":52,"end":99,"text":"I add that the lower account id is locked first"}}],"ways":[{"point":"one-transaction","id":"together","says":"The debit and the credit are saved together, in one database transaction.","evidence":[{"start":0,"end":38,"text":"Debit and credit go in one transaction"}]},{"point":"lock-order","id":"by-id","says":"When two people pay each other at once, both transfers take the lower account id first.","evidence":[{"start":67,"end":83,"text":"lower account id"}]}]},"corrections":{},"checks":{}}}',1);
INSERT INTO Attempt VALUES('bf901935-28a2-4640-b814-e5183126f160','7d34f56e-bff0-4968-b2c6-dc2a2fe1d2c9','cron','{"level":"senior","choices":"lock=none&run-key=job-only&resume=overdue&each-mail=at-end"}','For a job that every instance schedules, I’d use no lock because it would be one more thing that can fail. Before it sends anything, an instance inserts a lasting row, unique on the job’s name alone. Since an instance can die halfway, another takes over a run whose heartbeat has stopped. A rerun knows what was sent from a list of mailed customers, saved when the job ends.',4,'[1,2]','2026-12-31T11:28:56.584+00:00',NULL,2);
INSERT INTO Attempt VALUES('14818063-292e-44bb-b973-2c3624540566','73b430b7-6b0b-4007-bda9-1e9d2647857f','long-job','{}','I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends.',0,'[]','2026-12-31T11:29:33.716+00:00','{"format":2,"version":10,"stage":"end","followUps":[{"gap":"no-expiry","question":"The worker’s machine loses power and never returns. Who frees its job?","reply":null},{"gap":"fence","question":"What if a worker freezes just before saving, and wakes up while another worker is running the same job?","reply":null}],"rounds":[],"cards":["claim","lease","fence"],"level":"senior","answer":{"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends.","hearing":{"score":0.181,"points":[],"mistakes":[{"id":"no-expiry","sure":true,"evidence":[{"start":0,"end":97,"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends"}]}],"tooLittle":false,"claims":[{"idea":"no-expiry","stance":"used","confidence":0.95,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":97,"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends"}},{"idea":"lock-alone","stance":"used","confidence":0.242,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":97,"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends"}},{"idea":"redis-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"any-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"set-nx","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"setnx-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"no-expiry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":31,"end":44,"text":"and no expiry"}},{"idea":"lease","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":31,"end":44,"text":"and no expiry"}},{"idea":"delete-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":46,"end":79,"text":"and I release it with a plain DEL"}}],"ways":[],"hasLock":true},"corrections":{},"checks":{"claim":{"result":"missing","words":[]},"fence":{"result":"missing","words":[]},"checkpoint":{"result":"missing","words":[]},"retry-limit":{"result":"missing","words":[]},"lease":{"result":"no","words":["I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends."]}}},"untaught":[],"moveIds":["f447ae88-d9f8-407a-a111-77821006223b","1ca5fa36-0665-4912-83a0-0de298043584","c130918f-84ef-4e9a-a0c3-55794fc51137","285081df-bab4-4fe0-b696-8cdbd1918be3","823e86c2-299e-424d-a51b-4a1f2c3047a2","936731f8-bd07-427d-9f49-b17dfd5296b9","91bda736-5b62-43c2-8d9b-9b2dedb441be","14d8f764-26eb-4c7e-962d-a4ce2e277d88","898d2f98-8169-44b3-b306-df9790ff1771","2a580b12-2f65-42e3-acb6-390742cce5e0"],"repair":{"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends.","hearing":{"score":0.181,"points":[],"mistakes":[{"id":"no-expiry","sure":true,"evidence":[{"start":0,"end":97,"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends"}]}],"tooLittle":false,"claims":[{"idea":"no-expiry","stance":"used","confidence":0.95,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":97,"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends"}},{"idea":"lock-alone","stance":"used","confidence":0.242,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":97,"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends"}},{"idea":"redis-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"any-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"set-nx","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"setnx-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"no-expiry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":31,"end":44,"text":"and no expiry"}},{"idea":"lease","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":31,"end":44,"text":"and no expiry"}},{"idea":"delete-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":46,"end":79,"text":"and I release it with a plain DEL"}}],"ways":[],"hasLock":true},"corrections":{},"checks":{"claim":{"result":"missing","words":[]},"fence":{"result":"missing","words":[]},"checkpoint":{"result":"missing","words":[]},"retry-limit":{"result":"missing","words":[]},"lease":{"result":"no","words":["I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends."]}},"objections":{"no-expiry":"A sweeper deletes the key of a dead worker."}},"readings":[{"answerId":"answer-1m1y2xi","points":{"claim":{"result":"flawed","quote":"I take a Redis lock with SETNX and","breakingCase":"In a tunnel your chat finds a job that nobody frees. It never ends."},"lease":{"result":"right","quote":"I take a Redis lock with SETNX and"},"fence":{"result":"right","quote":"I take a Redis lock with SETNX and"},"checkpoint":{"result":"right","quote":"I take a Redis lock with SETNX and"},"repeatable":{"result":"right","quote":"I take a Redis lock with SETNX and"},"retry-limit":{"result":"right","quote":"I take a Redis lock with SETNX and"}},"usesLock":false,"whatIf":"What if your update commits, and its reply is lost?","model":null}]}',2);
INSERT INTO Attempt VALUES('a107d67e-6d5c-4589-8765-c912e5e01c33','73b430b7-6b0b-4007-bda9-1e9d2647857f','double-charge','{}','The client sends an idempotency key with each payment, and I store it under a unique constraint.',0,'[]','2026-12-31T11:29:53.645+00:00','{"format":2,"version":1,"stage":"follow-up","followUps":[{"gap":"stop-harm","question":"You do not know the cause yet, and the clock is ticking. What is your first action?","reply":null},{"gap":"fix-cause","question":"What if, after your fix, the provider takes the money and its reply never reaches you?","reply":null}],"rounds":[],"cards":null,"level":"senior","answer":{"text":"The client sends an idempotency key with each payment, and I store it under a unique constraint.","hearing":{"score":0.349,"points":[{"id":"fix-cause","sure":true,"evidence":[{"start":0,"end":95,"text":"The client sends an idempotency key with each payment, and I store it under a unique constraint"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"idempotency-key","stance":"used","confidence":0.885,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":95,"text":"The client sends an idempotency key with each payment, and I store it under a unique constraint"}},{"idea":"idempotency-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":53,"text":"The client sends an idempotency key with each payment"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":55,"end":95,"text":"and I store it under a unique constraint"}}],"ways":[],"hasLock":false},"corrections":{}},"untaught":[],"moveIds":["0aaed256-b435-48ba-90f2-4034f96c0249"]}',NULL);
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
INSERT INTO "Plan" VALUES('7d34f56e-bff0-4968-b2c6-dc2a2fe1d2c9',NULL,25,'senior','[]','America/New_York','2026-12-31T11:26:16.245+00:00',NULL,'2026-12-31',NULL);
CREATE TABLE IF NOT EXISTS "Evening" (
    "userId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "steps" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,

    PRIMARY KEY ("userId", "date"),
    CONSTRAINT "Evening_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE IF NOT EXISTS "RuleChange" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "since" DATETIME NOT NULL
);
INSERT INTO RuleChange VALUES('elapsed-days','2026-12-31T11:25:05.193+00:00');
INSERT INTO RuleChange VALUES('same-day','2026-12-31T11:25:05.193+00:00');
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
INSERT INTO Throttle VALUES('PxV2to5-uGHMVZEJpHZg_IJEsWLs97lS19iGd7QU9Lk','[1798716376108,1798716501349]','2026-12-31T12:28:21.349+00:00');
INSERT INTO Throttle VALUES('Cikny4lczBdi9y2K_SXpy3KSztrc-L4-82pQJB9TE7k','[1798716480919,1798716486490,1798716493695]','2027-01-01T11:28:13.695+00:00');
INSERT INTO Throttle VALUES('nNbSNXrRHDNv3MmkPiQIxbqiVyHHA7K3uaM0jo0prxQ','[1798716480919,1798716486490,1798716493695]','2027-01-01T11:28:13.695+00:00');
INSERT INTO Throttle VALUES('Z1p0CZgidRqEqQnGlgBJ6bufOKHiEisZq48mO5669wY','[1798716480919,1798716486490,1798716493695]','2027-01-01T11:28:13.695+00:00');
INSERT INTO Throttle VALUES('r-p4Z-nSAlorWdcj1xnX_BUPja_1ygoxo0JW0NIIElE','[1798716480919,1798716486490,1798716493695]','2027-01-01T11:28:13.695+00:00');
INSERT INTO Throttle VALUES('CvSxxw_mPL4GKxJarG5TV8zyOniX6l6UYeOtWOp4GFA','[1798716568517]','2026-12-31T12:29:28.517+00:00');
CREATE TABLE IF NOT EXISTS "PassedModel" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "at" DATETIME NOT NULL
);
INSERT INTO PassedModel VALUES('4d60c933e8eaa7f6f594dda65805cfe5','2026-12-31T11:25:47.104+00:00');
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
