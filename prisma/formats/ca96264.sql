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
INSERT INTO _prisma_migrations VALUES('28a73c52-f7e8-4db7-b1ba-49579705257c','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-09T20:17:23.944+00:00','20261123010111_first',NULL,NULL,'2027-01-09T20:17:23.937+00:00',1);
INSERT INTO _prisma_migrations VALUES('a4fe0bc5-42b3-4243-b457-8237044cdff9','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-09T20:17:23.945+00:00','20261123073826_level_results',NULL,NULL,'2027-01-09T20:17:23.945+00:00',1);
INSERT INTO _prisma_migrations VALUES('7535e2b1-bdce-4b03-b7bc-416884c6673c','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-09T20:17:23.945+00:00','20261123074204_predictions',NULL,NULL,'2027-01-09T20:17:23.945+00:00',1);
INSERT INTO _prisma_migrations VALUES('7d1f2c2b-1f67-4969-8eb7-7ec45621e204','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-09T20:17:23.946+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-09T20:17:23.945+00:00',1);
INSERT INTO _prisma_migrations VALUES('ca2e7f91-ff9f-4e3b-88e6-adbc68a6a032','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-09T20:17:23.952+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-09T20:17:23.946+00:00',1);
INSERT INTO _prisma_migrations VALUES('373cd7e5-3672-4916-9836-bd29bc52d0a5','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-09T20:17:23.952+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-09T20:17:23.952+00:00',1);
INSERT INTO _prisma_migrations VALUES('71fbf0cf-2a58-4fe6-97e2-5da4ed5d121b','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-09T20:17:23.953+00:00','20261225065018_interviews',NULL,NULL,'2027-01-09T20:17:23.952+00:00',1);
INSERT INTO _prisma_migrations VALUES('b6cb7095-4ec1-4978-80dd-33c6c0cef2d5','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-09T20:17:23.961+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-09T20:17:23.953+00:00',1);
INSERT INTO _prisma_migrations VALUES('50b2c0c2-278e-4aeb-bf72-afda1778e840','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-09T20:17:23.966+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-09T20:17:23.961+00:00',1);
INSERT INTO _prisma_migrations VALUES('30b61c02-0b19-4f54-81c7-a9d488140129','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-09T20:17:23.967+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-09T20:17:23.966+00:00',1);
INSERT INTO _prisma_migrations VALUES('264b1dd2-d4ea-496d-83de-ce7e5d960243','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-09T20:17:23.968+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-09T20:17:23.967+00:00',1);
INSERT INTO _prisma_migrations VALUES('e2f82c54-cfbc-443a-acad-1c4a097691ac','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-09T20:17:23.969+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-09T20:17:23.968+00:00',1);
INSERT INTO _prisma_migrations VALUES('10b61946-54b6-4f94-8987-be7ce15e1013','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-09T20:17:23.969+00:00','20261227003550_throttles',NULL,NULL,'2027-01-09T20:17:23.969+00:00',1);
INSERT INTO _prisma_migrations VALUES('ebc050fa-8758-47f8-9a8e-0fbf59921a5f','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-09T20:17:23.970+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-09T20:17:23.969+00:00',1);
INSERT INTO _prisma_migrations VALUES('efaa0dd9-5c6f-4772-9c3a-5306ff3a963e','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-09T20:17:23.970+00:00','20261230115111_language_model',NULL,NULL,'2027-01-09T20:17:23.970+00:00',1);
INSERT INTO _prisma_migrations VALUES('92164c8d-ab85-4165-863c-1d11402f7de2','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-09T20:17:23.977+00:00','20270101104519_drafts',NULL,NULL,'2027-01-09T20:17:23.977+00:00',1);
INSERT INTO _prisma_migrations VALUES('ab25a266-8858-470a-b33d-1b2a981b0fa1','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-09T20:17:23.978+00:00','20270101104853_devices',NULL,NULL,'2027-01-09T20:17:23.977+00:00',1);
INSERT INTO _prisma_migrations VALUES('524aeef3-1fc2-4efa-902a-59caeca197dd','dc91549c5ef082bf170bb4f265e2bb99476e9f332c545c39987aae6973fd8b8f','2027-01-09T20:17:23.978+00:00','20270102234627_miss_is_lapse',NULL,NULL,'2027-01-09T20:17:23.978+00:00',1);
INSERT INTO _prisma_migrations VALUES('d3aa30a6-2b98-4d17-b4ab-ff5e3da74ea1','5b4069ccea8a56c6b1958377f0137841e9af40a697f25e93954630cb504cef98','2027-01-09T20:17:23.982+00:00','20270104103934_promised_steps',NULL,NULL,'2027-01-09T20:17:23.978+00:00',1);
INSERT INTO _prisma_migrations VALUES('a6cb881c-6eb8-4528-bd5a-17b69820cc2f','cae8ea5d12439371f4f5df83188b8b415b79ead4d833ec6698db825abe3d742c','2027-01-09T20:17:23.982+00:00','20270104173503_quiz_rounds',NULL,NULL,'2027-01-09T20:17:23.982+00:00',1);
INSERT INTO _prisma_migrations VALUES('b14e1f6c-20d9-4dc2-92ea-6306ed0d7805','2604b3e31e55f0f67af121d7236724e237bcd33b21c029eea3db146e6fba041f','2027-01-09T20:17:23.985+00:00','20270109192826_last_writes',NULL,NULL,'2027-01-09T20:17:23.982+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('807bf571-45bb-4db1-97d4-9d090867d461',NULL,NULL,NULL,'2027-01-09T20:17:27.452+00:00',0,NULL,NULL,NULL,NULL);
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
INSERT INTO CardState VALUES('807bf571-45bb-4db1-97d4-9d090867d461','recall-fencing-token',1,'2027-01-09T20:18:27.894+00:00',0.211999999999999994,6.4132999999999995566,0,0,1,0,1,'2027-01-09T20:17:27.894+00:00',0,NULL,0,NULL);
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
INSERT INTO ReviewLog VALUES('b9fd3ff3-8940-452e-813b-f2f6a8a18755','807bf571-45bb-4db1-97d4-9d090867d461','recall-fencing-token',1,'grade',1,NULL,'2027-01-09T20:17:27.894+00:00',NULL,NULL);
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
INSERT INTO LessonRead VALUES('807bf571-45bb-4db1-97d4-9d090867d461','leases','2027-01-09T20:17:24.234+00:00','senior');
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
INSERT INTO RuleChange VALUES('elapsed-days','2027-01-09T20:17:23.952+00:00');
INSERT INTO RuleChange VALUES('same-day','2027-01-09T20:17:23.960+00:00');
INSERT INTO RuleChange VALUES('miss-is-lapse','2027-01-09T20:17:23.978+00:00');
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
INSERT INTO Throttle VALUES('y79GBmENMFW7l_o2PYxxZXkEki1AKFK1bWWR9SFCWv4','[1799525845972]','2027-01-09T21:17:25.972+00:00');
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
INSERT INTO Draft VALUES('807bf571-45bb-4db1-97d4-9d090867d461','cron.spoken phone','cron.spoken','phone','2027-01-09T20:17:28.084+00:00','{"text":"One row for each run","seconds":4}');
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
INSERT INTO LastWrite VALUES('807bf571-45bb-4db1-97d4-9d090867d461','work','OX5FniJczKj4','phone','31MnH6bPMt7x');
INSERT INTO LastWrite VALUES('807bf571-45bb-4db1-97d4-9d090867d461','drafts','h-PDj8q5H__7','phone','');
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
