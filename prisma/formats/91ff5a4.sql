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
INSERT INTO _prisma_migrations VALUES('4196d5c4-e218-4ace-ac65-72b8dde3920e','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-04T11:07:17.760+00:00','20261123010111_first',NULL,NULL,'2027-01-04T11:07:17.759+00:00',1);
INSERT INTO _prisma_migrations VALUES('30380b7c-6770-4b61-91d5-b8b2a8682069','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-04T11:07:17.760+00:00','20261123073826_level_results',NULL,NULL,'2027-01-04T11:07:17.760+00:00',1);
INSERT INTO _prisma_migrations VALUES('7385a84b-7c08-46a6-802e-ded032e4397d','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-04T11:07:17.761+00:00','20261123074204_predictions',NULL,NULL,'2027-01-04T11:07:17.760+00:00',1);
INSERT INTO _prisma_migrations VALUES('2edada7a-6fdd-4473-aed4-1f124420ffd4','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-04T11:07:17.761+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-04T11:07:17.761+00:00',1);
INSERT INTO _prisma_migrations VALUES('7d09e7f1-d3ba-4c56-9288-7951ff0a6f48','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-04T11:07:17.761+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-04T11:07:17.761+00:00',1);
INSERT INTO _prisma_migrations VALUES('d11e33d4-0ba3-49c8-ae23-f9202bb23e1b','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-04T11:07:17.761+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-04T11:07:17.761+00:00',1);
INSERT INTO _prisma_migrations VALUES('c2542fa1-d6e9-40d3-a33f-0e668d772dc6','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-04T11:07:17.762+00:00','20261225065018_interviews',NULL,NULL,'2027-01-04T11:07:17.761+00:00',1);
INSERT INTO _prisma_migrations VALUES('580a557b-0b1b-41b8-903a-539e638d1c6e','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-04T11:07:17.762+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-04T11:07:17.762+00:00',1);
INSERT INTO _prisma_migrations VALUES('9559673d-03d5-471e-aa0c-1fc566e66e2f','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-04T11:07:17.763+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-04T11:07:17.762+00:00',1);
INSERT INTO _prisma_migrations VALUES('dda8b8fe-f040-434a-bfd6-d09c5f892257','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-04T11:07:17.763+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-04T11:07:17.763+00:00',1);
INSERT INTO _prisma_migrations VALUES('56af40a2-424e-48ad-82c4-6cad1c6ba2e3','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-04T11:07:17.764+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-04T11:07:17.763+00:00',1);
INSERT INTO _prisma_migrations VALUES('5d336fcf-7833-478e-baec-9b971eb77f65','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-04T11:07:17.764+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-04T11:07:17.764+00:00',1);
INSERT INTO _prisma_migrations VALUES('7587583e-1720-4a86-9705-88e03ef44c90','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-04T11:07:17.764+00:00','20261227003550_throttles',NULL,NULL,'2027-01-04T11:07:17.764+00:00',1);
INSERT INTO _prisma_migrations VALUES('4c1d0aa5-5c25-4d83-9093-613a35f06fb0','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-04T11:07:17.765+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-04T11:07:17.764+00:00',1);
INSERT INTO _prisma_migrations VALUES('00bb761b-b899-4161-b338-08f3a110e41b','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-04T11:07:17.765+00:00','20261230115111_language_model',NULL,NULL,'2027-01-04T11:07:17.765+00:00',1);
INSERT INTO _prisma_migrations VALUES('47eb3ba1-1fb0-48c1-a74a-f4f92d9bcd77','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-04T11:07:17.765+00:00','20270101104519_drafts',NULL,NULL,'2027-01-04T11:07:17.765+00:00',1);
INSERT INTO _prisma_migrations VALUES('0bec7b5f-b736-41bd-8e2a-5dd5ec9f9c0e','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-04T11:07:17.765+00:00','20270101104853_devices',NULL,NULL,'2027-01-04T11:07:17.765+00:00',1);
INSERT INTO _prisma_migrations VALUES('61cc6d58-4dc3-44b6-8ead-662ea1ed34c7','dc91549c5ef082bf170bb4f265e2bb99476e9f332c545c39987aae6973fd8b8f','2027-01-04T11:07:17.766+00:00','20270102234627_miss_is_lapse',NULL,NULL,'2027-01-04T11:07:17.765+00:00',1);
INSERT INTO _prisma_migrations VALUES('acab58d8-fa61-45cb-8cae-f89131f70f21','5b4069ccea8a56c6b1958377f0137841e9af40a697f25e93954630cb504cef98','2027-01-04T11:07:17.766+00:00','20270104103934_promised_steps',NULL,NULL,'2027-01-04T11:07:17.766+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO User VALUES('6afdce14-323f-4405-af72-6dbd40ff289d',NULL,NULL,NULL,'2027-01-04T19:00:00.000+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO User VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c',NULL,NULL,NULL,'2027-01-04T19:00:00.000+00:00',0,NULL,NULL,NULL,NULL);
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
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-race',1,'2027-01-04T20:10:30.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:00:30.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-conditional-update',1,'2027-01-04T20:11:01.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:01:01.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-constraint',1,'2027-01-04T20:11:32.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:01:32.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-mutex',1,'2027-01-04T20:12:03.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:02:03.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','answer-template-empty-blanks',1,'2027-01-04T20:12:34.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:02:34.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-expired-hold',1,'2027-01-04T20:13:05.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:03:05.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','options-setnx',1,'2027-01-04T20:25:32.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:15:32.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','options-release',1,'2027-01-04T20:26:03.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:16:03.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','recall-simplest',1,'2027-01-04T20:26:34.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:16:34.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','recall-ttl-too-short',1,'2027-01-04T20:27:05.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:17:05.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','recall-ttl-too-long',1,'2027-01-04T20:27:36.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:17:36.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','recall-ttl-dilemma',1,'2027-01-04T20:28:07.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:18:07.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','thirty-seconds-purposes',1,'2027-01-04T20:28:38.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:18:38.000+00:00',0,NULL,0,NULL);
INSERT INTO CardState VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','pauses-gap',1,'2027-01-04T20:32:33.000+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2027-01-04T20:22:33.000+00:00',0,NULL,0,NULL);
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
INSERT INTO ReviewLog VALUES('97cb1544-9a1e-4201-8510-1ec8ca352eb0','5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-race',1,'grade',3,NULL,'2027-01-04T20:00:30.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('e24e906a-b116-4567-a48d-e48271a630f4','5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-conditional-update',1,'grade',3,NULL,'2027-01-04T20:01:01.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c3f820d3-c08b-4112-bc8b-eab320d3d50f','5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-constraint',1,'grade',3,NULL,'2027-01-04T20:01:32.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c44aac09-a959-45cc-8a35-4a0d532fe55c','5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-mutex',1,'grade',3,NULL,'2027-01-04T20:02:03.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c1047898-0a8c-4242-878e-34ab7a09bd4e','5ec83f0f-5c77-4658-8080-0205101cdc8c','answer-template-empty-blanks',1,'grade',3,NULL,'2027-01-04T20:02:34.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('2d5e782d-b0bf-448b-894b-c13e55e3d579','5ec83f0f-5c77-4658-8080-0205101cdc8c','seat-14a-expired-hold',1,'grade',3,NULL,'2027-01-04T20:03:05.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('d2bf64cb-e7a8-4684-acd2-d0d7d4ddca85','5ec83f0f-5c77-4658-8080-0205101cdc8c','options-setnx',1,'grade',3,NULL,'2027-01-04T20:15:32.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('1f33f744-d31b-4d4f-b155-a6d0ace28397','5ec83f0f-5c77-4658-8080-0205101cdc8c','options-release',1,'grade',3,NULL,'2027-01-04T20:16:03.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('10b1f152-98ea-476a-ad47-33ea394e8a1d','5ec83f0f-5c77-4658-8080-0205101cdc8c','recall-simplest',1,'grade',3,NULL,'2027-01-04T20:16:34.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('8079b101-5a56-49c7-a65e-dc10d9108125','5ec83f0f-5c77-4658-8080-0205101cdc8c','recall-ttl-too-short',1,'grade',3,NULL,'2027-01-04T20:17:05.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('9fa964b9-b586-4991-a485-9526baed647f','5ec83f0f-5c77-4658-8080-0205101cdc8c','recall-ttl-too-long',1,'grade',3,NULL,'2027-01-04T20:17:36.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('275747d5-d3b1-4f1c-9dff-9777785719ac','5ec83f0f-5c77-4658-8080-0205101cdc8c','recall-ttl-dilemma',1,'grade',3,NULL,'2027-01-04T20:18:07.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('63f8874e-fd67-49e4-b8fa-12fed2568740','5ec83f0f-5c77-4658-8080-0205101cdc8c','thirty-seconds-purposes',1,'grade',3,NULL,'2027-01-04T20:18:38.000+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('96f93bf3-c946-4972-948c-8614e5328dff','5ec83f0f-5c77-4658-8080-0205101cdc8c','pauses-gap',1,'grade',3,NULL,'2027-01-04T20:22:33.000+00:00',NULL,NULL);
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
INSERT INTO Attempt VALUES('cc24001b-89a5-4b22-bc0a-94be5433b227','5ec83f0f-5c77-4658-8080-0205101cdc8c','booking','{}','',60,'[0,1,2,3]','2027-01-04T20:08:01.000+00:00','{"format":3,"version":0,"stage":"end","level":"senior","answer":{"text":"","hearing":{"score":0,"points":[],"mistakes":[],"tooLittle":false},"corrections":{}},"untaught":["payment-order","lock-optional"],"whatIfs":[{"gap":"no-lock-first","question":"Ann and Ben want 14A, on different servers. What has the final say?"},{"gap":"conditional-update","question":"Both servers see 14A as free. What stops the second one?"},{"gap":"unique-constraint","question":"Another team’s script issues a second ticket for 14A. What stops it?"},{"gap":"expiring-hold","question":"Ann picks 14A and walks away. How long is it hers, and what if she pays late?"},{"gap":"why-not","question":"Why not lock each seat with Redlock?"}],"replies":[{"id":"f9e20bb1-7fe7-4f49-99d6-883ff12c0d4b","at":1799093281000,"to":{"gap":"no-lock-first","question":"Ann and Ben want 14A, on different servers. What has the final say?"},"turn":null},{"id":"9160a789-a338-41ff-9ef3-d7c2adcd2c54","at":1799093283000,"to":{"gap":"conditional-update","question":"Both servers see 14A as free. What stops the second one?"},"turn":null},{"id":"796605d7-2e0b-4be4-89b8-40c2ef06e6b3","at":1799093285000,"to":{"gap":"unique-constraint","question":"Another team’s script issues a second ticket for 14A. What stops it?"},"turn":null},{"id":"284d23e0-0b16-4783-a834-042f094221ce","at":1799093287000,"to":{"gap":"expiring-hold","question":"Ann picks 14A and walks away. How long is it hers, and what if she pays late?"},"turn":null},{"id":"6c92631f-5086-4a5b-9442-511f4c256548","at":1799093289000,"to":{"gap":"why-not","question":"Why not lock each seat with Redlock?"},"turn":null}],"picks":[{"id":"767f84fd-6ae1-4f6a-bac2-0b5b8b6330f7","at":1799093282000,"point":"no-lock-first","way":"database","answerId":"answer-19htkxc"},{"id":"74d62b4a-f71a-4a9e-ace4-c4d29bdd30f0","at":1799093284000,"point":"conditional-update","way":"if-free","answerId":"answer-19htkxc"},{"id":"9b02021b-41c8-499b-a442-0ba72cf041bb","at":1799093286000,"point":"unique-constraint","way":"flight-and-seat","answerId":"answer-19htkxc"},{"id":"eb1b897d-b3f7-43b4-8f8b-621247185a6e","at":1799093288000,"point":"expiring-hold","way":"stored","answerId":"answer-19htkxc"}],"repairs":[],"dismissals":[],"rounds":[],"cards":[]}',0);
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
INSERT INTO Prediction VALUES('49e88a07-9051-4882-91b5-75a35487c2fa','5ec83f0f-5c77-4658-8080-0205101cdc8c','crash-holder','after-crash','after-lease',0,1,'2027-01-04T20:18:39.000+00:00');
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
INSERT INTO "Plan" VALUES('6afdce14-323f-4405-af72-6dbd40ff289d','2027-01-11',25,'senior','[]','UTC','2027-01-04T19:00:00.000+00:00',NULL,'2027-01-04',NULL,NULL);
INSERT INTO "Plan" VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','2027-01-11',25,'senior','[]','UTC','2027-01-04T19:00:00.000+00:00',NULL,'2027-01-04',NULL,'{"interview":"2027-01-11","minutes":25,"kept":[],"evenings":[{"date":"2027-01-04","steps":[{"kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout"],"minutes":8},{"kind":"answer","question":"booking","minutes":7},{"kind":"lesson","slug":"redis","passages":["intro","acquire","release-and-extend","too-short-or-too-long","when-the-work-takes-longer-than-the-lease","first-ask-what-it-is-for"],"minutes":7},{"kind":"lesson","slug":"fencing","passages":["intro","a-paused-holder-wakes-up","why-checking-the-lease-cannot-close-the-gap"],"minutes":3}]},{"date":"2027-01-05","steps":[{"kind":"answer","question":"redis-lock","minutes":7},{"kind":"lesson","slug":"fencing","passages":["what-the-resource-must-do","the-check-and-where-the-number-comes-from","when-the-old-write-arrives-first","would-a-better-lock-help","claiming-a-job-from-a-table"],"minutes":4},{"kind":"answer","question":"long-job","minutes":7},{"kind":"lesson","slug":"redlock-debate","passages":["intro","one-lock-granted-twice","what-redlock-is"],"minutes":2}]},{"date":"2027-01-06","steps":[{"kind":"lesson","slug":"redlock-debate","passages":["what-the-lock-is-for","tokens","clocks","pauses-and-restarts","summarising-the-debate","in-30-seconds"],"minutes":6},{"kind":"lesson","slug":"trade-offs","passages":["intro","five-locks-one-fault","four-properties-of-a-good-lock","latency-throughput-and-cost","which-one-to-choose","in-30-seconds","how-to-say-it-in-the-interview"],"minutes":6},{"kind":"answer","question":"which-lock","minutes":7}]},{"date":"2027-01-07","steps":[{"kind":"lesson","slug":"use-cases","passages":["intro","cron-jobs-the-job-that-ran-twice","one-row-for-each-run","what-is-left-for-the-lock","in-30-seconds"],"minutes":7},{"kind":"lesson","slug":"common-mistakes","passages":["intro","just-use-redis-setnx","set-a-long-ttl-to-be-safe","locks-solve-all-concurrency-problems","how-to-improve-a-weak-answer","in-30-seconds"],"minutes":8},{"kind":"lesson","slug":"idempotency","passages":["intro","a-timeout-means-unknown","make-the-retry-harmless"],"minutes":4}]},{"date":"2027-01-08","steps":[{"kind":"lesson","slug":"idempotency","passages":["the-card-was-charged-and-then-you-crashed"],"minutes":2},{"kind":"lesson","slug":"sql","passages":["intro","a-transaction-is-not-enough","lock-the-row","two-rows-two-orders","optimistic-or-pessimistic-locking","which-of-the-two"],"minutes":7},{"kind":"lesson","slug":"leader-election","passages":["intro","why-have-a-leader","why-a-lock-service","electing-a-leader-with-a-lease","five-servers-split-three-and-two","when-the-old-leader-comes-back"],"minutes":7},{"kind":"lesson","slug":"scale","passages":["intro","hot-rows","why-the-whole-shop-goes-down"],"minutes":4}]},{"date":"2027-01-09","steps":[{"kind":"lesson","slug":"scale","passages":["flash-sales","the-sale-itself"],"minutes":2},{"kind":"lesson","slug":"sagas","passages":["intro","steps-and-compensations","when-the-worker-crashes-or-a-step-times-out"],"minutes":5},{"kind":"answer","question":"booking","minutes":4,"isRehearsal":true},{"kind":"answer","question":"redis-lock","minutes":4,"isRehearsal":true},{"kind":"answer","question":"long-job","minutes":4,"isRehearsal":true}]},{"date":"2027-01-10","steps":[{"kind":"mock","minutes":12},{"kind":"template","question":"which-lock","minutes":5},{"kind":"wizard","minutes":3}]}]}');
CREATE TABLE IF NOT EXISTS "Evening" (
    "userId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "steps" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,

    PRIMARY KEY ("userId", "date"),
    CONSTRAINT "Evening_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Evening VALUES('5ec83f0f-5c77-4658-8080-0205101cdc8c','2027-01-04','[{"minutes":8,"outcome":"done","kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout"]},{"minutes":7,"outcome":"done","kind":"answer","question":"booking"},{"minutes":7,"outcome":"done","kind":"lesson","slug":"redis","passages":["intro","acquire","release-and-extend","too-short-or-too-long","when-the-work-takes-longer-than-the-lease","first-ask-what-it-is-for"]},{"minutes":3,"kind":"lesson","slug":"fencing","passages":["intro","a-paused-holder-wakes-up","why-checking-the-lease-cannot-close-the-gap"],"outcome":"done"}]','2027-01-04T20:00:00.000+00:00','2027-01-04T20:25:03.000+00:00');
CREATE TABLE IF NOT EXISTS "RuleChange" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "since" DATETIME NOT NULL
);
INSERT INTO RuleChange VALUES('elapsed-days','2027-01-04T11:07:17.761+00:00');
INSERT INTO RuleChange VALUES('same-day','2027-01-04T11:07:17.762+00:00');
INSERT INTO RuleChange VALUES('miss-is-lapse','2027-01-04T11:07:17.766+00:00');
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
INSERT INTO Throttle VALUES('C8xfhxjE6IsIwGZgQwSBkKk89lSYX-ZnQryZeMuXUtQ','[1799089200000,1799089200000]','2027-01-04T20:00:00.000+00:00');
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
