PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE "Attempt" (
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
INSERT INTO "Attempt" VALUES('05399dec-d8de-478c-b68f-056944476f72','f0a0d79a-f3c4-41d8-a662-8b1c24c2d7d6','payments','{}','I send an idempotency key with each charge.',0,'[]','2027-01-01T12:10:38.178+00:00','{"format":3,"version":0,"stage":"follow-up","level":"senior","answer":{"text":"I send an idempotency key with each charge.","hearing":{"score":0.243,"points":[{"id":"same-key","sure":false,"evidence":[{"start":0,"end":42,"text":"I send an idempotency key with each charge"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"idempotency-key","stance":"used","confidence":0.449,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":42,"text":"I send an idempotency key with each charge"}},{"idea":"changing-key","stance":"used","confidence":0.114,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":42,"text":"I send an idempotency key with each charge"}},{"idea":"idempotency-key","stance":"used","confidence":0.25,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":42,"text":"I send an idempotency key with each charge"}}],"ways":[],"hasLock":false},"corrections":{}},"untaught":[],"whatIfs":[{"gap":"same-key","question":"The request to charge order 42 reaches the provider twice. What stops the second charge?"},{"gap":"resolve-unknown","question":"What if the call to the provider times out, and so does everything else that you try that day?","isTrap":true}],"replies":[],"picks":[],"repairs":[],"dismissals":[],"rounds":[],"cards":null}',NULL);
INSERT INTO "Attempt" VALUES('15d9a5ca-1008-46dc-a672-b8257c96ef45','aed01581-8f6a-423b-864c-450647020810','redis-lock','{}','I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine.',0,'[]','2027-01-01T12:10:41.773+00:00','{"format":3,"version":0,"stage":"follow-up","level":"senior","answer":{"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine.","hearing":{"score":0.459,"points":[{"id":"atomic-acquire","sure":true,"evidence":[{"start":0,"end":99,"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine"}]},{"id":"unique-value","sure":true,"evidence":[{"start":25,"end":43,"text":"and a random value"}]},{"id":"renewal","sure":true,"evidence":[{"start":0,"end":99,"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"atomic-acquire","stance":"used","confidence":0.882,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":99,"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine"}},{"idea":"renewal","stance":"used","confidence":0.929,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":99,"text":"I acquire with SET NX PX and a random value. A watchdog renews it every 10 seconds while it is mine"}},{"idea":"set-nx","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":24,"text":"I acquire with SET NX PX"}},{"idea":"unique-value","stance":"used","confidence":0.835,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":25,"end":43,"text":"and a random value"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":25,"end":43,"text":"and a random value"}},{"idea":"renewal","stance":"used","confidence":0,"isNamed":false,"about":[],"amounts":[{"role":"renewal","value":10,"unit":"seconds"}],"evidence":{"start":45,"end":99,"text":"A watchdog renews it every 10 seconds while it is mine"}},{"idea":"renewal","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":45,"end":55,"text":"A watchdog"}}],"ways":[{"point":"atomic-acquire","id":"one-set","says":"I acquire the lock with one `SET` on the report’s key, with `NX` and a TTL.","evidence":[{"start":15,"end":24,"text":"SET NX PX"}]},{"point":"unique-value","id":"random","says":"The key holds a new random value for each attempt.","evidence":[{"start":31,"end":43,"text":"random value"}]},{"point":"renewal","id":"extend-own","says":"During a render, I renew well before expiry if the value is mine, and otherwise stop.","evidence":[{"start":47,"end":99,"text":"watchdog renews it every 10 seconds while it is mine"}]}],"hasLock":true},"corrections":{}},"untaught":[],"whatIfs":[{"gap":"backoff","question":"Nineteen workers find the lock taken. What do they do next?"},{"gap":"safe-release","question":"What if a worker freezes for fifteen minutes just as it finishes a report, and then carries on?","isTrap":true}],"replies":[{"id":"0e89ee96-d122-4905-9a2f-23e722df26c9","at":1798805456021,"to":{"gap":"backoff","question":"Nineteen workers find the lock taken. What do they do next?"},"turn":{"text":"Größe 錠 retries after a random delay, up to a deadline.","hearing":{"score":0.204,"points":[{"id":"backoff","sure":true,"evidence":[{"start":0,"end":54,"text":"Größe 錠 retries after a random delay, up to a deadline"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"backoff","stance":"used","confidence":0.802,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":54,"text":"Größe 錠 retries after a random delay, up to a deadline"}},{"idea":"retry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":36,"text":"Größe 錠 retries after a random delay"}}],"ways":[{"point":"backoff","id":"retry-later","says":"Workers that find the lock taken wait between tries, up to a deadline.","evidence":[{"start":8,"end":54,"text":"retries after a random delay, up to a deadline"}]}]},"corrections":{}}},{"id":"a24ea3e3-18b1-49e0-84e5-0b6e218af92b","at":1798805456908,"to":{"gap":"backoff","question":"Nineteen workers find the lock taken. What do they do next?"},"turn":{"text":"On the phone I say that a script compares my value before it deletes the key.","hearing":{"score":0.199,"points":[{"id":"safe-release","sure":true,"evidence":[{"start":13,"end":76,"text":"I say that a script compares my value before it deletes the key"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"blind-release","stance":"used","confidence":0.24,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":76,"text":"On the phone I say that a script compares my value before it deletes the key"}},{"idea":"backoff","stance":"used","confidence":0.173,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":76,"text":"On the phone I say that a script compares my value before it deletes the key"}},{"idea":"owner-check","stance":"used","confidence":0.375,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":13,"end":76,"text":"I say that a script compares my value before it deletes the key"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":13,"end":76,"text":"I say that a script compares my value before it deletes the key"}},{"idea":"delete-command","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":61,"end":76,"text":"deletes the key"}}],"ways":[{"point":"safe-release","id":"one-step","says":"To release the lock, I compare my value and delete, in one script or command.","evidence":[{"start":26,"end":68,"text":"script compares my value before it deletes"}]}],"hasLock":true},"corrections":{}}}],"picks":[],"repairs":[],"dismissals":[],"rounds":[],"cards":["safe-release"]}',NULL);
CREATE TABLE "CardState" (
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
INSERT INTO "CardState" VALUES('aed01581-8f6a-423b-864c-450647020810','practice-redis-lock-safe-release',1,'2027-01-01T12:11:24.458+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
CREATE TABLE "Device" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "ownerId" TEXT NOT NULL,
    "isSignedOut" BOOLEAN NOT NULL DEFAULT false,
    CONSTRAINT "Device_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "Device" VALUES('ERE1vz1jSp4GQeFk','f0a0d79a-f3c4-41d8-a662-8b1c24c2d7d6',0);
INSERT INTO "Device" VALUES('ov64Jz-rsOM358Aj','aed01581-8f6a-423b-864c-450647020810',0);
INSERT INTO "Device" VALUES('jkSidTSgv4mNM2LW','aed01581-8f6a-423b-864c-450647020810',0);
INSERT INTO "Device" VALUES('9jkZbM6aEvAtKm-x','aed01581-8f6a-423b-864c-450647020810',1);
CREATE TABLE "Draft" (
    "userId" TEXT NOT NULL,
    "id" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "writer" TEXT NOT NULL,
    "at" DATETIME NOT NULL,
    "value" TEXT,

    PRIMARY KEY ("userId", "id"),
    CONSTRAINT "Draft_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "Draft" VALUES('f0a0d79a-f3c4-41d8-a662-8b1c24c2d7d6','payments.spoken ca93ef9d-1c7d-42ce-be70-b7846bf9181e','payments.spoken','ca93ef9d-1c7d-42ce-be70-b7846bf9181e','2027-01-01T12:10:37.302+00:00',NULL);
INSERT INTO "Draft" VALUES('aed01581-8f6a-423b-864c-450647020810','redis-lock.spoken 53f64a10-82c5-411b-841c-42b1a164c220','redis-lock.spoken','53f64a10-82c5-411b-841c-42b1a164c220','2027-01-01T12:10:40.918+00:00',NULL);
INSERT INTO "Draft" VALUES('aed01581-8f6a-423b-864c-450647020810','15d9a5ca-1008-46dc-a672-b8257c96ef45.backoff c226c815-1549-4b19-b96e-ef761c82fa6c','15d9a5ca-1008-46dc-a672-b8257c96ef45.backoff','c226c815-1549-4b19-b96e-ef761c82fa6c','2027-01-01T12:10:54.435+00:00',NULL);
INSERT INTO "Draft" VALUES('aed01581-8f6a-423b-864c-450647020810','15d9a5ca-1008-46dc-a672-b8257c96ef45.backoff d71720a4-931a-40a5-8c2d-b37aa8817fbc','15d9a5ca-1008-46dc-a672-b8257c96ef45.backoff','d71720a4-931a-40a5-8c2d-b37aa8817fbc','2027-01-01T12:10:55.228+00:00',NULL);
INSERT INTO "Draft" VALUES('aed01581-8f6a-423b-864c-450647020810','cron.spoken 2c4b9ff2-8f19-4836-a2eb-7341d98526ed','cron.spoken','2c4b9ff2-8f19-4836-a2eb-7341d98526ed','2027-01-01T12:11:00.838+00:00','{"text":"Half an answer on the laptop","seconds":0}');
INSERT INTO "Draft" VALUES('aed01581-8f6a-423b-864c-450647020810','cron.spoken 2d10c878-0338-47a7-9298-c9e4ea1c5faa','cron.spoken','2d10c878-0338-47a7-9298-c9e4ea1c5faa','2027-01-01T12:11:01.568+00:00','{"text":"Another half on the phone","seconds":0}');
INSERT INTO "Draft" VALUES('aed01581-8f6a-423b-864c-450647020810','first-try.seat-14a af1afde2-f727-4ded-91e4-27a4ee6083ac','first-try.seat-14a','af1afde2-f727-4ded-91e4-27a4ee6083ac','2027-01-01T12:11:18.925+00:00','{"text":"My first try is a lock on the seat."}');
INSERT INTO "Draft" VALUES('aed01581-8f6a-423b-864c-450647020810','place.seat-14a latest','place.seat-14a','latest','2027-01-01T12:11:23.655+00:00','{"heading":"intro","offset":2}');
INSERT INTO "Draft" VALUES('aed01581-8f6a-423b-864c-450647020810','booking.spoken 5d53bdf8-34f4-44aa-aade-3ca87897f22b','booking.spoken','5d53bdf8-34f4-44aa-aade-3ca87897f22b','2027-01-01T12:11:26.616+00:00','{"text":"A draft from a tunnel","seconds":0}');
CREATE TABLE "Evening" (
    "userId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "steps" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,

    PRIMARY KEY ("userId", "date"),
    CONSTRAINT "Evening_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "Evening" VALUES('aed01581-8f6a-423b-864c-450647020810','2027-01-01','[{"minutes":11,"kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout","taking-the-money","check-yourself"],"firstTry":"My first try is a lock on the seat.","outcome":"moved"},{"minutes":7,"kind":"answer","question":"booking"}]','2027-01-01T12:11:18.088+00:00',NULL);
CREATE TABLE "ExerciseWork" (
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
CREATE TABLE "Fit" (
    "userId" TEXT NOT NULL PRIMARY KEY,
    "weights" TEXT NOT NULL,
    "reviews" INTEGER NOT NULL,
    "lossBefore" REAL NOT NULL,
    "lossAfter" REAL NOT NULL,
    "at" DATETIME NOT NULL,
    CONSTRAINT "Fit_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "LessonRead" (
    "userId" TEXT NOT NULL,
    "slug" TEXT NOT NULL,
    "at" DATETIME NOT NULL, "level" TEXT,

    PRIMARY KEY ("userId", "slug"),
    CONSTRAINT "LessonRead_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "LevelResult" (
    "userId" TEXT NOT NULL,
    "levelId" TEXT NOT NULL,
    "best" INTEGER NOT NULL,
    "at" DATETIME NOT NULL,

    PRIMARY KEY ("userId", "levelId"),
    CONSTRAINT "LevelResult_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "Media" (
    "userId" TEXT NOT NULL,
    "name" TEXT NOT NULL,
    "bytes" BLOB NOT NULL,

    PRIMARY KEY ("userId", "name"),
    CONSTRAINT "Media_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "MergedGuest" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "ownerId" TEXT NOT NULL,
    CONSTRAINT "MergedGuest_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "MergedGuest" VALUES('7c67f713-68f1-4e63-a1d1-df8a9565f680','aed01581-8f6a-423b-864c-450647020810');
CREATE TABLE "Note" (
    "userId" TEXT NOT NULL,
    "about" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "changedAt" DATETIME NOT NULL,

    PRIMARY KEY ("userId", "about"),
    CONSTRAINT "Note_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "OAuthAccount" (
    "provider" TEXT NOT NULL,
    "providerAccountId" TEXT NOT NULL,
    "userId" TEXT NOT NULL,

    PRIMARY KEY ("provider", "providerAccountId"),
    CONSTRAINT "OAuthAccount_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "OwnCard" (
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
CREATE TABLE "PassedModel" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "at" DATETIME NOT NULL
);
CREATE TABLE "Plan" (
    "userId" TEXT NOT NULL PRIMARY KEY,
    "interview" TEXT,
    "minutes" INTEGER NOT NULL,
    "level" TEXT NOT NULL,
    "kept" TEXT NOT NULL DEFAULT '[]',
    "zone" TEXT NOT NULL,
    "changedAt" DATETIME NOT NULL, "outcome" TEXT, "startedOn" TEXT, "stoppedAt" DATETIME,
    CONSTRAINT "Plan_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO "Plan" VALUES('aed01581-8f6a-423b-864c-450647020810','2027-01-22',25,'senior','[]','UTC','2027-01-01T12:10:44.544+00:00',NULL,'2027-01-01',NULL);
CREATE TABLE "Prediction" (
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
CREATE TABLE "QuizAnswer" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "quizId" TEXT NOT NULL,
    "given" TEXT NOT NULL,
    "correct" BOOLEAN NOT NULL,
    "at" DATETIME NOT NULL, "sureness" INTEGER,
    CONSTRAINT "QuizAnswer_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
CREATE TABLE "ReviewLog" (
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
INSERT INTO "ReviewLog" VALUES('15d9a5ca-1008-46dc-a672-b8257c96ef45 practice-redis-lock-safe-release','aed01581-8f6a-423b-864c-450647020810','practice-redis-lock-safe-release',1,'bring',NULL,NULL,'2027-01-01T12:11:24.458+00:00',NULL,NULL);
CREATE TABLE "RuleChange" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "since" DATETIME NOT NULL
);
INSERT INTO "RuleChange" VALUES('elapsed-days','2027-01-01T12:10:27.193+00:00');
INSERT INTO "RuleChange" VALUES('same-day','2027-01-01T12:10:27.195+00:00');
CREATE TABLE "Throttle" (
    "key" TEXT NOT NULL PRIMARY KEY,
    "tries" TEXT NOT NULL,
    "until" DATETIME NOT NULL
);
INSERT INTO "Throttle" VALUES('5auUXbvzNwPTUScxY4VmvacPRHiOHtbFDFsGu7BjpeM','[1798805438108,1798805441743,1798805444530]','2027-01-01T13:10:44.530+00:00');
INSERT INTO "Throttle" VALUES('ai6oormpEgdy4BONmqUNOFUMBzx5ijYFyrhcUTNa52U','[1798805448735]','2027-01-01T12:25:48.735+00:00');
INSERT INTO "Throttle" VALUES('_XXGt8gepgcSPuoALEIguwFFBhZmzV3IUjT0V87E8-M','[1798805448735]','2027-01-01T12:25:48.735+00:00');
INSERT INTO "Throttle" VALUES('tmyaEcUQ2WqeXfoF3xFEI7gVWMo8zup0oZu4dVShpdE','[1798805470517]','2027-01-01T12:26:10.517+00:00');
INSERT INTO "Throttle" VALUES('qH8S4OdQc5pKH7tg6gFuDjPOt-wtqwI0T4JCO7WyuMU','[1798805470517]','2027-01-01T12:26:10.517+00:00');
CREATE TABLE "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT, "modelConsent" TEXT);
INSERT INTO "User" VALUES('f0a0d79a-f3c4-41d8-a662-8b1c24c2d7d6',NULL,NULL,NULL,'2027-01-01T12:10:38.159+00:00',0,NULL,NULL,NULL,NULL);
INSERT INTO "User" VALUES('aed01581-8f6a-423b-864c-450647020810',NULL,NULL,NULL,'2027-01-01T12:10:44.540+00:00',0,NULL,NULL,NULL,NULL);
CREATE TABLE "_prisma_migrations" (
    "id"                    TEXT PRIMARY KEY NOT NULL,
    "checksum"              TEXT NOT NULL,
    "finished_at"           DATETIME,
    "migration_name"        TEXT NOT NULL,
    "logs"                  TEXT,
    "rolled_back_at"        DATETIME,
    "started_at"            DATETIME NOT NULL DEFAULT current_timestamp,
    "applied_steps_count"   INTEGER UNSIGNED NOT NULL DEFAULT 0
);
INSERT INTO "_prisma_migrations" VALUES('c0c9e298-6fd7-494d-931b-23f97d809e26','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2027-01-01T12:10:27.192+00:00','20261123010111_first',NULL,NULL,'2027-01-01T12:10:27.190+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('2c77b8e1-d2ff-464a-8296-7dc08ece37df','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2027-01-01T12:10:27.192+00:00','20261123073826_level_results',NULL,NULL,'2027-01-01T12:10:27.192+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('08d19aea-cad3-43d2-86ac-86c33729dc63','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2027-01-01T12:10:27.192+00:00','20261123074204_predictions',NULL,NULL,'2027-01-01T12:10:27.192+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('2c512965-481a-4c84-8e5d-5cd31213c4f3','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2027-01-01T12:10:27.192+00:00','20261123150000_quiz_sureness',NULL,NULL,'2027-01-01T12:10:27.192+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('98b6a323-263e-4bda-9470-832ede1e284e','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2027-01-01T12:10:27.193+00:00','20261123210000_cards_aside',NULL,NULL,'2027-01-01T12:10:27.192+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('c5a76e18-5fde-4a5c-95fb-cdcec8344202','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2027-01-01T12:10:27.193+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2027-01-01T12:10:27.193+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('c1f5c379-a56c-4c3c-b9a2-b9804371d83a','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2027-01-01T12:10:27.194+00:00','20261225065018_interviews',NULL,NULL,'2027-01-01T12:10:27.193+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('85c5ec7e-3d24-4a69-a77a-97144346b1fd','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2027-01-01T12:10:27.195+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2027-01-01T12:10:27.194+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('4d15845a-ef31-499e-aff6-2dba88910559','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2027-01-01T12:10:27.196+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2027-01-01T12:10:27.195+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('55f1f43c-326d-441e-86e2-e86b79e7f544','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2027-01-01T12:10:27.196+00:00','20261226044038_drop_clock',NULL,NULL,'2027-01-01T12:10:27.196+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('062298b7-4bcf-4e0e-90be-ef861e909287','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2027-01-01T12:10:27.197+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2027-01-01T12:10:27.196+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('aae5f1ba-38c3-4c80-ae7b-feb3a1aa7745','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2027-01-01T12:10:27.198+00:00','20261226200115_exercise_work',NULL,NULL,'2027-01-01T12:10:27.198+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('603373af-2c4a-4a8c-a020-d4a5f1c12b14','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2027-01-01T12:10:27.198+00:00','20261227003550_throttles',NULL,NULL,'2027-01-01T12:10:27.198+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('213e9cd9-0736-4cec-b372-339e4ade3ca7','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2027-01-01T12:10:27.199+00:00','20261227005448_paused_cards',NULL,NULL,'2027-01-01T12:10:27.198+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('616249e9-23fe-4993-b287-96b674a066c2','9269b6d65defa3c7731ed421c6a001fdfa928c4eb0e73450236dc7d344d91faa','2027-01-01T12:10:27.199+00:00','20261230115111_language_model',NULL,NULL,'2027-01-01T12:10:27.199+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('2604b152-802b-422c-b024-107438392fe0','5f7d066e3e66aec7646d0427f303cf9da1f75f4ed7ba55faca699a95d6e7ff05','2027-01-01T12:10:27.200+00:00','20270101104519_drafts',NULL,NULL,'2027-01-01T12:10:27.199+00:00',1);
INSERT INTO "_prisma_migrations" VALUES('55080666-2e7f-44ff-8e58-61542dcde4bd','5403cc337b4bc08f40079c2f1a6da09a4a75b7b5c7ae5b46a42abcb8ee3b35e4','2027-01-01T12:10:27.200+00:00','20270101104853_devices',NULL,NULL,'2027-01-01T12:10:27.200+00:00',1);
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
