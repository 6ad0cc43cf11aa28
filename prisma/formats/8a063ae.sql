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
INSERT INTO _prisma_migrations VALUES('c75308b9-0733-4a47-b390-78cc93451e24','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2026-12-25T07:21:40.726+00:00','20261123010111_first',NULL,NULL,'2026-12-25T07:21:40.725+00:00',1);
INSERT INTO _prisma_migrations VALUES('7519c1df-140b-4333-aefb-6b620ba5ebad','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2026-12-25T07:21:40.726+00:00','20261123073826_level_results',NULL,NULL,'2026-12-25T07:21:40.726+00:00',1);
INSERT INTO _prisma_migrations VALUES('ad6a68f2-11b8-4692-ac82-69595b11e14c','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2026-12-25T07:21:40.726+00:00','20261123074204_predictions',NULL,NULL,'2026-12-25T07:21:40.726+00:00',1);
INSERT INTO _prisma_migrations VALUES('d0725372-762d-4b53-8a4b-15ca9eb40053','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2026-12-25T07:21:40.727+00:00','20261123150000_quiz_sureness',NULL,NULL,'2026-12-25T07:21:40.726+00:00',1);
INSERT INTO _prisma_migrations VALUES('43f29f1f-154a-4ae0-a771-b279e6c7c1be','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2026-12-25T07:21:40.727+00:00','20261123210000_cards_aside',NULL,NULL,'2026-12-25T07:21:40.727+00:00',1);
INSERT INTO _prisma_migrations VALUES('b19a5dc9-c085-43d2-9aa7-afbfcaeb363d','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2026-12-25T07:21:40.727+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2026-12-25T07:21:40.727+00:00',1);
INSERT INTO _prisma_migrations VALUES('ff08efd4-305c-4ab7-a21a-5b2f09e9dc00','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2026-12-25T07:21:40.728+00:00','20261225065018_interviews',NULL,NULL,'2026-12-25T07:21:40.727+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
);
INSERT INTO User VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6',NULL,NULL,NULL,'2026-12-25T07:21:44.116+00:00');
INSERT INTO User VALUES('8ecd6fc6-78b3-4730-bb50-fee9880ec2b1',NULL,NULL,NULL,'2026-12-25T07:21:54.892+00:00');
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
    "lastReview" DATETIME, "aside" BOOLEAN NOT NULL DEFAULT false,

    PRIMARY KEY ("userId", "cardId"),
    CONSTRAINT "CardState_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-conditional-update',3,'2026-12-25T07:21:44.121+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-expiring-hold',4,'2026-12-25T07:21:44.121+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-no-lock-first',4,'2026-12-25T07:21:44.121+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-unique-constraint',1,'2026-12-25T07:21:51.165+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-hotel-stay-guarded-write',1,'2026-12-25T07:21:51.908+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-hotel-stay-all-or-none',1,'2026-12-25T07:21:51.908+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-hotel-stay-night-rows',1,'2026-12-25T07:21:51.908+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-cache-stampede-serve-stale',1,'2026-12-25T07:21:52.375+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-cache-stampede-best-effort',1,'2026-12-25T07:21:52.375+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-cache-stampede-check-again',1,'2026-12-25T07:21:52.375+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-long-job-lease',1,'2026-12-25T07:21:52.873+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-long-job-fence',1,'2026-12-25T07:21:52.873+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-long-job-checkpoint',1,'2026-12-25T07:21:52.873+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-kubernetes-leader-stable-key',1,'2026-12-25T07:21:53.360+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-kubernetes-leader-lease',1,'2026-12-25T07:21:53.360+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-kubernetes-leader-split-brain',1,'2026-12-25T07:21:53.360+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-flash-sale-decrement',1,'2026-12-25T07:21:53.893+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-flash-sale-limit-crowd',1,'2026-12-25T07:21:53.893+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
INSERT INTO CardState VALUES('0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-flash-sale-one-each',1,'2026-12-25T07:21:53.893+00:00',0.0,0.0,0,0,0,0,0,NULL,0);
CREATE TABLE IF NOT EXISTS "ReviewLog" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "userId" TEXT NOT NULL,
    "cardId" TEXT NOT NULL,
    "version" INTEGER NOT NULL,
    "kind" TEXT NOT NULL,
    "grade" INTEGER,
    "undoes" TEXT,
    "at" DATETIME NOT NULL,
    CONSTRAINT "ReviewLog_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO ReviewLog VALUES('6d75dddc-8835-4c7b-b929-c351454a0265 practice-booking-conditional-update','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-conditional-update',1,'bring',NULL,NULL,'2026-12-25T07:21:44.121+00:00');
INSERT INTO ReviewLog VALUES('6d75dddc-8835-4c7b-b929-c351454a0265 practice-booking-expiring-hold','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-expiring-hold',1,'bring',NULL,NULL,'2026-12-25T07:21:44.121+00:00');
INSERT INTO ReviewLog VALUES('6d75dddc-8835-4c7b-b929-c351454a0265 practice-booking-no-lock-first','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-no-lock-first',1,'bring',NULL,NULL,'2026-12-25T07:21:44.121+00:00');
INSERT INTO ReviewLog VALUES('13a9644a-1b73-4758-881e-8cc2613dc620 practice-booking-conditional-update','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-conditional-update',2,'bring',NULL,NULL,'2026-12-25T07:21:45.931+00:00');
INSERT INTO ReviewLog VALUES('13a9644a-1b73-4758-881e-8cc2613dc620 practice-booking-expiring-hold','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-expiring-hold',2,'bring',NULL,NULL,'2026-12-25T07:21:45.931+00:00');
INSERT INTO ReviewLog VALUES('13a9644a-1b73-4758-881e-8cc2613dc620 practice-booking-no-lock-first','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-no-lock-first',2,'bring',NULL,NULL,'2026-12-25T07:21:45.931+00:00');
INSERT INTO ReviewLog VALUES('cd481fb9-b1f6-40b2-8234-25a4be0c380c practice-booking-conditional-update','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-conditional-update',3,'bring',NULL,NULL,'2026-12-25T07:21:47.613+00:00');
INSERT INTO ReviewLog VALUES('cd481fb9-b1f6-40b2-8234-25a4be0c380c practice-booking-expiring-hold','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-expiring-hold',3,'bring',NULL,NULL,'2026-12-25T07:21:47.613+00:00');
INSERT INTO ReviewLog VALUES('cd481fb9-b1f6-40b2-8234-25a4be0c380c practice-booking-no-lock-first','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-no-lock-first',3,'bring',NULL,NULL,'2026-12-25T07:21:47.613+00:00');
INSERT INTO ReviewLog VALUES('a19e9a66-57a6-442d-97be-f8f849dea757 practice-booking-expiring-hold','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-expiring-hold',4,'bring',NULL,NULL,'2026-12-25T07:21:51.165+00:00');
INSERT INTO ReviewLog VALUES('a19e9a66-57a6-442d-97be-f8f849dea757 practice-booking-no-lock-first','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-no-lock-first',4,'bring',NULL,NULL,'2026-12-25T07:21:51.165+00:00');
INSERT INTO ReviewLog VALUES('a19e9a66-57a6-442d-97be-f8f849dea757 practice-booking-unique-constraint','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-booking-unique-constraint',1,'bring',NULL,NULL,'2026-12-25T07:21:51.165+00:00');
INSERT INTO ReviewLog VALUES('5b725737-1551-4973-af6e-98f13d7dbc56 practice-hotel-stay-guarded-write','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-hotel-stay-guarded-write',1,'bring',NULL,NULL,'2026-12-25T07:21:51.908+00:00');
INSERT INTO ReviewLog VALUES('5b725737-1551-4973-af6e-98f13d7dbc56 practice-hotel-stay-all-or-none','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-hotel-stay-all-or-none',1,'bring',NULL,NULL,'2026-12-25T07:21:51.908+00:00');
INSERT INTO ReviewLog VALUES('5b725737-1551-4973-af6e-98f13d7dbc56 practice-hotel-stay-night-rows','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-hotel-stay-night-rows',1,'bring',NULL,NULL,'2026-12-25T07:21:51.908+00:00');
INSERT INTO ReviewLog VALUES('dfe536a4-ea06-4203-9e47-9a838f5384e4 practice-cache-stampede-serve-stale','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-cache-stampede-serve-stale',1,'bring',NULL,NULL,'2026-12-25T07:21:52.375+00:00');
INSERT INTO ReviewLog VALUES('dfe536a4-ea06-4203-9e47-9a838f5384e4 practice-cache-stampede-best-effort','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-cache-stampede-best-effort',1,'bring',NULL,NULL,'2026-12-25T07:21:52.375+00:00');
INSERT INTO ReviewLog VALUES('dfe536a4-ea06-4203-9e47-9a838f5384e4 practice-cache-stampede-check-again','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-cache-stampede-check-again',1,'bring',NULL,NULL,'2026-12-25T07:21:52.375+00:00');
INSERT INTO ReviewLog VALUES('5574d229-b2c8-4cab-817f-562f402b9c64 practice-long-job-lease','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-long-job-lease',1,'bring',NULL,NULL,'2026-12-25T07:21:52.873+00:00');
INSERT INTO ReviewLog VALUES('5574d229-b2c8-4cab-817f-562f402b9c64 practice-long-job-fence','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-long-job-fence',1,'bring',NULL,NULL,'2026-12-25T07:21:52.873+00:00');
INSERT INTO ReviewLog VALUES('5574d229-b2c8-4cab-817f-562f402b9c64 practice-long-job-checkpoint','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-long-job-checkpoint',1,'bring',NULL,NULL,'2026-12-25T07:21:52.873+00:00');
INSERT INTO ReviewLog VALUES('63d45623-e4bd-41cb-8aa2-79b1de5799ba practice-kubernetes-leader-stable-key','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-kubernetes-leader-stable-key',1,'bring',NULL,NULL,'2026-12-25T07:21:53.360+00:00');
INSERT INTO ReviewLog VALUES('63d45623-e4bd-41cb-8aa2-79b1de5799ba practice-kubernetes-leader-lease','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-kubernetes-leader-lease',1,'bring',NULL,NULL,'2026-12-25T07:21:53.360+00:00');
INSERT INTO ReviewLog VALUES('63d45623-e4bd-41cb-8aa2-79b1de5799ba practice-kubernetes-leader-split-brain','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-kubernetes-leader-split-brain',1,'bring',NULL,NULL,'2026-12-25T07:21:53.360+00:00');
INSERT INTO ReviewLog VALUES('235db775-f84e-42a2-b81a-e0f70dcfb744 practice-flash-sale-decrement','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-flash-sale-decrement',1,'bring',NULL,NULL,'2026-12-25T07:21:53.893+00:00');
INSERT INTO ReviewLog VALUES('235db775-f84e-42a2-b81a-e0f70dcfb744 practice-flash-sale-limit-crowd','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-flash-sale-limit-crowd',1,'bring',NULL,NULL,'2026-12-25T07:21:53.893+00:00');
INSERT INTO ReviewLog VALUES('235db775-f84e-42a2-b81a-e0f70dcfb744 practice-flash-sale-one-each','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','practice-flash-sale-one-each',1,'bring',NULL,NULL,'2026-12-25T07:21:53.893+00:00');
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
INSERT INTO Attempt VALUES('6d75dddc-8835-4c7b-b929-c351454a0265','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','booking','{"useCase":"selling each seat once","lock":"redis","reason":"","ttl":30,"heartbeat":null,"fencing":"none","notes":"","cost":null,"check":"","outage":null}','For selling each seat once, two at once would […]. To refuse the second one, […]. I’d use a Redis lock because […]. The lock would have a TTL of 30 seconds, with a heartbeat every […]. If renewal fails, the holder stops working. I would not use fencing tokens. If the lock service is down, we […].',0,'[]','2026-12-25T07:21:44.121+00:00','{"version":1,"lastMove":"1831973261-4103950323","stage":"attack","answer":{"text":"\n\n","hearing":{"score":0,"points":[],"mistakes":[],"tooLittle":true},"corrections":{}},"followUps":[],"rounds":[{"source":"chosen","design":{"lock":"redis","leaseSeconds":30,"renews":false,"check":"none","said":null},"text":"","threat":null},{"source":"mended","design":{"lock":"redis","leaseSeconds":30,"renews":false,"check":"conditional","said":null},"text":"I use one update that takes the seat only if it is still free, and check how many rows changed.","threat":"pause"}],"cards":[]}',2);
INSERT INTO Attempt VALUES('13a9644a-1b73-4758-881e-8cc2613dc620','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','booking','{}','I take a Redis lock with a TTL of 30 seconds, then read the seat and write the booking. The lock guarantees that only one server can sell it.',0,'[]','2026-12-25T07:21:45.688+00:00','{"version":12,"lastMove":"664757243-1000719050","stage":"end","answer":{"text":"I take a Redis lock with a TTL of 30 seconds, then read the seat and write the booking. The lock guarantees that only one server can sell it.","hearing":{"score":0,"points":[],"mistakes":[{"id":"lock-alone","sure":false,"evidence":[{"start":88,"end":140,"text":"The lock guarantees that only one server can sell it"}]}],"tooLittle":false},"corrections":{"lock-alone":true}},"followUps":[{"gap":"lock-alone","reply":{"text":"I use one update that takes the seat only if it is still free, and check how many rows changed.","hearing":{"score":0.16666666666666666,"points":[{"id":"conditional-update","sure":true,"evidence":[{"start":0,"end":94,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}]}],"mistakes":[],"tooLittle":false},"corrections":{}}},{"gap":"expiring-hold","reply":null},{"gap":"no-lock-first","reply":null}],"rounds":[{"source":"heard","design":{"lock":"redis","leaseSeconds":30,"renews":false,"check":"conditional","said":"I take a Redis lock with a TTL of 30 seconds, then read the seat and…"},"text":"","threat":null},{"source":"heard","design":{"lock":"redis","leaseSeconds":30,"renews":false,"check":"none","said":"I take a Redis lock with a TTL of 30 seconds, then read the seat and…"},"text":"","threat":null},{"source":"mended","design":{"lock":"redis","leaseSeconds":30,"renews":false,"check":"token","said":"a fencing token"},"text":"a fencing token","threat":"pause"},{"source":"mended","design":{"lock":"redis","leaseSeconds":30,"renews":false,"check":"conditional","said":null},"text":"I use one update that takes the seat only if it is still free, and check how many rows changed.","threat":"failover"}],"cards":["no-lock-first","conditional-update","expiring-hold"]}',1);
INSERT INTO Attempt VALUES('cd481fb9-b1f6-40b2-8234-25a4be0c380c','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','booking','{}','I take a Redis lock with a TTL of 30 seconds, then read the seat and write the booking. The lock guarantees that only one server can sell it.',0,'[]','2026-12-25T07:21:47.392+00:00','{"version":5,"lastMove":"282048645-1914611724","stage":"reply","answer":{"text":"I take a Redis lock with a TTL of 30 seconds, then read the seat and write the booking. The lock guarantees that only one server can sell it.","hearing":{"score":0,"points":[],"mistakes":[{"id":"lock-alone","sure":false,"evidence":[{"start":88,"end":140,"text":"The lock guarantees that only one server can sell it"}]}],"tooLittle":false},"corrections":{"lock-alone":true}},"followUps":[{"gap":"lock-alone","reply":{"text":"I would make the TTL much longer, so the lock can never expire while the server works.","hearing":{"score":0,"points":[],"mistakes":[{"id":"lock-alone","sure":false,"evidence":[{"start":0,"end":85,"text":"I would make the TTL much longer, so the lock can never expire while the server works"}]},{"id":"safe-ttl","sure":true,"evidence":[{"start":0,"end":85,"text":"I would make the TTL much longer, so the lock can never expire while the server works"}]}],"tooLittle":false},"corrections":{"lock-alone":false}}}],"rounds":[],"cards":["no-lock-first","conditional-update","expiring-hold"]}',1);
INSERT INTO Attempt VALUES('a19e9a66-57a6-442d-97be-f8f849dea757','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','booking','{}','I use one update that takes the seat only if it is still free, and check how many rows changed.',0,'[1]','2026-12-25T07:21:48.014+00:00','{"version":1,"lastMove":"2210874219-826074487","stage":"end","answer":{"text":"I use one update that takes the seat only if it is still free, and check how many rows changed.","hearing":{"score":0.16666666666666666,"points":[{"id":"conditional-update","sure":true,"evidence":[{"start":0,"end":94,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}]}],"mistakes":[],"tooLittle":false},"corrections":{}},"followUps":[],"rounds":[],"cards":["no-lock-first","unique-constraint","expiring-hold"]}',0);
INSERT INTO Attempt VALUES('5b725737-1551-4973-af6e-98f13d7dbc56','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','hotel-stay','{}','I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.',0,'[]','2026-12-25T07:21:51.722+00:00','{"version":1,"lastMove":"3589133929-1249873163","stage":"follow-up","answer":{"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.","hearing":{"score":0,"points":[{"id":"guarded-write","sure":false,"evidence":[{"start":0,"end":72,"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it"}]}],"mistakes":[{"id":"lock-alone","sure":false,"evidence":[{"start":0,"end":72,"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it"}]}],"tooLittle":false},"corrections":{}},"followUps":[{"gap":"guarded-write","reply":null}],"rounds":[],"cards":["night-rows","guarded-write","all-or-none"]}',0);
INSERT INTO Attempt VALUES('dfe536a4-ea06-4203-9e47-9a838f5384e4','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','cache-stampede','{}','I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.',0,'[0,2]','2026-12-25T07:21:52.198+00:00','{"version":1,"lastMove":"1350548763-3180411122","stage":"follow-up","answer":{"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.","hearing":{"score":0.3333333333333333,"points":[{"id":"one-rebuilds","sure":true,"evidence":[{"start":0,"end":72,"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it"}]},{"id":"lock-expires","sure":true,"evidence":[{"start":0,"end":72,"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it"}]}],"mistakes":[],"tooLittle":false},"corrections":{}},"followUps":[{"gap":"serve-stale","reply":null}],"rounds":[],"cards":["serve-stale","check-again","best-effort"]}',0);
INSERT INTO Attempt VALUES('5574d229-b2c8-4cab-817f-562f402b9c64','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','long-job','{}','I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.',0,'[0]','2026-12-25T07:21:52.687+00:00','{"version":1,"lastMove":"2520186922-1511299082","stage":"follow-up","answer":{"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.","hearing":{"score":0.16666666666666666,"points":[{"id":"claim","sure":true,"evidence":[{"start":0,"end":72,"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it"}]},{"id":"lease","sure":false,"evidence":[{"start":0,"end":72,"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it"}]}],"mistakes":[],"tooLittle":false},"corrections":{}},"followUps":[{"gap":"lease","reply":null}],"rounds":[],"cards":["lease","fence","checkpoint"]}',0);
INSERT INTO Attempt VALUES('63d45623-e4bd-41cb-8aa2-79b1de5799ba','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','kubernetes-leader','{}','I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.',0,'[]','2026-12-25T07:21:53.167+00:00','{"version":1,"lastMove":"546297372-3392173243","stage":"follow-up","answer":{"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.","hearing":{"score":0,"points":[],"mistakes":[{"id":"one-leader","sure":false,"evidence":[{"start":0,"end":72,"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it"}]}],"tooLittle":false},"corrections":{}},"followUps":[{"gap":"stable-key","reply":null}],"rounds":[],"cards":["lease","split-brain","stable-key"]}',0);
INSERT INTO Attempt VALUES('235db775-f84e-42a2-b81a-e0f70dcfb744','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','flash-sale','{}','I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.',0,'[]','2026-12-25T07:21:53.701+00:00','{"version":1,"lastMove":"542575970-3005315307","stage":"follow-up","answer":{"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it.","hearing":{"score":0,"points":[],"mistakes":[{"id":"global-lock","sure":true,"evidence":[{"start":0,"end":72,"text":"I take a Redis lock with a TTL of 30 seconds, so only one can ever do it"}]}],"tooLittle":false},"corrections":{}},"followUps":[{"gap":"global-lock","reply":null}],"rounds":[],"cards":["decrement","limit-crowd","one-each"]}',1);
INSERT INTO Attempt VALUES('3eca63c4-6949-4109-b058-c91ef9b1ac3a','0fcc770d-14d8-4d38-9e56-9b045cf43cb6','booking','{}','I take a Redis lock with a TTL of 30 seconds, then read the seat and write the booking. The lock guarantees that only one server can sell it.',0,'[1]','2026-12-25T07:21:54.062+00:00','{"version":3,"lastMove":"682738809-3424341280","stage":"findings","answer":{"text":"I take a Redis lock with a TTL of 30 seconds, then read the seat and write the booking. The lock guarantees that only one server can sell it.","hearing":{"score":0,"points":[],"mistakes":[{"id":"lock-alone","sure":false,"evidence":[{"start":88,"end":140,"text":"The lock guarantees that only one server can sell it"}]}],"tooLittle":false},"corrections":{"lock-alone":false,"conditional-update":true}},"followUps":[],"rounds":[],"cards":null}',0);
INSERT INTO Attempt VALUES('ad5658ab-5307-4254-9861-49e0be529e46','8ecd6fc6-78b3-4730-bb50-fee9880ec2b1','booking','{}','I use one update that takes the seat only if it is still free, and check how many rows changed.',0,'[1]','2026-12-25T07:21:54.896+00:00','{"version":0,"lastMove":null,"stage":"findings","answer":{"text":"I use one update that takes the seat only if it is still free, and check how many rows changed.","hearing":{"score":0.16666666666666666,"points":[{"id":"conditional-update","sure":true,"evidence":[{"start":0,"end":94,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}]}],"mistakes":[],"tooLittle":false},"corrections":{}},"followUps":[],"rounds":[],"cards":null}',0);
CREATE TABLE IF NOT EXISTS "LessonRead" (
    "userId" TEXT NOT NULL,
    "slug" TEXT NOT NULL,
    "at" DATETIME NOT NULL,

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
    "changedAt" DATETIME NOT NULL,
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
INSERT INTO RuleChange VALUES('elapsed-days','2026-12-25T07:21:40.727+00:00');
CREATE UNIQUE INDEX "User_email_key" ON "User"("email");
CREATE INDEX "OAuthAccount_userId_idx" ON "OAuthAccount"("userId");
CREATE INDEX "CardState_userId_due_idx" ON "CardState"("userId", "due");
CREATE INDEX "ReviewLog_userId_at_idx" ON "ReviewLog"("userId", "at");
CREATE UNIQUE INDEX "ReviewLog_userId_cardId_version_key" ON "ReviewLog"("userId", "cardId", "version");
CREATE INDEX "QuizAnswer_userId_quizId_at_idx" ON "QuizAnswer"("userId", "quizId", "at");
CREATE INDEX "Attempt_userId_questionId_createdAt_idx" ON "Attempt"("userId", "questionId", "createdAt");
CREATE INDEX "Prediction_userId_demoId_question_at_idx" ON "Prediction"("userId", "demoId", "question", "at");
COMMIT;
