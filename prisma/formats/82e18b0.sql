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
INSERT INTO _prisma_migrations VALUES('23a90ab9-96f8-42b9-a8f0-40ffdfb41e89','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-03T15:01:42.344+00:00','20261123010111_first',NULL,NULL,'2027-01-03T15:01:42.342+00:00',1);
INSERT INTO _prisma_migrations VALUES('a8a9f92a-6f64-4937-a667-ca094d0b2bbe','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-03T15:01:42.344+00:00','20261123073826_level_results',NULL,NULL,'2027-01-03T15:01:42.344+00:00',1);
INSERT INTO _prisma_migrations VALUES('c06c10cc-2056-4bf0-9134-d4b9f9d7bbcc','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-03T15:01:42.344+00:00','20261123074204_predictions',NULL,NULL,'2027-01-03T15:01:42.344+00:00',1);
INSERT INTO _prisma_migrations VALUES('df889c47-374b-461b-9df6-30fdfdef1b88','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-03T15:01:42.344+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-03T15:01:42.344+00:00',1);
INSERT INTO _prisma_migrations VALUES('e075b65d-2ca7-4fa0-92a1-4a514eced232','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-03T15:01:42.345+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-03T15:01:42.344+00:00',1);
INSERT INTO _prisma_migrations VALUES('e1064d9f-7af9-470b-a737-bb33eae9ee78','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-03T15:01:42.349+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-03T15:01:42.345+00:00',1);
INSERT INTO _prisma_migrations VALUES('228ebb7e-6a2f-4d66-9338-ca1743c12b32','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-03T15:01:42.350+00:00','20261225065018_interviews',NULL,NULL,'2027-01-03T15:01:42.349+00:00',1);
INSERT INTO _prisma_migrations VALUES('2582d9f9-7841-4ba2-b2ad-3207a7103d38','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-03T15:01:42.351+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-03T15:01:42.350+00:00',1);
INSERT INTO _prisma_migrations VALUES('b03b7054-3971-4a63-b179-9a65a4220676','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-03T15:01:42.352+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-03T15:01:42.351+00:00',1);
INSERT INTO _prisma_migrations VALUES('8ca212ce-76cc-4fce-b6b8-0c77a919c680','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-03T15:01:42.352+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-03T15:01:42.352+00:00',1);
INSERT INTO _prisma_migrations VALUES('437d5765-77fb-47ae-b90b-b5941182ea2d','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-03T15:01:42.354+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-03T15:01:42.352+00:00',1);
INSERT INTO _prisma_migrations VALUES('99cfdae9-4c00-444c-8bb0-ab5773295277','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-03T15:01:42.354+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-03T15:01:42.354+00:00',1);
INSERT INTO _prisma_migrations VALUES('36e6e6fe-6c9b-44f5-acc6-c7da2471cb22','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-03T15:01:42.354+00:00','20261227003550_throttles',NULL,NULL,'2027-01-03T15:01:42.354+00:00',1);
INSERT INTO _prisma_migrations VALUES('87f31bfb-385f-422c-b8e7-a50d49a5cf5e','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-03T15:01:42.355+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-03T15:01:42.354+00:00',1);
INSERT INTO _prisma_migrations VALUES('5829a4e3-355c-486d-9ef6-75172de10a16','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-03T15:01:42.355+00:00','20261230115111_language_model',NULL,NULL,'2027-01-03T15:01:42.355+00:00',1);
INSERT INTO _prisma_migrations VALUES('8f799808-986a-4aa4-9288-5153602de02c','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-03T15:01:42.356+00:00','20270101104519_drafts',NULL,NULL,'2027-01-03T15:01:42.355+00:00',1);
INSERT INTO _prisma_migrations VALUES('2818131c-07bc-4049-bafc-75aafffddd85','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-03T15:01:42.356+00:00','20270101104853_devices',NULL,NULL,'2027-01-03T15:01:42.356+00:00',1);
INSERT INTO _prisma_migrations VALUES('9926fe61-05a3-46e6-9c5a-f266ab3022a9','dc91549c5ef082bf170bb4f265e2bb99476e9f332c545c39987aae6973fd8b8f','2027-01-03T15:01:42.357+00:00','20270102234627_miss_is_lapse',NULL,NULL,'2027-01-03T15:01:42.356+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('4a5f79d8-e029-46f8-9bfd-2ec92730de37',NULL,NULL,NULL,'2027-01-03T15:01:58.481+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO User VALUES('b4838832-d596-478c-b57a-afa53d9e5d75',NULL,NULL,NULL,'2027-01-03T15:32:18.476+00:00',0,NULL,NULL,NULL,NULL);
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
INSERT INTO "Plan" VALUES('4a5f79d8-e029-46f8-9bfd-2ec92730de37','2027-01-04',120,'senior','[]','UTC','2027-01-03T15:01:58.498+00:00',NULL,'2027-01-03',NULL);
INSERT INTO "Plan" VALUES('b4838832-d596-478c-b57a-afa53d9e5d75','2027-01-04',120,'senior','[]','UTC','2027-01-03T15:32:18.502+00:00',NULL,'2027-01-03',NULL);
CREATE TABLE IF NOT EXISTS "Evening" (
    "userId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "steps" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,

    PRIMARY KEY ("userId", "date"),
    CONSTRAINT "Evening_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Evening VALUES('4a5f79d8-e029-46f8-9bfd-2ec92730de37','2027-01-03','[{"minutes":9,"outcome":"moved","kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout","taking-the-money"]},{"minutes":7,"outcome":"moved","kind":"answer","question":"booking"},{"minutes":7,"outcome":"moved","kind":"lesson","slug":"redis","passages":["intro","acquire","release-and-extend","too-short-or-too-long","when-the-work-takes-longer-than-the-lease","first-ask-what-it-is-for"]},{"minutes":8,"outcome":"moved","kind":"lesson","slug":"fencing","passages":["intro","a-paused-holder-wakes-up","why-checking-the-lease-cannot-close-the-gap","what-the-resource-must-do","the-check-and-where-the-number-comes-from","when-the-old-write-arrives-first","would-a-better-lock-help","claiming-a-job-from-a-table","what-fencing-does-not-fix"]},{"minutes":8,"outcome":"moved","kind":"lesson","slug":"redlock-debate","passages":["intro","one-lock-granted-twice","what-redlock-is","what-the-lock-is-for","tokens","clocks","summarising-the-debate","in-30-seconds"]},{"minutes":8,"outcome":"moved","kind":"lesson","slug":"common-mistakes","passages":["intro","just-use-redis-setnx","set-a-long-ttl-to-be-safe","locks-solve-all-concurrency-problems","how-to-improve-a-weak-answer","in-30-seconds"]},{"minutes":5,"kind":"break","outcome":"done"},{"minutes":1,"kind":"lesson","slug":"use-cases","passages":["in-30-seconds"]},{"minutes":8,"kind":"lesson","slug":"trade-offs","passages":["intro","five-locks-one-fault","how-each-takes-the-lock","four-properties-of-a-good-lock","latency-throughput-and-cost","which-one-to-choose","several-regions","in-30-seconds","how-to-say-it-in-the-interview"]},{"minutes":5,"kind":"template","question":"which-lock"},{"minutes":7,"kind":"lesson","slug":"sql","passages":["intro","a-transaction-is-not-enough","lock-the-row","two-rows-two-orders","optimistic-or-pessimistic-locking","which-of-the-two"]},{"minutes":6,"kind":"lesson","slug":"idempotency","passages":["intro","a-timeout-means-unknown","make-the-retry-harmless","the-card-was-charged-and-then-you-crashed"]},{"minutes":3,"kind":"wizard"},{"minutes":3,"kind":"quiz","questions":["redis-quiz-after-crash","seat-14a-quiz-name","redlock-debate-quiz-proof","fencing-quiz-count","redis-quiz-host-name","redlock-quiz-counter","jepsen-etcd-quiz-safest"]},{"minutes":7,"kind":"answer","question":"which-lock"},{"minutes":12,"kind":"mock"},{"minutes":8,"kind":"cards","cards":[],"isMisses":true},{"minutes":4,"kind":"sheet"}]','2027-01-03T15:01:58.498+00:00',NULL);
INSERT INTO Evening VALUES('b4838832-d596-478c-b57a-afa53d9e5d75','2027-01-03','[{"minutes":9,"outcome":"moved","kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout","taking-the-money"]},{"minutes":7,"outcome":"moved","kind":"answer","question":"booking"},{"minutes":7,"outcome":"moved","kind":"lesson","slug":"redis","passages":["intro","acquire","release-and-extend","too-short-or-too-long","when-the-work-takes-longer-than-the-lease","first-ask-what-it-is-for"]},{"minutes":8,"outcome":"moved","kind":"lesson","slug":"fencing","passages":["intro","a-paused-holder-wakes-up","why-checking-the-lease-cannot-close-the-gap","what-the-resource-must-do","the-check-and-where-the-number-comes-from","when-the-old-write-arrives-first","would-a-better-lock-help","claiming-a-job-from-a-table","what-fencing-does-not-fix"]},{"minutes":8,"outcome":"moved","kind":"lesson","slug":"redlock-debate","passages":["intro","one-lock-granted-twice","what-redlock-is","what-the-lock-is-for","tokens","clocks","summarising-the-debate","in-30-seconds"]},{"minutes":8,"outcome":"moved","kind":"lesson","slug":"common-mistakes","passages":["intro","just-use-redis-setnx","set-a-long-ttl-to-be-safe","locks-solve-all-concurrency-problems","how-to-improve-a-weak-answer","in-30-seconds"]},{"minutes":5,"kind":"break","outcome":"done"},{"minutes":1,"kind":"lesson","slug":"use-cases","passages":["in-30-seconds"]},{"minutes":8,"kind":"lesson","slug":"trade-offs","passages":["intro","five-locks-one-fault","how-each-takes-the-lock","four-properties-of-a-good-lock","latency-throughput-and-cost","which-one-to-choose","several-regions","in-30-seconds","how-to-say-it-in-the-interview"]},{"minutes":5,"kind":"template","question":"which-lock"},{"minutes":7,"kind":"lesson","slug":"sql","passages":["intro","a-transaction-is-not-enough","lock-the-row","two-rows-two-orders","optimistic-or-pessimistic-locking","which-of-the-two"]},{"minutes":6,"kind":"lesson","slug":"idempotency","passages":["intro","a-timeout-means-unknown","make-the-retry-harmless","the-card-was-charged-and-then-you-crashed"]},{"minutes":3,"kind":"wizard"},{"minutes":3,"kind":"quiz","questions":["redis-quiz-after-crash","seat-14a-quiz-name","redlock-debate-quiz-proof","fencing-quiz-count","redis-quiz-host-name","redlock-quiz-counter","jepsen-etcd-quiz-safest"]},{"minutes":7,"kind":"answer","question":"which-lock"},{"minutes":12,"kind":"mock"},{"minutes":8,"kind":"cards","cards":[],"isMisses":true},{"minutes":4,"kind":"sheet"}]','2027-01-03T15:32:18.502+00:00',NULL);
CREATE TABLE IF NOT EXISTS "RuleChange" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "since" DATETIME NOT NULL
);
INSERT INTO RuleChange VALUES('elapsed-days','2027-01-03T15:01:42.349+00:00');
INSERT INTO RuleChange VALUES('same-day','2027-01-03T15:01:42.351+00:00');
INSERT INTO RuleChange VALUES('miss-is-lapse','2027-01-03T15:01:42.357+00:00');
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
INSERT INTO Throttle VALUES('5auUXbvzNwPTUScxY4VmvacPRHiOHtbFDFsGu7BjpeM','[1798988518450,1798990338433]','2027-01-03T16:32:18.433+00:00');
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
INSERT INTO Device VALUES('ixpgXACd9YdVxSZZ','4a5f79d8-e029-46f8-9bfd-2ec92730de37',0);
INSERT INTO Device VALUES('zl-SOsQX0v-M7yde','b4838832-d596-478c-b57a-afa53d9e5d75',0);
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
