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
INSERT INTO _prisma_migrations VALUES('b52ea0f8-29f4-4107-bb12-156d7ed0a03f','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-01T19:37:25.674+00:00','20261123010111_first',NULL,NULL,'2027-01-01T19:37:25.659+00:00',1);
INSERT INTO _prisma_migrations VALUES('c536df2e-5815-45a0-8737-f2758d9433bb','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-01T19:37:25.674+00:00','20261123073826_level_results',NULL,NULL,'2027-01-01T19:37:25.674+00:00',1);
INSERT INTO _prisma_migrations VALUES('39bdd6af-6e23-4579-9a94-ea92461a040c','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-01T19:37:25.674+00:00','20261123074204_predictions',NULL,NULL,'2027-01-01T19:37:25.674+00:00',1);
INSERT INTO _prisma_migrations VALUES('e978423e-d77d-450e-b9b6-1d937bb8620d','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-01T19:37:25.680+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-01T19:37:25.680+00:00',1);
INSERT INTO _prisma_migrations VALUES('67d7fbda-b8e1-45ce-8c15-6d0cc03c43f2','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-01T19:37:25.681+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-01T19:37:25.680+00:00',1);
INSERT INTO _prisma_migrations VALUES('654ffb07-d042-4328-8e9b-38510c5a2540','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-01T19:37:25.681+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-01T19:37:25.681+00:00',1);
INSERT INTO _prisma_migrations VALUES('4d2824ad-a836-4fd2-9048-a10ce019c956','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-01T19:37:25.682+00:00','20261225065018_interviews',NULL,NULL,'2027-01-01T19:37:25.681+00:00',1);
INSERT INTO _prisma_migrations VALUES('0e7b17f6-cd7b-4112-8351-7f9b006bbf6c','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-01T19:37:25.702+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-01T19:37:25.682+00:00',1);
INSERT INTO _prisma_migrations VALUES('e6416308-7c7e-4c59-895c-96d2f36917f7','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-01T19:37:25.704+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-01T19:37:25.703+00:00',1);
INSERT INTO _prisma_migrations VALUES('c9917f18-0ed2-4110-b296-50a11a2a32ae','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-01T19:37:25.705+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-01T19:37:25.704+00:00',1);
INSERT INTO _prisma_migrations VALUES('e25b0aca-57ea-4db6-82e7-7399e0cb90f4','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-01T19:37:25.718+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-01T19:37:25.705+00:00',1);
INSERT INTO _prisma_migrations VALUES('1c0495d5-5b35-4d94-9438-4110d9146f38','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-01T19:37:25.718+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-01T19:37:25.718+00:00',1);
INSERT INTO _prisma_migrations VALUES('84ca2f9c-ff7c-4b15-866c-a233090a0996','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-01T19:37:25.719+00:00','20261227003550_throttles',NULL,NULL,'2027-01-01T19:37:25.718+00:00',1);
INSERT INTO _prisma_migrations VALUES('4eaf407a-7bb7-4246-92cb-a4b0f600ea67','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-01T19:37:25.720+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-01T19:37:25.719+00:00',1);
INSERT INTO _prisma_migrations VALUES('f7d9f07a-8faa-4ba0-9123-8ef43b897f75','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-01T19:37:25.721+00:00','20261230115111_language_model',NULL,NULL,'2027-01-01T19:37:25.720+00:00',1);
INSERT INTO _prisma_migrations VALUES('131811b0-62af-440d-99b8-967a0eb7067e','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-01T19:37:25.722+00:00','20270101104519_drafts',NULL,NULL,'2027-01-01T19:37:25.721+00:00',1);
INSERT INTO _prisma_migrations VALUES('98728b1c-ea60-403e-8a84-c6ff5657aed3','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-01T19:37:25.739+00:00','20270101104853_devices',NULL,NULL,'2027-01-01T19:37:25.722+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d',NULL,NULL,NULL,'2027-01-01T19:38:29.673+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO User VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','learner@example.com',NULL,'scrypt$32768$8$3$TWUxpwOuR7cv-b0PMZLZtw$paqehDHEvmT0LIgqfo-liSdNU35ClIF5Uaub58rDcjQ','2027-01-01T19:39:24.066+00:00',0,NULL,NULL,NULL,'yes 848eab2690a4019e8976c3f377c263a4');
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
INSERT INTO CardState VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','options-db-hot-row',2,'2027-01-01T19:52:04.956+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-01T19:42:04.956+00:00',0,NULL,0);
INSERT INTO CardState VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','seat-14a-retry-zero',2,'2027-01-02T19:59:34.426+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-02T19:49:34.426+00:00',0,NULL,0);
INSERT INTO CardState VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','own_27918e8b512568eda6e5-0',1,'2027-01-01T19:40:03.055+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','use-cases-cron-key',1,'2027-01-01T19:40:18.026+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','use-cases-cron',1,'2027-01-01T19:40:23.547+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','practice-cron-resume',1,'2027-01-01T19:40:28.151+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','options-setnx',1,'2027-01-01T19:42:11.320+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','options-release',1,'2027-01-01T19:42:19.404+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','recall-ttl-dilemma',2,'2027-01-01T19:42:22.880+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','other-mistakes-jitter',1,'2027-01-01T19:42:26.775+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','sql-claim-then-run',1,'2027-01-01T19:46:33.762+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','practice-transfer-guarded-debit',1,'2027-01-02T19:50:09.638+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','recall-fencing-token',1,'2027-01-02T20:04:17.612+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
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
INSERT INTO ReviewLog VALUES('60274910-afde-4b7e-b6c3-bb0117bb527e options-db-hot-row','16272cc3-f67d-4efe-a044-ee8c006d7a70','options-db-hot-row',1,'miss',NULL,NULL,'2027-01-01T19:39:34.820+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('535de4f4-f4f2-4785-a44e-d269bdd6e402 seat-14a-retry-zero','16272cc3-f67d-4efe-a044-ee8c006d7a70','seat-14a-retry-zero',1,'miss',NULL,NULL,'2027-01-01T19:39:57.417+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('61bf200e-0f6d-4106-a8f9-31cf82ee33d7 own_27918e8b512568eda6e5-0','16272cc3-f67d-4efe-a044-ee8c006d7a70','own_27918e8b512568eda6e5-0',1,'miss',NULL,NULL,'2027-01-01T19:40:03.055+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('f86f4bdb-9490-4714-b42c-965c84b73b92 use-cases-cron-key','c9b4294d-3288-4f49-a213-b33bf11ffc1d','use-cases-cron-key',1,'miss',NULL,NULL,'2027-01-01T19:40:18.026+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('3f5fc52b-0961-4407-bced-5fc233247eb8 use-cases-cron','c9b4294d-3288-4f49-a213-b33bf11ffc1d','use-cases-cron',1,'miss',NULL,NULL,'2027-01-01T19:40:23.547+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c0f2c49a-df08-41da-a55d-f74e406a8359 practice-cron-resume','c9b4294d-3288-4f49-a213-b33bf11ffc1d','practice-cron-resume',1,'miss',NULL,NULL,'2027-01-01T19:40:28.151+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('237d5533-9ad4-4d5a-a0f2-60afc63ddcce','16272cc3-f67d-4efe-a044-ee8c006d7a70','options-db-hot-row',2,'grade',3,NULL,'2027-01-01T19:42:04.956+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('f86c5e6d-1748-48ae-928a-c7233200f8d8 options-setnx','c9b4294d-3288-4f49-a213-b33bf11ffc1d','options-setnx',1,'miss',NULL,NULL,'2027-01-01T19:42:11.320+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('f86c5e6d-1748-48ae-928a-c7233200f8d8 options-release','c9b4294d-3288-4f49-a213-b33bf11ffc1d','options-release',1,'miss',NULL,NULL,'2027-01-01T19:42:19.404+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('f86c5e6d-1748-48ae-928a-c7233200f8d8 recall-ttl-dilemma','c9b4294d-3288-4f49-a213-b33bf11ffc1d','recall-ttl-dilemma',1,'miss',NULL,NULL,'2027-01-01T19:42:22.880+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('f86c5e6d-1748-48ae-928a-c7233200f8d8 other-mistakes-jitter','c9b4294d-3288-4f49-a213-b33bf11ffc1d','other-mistakes-jitter',1,'miss',NULL,NULL,'2027-01-01T19:42:26.775+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('276de61f-0b1e-40a2-8ce2-92f0094fc9f6 sql-claim-then-run','c9b4294d-3288-4f49-a213-b33bf11ffc1d','sql-claim-then-run',1,'miss',NULL,NULL,'2027-01-01T19:46:33.762+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('91663d7b-f11d-4d07-806e-8ef78d739d9b','16272cc3-f67d-4efe-a044-ee8c006d7a70','seat-14a-retry-zero',2,'grade',3,NULL,'2027-01-02T19:49:34.426+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('7e933531-4172-4d7f-82e0-3b9e917b08c7 practice-transfer-guarded-debit','16272cc3-f67d-4efe-a044-ee8c006d7a70','practice-transfer-guarded-debit',1,'miss',NULL,NULL,'2027-01-02T19:50:09.638+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('276de61f-0b1e-40a2-8ce2-92f0094fc9f6 recall-ttl-dilemma','c9b4294d-3288-4f49-a213-b33bf11ffc1d','recall-ttl-dilemma',2,'miss',NULL,NULL,'2027-01-02T20:04:17.612+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('276de61f-0b1e-40a2-8ce2-92f0094fc9f6 recall-fencing-token','c9b4294d-3288-4f49-a213-b33bf11ffc1d','recall-fencing-token',1,'miss',NULL,NULL,'2027-01-02T20:04:17.612+00:00',NULL,NULL);
CREATE TABLE IF NOT EXISTS "QuizAnswer" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "quizId" TEXT NOT NULL,
    "given" TEXT NOT NULL,
    "correct" BOOLEAN NOT NULL,
    "at" DATETIME NOT NULL, "sureness" INTEGER,
    CONSTRAINT "QuizAnswer_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO QuizAnswer VALUES('8899b656-5305-458f-9252-2bae7089cec0','16272cc3-f67d-4efe-a044-ee8c006d7a70','seat-14a-quiz-zero-rows','[3]',0,'2027-01-01T19:39:57.365+00:00',0);
INSERT INTO QuizAnswer VALUES('dce7def0-aa3b-4ceb-a4d7-a9f9121e65ad','16272cc3-f67d-4efe-a044-ee8c006d7a70','in-process-quiz-tool','[0]',0,'2027-01-01T19:40:03.003+00:00',0);
INSERT INTO QuizAnswer VALUES('b34de5b1-e01e-4985-b785-e8f05ee5ea1f','16272cc3-f67d-4efe-a044-ee8c006d7a70','sql-case-tips','[0]',1,'2027-01-01T19:40:10.885+00:00',0);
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
INSERT INTO Attempt VALUES('f86c5e6d-1748-48ae-928a-c7233200f8d8','c9b4294d-3288-4f49-a213-b33bf11ffc1d','redis-lock','{}','I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine. I release it with a plain DEL.',0,'[1]','2027-01-01T19:38:29.718+00:00','{"format":3,"version":0,"stage":"end","level":"senior","answer":{"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine. I release it with a plain DEL.","hearing":{"score":0.46,"points":[{"id":"atomic-acquire","sure":true,"evidence":[{"start":0,"end":99,"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine"}]},{"id":"unique-value","sure":true,"evidence":[{"start":25,"end":43,"text":"and a random value"}]},{"id":"renewal","sure":true,"evidence":[{"start":0,"end":99,"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine"}]}],"mistakes":[{"id":"plain-delete","sure":true,"evidence":[{"start":101,"end":130,"text":"I release it with a plain DEL"}]}],"tooLittle":false,"claims":[{"idea":"atomic-acquire","stance":"used","confidence":0.888,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":99,"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine"}},{"idea":"renewal","stance":"used","confidence":0.952,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":99,"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine"}},{"idea":"set-nx","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"unique-value","stance":"used","confidence":0.858,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":25,"end":43,"text":"and a random value"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":25,"end":43,"text":"and a random value"}},{"idea":"renewal","stance":"used","confidence":0,"isNamed":false,"about":[],"amounts":[{"role":"renewal","value":10,"unit":"seconds"}],"evidence":{"start":45,"end":99,"text":"A watchdog renews it every 10 seconds while it is mine"}},{"idea":"renewal","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":45,"end":55,"text":"A watchdog"}},{"idea":"blind-release","stance":"used","confidence":0.679,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":101,"end":130,"text":"I release it with a plain DEL"}},{"idea":"delete-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":101,"end":130,"text":"I release it with a plain DEL"}}],"ways":[{"point":"atomic-acquire","id":"one-set","says":"I acquire the lock with one `SET` on the report’s key, with `NX` and a TTL.","evidence":[{"start":15,"end":24,"text":"SET NX PX"}]},{"point":"unique-value","id":"random","says":"The key holds a new random value for each attempt.","evidence":[{"start":31,"end":43,"text":"random value"}]},{"point":"renewal","id":"extend-own","says":"During a render, I renew well before expiry if the value is mine, and otherwise stop.","evidence":[{"start":47,"end":99,"text":"watchdog renews it every 10 seconds while it is mine"}]}],"hasLock":true},"corrections":{}},"untaught":[],"whatIfs":[{"gap":"backoff","question":"Nineteen workers find the lock taken. What do they do next?"},{"gap":"safe-release","question":"What if a worker freezes for fifteen minutes just as it finishes a report, and then carries on?","isTrap":true}],"replies":[{"id":"b507a27d-a0b3-4bcc-950f-8f715842d11f","at":1798832501088,"to":{"gap":"backoff","question":"Nineteen workers find the lock taken. What do they do next?"},"turn":{"text":"On the laptop I retry after a random delay, up to a deadline.","hearing":{"score":0.217,"points":[{"id":"backoff","sure":true,"evidence":[{"start":14,"end":60,"text":"I retry after a random delay, up to a deadline"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"backoff","stance":"used","confidence":0.771,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":14,"end":60,"text":"I retry after a random delay, up to a deadline"}},{"idea":"retry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":14,"end":42,"text":"I retry after a random delay"}}],"ways":[{"point":"backoff","id":"retry-later","says":"Workers that find the lock taken wait between tries, up to a deadline.","evidence":[{"start":16,"end":60,"text":"retry after a random delay, up to a deadline"}]}]},"corrections":{}}},{"id":"d2d542d0-7524-46ee-8df9-884b8d77d6c1","at":1798832503182,"to":{"gap":"backoff","question":"Nineteen workers find the lock taken. What do they do next?"},"turn":{"text":"On the phone I let them take another report.","hearing":{"score":0.16,"points":[{"id":"backoff","sure":true,"evidence":[{"start":13,"end":43,"text":"I let them take another report"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"backoff","stance":"used","confidence":0.917,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":13,"end":43,"text":"I let them take another report"}}],"ways":[]},"corrections":{}}},{"id":"45a9c52c-6e2c-4ee5-acb1-32e2e59dfa9b","at":1798832510001,"to":{"gap":"safe-release","question":"What if a worker freezes for fifteen minutes just as it finishes a report, and then carries on?","isTrap":true},"turn":null}],"picks":[{"id":"56ca44e1-afb1-4a72-b588-0b162047c95b","at":1798832531468,"point":"atomic-acquire","way":"no-ttl","answerId":"answer-be700v"},{"id":"c50ac7c3-d7f8-4a1f-9e39-03d8c4cf63c3","at":1798832535432,"point":"unique-value","way":"(another way)","answerId":"answer-be700v"},{"id":"c7ddf687-fd5d-431f-a7b0-c687b3d20c93","at":1798832539520,"point":"safe-release","way":"two-calls","answerId":"answer-be700v"},{"id":"4d516b40-66af-44b2-80ab-83feef1b24d2","at":1798832543095,"point":"renewal","way":"takes-back","answerId":"answer-be700v"},{"id":"d498afa5-f4e5-42f3-917b-256d2ff575f4","at":1798832546846,"point":"backoff","way":"spin","answerId":"answer-be700v"}],"repairs":[{"id":"a664d180-8e1e-4bcb-986c-ddc5b313428a","at":1798832615094,"text":"I acquire with SET NX PX. Edited on the laptop: a Lua script compares my value and deletes the key.","hearing":{"score":0.341,"points":[{"id":"atomic-acquire","sure":true,"evidence":[{"start":0,"end":24,"text":"I acquire with SET NX PX"}]},{"id":"safe-release","sure":true,"evidence":[{"start":48,"end":98,"text":"a Lua script compares my value and deletes the key"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"atomic-acquire","stance":"used","confidence":0.777,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"set-nx","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"owner-check","stance":"used","confidence":0.743,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":48,"end":98,"text":"a Lua script compares my value and deletes the key"}},{"idea":"blind-release","stance":"used","confidence":0.131,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":48,"end":98,"text":"a Lua script compares my value and deletes the key"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":48,"end":98,"text":"a Lua script compares my value and deletes the key"}},{"idea":"atomic-script","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":48,"end":98,"text":"a Lua script compares my value and deletes the key"}},{"idea":"delete-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":48,"end":98,"text":"a Lua script compares my value and deletes the key"}}],"ways":[{"point":"atomic-acquire","id":"one-set","says":"I acquire the lock with one `SET` on the report’s key, with `NX` and a TTL.","evidence":[{"start":15,"end":24,"text":"SET NX PX"}]},{"point":"safe-release","id":"one-step","says":"To release the lock, I compare my value and delete, in one script or command.","evidence":[{"start":50,"end":90,"text":"Lua script compares my value and deletes"}]}],"hasLock":true},"corrections":{},"basedOn":null},{"id":"48487d8b-b1d6-4ca9-a307-3426921aa9a3","at":1798832618753,"text":"I acquire with SET NX PX. Edited on the phone: I delete the key only if it is still mine.","hearing":{"score":0.417,"points":[{"id":"atomic-acquire","sure":true,"evidence":[{"start":0,"end":24,"text":"I acquire with SET NX PX"}]},{"id":"safe-release","sure":true,"evidence":[{"start":47,"end":88,"text":"I delete the key only if it is still mine"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"atomic-acquire","stance":"used","confidence":0.878,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"set-nx","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"owner-check","stance":"used","confidence":0.646,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":47,"end":88,"text":"I delete the key only if it is still mine"}},{"idea":"blind-release","stance":"used","confidence":0.164,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":47,"end":63,"text":"I delete the key"}},{"idea":"owner-check","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":47,"end":88,"text":"I delete the key only if it is still mine"}},{"idea":"delete-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":47,"end":63,"text":"I delete the key"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":64,"end":88,"text":"only if it is still mine"}}],"ways":[{"point":"atomic-acquire","id":"one-set","says":"I acquire the lock with one `SET` on the report’s key, with `NX` and a TTL.","evidence":[{"start":15,"end":24,"text":"SET NX PX"}]}],"hasLock":true},"corrections":{},"basedOn":null}],"dismissals":[{"id":"eca4bf7b-bd5e-44aa-bd39-34b6beed242d","at":1798832715342,"of":"fault","gap":"plain-delete","quote":"I release it with a plain DEL"}],"rounds":[],"cards":["atomic-acquire","safe-release","renewal","backoff"]}',4);
INSERT INTO Attempt VALUES('22bfbc07-a63d-496b-ad62-774cac0ffb22','c9b4294d-3288-4f49-a213-b33bf11ffc1d','cron','{"level":"senior","choices":"lock=local-file%2Cnone&because=remembers&lock-gap=clocks%2Cfree-again&run-key=unique-row&resume=too-soon%2Coverdue&each-mail=row-each","recalled":"From memory: one row for each night, with a unique key. Größe 錠"}',replace('For this job, I’d use a table of runs with a unique key, because the database remembers a run after it ends. A lock alone fails: a short job releases it before a late instance asks, and a long job outlasts the TTL. Every instance tries to insert a row with a unique key on the job name and the scheduled time. One succeeds, and the other nine skip the run but keep watching its row.\n\nIf the winner crashes, another instance takes over the unfinished run with a conditional update, once the winner’s heartbeat stops. To track the e-mails, I keep a unique row for each customer and statement date. I claim that row atomically, only while I still own the run, then send and mark it as sent. A resumed run skips the customers that are done.\n\nIf a crash or a pause leaves one e-mail in doubt, I would rather send it twice than not at all. I’d tell support that I can’t promise exactly once, since sending and recording are separate steps.','\n',char(10)),12,'[3]','2027-01-01T19:40:31.343+00:00',NULL,3);
INSERT INTO Attempt VALUES('276de61f-0b1e-40a2-8ce2-92f0094fc9f6','c9b4294d-3288-4f49-a213-b33bf11ffc1d','long-job','{}','I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends.',0,'[]','2027-01-01T19:45:41.074+00:00','{"format":3,"version":0,"stage":"findings","level":"senior","answer":{"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends.","hearing":{"score":0.181,"points":[],"mistakes":[{"id":"no-expiry","sure":true,"evidence":[{"start":0,"end":97,"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends"}]}],"tooLittle":false,"claims":[{"idea":"no-expiry","stance":"used","confidence":0.95,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":97,"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends"}},{"idea":"lock-alone","stance":"used","confidence":0.242,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":97,"text":"I take a Redis lock with SETNX and no expiry, and I release it with a plain DEL when the job ends"}},{"idea":"redis-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"any-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"set-nx","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"setnx-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with SETNX"}},{"idea":"no-expiry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":31,"end":44,"text":"and no expiry"}},{"idea":"lease","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":31,"end":44,"text":"and no expiry"}},{"idea":"delete-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":46,"end":79,"text":"and I release it with a plain DEL"}}],"ways":[],"hasLock":true},"corrections":{}},"untaught":[],"whatIfs":[{"gap":"no-expiry","question":"The worker’s machine loses power and never returns. Who frees its job?"},{"gap":"fence","question":"What if a worker freezes just before saving, and wakes up while another worker is running the same job?","isTrap":true}],"replies":[{"id":"e2645627-4871-468c-9795-a4d9ff336555","at":1798832781929,"to":{"gap":"no-expiry","question":"The worker’s machine loses power and never returns. Who frees its job?"},"turn":{"text":"In a tunnel I reply that a sweeper frees the job.","hearing":{"score":0.232,"points":[{"id":"lease","sure":true,"evidence":[{"start":12,"end":48,"text":"I reply that a sweeper frees the job"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"lease","stance":"used","confidence":0.974,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":12,"end":48,"text":"I reply that a sweeper frees the job"}}],"ways":[]},"corrections":{}}},{"id":"7e83560d-344f-4aee-9d16-88b588c3f550","at":1798832786076,"to":{"gap":"fence","question":"What if a worker freezes just before saving, and wakes up while another worker is running the same job?","isTrap":true},"turn":null}],"picks":[{"id":"a988880c-5e64-4636-bbf6-30081098ae1f","at":1798832789947,"point":"claim","way":"select-then-update","answerId":"answer-wjmbu7"}],"repairs":[],"dismissals":[],"rounds":[],"cards":["claim","lease","fence"]}',NULL);
INSERT INTO Attempt VALUES('7e933531-4172-4d7f-82e0-3b9e917b08c7','16272cc3-f67d-4efe-a044-ee8c006d7a70','transfer','{}','Debit and credit go in one transaction. I read the balance first, and update the accounts in id order.',0,'[0,2,3,4]','2027-01-02T19:49:44.756+00:00','{"format":3,"version":0,"stage":"end","level":"senior","answer":{"text":"Debit and credit go in one transaction. I read the balance first, and update the accounts in id order.","hearing":{"score":0.351,"points":[{"id":"one-transaction","sure":true,"evidence":[{"start":0,"end":38,"text":"Debit and credit go in one transaction"}]},{"id":"lock-order","sure":true,"evidence":[{"start":66,"end":101,"text":"and update the accounts in id order"}]}],"mistakes":[{"id":"check-then-write","sure":true,"evidence":[{"start":40,"end":64,"text":"I read the balance first"}]}],"tooLittle":false,"claims":[{"idea":"one-transaction","stance":"used","confidence":0.806,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":38,"text":"Debit and credit go in one transaction"}},{"idea":"lock-scope","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":38,"text":"Debit and credit go in one transaction"}},{"idea":"check-then-write","stance":"used","confidence":0.562,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":40,"end":64,"text":"I read the balance first"}},{"idea":"lock-order","stance":"used","confidence":0.794,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":66,"end":101,"text":"and update the accounts in id order"}}],"ways":[{"point":"one-transaction","id":"together","says":"The debit and the credit are saved in one database transaction, with one commit.","evidence":[{"start":0,"end":38,"text":"Debit and credit go in one transaction"}]}]},"corrections":{}},"untaught":[],"whatIfs":[{"gap":"transfer-id","question":"The transfer commits, but Ann’s phone gets no reply and sends it again. What happens?"},{"gap":"own-design","question":"What if the ledger moves to a second database?","modelReply":{"writer":"invented-model","text":"Then an outbox row carries the credit across, with the transfer id."}}],"replies":[{"id":"24430ebe-4bb8-4233-92b8-4876cb646423","at":1798919405015,"to":{"gap":"transfer-id","question":"The transfer commits, but Ann’s phone gets no reply and sends it again. What happens?"},"turn":null},{"id":"7e8d65c5-9e39-4d22-a9fb-6af4aed752e0","at":1798919408608,"to":{"gap":"own-design","question":"What if the ledger moves to a second database?","modelReply":{"writer":"invented-model","text":"Then an outbox row carries the credit across, with the transfer id."}},"turn":{"text":"I would keep both accounts on one shard.","hearing":{"score":0.147,"points":[{"id":"one-transaction","sure":false,"evidence":[{"start":0,"end":39,"text":"I would keep both accounts on one shard"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"one-transaction","stance":"used","confidence":0.269,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":39,"text":"I would keep both accounts on one shard"}}],"ways":[]},"corrections":{}}}],"picks":[],"repairs":[],"dismissals":[],"rounds":[],"cards":["guarded-debit"],"readings":[{"answerId":"answer-16jw9h0","points":{"one-transaction":{"result":"right","quote":"Debit and credit go in one transaction."},"guarded-debit":{"result":"flawed","quote":"Debit and credit go in one transaction.","breakingCase":"Two debits of yours run at once. The balance is below zero."},"lock-order":{"result":"right","quote":"Debit and credit go in one transaction."},"transfer-id":{"result":"right","quote":"Debit and credit go in one transaction."},"database-suffices":{"result":"right","quote":"Debit and credit go in one transaction."},"limit-waiting":{"result":"right","quote":"Debit and credit go in one transaction."}},"usesLock":false,"whatIf":"What if the ledger moves to a second database?","whatIfReply":"Then an outbox row carries the credit across, with the transfer id.","model":"invented-model"},{"answerId":"answer-77mgh1","points":{"one-transaction":{"result":"right","quote":"Debit and credit go in one transaction."},"guarded-debit":{"result":"flawed","quote":"Debit and credit go in one transaction.","breakingCase":"Two debits of yours run at once. The balance is below zero."},"lock-order":{"result":"right","quote":"Debit and credit go in one transaction."},"transfer-id":{"result":"right","quote":"Debit and credit go in one transaction."},"database-suffices":{"result":"right","quote":"Debit and credit go in one transaction."},"limit-waiting":{"result":"right","quote":"Debit and credit go in one transaction."}},"usesLock":false,"whatIf":"What if the ledger moves to a second database?","whatIfReply":"Then an outbox row carries the credit across, with the transfer id.","model":"invented-model"}],"replacedWhatIf":{"gap":"guarded-debit","question":"What if Ann has 100, and pays two different shops 80 each in the same millisecond?","isTrap":true}}',1);
INSERT INTO Attempt VALUES('46dc4de0-8af1-43bd-84f1-2d0be93b25b2','c9b4294d-3288-4f49-a213-b33bf11ffc1d','double-charge','{}','The client sends an idempotency key with each payment.',0,'[]','2027-01-02T20:04:17.612+00:00','{"format":3,"version":0,"stage":"follow-up","level":"senior","answer":{"text":"The client sends an idempotency key with each payment.","hearing":{"score":0.298,"points":[{"id":"fix-cause","sure":true,"evidence":[{"start":0,"end":53,"text":"The client sends an idempotency key with each payment"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"idempotency-key","stance":"used","confidence":0.764,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":53,"text":"The client sends an idempotency key with each payment"}},{"idea":"changing-key","stance":"used","confidence":0.122,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":53,"text":"The client sends an idempotency key with each payment"}},{"idea":"idempotency-key","stance":"used","confidence":0.25,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":53,"text":"The client sends an idempotency key with each payment"}}],"ways":[],"hasLock":false},"corrections":{}},"untaught":[],"whatIfs":[{"gap":"stop-harm","question":"You do not know the cause yet, and the clock is ticking. What is your first action?"},{"gap":"fix-cause","question":"What if, after your fix, the provider takes the money and its reply never reaches you?","isTrap":true}],"replies":[],"picks":[],"repairs":[],"dismissals":[],"rounds":[],"cards":null}',NULL);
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
INSERT INTO "Plan" VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','2027-01-23',25,'senior','[]','America/New_York','2027-01-02T19:50:28.732+00:00',NULL,'2027-01-02',NULL);
CREATE TABLE IF NOT EXISTS "Evening" (
    "userId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "steps" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,

    PRIMARY KEY ("userId", "date"),
    CONSTRAINT "Evening_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Evening VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','2027-01-02','[{"minutes":2,"kind":"cards","cards":["own_27918e8b512568eda6e5-0","options-db-hot-row","practice-transfer-guarded-debit"],"outcome":"moved"},{"minutes":11,"kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout","taking-the-money","check-yourself"]},{"minutes":8,"kind":"answer","question":"booking"}]','2027-01-02T19:50:45.993+00:00',NULL);
CREATE TABLE IF NOT EXISTS "RuleChange" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "since" DATETIME NOT NULL
);
INSERT INTO RuleChange VALUES('elapsed-days','2027-01-01T19:37:25.681+00:00');
INSERT INTO RuleChange VALUES('same-day','2027-01-01T19:37:25.694+00:00');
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
INSERT INTO OwnCard VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','own_27918e8b512568eda6e5-0','miss:quiz::in-process-quiz-tool:',0,replace('One process has 50 threads. A partner allows it five calls at a time, and you want to use all five. What do you put around the call?\n\n- A reentrant mutex\n- A semaphore\n- A read-write lock','\n',char(10)),replace('A semaphore.\nWith five permits, the sixth thread waits.','\n',char(10)),'["missed"]','in-process','2027-01-01T19:40:03.055+00:00','2027-01-01T19:40:03.055+00:00');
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
INSERT INTO Throttle VALUES('O1etrvmGwLAp8kd_M6Y3j590Xzm3-phmgjidmiP0Z2I','[1798919398543,1798919409080]','2027-01-03T19:50:09.080+00:00');
INSERT INTO Throttle VALUES('Z1p0CZgidRqEqQnGlgBJ6bufOKHiEisZq48mO5669wY','[1798919398543,1798919409080]','2027-01-03T19:50:09.080+00:00');
INSERT INTO Throttle VALUES('r-p4Z-nSAlorWdcj1xnX_BUPja_1ygoxo0JW0NIIElE','[1798919398543,1798919409080]','2027-01-03T19:50:09.080+00:00');
CREATE TABLE IF NOT EXISTS "PassedModel" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "at" DATETIME NOT NULL
);
INSERT INTO PassedModel VALUES('848eab2690a4019e8976c3f377c263a4','2027-01-01T19:39:34.999+00:00');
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
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','redis-lock.spoken b2ef05fb-dfe0-468d-b83c-57799328f1f6','redis-lock.spoken','b2ef05fb-dfe0-468d-b83c-57799328f1f6','2027-01-01T19:38:28.538+00:00',NULL);
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','cron 1d094c9f-810d-43ab-90f0-e7410e527cf1','cron','1d094c9f-810d-43ab-90f0-e7410e527cf1','2027-01-01T19:40:59.743+00:00',NULL);
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','cron 592d2603-60ee-43e5-8d7c-4995d9c78806','cron','592d2603-60ee-43e5-8d7c-4995d9c78806','2027-01-01T19:40:29.868+00:00',NULL);
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','cron.recalled ed539943-8694-4bb5-b2ef-109b32c71f99','cron.recalled','ed539943-8694-4bb5-b2ef-109b32c71f99','2027-01-01T19:41:01.969+00:00',NULL);
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','f86c5e6d-1748-48ae-928a-c7233200f8d8.backoff e82ad39c-f09f-43e2-986e-ef3814847e06','f86c5e6d-1748-48ae-928a-c7233200f8d8.backoff','e82ad39c-f09f-43e2-986e-ef3814847e06','2027-01-01T19:41:40.795+00:00',NULL);
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','f86c5e6d-1748-48ae-928a-c7233200f8d8.backoff a7c5df63-6ffd-46cc-b978-472259b9ceb8','f86c5e6d-1748-48ae-928a-c7233200f8d8.backoff','a7c5df63-6ffd-46cc-b978-472259b9ceb8','2027-01-01T19:41:42.691+00:00',NULL);
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','f86c5e6d-1748-48ae-928a-c7233200f8d8.repair d7c757c5-cc9f-4359-bf25-52f2d24b287c','f86c5e6d-1748-48ae-928a-c7233200f8d8.repair','d7c757c5-cc9f-4359-bf25-52f2d24b287c','2027-01-01T19:43:34.930+00:00',NULL);
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','f86c5e6d-1748-48ae-928a-c7233200f8d8.repair f4ae2418-9548-4471-aef3-77901181b912','f86c5e6d-1748-48ae-928a-c7233200f8d8.repair','f4ae2418-9548-4471-aef3-77901181b912','2027-01-01T19:43:37.781+00:00',NULL);
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','leader.spoken 7dc03d9c-1e36-4064-b661-98ff03e997b7','leader.spoken','7dc03d9c-1e36-4064-b661-98ff03e997b7','2027-01-01T19:44:02.093+00:00','{"text":"Half an answer on the laptop: an etcd lease","seconds":0}');
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','leader.spoken 82173b2d-9bcd-44be-ab32-5fee61abdd99','leader.spoken','82173b2d-9bcd-44be-ab32-5fee61abdd99','2027-01-01T19:44:03.226+00:00','{"text":"Another half on the phone: an epoch on each write","seconds":0}');
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','long-job.spoken f6199cc1-d99d-4b60-9e77-d1d70f33b250','long-job.spoken','f6199cc1-d99d-4b60-9e77-d1d70f33b250','2027-01-01T19:45:39.504+00:00',NULL);
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','276de61f-0b1e-40a2-8ce2-92f0094fc9f6.no-expiry 09550f3c-cb35-44e5-b66c-be7b4706ccc5','276de61f-0b1e-40a2-8ce2-92f0094fc9f6.no-expiry','09550f3c-cb35-44e5-b66c-be7b4706ccc5','2027-01-01T19:46:21.321+00:00',NULL);
INSERT INTO Draft VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','transfer.spoken c80b2dd9-40a6-4e18-b208-cbd704775041','transfer.spoken','c80b2dd9-40a6-4e18-b208-cbd704775041','2027-01-02T19:49:43.618+00:00',NULL);
INSERT INTO Draft VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','7e933531-4172-4d7f-82e0-3b9e917b08c7.own-design 22a00000-a5a2-46bf-9ff0-e4c40d517ccf','7e933531-4172-4d7f-82e0-3b9e917b08c7.own-design','22a00000-a5a2-46bf-9ff0-e4c40d517ccf','2027-01-02T19:50:08.314+00:00',NULL);
INSERT INTO Draft VALUES('16272cc3-f67d-4efe-a044-ee8c006d7a70','place.seat-14a latest','place.seat-14a','latest','2027-01-02T19:51:00.684+00:00','{"heading":"intro","offset":2}');
INSERT INTO Draft VALUES('c9b4294d-3288-4f49-a213-b33bf11ffc1d','double-charge.spoken b0c9736d-4940-4eb7-9c31-43f84a5828bc','double-charge.spoken','b0c9736d-4940-4eb7-9c31-43f84a5828bc','2027-01-02T20:04:17.295+00:00',NULL);
CREATE TABLE IF NOT EXISTS "MergedGuest" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "ownerId" TEXT NOT NULL,
    CONSTRAINT "MergedGuest_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO MergedGuest VALUES('bb994dd32a59a6d1f1e4be6e00e92f5a','c9b4294d-3288-4f49-a213-b33bf11ffc1d');
CREATE TABLE IF NOT EXISTS "Device" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "ownerId" TEXT NOT NULL,
    "isSignedOut" BOOLEAN NOT NULL DEFAULT false,
    CONSTRAINT "Device_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Device VALUES('PrthtlJGCVbrz3rk','c9b4294d-3288-4f49-a213-b33bf11ffc1d',0);
INSERT INTO Device VALUES('OBnm7i6DoPKJaXiG','c9b4294d-3288-4f49-a213-b33bf11ffc1d',1);
INSERT INTO Device VALUES('Ji-JeBOavsxDbBaQ','c9b4294d-3288-4f49-a213-b33bf11ffc1d',0);
INSERT INTO Device VALUES('KilUs4wLv7L6tAd5','16272cc3-f67d-4efe-a044-ee8c006d7a70',1);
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
