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
INSERT INTO _prisma_migrations VALUES('8fc3cf35-61f7-4d2c-8fcb-bb9fd4946d6b','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-04T17:39:57.438+00:00','20261123010111_first',NULL,NULL,'2027-01-04T17:39:57.437+00:00',1);
INSERT INTO _prisma_migrations VALUES('fbbf4a4d-72d1-49c6-a243-78273d0cca81','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-04T17:39:57.439+00:00','20261123073826_level_results',NULL,NULL,'2027-01-04T17:39:57.438+00:00',1);
INSERT INTO _prisma_migrations VALUES('3cfa1008-b8b2-4485-ae38-511412b1a92f','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-04T17:39:57.439+00:00','20261123074204_predictions',NULL,NULL,'2027-01-04T17:39:57.439+00:00',1);
INSERT INTO _prisma_migrations VALUES('d3c2bcf7-12a4-4361-a2f2-b52badd17e4a','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-04T17:39:57.439+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-04T17:39:57.439+00:00',1);
INSERT INTO _prisma_migrations VALUES('23479c96-49c3-4252-8ff4-377e825500b5','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-04T17:39:57.440+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-04T17:39:57.439+00:00',1);
INSERT INTO _prisma_migrations VALUES('4d82366b-dd17-406f-93a4-604cdd348004','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-04T17:39:57.440+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-04T17:39:57.440+00:00',1);
INSERT INTO _prisma_migrations VALUES('d3000bd4-43d1-42e6-9818-43a67077b14a','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-04T17:39:57.441+00:00','20261225065018_interviews',NULL,NULL,'2027-01-04T17:39:57.440+00:00',1);
INSERT INTO _prisma_migrations VALUES('be1caf09-4c0a-4adc-be51-1bd3c3e83e7f','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-04T17:39:57.441+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-04T17:39:57.441+00:00',1);
INSERT INTO _prisma_migrations VALUES('890ce2b0-6c9f-49ee-bbd5-d9bd0a393e5d','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-04T17:39:57.442+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-04T17:39:57.441+00:00',1);
INSERT INTO _prisma_migrations VALUES('0db6ac94-43b1-42e2-b9ee-d51112c8a8f1','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-04T17:39:57.446+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-04T17:39:57.446+00:00',1);
INSERT INTO _prisma_migrations VALUES('4378ca85-eb55-43f5-a6ff-6d4e805ed6b7','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-04T17:39:57.447+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-04T17:39:57.446+00:00',1);
INSERT INTO _prisma_migrations VALUES('f43daea6-b9aa-478a-9581-9f079d3a90cb','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-04T17:39:57.447+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-04T17:39:57.447+00:00',1);
INSERT INTO _prisma_migrations VALUES('fa5ab31e-ee7e-4c8f-8e6b-1e0158452fb3','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-04T17:39:57.447+00:00','20261227003550_throttles',NULL,NULL,'2027-01-04T17:39:57.447+00:00',1);
INSERT INTO _prisma_migrations VALUES('e826b71c-4fa5-4cba-8592-9009eed59404','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-04T17:39:57.447+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-04T17:39:57.447+00:00',1);
INSERT INTO _prisma_migrations VALUES('56a23e05-93e9-4427-abe1-2bd6392e50ec','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-04T17:39:57.448+00:00','20261230115111_language_model',NULL,NULL,'2027-01-04T17:39:57.447+00:00',1);
INSERT INTO _prisma_migrations VALUES('842acfd9-c40a-486b-ae75-1cebb60f0ae4','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-04T17:39:57.448+00:00','20270101104519_drafts',NULL,NULL,'2027-01-04T17:39:57.448+00:00',1);
INSERT INTO _prisma_migrations VALUES('83c689e1-4649-417e-9afc-672c428cec42','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-04T17:39:57.448+00:00','20270101104853_devices',NULL,NULL,'2027-01-04T17:39:57.448+00:00',1);
INSERT INTO _prisma_migrations VALUES('2f8b9063-59c1-4433-b646-cc8b310d97b2','dc91549c5ef082bf170bb4f265e2bb99476e9f332c545c39987aae6973fd8b8f','2027-01-04T17:39:57.448+00:00','20270102234627_miss_is_lapse',NULL,NULL,'2027-01-04T17:39:57.448+00:00',1);
INSERT INTO _prisma_migrations VALUES('aaa7fade-78fe-4eb1-ad48-4a363a2c49bf','5b4069ccea8a56c6b1958377f0137841e9af40a697f25e93954630cb504cef98','2027-01-04T17:39:57.449+00:00','20270104103934_promised_steps',NULL,NULL,'2027-01-04T17:39:57.448+00:00',1);
INSERT INTO _prisma_migrations VALUES('77ab927f-7948-45b7-bdcb-15399d7a51d3','cae8ea5d12439371f4f5df83188b8b415b79ead4d833ec6698db825abe3d742c','2027-01-04T17:39:57.449+00:00','20270104173503_quiz_rounds',NULL,NULL,'2027-01-04T17:39:57.449+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('7caf03aaec044aafad1cca8611e6479d',NULL,NULL,NULL,'2027-01-04T17:40:07.413+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO User VALUES('b3c90326ac59e043392ac0751a48f456',NULL,NULL,NULL,'2027-01-04T17:40:10.991+00:00',0,NULL,NULL,NULL,NULL);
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
INSERT INTO CardState VALUES('7caf03aaec044aafad1cca8611e6479d','options-db-hot-row',1,'2027-01-04T17:40:07.287+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T17:40:07.287+00:00');
INSERT INTO CardState VALUES('b3c90326ac59e043392ac0751a48f456','leases-third',1,'2027-01-04T17:40:10.921+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T17:40:10.921+00:00');
INSERT INTO CardState VALUES('b3c90326ac59e043392ac0751a48f456','dynamodb-takeover',1,'2027-01-04T17:40:13.508+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T17:40:13.508+00:00');
INSERT INTO CardState VALUES('b3c90326ac59e043392ac0751a48f456','missed-quiz-fencing-case-etcd',1,'2027-01-04T17:40:17.869+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0,'2027-01-04T17:40:17.869+00:00');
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
INSERT INTO ReviewLog VALUES('c5bd2231-d055-4593-9ed0-72b8e4befa87 options-db-hot-row','7caf03aaec044aafad1cca8611e6479d','options-db-hot-row',1,'miss',NULL,NULL,'2027-01-04T17:40:07.287+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('03be4cf0-b63e-4f8a-92b8-3c2b93bac111 leases-third','b3c90326ac59e043392ac0751a48f456','leases-third',1,'miss',NULL,NULL,'2027-01-04T17:40:10.921+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c520d043-7aba-40d7-af4e-5c4477ddf07b dynamodb-takeover','b3c90326ac59e043392ac0751a48f456','dynamodb-takeover',1,'miss',NULL,NULL,'2027-01-04T17:40:13.508+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('3463a05b-7737-42a1-9b3f-827f3d7dbf5d missed-quiz-fencing-case-etcd','b3c90326ac59e043392ac0751a48f456','missed-quiz-fencing-case-etcd',1,'miss',NULL,NULL,'2027-01-04T17:40:17.869+00:00',NULL,NULL);
CREATE TABLE IF NOT EXISTS "QuizAnswer" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "quizId" TEXT NOT NULL,
    "given" TEXT NOT NULL,
    "correct" BOOLEAN NOT NULL,
    "at" DATETIME NOT NULL, "sureness" INTEGER, "round" TEXT,
    CONSTRAINT "QuizAnswer_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO QuizAnswer VALUES('623fdf87-f399-43ea-8d12-d3cf7829b592','b3c90326ac59e043392ac0751a48f456','fencing-case-database','[0]',1,'2027-01-04T17:40:16.389+00:00',0,'myhkeqy2');
INSERT INTO QuizAnswer VALUES('65100980-0598-490c-96a6-4a1d7188b425','b3c90326ac59e043392ac0751a48f456','fencing-case-etcd','[1]',0,'2027-01-04T17:40:17.864+00:00',0,'myhkeqy2');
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
INSERT INTO RuleChange VALUES('elapsed-days','2027-01-04T17:39:57.440+00:00');
INSERT INTO RuleChange VALUES('same-day','2027-01-04T17:39:57.441+00:00');
INSERT INTO RuleChange VALUES('miss-is-lapse','2027-01-04T17:39:57.448+00:00');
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
INSERT INTO Throttle VALUES('5auUXbvzNwPTUScxY4VmvacPRHiOHtbFDFsGu7BjpeM','[1799084407353,1799084410982]','2027-01-04T18:40:10.982+00:00');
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
INSERT INTO Draft VALUES('7caf03aaec044aafad1cca8611e6479d','quiz-round myhkejfs','quiz-round','myhkejfs','2027-01-04T17:40:07.293+00:00','{"address":"/quiz?seed=612736&n=3&depth=senior&kind=drills&of=all&ask=hot-row.redlock-too-late.lease-stop-by&round=myhkejfs","drills":[{"quizId":"hot-row","given":[],"sureness":0,"correct":false,"late":false}]}');
INSERT INTO Draft VALUES('b3c90326ac59e043392ac0751a48f456','quiz-round myhkeme9','quiz-round','myhkeme9','2027-01-04T17:40:13.516+00:00','{"address":"/quiz?seed=309164&n=5&depth=senior&kind=drills&of=all&ask=etcd-keepalive.dynamodb-takeover.redlock-validity.hot-row.zookeeper-client-clock&round=myhkeme9","drills":[{"quizId":"etcd-keepalive","given":[],"sureness":0,"correct":false,"late":false},{"quizId":"dynamodb-takeover","given":[],"sureness":0,"correct":false,"late":false}]}');
INSERT INTO Draft VALUES('b3c90326ac59e043392ac0751a48f456','quiz-round myhkeqy2','quiz-round','myhkeqy2','2027-01-04T17:40:17.870+00:00','{"address":"/quiz?seed=5&n=10&depth=staff&ask=fencing-case-database.fencing-case-etcd.redis-quiz-release.bathroom-key-quiz-1&round=myhkeqy2","drills":[]}');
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
INSERT INTO Device VALUES('0LPkRpI6ijQiKQew','7caf03aaec044aafad1cca8611e6479d',0);
INSERT INTO Device VALUES('pvZcVwKEu2j71Yan','b3c90326ac59e043392ac0751a48f456',0);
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
