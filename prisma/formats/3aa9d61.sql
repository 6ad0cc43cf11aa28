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
INSERT INTO _prisma_migrations VALUES('17863dec-a2a6-426d-8c85-afd948d288ed','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-01T15:46:44.230+00:00','20261123010111_first',NULL,NULL,'2027-01-01T15:46:44.227+00:00',1);
INSERT INTO _prisma_migrations VALUES('80f236bb-d2bb-4c0c-8fb5-d351862f3631','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-01T15:46:44.230+00:00','20261123073826_level_results',NULL,NULL,'2027-01-01T15:46:44.230+00:00',1);
INSERT INTO _prisma_migrations VALUES('9b30f318-e50f-4cd7-a27a-767dd128a32b','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-01T15:46:44.230+00:00','20261123074204_predictions',NULL,NULL,'2027-01-01T15:46:44.230+00:00',1);
INSERT INTO _prisma_migrations VALUES('ee70c40d-a960-439e-ada5-3d3eff123193','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-01T15:46:44.232+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-01T15:46:44.231+00:00',1);
INSERT INTO _prisma_migrations VALUES('b18f37d8-2f5a-4d16-afcd-4bd7c96787be','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-01T15:46:44.232+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-01T15:46:44.232+00:00',1);
INSERT INTO _prisma_migrations VALUES('05e516af-99a5-4d37-8413-50f73ffab999','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-01T15:46:44.233+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-01T15:46:44.232+00:00',1);
INSERT INTO _prisma_migrations VALUES('e45d87e6-d110-4290-8d00-7a75927bd327','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-01T15:46:44.234+00:00','20261225065018_interviews',NULL,NULL,'2027-01-01T15:46:44.233+00:00',1);
INSERT INTO _prisma_migrations VALUES('3145393a-28aa-4188-a088-5e81cad68e45','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-01T15:46:44.236+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-01T15:46:44.234+00:00',1);
INSERT INTO _prisma_migrations VALUES('cfaa22a9-f38e-495f-9c24-61872952e2ab','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-01T15:46:44.238+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-01T15:46:44.236+00:00',1);
INSERT INTO _prisma_migrations VALUES('50efbb66-139a-4c72-a9a3-35f081714d96','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-01T15:46:44.238+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-01T15:46:44.238+00:00',1);
INSERT INTO _prisma_migrations VALUES('6a71e4e5-efb0-4551-95d4-657b1683ed74','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-01T15:46:44.248+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-01T15:46:44.238+00:00',1);
INSERT INTO _prisma_migrations VALUES('abab2f34-6b45-4ecc-9471-e5ef62d9ca46','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-01T15:46:44.249+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-01T15:46:44.248+00:00',1);
INSERT INTO _prisma_migrations VALUES('56e06115-edad-49fc-b927-0eac2d84f9eb','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-01T15:46:44.249+00:00','20261227003550_throttles',NULL,NULL,'2027-01-01T15:46:44.249+00:00',1);
INSERT INTO _prisma_migrations VALUES('cc842969-cbf6-460a-aeb2-913df4270833','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-01T15:46:44.250+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-01T15:46:44.249+00:00',1);
INSERT INTO _prisma_migrations VALUES('70f9460a-b8cb-40f9-855e-049eda268db6','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-01T15:46:44.252+00:00','20261230115111_language_model',NULL,NULL,'2027-01-01T15:46:44.251+00:00',1);
INSERT INTO _prisma_migrations VALUES('8b183de9-5f0e-45ad-bafd-806bc9dcce33','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-01T15:46:44.252+00:00','20270101104519_drafts',NULL,NULL,'2027-01-01T15:46:44.252+00:00',1);
INSERT INTO _prisma_migrations VALUES('72b338ba-fceb-4a48-a4d7-6938b32d7c03','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-01T15:46:44.253+00:00','20270101104853_devices',NULL,NULL,'2027-01-01T15:46:44.252+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('a49cd2c5-1ffe-4ed9-8aa0-9ebe8937cb26',NULL,NULL,NULL,'2027-01-01T15:46:47.166+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO User VALUES('c158783a-e673-434c-beeb-191374870f32',NULL,NULL,NULL,'2027-01-01T15:46:47.640+00:00',0,NULL,NULL,NULL,NULL);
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
INSERT INTO CardState VALUES('a49cd2c5-1ffe-4ed9-8aa0-9ebe8937cb26','seat-14a-hold',1,'2026-12-31T15:46:44.840+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('c158783a-e673-434c-beeb-191374870f32','seat-14a-mutex',2,'2027-01-07T15:48:24.840+00:00',8.2956000000000003069,1.0,8,0,1,0,2,'2026-12-30T15:48:24.840+00:00',0,NULL,0);
INSERT INTO CardState VALUES('c158783a-e673-434c-beeb-191374870f32','seat-14a-conditional-update',2,'2027-01-07T15:46:44.840+00:00',8.2956000000000003069,1.0,7,0,1,0,2,'2026-12-31T15:46:44.840+00:00',0,NULL,0);
INSERT INTO CardState VALUES('c158783a-e673-434c-beeb-191374870f32','own_b9d3c3b29d165b1621dc-0',1,'2026-12-31T15:46:44.840+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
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
INSERT INTO ReviewLog VALUES('594ce1e0-e275-4562-a023-050720e75e0a seat-14a-hold','a49cd2c5-1ffe-4ed9-8aa0-9ebe8937cb26','seat-14a-hold',1,'miss',NULL,NULL,'2026-12-31T15:46:44.840+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('27383079-c35b-4a1a-b51a-db4ca16f5f4f seat-14a-mutex','c158783a-e673-434c-beeb-191374870f32','seat-14a-mutex',1,'miss',NULL,NULL,'2026-12-30T15:46:44.840+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('6e9f81ec-5593-4501-99b7-96cb99d827f2 seat-14a-conditional-update','c158783a-e673-434c-beeb-191374870f32','seat-14a-conditional-update',1,'miss',NULL,NULL,'2026-12-30T15:46:44.840+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('a2039c96-cc8c-4d18-b963-1169d997d760 own_b9d3c3b29d165b1621dc-0','c158783a-e673-434c-beeb-191374870f32','own_b9d3c3b29d165b1621dc-0',1,'miss',NULL,NULL,'2026-12-31T15:46:44.840+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('17c5aab9-b33c-413c-ba23-cdc4dfdba04c','c158783a-e673-434c-beeb-191374870f32','seat-14a-mutex',2,'grade',4,NULL,'2026-12-30T15:48:24.840+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('d3d215c0-6f95-4e42-a970-240d3f3e5ce9','c158783a-e673-434c-beeb-191374870f32','seat-14a-conditional-update',2,'grade',4,NULL,'2026-12-31T15:46:44.840+00:00',NULL,NULL);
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
INSERT INTO RuleChange VALUES('elapsed-days','1970-01-01T00:00:00.000+00:00');
INSERT INTO RuleChange VALUES('same-day','1970-01-01T00:00:00.000+00:00');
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
INSERT INTO OwnCard VALUES('c158783a-e673-434c-beeb-191374870f32','own_b9d3c3b29d165b1621dc-0','miss:quiz::redlock-quiz-cluster:',0,replace('You run a Redis Cluster, which spreads its keys over five primaries. Is a lock in it a Redlock?\n\n- No, unless you wait for the copies\n- Yes, if each has a replica\n- No, one server has the key\n- Yes, three of the five must agree','\n',char(10)),replace('No, one server has the key.\nA failover of that server can still lose the lock.','\n',char(10)),'["missed"]','redlock-debate','2026-12-31T15:46:44.840+00:00','2026-12-31T15:46:44.840+00:00');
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
