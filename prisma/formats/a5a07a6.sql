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
INSERT INTO _prisma_migrations VALUES('a361f0ac-b439-4a32-a0bb-c940a092dcb0','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-04T10:37:30.777+00:00','20261123010111_first',NULL,NULL,'2027-01-04T10:37:30.775+00:00',1);
INSERT INTO _prisma_migrations VALUES('7fde56c3-431b-4428-965e-272e6508aae5','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-04T10:37:30.777+00:00','20261123073826_level_results',NULL,NULL,'2027-01-04T10:37:30.777+00:00',1);
INSERT INTO _prisma_migrations VALUES('74487909-527f-4cca-8e01-8b3f01645996','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-04T10:37:30.783+00:00','20261123074204_predictions',NULL,NULL,'2027-01-04T10:37:30.783+00:00',1);
INSERT INTO _prisma_migrations VALUES('e0dd7e3b-3dac-4707-a1e9-49601080e0f8','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-04T10:37:30.783+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-04T10:37:30.783+00:00',1);
INSERT INTO _prisma_migrations VALUES('ae89a4b0-9a82-47e1-a188-77b7ecd26f47','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-04T10:37:30.783+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-04T10:37:30.783+00:00',1);
INSERT INTO _prisma_migrations VALUES('f35c79c3-3e52-46fe-a0f9-30112b3dbdad','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-04T10:37:30.784+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-04T10:37:30.783+00:00',1);
INSERT INTO _prisma_migrations VALUES('918a9967-e611-4b9a-a0b3-b1f661c175c1','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-04T10:37:30.784+00:00','20261225065018_interviews',NULL,NULL,'2027-01-04T10:37:30.784+00:00',1);
INSERT INTO _prisma_migrations VALUES('6c2d3d3a-4abd-4a70-a186-dfe3a599e185','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-04T10:37:30.785+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-04T10:37:30.784+00:00',1);
INSERT INTO _prisma_migrations VALUES('f20a3bee-8c80-462d-ad03-6ae680354dd0','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-04T10:37:30.787+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-04T10:37:30.785+00:00',1);
INSERT INTO _prisma_migrations VALUES('b5e279bd-bcd4-4556-a61d-edeaa41ad607','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-04T10:37:30.787+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-04T10:37:30.787+00:00',1);
INSERT INTO _prisma_migrations VALUES('5fd807ec-f866-406f-9ae2-4a9cefb2e52d','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-04T10:37:30.788+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-04T10:37:30.787+00:00',1);
INSERT INTO _prisma_migrations VALUES('f9b1018e-2ebd-4a39-9676-f6b53bad361f','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-04T10:37:30.788+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-04T10:37:30.788+00:00',1);
INSERT INTO _prisma_migrations VALUES('e0036f8c-e546-434b-90e4-6359938fcf28','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-04T10:37:30.788+00:00','20261227003550_throttles',NULL,NULL,'2027-01-04T10:37:30.788+00:00',1);
INSERT INTO _prisma_migrations VALUES('6d1f06d5-a01c-4fa9-bc8e-b42c91ac7a28','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-04T10:37:30.788+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-04T10:37:30.788+00:00',1);
INSERT INTO _prisma_migrations VALUES('ff748fd5-5d19-4212-bd4e-0ba98acbcb7b','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-04T10:37:30.789+00:00','20261230115111_language_model',NULL,NULL,'2027-01-04T10:37:30.788+00:00',1);
INSERT INTO _prisma_migrations VALUES('515b31dc-a7d2-452a-b31d-025d0a34f6db','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-04T10:37:30.789+00:00','20270101104519_drafts',NULL,NULL,'2027-01-04T10:37:30.789+00:00',1);
INSERT INTO _prisma_migrations VALUES('475993e1-296c-4081-a20d-2f2e4a7347ac','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-04T10:37:30.789+00:00','20270101104853_devices',NULL,NULL,'2027-01-04T10:37:30.789+00:00',1);
INSERT INTO _prisma_migrations VALUES('f6183cd6-e1e5-4cbf-8ef4-233a157c55c6','dc91549c5ef082bf170bb4f265e2bb99476e9f332c545c39987aae6973fd8b8f','2027-01-04T10:37:30.789+00:00','20270102234627_miss_is_lapse',NULL,NULL,'2027-01-04T10:37:30.789+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('eaa4bede4ca4772d7510161cc5bff4d6',NULL,NULL,NULL,'2027-01-04T10:37:36.082+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO User VALUES('b7c952ffd4e4beb6c5fea387299ba357',NULL,NULL,NULL,'2027-01-04T10:37:40.295+00:00',0,NULL,NULL,NULL,NULL);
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
INSERT INTO CardState VALUES('b7c952ffd4e4beb6c5fea387299ba357','missed-blank-which-lock-etcd-because',1,'2027-01-04T10:37:40.231+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T10:37:40.231+00:00');
INSERT INTO CardState VALUES('b7c952ffd4e4beb6c5fea387299ba357','missed-blank-which-lock-etcd-ttl',1,'2027-01-04T10:37:41.864+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T10:37:41.864+00:00');
INSERT INTO CardState VALUES('b7c952ffd4e4beb6c5fea387299ba357','missed-quiz-sql-case-tips',1,'2027-01-04T10:37:49.731+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T10:37:49.731+00:00');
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
INSERT INTO ReviewLog VALUES('4c128f80-588c-4585-98ae-77edde969236 missed-blank-which-lock-etcd-because','b7c952ffd4e4beb6c5fea387299ba357','missed-blank-which-lock-etcd-because',1,'miss',NULL,NULL,'2027-01-04T10:37:40.231+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('2e4b9ea2-7c6b-47ef-b018-9c5d430e5eec missed-blank-which-lock-etcd-ttl','b7c952ffd4e4beb6c5fea387299ba357','missed-blank-which-lock-etcd-ttl',1,'miss',NULL,NULL,'2027-01-04T10:37:41.864+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('977aca9f-01e9-4527-bff9-10113af08f47 missed-quiz-sql-case-tips','b7c952ffd4e4beb6c5fea387299ba357','missed-quiz-sql-case-tips',1,'miss',NULL,NULL,'2027-01-04T10:37:49.731+00:00',NULL,NULL);
CREATE TABLE IF NOT EXISTS "QuizAnswer" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "quizId" TEXT NOT NULL,
    "given" TEXT NOT NULL,
    "correct" BOOLEAN NOT NULL,
    "at" DATETIME NOT NULL, "sureness" INTEGER,
    CONSTRAINT "QuizAnswer_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO QuizAnswer VALUES('a77ddc12-1758-49cd-b248-40bbd0c7c4d4','eaa4bede4ca4772d7510161cc5bff4d6','seat-14a-quiz-3','[]',0,'2027-01-04T10:37:35.966+00:00',NULL);
INSERT INTO QuizAnswer VALUES('c710896d-1af2-4471-a6fc-5cd08e3c053e','b7c952ffd4e4beb6c5fea387299ba357','sql-case-tips','[]',0,'2027-01-04T10:37:49.720+00:00',0);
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
INSERT INTO Attempt VALUES('7944e037-d214-4836-9cd6-6451d2a6b61c','b7c952ffd4e4beb6c5fea387299ba357','which-lock','{"level":"senior","choices":"lock=etcd&because=linearizable%2Ccorrectness&ttl=3600%2C30&heartbeat=10&fencing=refuses-lower&not-redlock=no-token"}',replace('For recalculating a bill, I’d use a lock in etcd because correctness matters more than speed here. The lock would have a TTL of 30 seconds with heartbeat renewal every 10 seconds. For safety against GC pauses and clock drift, I’d use fencing tokens. The protected resource rejects operations with stale tokens.\n\nHere that means both databases, in the same atomic step as each write. The token is the revision that created the lock’s key, which rises with each grant. A new holder writes its token to both databases before it reads the bill.\n\nI wouldn’t use Redlock, because it depends on timing and gives no fencing token. Kleppmann showed that one clock jump can make two holders. Antirez replied that well-run clocks don’t jump, and that a pause hurts every lock that expires. That’s fair, but I won’t bet a bill on clocks, and the pause is why I want the token.','\n',char(10)),8,'[0,3]','2027-01-04T10:37:46.722+00:00',NULL,2);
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
INSERT INTO RuleChange VALUES('elapsed-days','2027-01-04T10:37:30.784+00:00');
INSERT INTO RuleChange VALUES('same-day','2027-01-04T10:37:30.785+00:00');
INSERT INTO RuleChange VALUES('miss-is-lapse','2027-01-04T10:37:30.789+00:00');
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
INSERT INTO Throttle VALUES('TKtC7Z6mtMJQfovKYfq9iZ4bE8bj3GsQZ43-Rv4kFNo','[1799059056032,1799059060283]','2027-01-04T11:37:40.283+00:00');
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
INSERT INTO Draft VALUES('b7c952ffd4e4beb6c5fea387299ba357','which-lock 3594d3d4-9df6-413b-a5b4-ff5b47580a5f','which-lock','3594d3d4-9df6-413b-a5b4-ff5b47580a5f','2027-01-04T10:37:45.131+00:00',NULL);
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
INSERT INTO Device VALUES('4yr37lBE8yOiJBf2','eaa4bede4ca4772d7510161cc5bff4d6',0);
INSERT INTO Device VALUES('GAIgiaLQ2PK6JNEQ','b7c952ffd4e4beb6c5fea387299ba357',0);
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
