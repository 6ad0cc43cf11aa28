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
INSERT INTO _prisma_migrations VALUES('ede23ac0-7662-409c-8bd2-f45e153a1b4d','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-09T21:41:37.811+00:00','20261123010111_first',NULL,NULL,'2027-01-09T21:41:37.808+00:00',1);
INSERT INTO _prisma_migrations VALUES('e4137bd7-cad0-449a-859f-adaaefc4e536','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-09T21:41:37.811+00:00','20261123073826_level_results',NULL,NULL,'2027-01-09T21:41:37.811+00:00',1);
INSERT INTO _prisma_migrations VALUES('eeb3bb5e-0ba1-4d99-8524-3325512fdb8e','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-09T21:41:37.812+00:00','20261123074204_predictions',NULL,NULL,'2027-01-09T21:41:37.811+00:00',1);
INSERT INTO _prisma_migrations VALUES('f0e132b7-d235-47b5-ad67-db97594c5755','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-09T21:41:37.812+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-09T21:41:37.812+00:00',1);
INSERT INTO _prisma_migrations VALUES('2345c923-990e-4574-ba4b-2b77fe9ca3ff','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-09T21:41:37.813+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-09T21:41:37.812+00:00',1);
INSERT INTO _prisma_migrations VALUES('5b6399a3-1ce7-406a-9f39-9660cecfb758','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-09T21:41:37.814+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-09T21:41:37.813+00:00',1);
INSERT INTO _prisma_migrations VALUES('f1651f54-490b-4119-8e14-40718a074d6d','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-09T21:41:37.815+00:00','20261225065018_interviews',NULL,NULL,'2027-01-09T21:41:37.814+00:00',1);
INSERT INTO _prisma_migrations VALUES('4558b9a2-f240-4518-9723-fbf6977d17fe','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-09T21:41:37.817+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-09T21:41:37.815+00:00',1);
INSERT INTO _prisma_migrations VALUES('23b36fc9-9cba-474f-bedb-d67e8598f57e','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-09T21:41:37.819+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-09T21:41:37.817+00:00',1);
INSERT INTO _prisma_migrations VALUES('94f3bc40-ae56-453f-8778-ffc07cbd8e4c','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-09T21:41:37.819+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-09T21:41:37.819+00:00',1);
INSERT INTO _prisma_migrations VALUES('c3e040f7-633a-49bf-a7b2-cfcf9649ddab','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-09T21:41:37.821+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-09T21:41:37.819+00:00',1);
INSERT INTO _prisma_migrations VALUES('60b10a62-3c1a-4edd-b076-4753405675f2','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-09T21:41:37.822+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-09T21:41:37.821+00:00',1);
INSERT INTO _prisma_migrations VALUES('6e090059-539a-440a-8af5-82714a0759bd','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-09T21:41:37.822+00:00','20261227003550_throttles',NULL,NULL,'2027-01-09T21:41:37.822+00:00',1);
INSERT INTO _prisma_migrations VALUES('07d5cadc-16fd-4cce-830d-249e5a198657','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-09T21:41:37.823+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-09T21:41:37.822+00:00',1);
INSERT INTO _prisma_migrations VALUES('a886a844-7c85-4c6f-9235-739bc8bcc879','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-09T21:41:37.824+00:00','20261230115111_language_model',NULL,NULL,'2027-01-09T21:41:37.824+00:00',1);
INSERT INTO _prisma_migrations VALUES('e929f1fa-60b1-4062-85aa-9f1200a3caae','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-09T21:41:37.825+00:00','20270101104519_drafts',NULL,NULL,'2027-01-09T21:41:37.824+00:00',1);
INSERT INTO _prisma_migrations VALUES('28d53f61-23b7-4357-a735-426afe9f0cd3','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-09T21:41:37.825+00:00','20270101104853_devices',NULL,NULL,'2027-01-09T21:41:37.825+00:00',1);
INSERT INTO _prisma_migrations VALUES('2e6cc192-c832-4ace-a905-f0e713ccd33d','dc91549c5ef082bf170bb4f265e2bb99476e9f332c545c39987aae6973fd8b8f','2027-01-09T21:41:37.826+00:00','20270102234627_miss_is_lapse',NULL,NULL,'2027-01-09T21:41:37.825+00:00',1);
INSERT INTO _prisma_migrations VALUES('9c73db89-a8fa-4715-a9bc-271183caed48','5b4069ccea8a56c6b1958377f0137841e9af40a697f25e93954630cb504cef98','2027-01-09T21:41:37.827+00:00','20270104103934_promised_steps',NULL,NULL,'2027-01-09T21:41:37.826+00:00',1);
INSERT INTO _prisma_migrations VALUES('9d42d421-82cb-4788-a3f1-968518ffe75e','cae8ea5d12439371f4f5df83188b8b415b79ead4d833ec6698db825abe3d742c','2027-01-09T21:41:37.828+00:00','20270104173503_quiz_rounds',NULL,NULL,'2027-01-09T21:41:37.827+00:00',1);
INSERT INTO _prisma_migrations VALUES('2e35d40f-bcfe-47fb-9462-123315984e5b','2604b3e31e55f0f67af121d7236724e237bcd33b21c029eea3db146e6fba041f','2027-01-09T21:41:37.828+00:00','20270109192826_last_writes',NULL,NULL,'2027-01-09T21:41:37.828+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('b5bd1faa-6d3b-40a9-8517-a1103c22426e',NULL,NULL,NULL,'2027-01-09T21:41:39.015+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO User VALUES('24305bc5-bfc5-4dd3-ad54-fb828eee8a2f',NULL,NULL,NULL,'2027-01-09T21:41:39.276+00:00',0,NULL,NULL,NULL,NULL);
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
INSERT INTO CardState VALUES('b5bd1faa-6d3b-40a9-8517-a1103c22426e','recall-fencing-token',1,'2027-01-09T21:42:39.137+00:00',0.211999999999999994,6.4132999999999995566,0,0,1,0,1,'2027-01-09T21:41:39.137+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('24305bc5-bfc5-4dd3-ad54-fb828eee8a2f','recall-redlock',1,'2027-01-09T21:51:39.260+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-09T21:41:39.260+00:00',0,NULL,0,NULL);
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
INSERT INTO ReviewLog VALUES('fe43f065-f7d8-4a6f-a7ab-b39286f7dae8','b5bd1faa-6d3b-40a9-8517-a1103c22426e','recall-fencing-token',1,'grade',1,NULL,'2027-01-09T21:41:39.137+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('3c1abf14-33a9-4ed3-8d1f-ed6caebe6e5e','24305bc5-bfc5-4dd3-ad54-fb828eee8a2f','recall-redlock',1,'grade',3,NULL,'2027-01-09T21:41:39.260+00:00',NULL,NULL);
CREATE TABLE IF NOT EXISTS "QuizAnswer" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "quizId" TEXT NOT NULL,
    "given" TEXT NOT NULL,
    "correct" BOOLEAN NOT NULL,
    "at" DATETIME NOT NULL, "sureness" INTEGER, "round" TEXT,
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
INSERT INTO LessonRead VALUES('b5bd1faa-6d3b-40a9-8517-a1103c22426e','leases','2027-01-09T21:41:37.947+00:00','senior');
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
    "changedAt" DATETIME NOT NULL, "outcome" TEXT, "startedOn" TEXT, "stoppedAt" DATETIME, "promised" TEXT,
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
INSERT INTO RuleChange VALUES('elapsed-days','2027-01-09T21:41:37.813+00:00');
INSERT INTO RuleChange VALUES('same-day','2027-01-09T21:41:37.817+00:00');
INSERT INTO RuleChange VALUES('miss-is-lapse','2027-01-09T21:41:37.826+00:00');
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
INSERT INTO Throttle VALUES('y79GBmENMFW7l_o2PYxxZXkEki1AKFK1bWWR9SFCWv4','[1799530898633,1799530899265]','2027-01-09T22:41:39.265+00:00');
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
INSERT INTO Draft VALUES('b5bd1faa-6d3b-40a9-8517-a1103c22426e','cron.spoken phone','cron.spoken','phone','2027-01-09T21:41:39.184+00:00','{"text":"One row for each run","seconds":4}');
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
CREATE TABLE IF NOT EXISTS "LastWrite" (
    "ownerId" TEXT NOT NULL,
    "topic" TEXT NOT NULL,
    "mark" TEXT NOT NULL,
    "tab" TEXT,
    "markBefore" TEXT NOT NULL,

    PRIMARY KEY ("ownerId", "topic"),
    CONSTRAINT "LastWrite_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO LastWrite VALUES('b5bd1faa-6d3b-40a9-8517-a1103c22426e','work','QRz5CSyTnuk6','phone','TvjNYtWm2V5u');
INSERT INTO LastWrite VALUES('b5bd1faa-6d3b-40a9-8517-a1103c22426e','drafts','6ucOaF6aEUeK','phone','');
INSERT INTO LastWrite VALUES('24305bc5-bfc5-4dd3-ad54-fb828eee8a2f','work','_-n7xa5n32mm','other','');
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
CREATE INDEX "ReviewLog_notPassed_idx" ON "ReviewLog"("userId", "cardId", "at", "kind") WHERE coalesce(grade, 1) = 1;
COMMIT;
