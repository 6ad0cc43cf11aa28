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
INSERT INTO _prisma_migrations VALUES('4761966b-40b6-4fb6-86ca-d9019704b374','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-04T18:52:20.800+00:00','20261123010111_first',NULL,NULL,'2027-01-04T18:52:20.799+00:00',1);
INSERT INTO _prisma_migrations VALUES('3d851b97-abf0-46e8-a521-cca597e95192','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-04T18:52:20.800+00:00','20261123073826_level_results',NULL,NULL,'2027-01-04T18:52:20.800+00:00',1);
INSERT INTO _prisma_migrations VALUES('cb3697d6-cb1a-4ef3-b268-5823cee26d98','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-04T18:52:20.800+00:00','20261123074204_predictions',NULL,NULL,'2027-01-04T18:52:20.800+00:00',1);
INSERT INTO _prisma_migrations VALUES('f0564d27-69ec-4f22-a0a5-b69121111e06','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-04T18:52:20.800+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-04T18:52:20.800+00:00',1);
INSERT INTO _prisma_migrations VALUES('ee093266-27c6-455e-886d-8d02e661cf4a','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-04T18:52:20.801+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-04T18:52:20.800+00:00',1);
INSERT INTO _prisma_migrations VALUES('b8398c8d-a674-40f6-8b35-071abe9cdb2d','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-04T18:52:20.801+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-04T18:52:20.801+00:00',1);
INSERT INTO _prisma_migrations VALUES('e729e567-86e6-4ce4-835e-b5748dadec98','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-04T18:52:20.801+00:00','20261225065018_interviews',NULL,NULL,'2027-01-04T18:52:20.801+00:00',1);
INSERT INTO _prisma_migrations VALUES('e50db5a7-b1c0-4422-a574-86a417d06be2','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-04T18:52:20.802+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-04T18:52:20.801+00:00',1);
INSERT INTO _prisma_migrations VALUES('6585c1e3-ec93-4c00-a312-d57665582a8c','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-04T18:52:20.803+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-04T18:52:20.802+00:00',1);
INSERT INTO _prisma_migrations VALUES('814af940-297b-446e-a940-ba2458a52c7d','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-04T18:52:20.803+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-04T18:52:20.803+00:00',1);
INSERT INTO _prisma_migrations VALUES('33b9898f-c122-4dbb-a892-af2afee4df56','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-04T18:52:20.803+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-04T18:52:20.803+00:00',1);
INSERT INTO _prisma_migrations VALUES('c3d190f1-efe5-4348-ab2d-60383a215554','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-04T18:52:20.804+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-04T18:52:20.803+00:00',1);
INSERT INTO _prisma_migrations VALUES('5cce5480-3f2c-4f92-ae9d-ff5ea778b9f2','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-04T18:52:20.804+00:00','20261227003550_throttles',NULL,NULL,'2027-01-04T18:52:20.804+00:00',1);
INSERT INTO _prisma_migrations VALUES('44a55e63-3ac4-4bec-aa1e-bde1fd678569','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-04T18:52:20.804+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-04T18:52:20.804+00:00',1);
INSERT INTO _prisma_migrations VALUES('d3211ffa-52ed-466f-abac-a4a6a3470c80','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-04T18:52:20.804+00:00','20261230115111_language_model',NULL,NULL,'2027-01-04T18:52:20.804+00:00',1);
INSERT INTO _prisma_migrations VALUES('0e1ce1ca-5388-46de-8ae9-90ba61190e50','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-04T18:52:20.805+00:00','20270101104519_drafts',NULL,NULL,'2027-01-04T18:52:20.804+00:00',1);
INSERT INTO _prisma_migrations VALUES('c7c8442b-dd4c-4ab5-9bad-342b97c35468','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-04T18:52:20.805+00:00','20270101104853_devices',NULL,NULL,'2027-01-04T18:52:20.805+00:00',1);
INSERT INTO _prisma_migrations VALUES('3a6f7f48-c86d-44b5-802d-aaf6040c6962','dc91549c5ef082bf170bb4f265e2bb99476e9f332c545c39987aae6973fd8b8f','2027-01-04T18:52:20.805+00:00','20270102234627_miss_is_lapse',NULL,NULL,'2027-01-04T18:52:20.805+00:00',1);
INSERT INTO _prisma_migrations VALUES('8ed6ea8e-ba4b-4519-b688-8fcceb40b666','5b4069ccea8a56c6b1958377f0137841e9af40a697f25e93954630cb504cef98','2027-01-04T18:52:20.805+00:00','20270104103934_promised_steps',NULL,NULL,'2027-01-04T18:52:20.805+00:00',1);
INSERT INTO _prisma_migrations VALUES('49866449-6697-4dea-9c77-937c5e1413b5','cae8ea5d12439371f4f5df83188b8b415b79ead4d833ec6698db825abe3d742c','2027-01-04T18:52:20.806+00:00','20270104173503_quiz_rounds',NULL,NULL,'2027-01-04T18:52:20.805+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('0e0abbdbabafc9763499c99915eaac95',NULL,NULL,NULL,'2027-01-04T18:52:25.223+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO User VALUES('b5192f99c344a0d15a2ea749ac30d6eb',NULL,NULL,NULL,'2027-01-04T18:52:28.334+00:00',0,NULL,NULL,NULL,NULL);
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
INSERT INTO CardState VALUES('0e0abbdbabafc9763499c99915eaac95','dynamodb-takeover',1,'2027-01-04T18:52:25.175+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T18:52:25.175+00:00');
INSERT INTO CardState VALUES('b5192f99c344a0d15a2ea749ac30d6eb','own_fa9193b680289dde9690-0',1,'2027-01-04T18:52:28.305+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T18:52:28.305+00:00');
INSERT INTO CardState VALUES('b5192f99c344a0d15a2ea749ac30d6eb','dynamodb-takeover',1,'2027-01-04T18:52:30.793+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T18:52:30.793+00:00');
INSERT INTO CardState VALUES('b5192f99c344a0d15a2ea749ac30d6eb','missed-quiz-fencing-case-etcd',1,'2027-01-04T18:52:34.000+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T18:52:34.000+00:00');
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
INSERT INTO ReviewLog VALUES('7964bb5c-e335-411d-8bf4-00abd49b6c73 dynamodb-takeover','0e0abbdbabafc9763499c99915eaac95','dynamodb-takeover',1,'miss',NULL,NULL,'2027-01-04T18:52:25.175+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('88795ceb-9b28-470e-b0ef-f62c60899980 own_fa9193b680289dde9690-0','b5192f99c344a0d15a2ea749ac30d6eb','own_fa9193b680289dde9690-0',1,'miss',NULL,NULL,'2027-01-04T18:52:28.305+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('70ee0d2c-8f38-4a68-8429-deb61092c764 dynamodb-takeover','b5192f99c344a0d15a2ea749ac30d6eb','dynamodb-takeover',1,'miss',NULL,NULL,'2027-01-04T18:52:30.793+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('944b9c04-0737-4234-9c05-9650ee34c222 missed-quiz-fencing-case-etcd','b5192f99c344a0d15a2ea749ac30d6eb','missed-quiz-fencing-case-etcd',1,'miss',NULL,NULL,'2027-01-04T18:52:34.000+00:00',NULL,NULL);
CREATE TABLE IF NOT EXISTS "QuizAnswer" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "quizId" TEXT NOT NULL,
    "given" TEXT NOT NULL,
    "correct" BOOLEAN NOT NULL,
    "at" DATETIME NOT NULL, "sureness" INTEGER, "round" TEXT,
    CONSTRAINT "QuizAnswer_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO QuizAnswer VALUES('7951e1b1-8daf-4bc6-98ca-4041d15b381e','b5192f99c344a0d15a2ea749ac30d6eb','fencing-case-database','[0]',1,'2027-01-04T18:52:32.680+00:00',0,'myhmzph9');
INSERT INTO QuizAnswer VALUES('b59cc226-1590-48f2-87e2-21370a317689','b5192f99c344a0d15a2ea749ac30d6eb','fencing-case-etcd','[1]',0,'2027-01-04T18:52:33.992+00:00',0,'myhmzph9');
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
INSERT INTO RuleChange VALUES('elapsed-days','2027-01-04T18:52:20.801+00:00');
INSERT INTO RuleChange VALUES('same-day','2027-01-04T18:52:20.802+00:00');
INSERT INTO RuleChange VALUES('miss-is-lapse','2027-01-04T18:52:20.805+00:00');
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
INSERT INTO OwnCard VALUES('b5192f99c344a0d15a2ea749ac30d6eb','own_fa9193b680289dde9690-0','miss:drill::redlock-validity:',0,'In node-redlock, the TTL is 30000 ms and acquiring took 90 ms. How long is the lock still valid, after allowing for clock drift?',replace('Validity: 29608 ms\n\n- Drift: 30000 × 0.01 + 2 = 302 ms.\n- 30000 − 90 − 302 = 29608 ms.','\n',char(10)),'["missed"]','redlock-debate','2027-01-04T18:52:28.305+00:00','2027-01-04T18:52:28.305+00:00');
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
INSERT INTO Throttle VALUES('5auUXbvzNwPTUScxY4VmvacPRHiOHtbFDFsGu7BjpeM','[1799088745195,1799088748325]','2027-01-04T19:52:28.325+00:00');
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
INSERT INTO Draft VALUES('0e0abbdbabafc9763499c99915eaac95','quiz-round myhmziz9_65a2db4e-d1b8-4743-984f-087c31bb451c','quiz-round','myhmziz9_65a2db4e-d1b8-4743-984f-087c31bb451c','2027-01-04T18:52:25.179+00:00','{"address":"/quiz?seed=659957&n=3&depth=senior&kind=drills&of=all&ask=dynamodb-takeover.lease-renew-every.delayed-restart&round=myhmziz9","drills":[{"quizId":"dynamodb-takeover","given":[],"sureness":0,"correct":false,"late":false}]}');
INSERT INTO Draft VALUES('b5192f99c344a0d15a2ea749ac30d6eb','quiz-round myhmzlee_04934a0a-1d75-43dc-a020-7e892c3b57b2','quiz-round','myhmzlee_04934a0a-1d75-43dc-a020-7e892c3b57b2','2027-01-04T18:52:28.310+00:00','{"address":"/quiz?seed=151312&n=5&depth=senior&kind=drills&of=all&ask=redlock-validity.dynamodb-takeover.lease-renew-every.zookeeper-client-clock.client-go-stops&round=myhmzlee","drills":[{"quizId":"redlock-validity","given":[],"sureness":0,"correct":false,"late":false}]}');
INSERT INTO Draft VALUES('b5192f99c344a0d15a2ea749ac30d6eb','quiz-round myhmzlee_04bfd8b4-0f01-4eaa-9636-981fa37461cb','quiz-round','myhmzlee_04bfd8b4-0f01-4eaa-9636-981fa37461cb','2027-01-04T18:52:30.795+00:00','{"address":"/quiz?seed=151312&n=5&depth=senior&kind=drills&of=all&ask=redlock-validity.dynamodb-takeover.lease-renew-every.zookeeper-client-clock.client-go-stops&round=myhmzlee","drills":[{"quizId":"dynamodb-takeover","given":[],"sureness":0,"correct":false,"late":false}]}');
INSERT INTO Draft VALUES('b5192f99c344a0d15a2ea749ac30d6eb','quiz-round myhmzph9','quiz-round','myhmzph9','2027-01-04T18:52:34.000+00:00','{"address":"/quiz?seed=5&n=10&depth=staff&ask=fencing-case-database.fencing-case-etcd.redis-quiz-release.bathroom-key-quiz-1&round=myhmzph9","drills":[]}');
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
INSERT INTO Device VALUES('ELKDboMjRwzTm3bC','0e0abbdbabafc9763499c99915eaac95',0);
INSERT INTO Device VALUES('xdhQvpXxHQS3tT3X','b5192f99c344a0d15a2ea749ac30d6eb',0);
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
