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
INSERT INTO _prisma_migrations VALUES('ec0114f8-b7c7-4e1e-a736-e42847bde5d0','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2026-12-28T23:45:19.325+00:00','20261123010111_first',NULL,NULL,'2026-12-28T23:45:19.324+00:00',1);
INSERT INTO _prisma_migrations VALUES('f2653cc8-a93a-484c-899a-d585d04fa4fa','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2026-12-28T23:45:19.326+00:00','20261123073826_level_results',NULL,NULL,'2026-12-28T23:45:19.325+00:00',1);
INSERT INTO _prisma_migrations VALUES('03f8052b-0a67-4339-becb-0dccfb30f274','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2026-12-28T23:45:19.326+00:00','20261123074204_predictions',NULL,NULL,'2026-12-28T23:45:19.326+00:00',1);
INSERT INTO _prisma_migrations VALUES('1050c80e-6e0b-45d9-9ec9-fc1a28dfe676','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2026-12-28T23:45:19.326+00:00','20261123150000_quiz_sureness',NULL,NULL,'2026-12-28T23:45:19.326+00:00',1);
INSERT INTO _prisma_migrations VALUES('251326ef-aeb3-41e3-aef0-dccc46ebf6e0','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2026-12-28T23:45:19.326+00:00','20261123210000_cards_aside',NULL,NULL,'2026-12-28T23:45:19.326+00:00',1);
INSERT INTO _prisma_migrations VALUES('3f021546-d15f-47df-839e-e1ce2992cc1a','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2026-12-28T23:45:19.326+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2026-12-28T23:45:19.326+00:00',1);
INSERT INTO _prisma_migrations VALUES('af01b127-047f-4e1a-af2b-7692d7da5909','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2026-12-28T23:45:19.327+00:00','20261225065018_interviews',NULL,NULL,'2026-12-28T23:45:19.326+00:00',1);
INSERT INTO _prisma_migrations VALUES('1257c307-9bfd-43a5-b6c7-9d884aa34fe7','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2026-12-28T23:45:19.348+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2026-12-28T23:45:19.327+00:00',1);
INSERT INTO _prisma_migrations VALUES('a23de8d6-4160-47fd-a2e5-7fb9264ae97d','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2026-12-28T23:45:19.349+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2026-12-28T23:45:19.348+00:00',1);
INSERT INTO _prisma_migrations VALUES('85f9ef4a-1108-4959-9bab-6ace023029b5','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2026-12-28T23:45:19.349+00:00','20261226044038_drop_clock',NULL,NULL,'2026-12-28T23:45:19.349+00:00',1);
INSERT INTO _prisma_migrations VALUES('e5225aad-69ed-4646-94fb-8ebed557a1aa','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2026-12-28T23:45:19.350+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2026-12-28T23:45:19.349+00:00',1);
INSERT INTO _prisma_migrations VALUES('fd3371a7-2205-401c-ad9e-116c5cc3da29','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2026-12-28T23:45:19.350+00:00','20261226200115_exercise_work',NULL,NULL,'2026-12-28T23:45:19.350+00:00',1);
INSERT INTO _prisma_migrations VALUES('e7017739-02eb-4f00-b31e-c7a9ed94c7d5','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2026-12-28T23:45:19.350+00:00','20261227003550_throttles',NULL,NULL,'2026-12-28T23:45:19.350+00:00',1);
INSERT INTO _prisma_migrations VALUES('2c568620-a8cd-479d-b435-50f51eb83244','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2026-12-28T23:45:19.351+00:00','20261227005448_paused_cards',NULL,NULL,'2026-12-28T23:45:19.350+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT);
INSERT INTO User VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','learner@example.org',NULL,'scrypt$32768$8$3$zMFXcKRc8oQfI8HV5JAF4A$2LQ-tpXctZ7u8rmvhnb7I_9kj2up6UbDaBICCPQmDR8','2026-12-28T23:46:07.596+00:00',1293652656,NULL,NULL,NULL);
INSERT INTO User VALUES('3553ce49-d105-442d-ba45-103755c6cea9',NULL,NULL,NULL,'2026-12-29T23:48:00.462+00:00',0,NULL,NULL,NULL);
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
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-race',2,'2027-01-03T23:47:41.319+00:00',7.3153006799999999998,2.1112142399999997977,5,0,2,0,2,'2026-12-29T23:47:41.319+00:00',0,NULL,0);
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-conditional-update',2,'2027-01-04T23:47:42.146+00:00',7.3153006799999999998,2.1112142399999997977,6,0,2,0,2,'2026-12-29T23:47:42.146+00:00',0,NULL,0);
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-constraint',2,'2027-01-07T23:47:42.861+00:00',7.3153006799999999998,2.1112142399999997977,9,0,2,0,2,'2026-12-29T23:47:42.861+00:00',0,NULL,0);
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-mutex',2,'2027-01-04T23:47:43.541+00:00',7.3153006799999999998,2.1112142399999997977,6,0,2,0,2,'2026-12-29T23:47:43.541+00:00',0,NULL,0);
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','answer-template-empty-blanks',2,'2027-01-03T23:47:44.228+00:00',7.3153006799999999998,2.1112142399999997977,5,0,2,0,2,'2026-12-29T23:47:44.228+00:00',0,NULL,0);
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-expired-hold',2,'2027-01-06T23:47:44.889+00:00',7.3153006799999999998,2.1112142399999997977,8,0,2,0,2,'2026-12-29T23:47:44.889+00:00',0,NULL,0);
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-checkout-order',2,'2027-01-04T23:47:45.555+00:00',7.3153006799999999998,2.1112142399999997977,6,0,2,0,2,'2026-12-29T23:47:45.555+00:00',0,NULL,0);
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','practice-booking-conditional-update',2,'2026-12-29T23:57:47.169+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-29T23:47:47.169+00:00',0,NULL,0);
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','practice-booking-expiring-hold',2,'2026-12-29T23:57:47.854+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-29T23:47:47.854+00:00',0,NULL,0);
INSERT INTO CardState VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','practice-booking-no-lock-first',2,'2026-12-29T23:57:46.315+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-29T23:47:46.315+00:00',0,NULL,0);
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
INSERT INTO ReviewLog VALUES('25aa15ab-4f63-4b25-8fd2-a5fefab79fdf','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-race',1,'grade',3,NULL,'2026-12-28T23:46:18.706+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('223f8324-7ae0-4c14-8c9d-884bf78c7bb3','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-conditional-update',1,'grade',3,NULL,'2026-12-28T23:46:19.287+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('a9e3a3f8-ca35-4246-9c97-2dc561bcdca0','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-constraint',1,'grade',3,NULL,'2026-12-28T23:46:19.653+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('54f91a2c-b605-4f34-ba33-3dc470b6784a','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-mutex',1,'grade',3,NULL,'2026-12-28T23:46:20.013+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('8e1faeca-1a2b-4679-91fb-0959c863de57','e1d79a1d-083d-462a-a575-a6f49ed3cc03','answer-template-empty-blanks',1,'grade',3,NULL,'2026-12-28T23:46:20.317+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('7dccaa69-463b-4797-9f62-d447a270d852','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-expired-hold',1,'grade',3,NULL,'2026-12-28T23:46:20.557+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('9d6167a8-b260-4fb9-8548-79704feb54b7','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-checkout-order',1,'grade',3,NULL,'2026-12-28T23:46:20.836+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('d78b1aa3-5e27-4c7f-9cd8-167a52cbb11d practice-booking-conditional-update','e1d79a1d-083d-462a-a575-a6f49ed3cc03','practice-booking-conditional-update',1,'bring',NULL,NULL,'2026-12-29T23:47:20.361+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('d78b1aa3-5e27-4c7f-9cd8-167a52cbb11d practice-booking-expiring-hold','e1d79a1d-083d-462a-a575-a6f49ed3cc03','practice-booking-expiring-hold',1,'bring',NULL,NULL,'2026-12-29T23:47:20.361+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('d78b1aa3-5e27-4c7f-9cd8-167a52cbb11d practice-booking-no-lock-first','e1d79a1d-083d-462a-a575-a6f49ed3cc03','practice-booking-no-lock-first',1,'bring',NULL,NULL,'2026-12-29T23:47:20.361+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('97cdbab5-b8bd-4d6e-89fa-4247b6641959','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-race',2,'grade',3,NULL,'2026-12-29T23:47:41.319+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('11f0338d-188e-4eb5-a42d-09610ea41e38','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-conditional-update',2,'grade',3,NULL,'2026-12-29T23:47:42.146+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('4da338ba-6473-48c7-9007-18e63abb79d4','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-constraint',2,'grade',3,NULL,'2026-12-29T23:47:42.861+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('a20dbd4e-c0e9-46da-8811-438c2331dac2','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-mutex',2,'grade',3,NULL,'2026-12-29T23:47:43.541+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('a2bd8e4a-9088-4326-b1ec-4cf1edef1ce8','e1d79a1d-083d-462a-a575-a6f49ed3cc03','answer-template-empty-blanks',2,'grade',3,NULL,'2026-12-29T23:47:44.228+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('97139e09-b13b-43d8-94f2-34910b46c259','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-expired-hold',2,'grade',3,NULL,'2026-12-29T23:47:44.889+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('ffb9a16f-7eeb-4c4a-b546-b03712ddff38','e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a-checkout-order',2,'grade',3,NULL,'2026-12-29T23:47:45.555+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('35367cfc-6e28-453d-a799-6dec81665ecc','e1d79a1d-083d-462a-a575-a6f49ed3cc03','practice-booking-no-lock-first',2,'grade',3,NULL,'2026-12-29T23:47:46.315+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('d32fb142-7c56-4fc1-8ff9-e67ee130ccdd','e1d79a1d-083d-462a-a575-a6f49ed3cc03','practice-booking-conditional-update',2,'grade',3,NULL,'2026-12-29T23:47:47.169+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('ad2b424b-97ed-4323-beb5-2740637db0e2','e1d79a1d-083d-462a-a575-a6f49ed3cc03','practice-booking-expiring-hold',2,'grade',3,NULL,'2026-12-29T23:47:47.854+00:00',NULL,NULL);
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
INSERT INTO Attempt VALUES('ddc3d2b9-665d-48e4-b15d-05b84f438c25','e1d79a1d-083d-462a-a575-a6f49ed3cc03','booking','{}','The database decides. Both servers write to the same database, so it can refuse the second buyer by itself. I don’t need a distributed lock or any new system. I use one update that takes the seat only if it is still free, and check how many rows changed. The second update changes no row, so that customer hears that the seat is taken. The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it. The row stores which order holds the seat and until when. After ten minutes, the next buyer can take it. I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again. I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation. Each payment call has its own id, an idempotency key, so a retry cannot charge twice.',0,'[0,1,2,3,4]','2026-12-28T23:46:28.082+00:00','{"version":4,"stage":"end","level":"senior","answer":{"text":"The database decides. Both servers write to the same database, so it can refuse the second buyer by itself. I don’t need a distributed lock or any new system. I use one update that takes the seat only if it is still free, and check how many rows changed. The second update changes no row, so that customer hears that the seat is taken. The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it. The row stores which order holds the seat and until when. After ten minutes, the next buyer can take it. I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again. I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation. Each payment call has its own id, an idempotency key, so a retry cannot charge twice.","hearing":{"score":0.872,"points":[{"id":"no-lock-first","sure":true,"evidence":[{"start":0,"end":106,"text":"The database decides. Both servers write to the same database, so it can refuse the second buyer by itself"}]},{"id":"conditional-update","sure":true,"evidence":[{"start":159,"end":253,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}]},{"id":"unique-constraint","sure":true,"evidence":[{"start":336,"end":472,"text":"The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it"}]},{"id":"expiring-hold","sure":true,"evidence":[{"start":579,"end":691,"text":"I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again"}]},{"id":"payment-order","sure":true,"evidence":[{"start":693,"end":813,"text":"I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation"}]}],"mistakes":[],"tooLittle":false,"risks":{"no-lock-first":-0.51,"conditional-update":-0.71,"unique-constraint":0.21,"expiring-hold":0.23,"payment-order":0.26,"lock-optional":-2.4},"claims":[{"idea":"no-lock-needed","stance":"used","confidence":0.993,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":106,"text":"The database decides. Both servers write to the same database, so it can refuse the second buyer by itself"}},{"idea":"drop-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":108,"end":157,"text":"I don’t need a distributed lock or any new system"}},{"idea":"distributed-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":108,"end":157,"text":"I don’t need a distributed lock or any new system"}},{"idea":"any-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":108,"end":157,"text":"I don’t need a distributed lock or any new system"}},{"idea":"conditional-write","stance":"used","confidence":0.988,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":159,"end":253,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":196,"end":220,"text":"only if it is still free"}},{"idea":"unique-key","stance":"used","confidence":0.992,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":336,"end":472,"text":"The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":false,"about":["seat"],"amounts":[],"evidence":{"start":336,"end":396,"text":"The tickets table has a unique constraint on flight and seat"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":336,"end":396,"text":"The tickets table has a unique constraint on flight and seat"}},{"idea":"expiring-hold","stance":"used","confidence":0.993,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":579,"end":691,"text":"I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again"}},{"idea":"lease","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":629,"end":657,"text":"and the hold has not expired"}},{"idea":"retry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":659,"end":691,"text":"so the late customer picks again"}},{"idea":"payment-order","stance":"used","confidence":0.993,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":693,"end":813,"text":"I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation"}},{"idea":"idempotency-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":849,"end":867,"text":"an idempotency key"}}],"ways":[{"point":"no-lock-first","id":"database","says":"The database, when I write","evidence":[{"start":259,"end":287,"text":"second update changes no row"}]},{"point":"conditional-update","id":"if-free","says":"Update it only if free, and check that a row changed","evidence":[{"start":169,"end":220,"text":"update that takes the seat only if it is still free"}]},{"point":"unique-constraint","id":"flight-and-seat","says":"A unique key on flight and seat","evidence":[{"start":360,"end":396,"text":"unique constraint on flight and seat"}]},{"point":"expiring-hold","id":"stored","says":"A stored ten-minute hold, confirmed only if it is still mine","evidence":[{"start":581,"end":619,"text":"confirm only if this order still holds"}]},{"point":"payment-order","id":"authorise","says":"Authorise, confirm the seat, capture; retries repeat their ids","evidence":[{"start":695,"end":754,"text":"authorise the card, confirm the seat, and only then capture"}]}],"hasLock":false},"corrections":{},"probes":[{"point":"payment-order","question":"7 customers enter good cards, but 4 of them lose the seat before it is confirmed. For 2 others, each payment call is retried. How many charges do you keep in the end?","given":3,"right":3,"why":"Money stays with you only for a confirmed seat, and a retry with the same id charges nothing."},{"point":"expiring-hold","question":"6 customers press “Pay”. 2 are too late: their hold ran out, and another buyer now holds the seat. The others are in time. How many confirms succeed?","given":4,"right":4,"why":"A confirm needs this order’s own hold. It is not enough that the seat is held."},{"point":"unique-constraint","question":"Seat 14A is free on two flights. A script that skips your code books it for 5 people on the first flight and 4 on the second, one by one. How many people end up without it?","given":7,"right":7,"why":"The store keeps one owner for 14A on each of the two flights."}]},"followUps":[],"rounds":[{"source":"heard","design":{"lock":"none","leaseSeconds":null,"renews":false,"check":"conditional","said":"I use one update that takes the seat only if it is still free, and check how many rows changed"},"text":"","threat":null}],"cards":[],"untaught":["lock-optional"],"seed":627084573,"moveIds":["ab9a8057-f748-42dc-a6ef-ccce7377897c","bbbc1510-8a66-4f40-8f65-8219498f61b9","27c0d414-a4c4-4ad0-bd04-d520592d9f64","cf684253-5f6c-4e77-b2f6-1174b15231f9"]}',0);
INSERT INTO Attempt VALUES('b4eb8b6f-53fb-44f1-917d-ebdfc0973c27','e1d79a1d-083d-462a-a575-a6f49ed3cc03','transfer','{}','One database, so no distributed lock. Debit and credit go in one transaction. The debit is a conditional update, and I check the row count. I update the accounts in id order. The client''s transfer id goes in the same transaction under a unique constraint.',0,'[0,1,2,3,4]','2026-12-29T23:46:59.155+00:00','{"version":4,"stage":"attack","level":"senior","answer":{"text":"One database, so no distributed lock. Debit and credit go in one transaction. The debit is a conditional update, and I check the row count. I update the accounts in id order. The client''s transfer id goes in the same transaction under a unique constraint.","hearing":{"score":0.788,"points":[{"id":"one-transaction","sure":true,"evidence":[{"start":38,"end":76,"text":"Debit and credit go in one transaction"}]},{"id":"guarded-debit","sure":true,"evidence":[{"start":78,"end":138,"text":"The debit is a conditional update, and I check the row count"}]},{"id":"lock-order","sure":true,"evidence":[{"start":140,"end":173,"text":"I update the accounts in id order"}]},{"id":"transfer-id","sure":true,"evidence":[{"start":175,"end":254,"text":"The client''s transfer id goes in the same transaction under a unique constraint"}]},{"id":"database-suffices","sure":true,"evidence":[{"start":0,"end":36,"text":"One database, so no distributed lock"}]}],"mistakes":[],"tooLittle":false,"risks":{"one-transaction":0.2,"guarded-debit":-0.17,"lock-order":-1.16,"transfer-id":0.51,"database-suffices":-1.23,"limit-waiting":-2.4},"claims":[{"idea":"no-lock-needed","stance":"used","confidence":0.99,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":36,"text":"One database, so no distributed lock"}},{"idea":"distributed-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":14,"end":36,"text":"so no distributed lock"}},{"idea":"any-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":14,"end":36,"text":"so no distributed lock"}},{"idea":"one-transaction","stance":"used","confidence":0.811,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":38,"end":76,"text":"Debit and credit go in one transaction"}},{"idea":"lock-scope","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":38,"end":76,"text":"Debit and credit go in one transaction"}},{"idea":"conditional-write","stance":"used","confidence":0.982,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":78,"end":138,"text":"The debit is a conditional update, and I check the row count"}},{"idea":"conditional-write","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":78,"end":111,"text":"The debit is a conditional update"}},{"idea":"lock-order","stance":"used","confidence":0.964,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":140,"end":173,"text":"I update the accounts in id order"}},{"idea":"idempotency-key","stance":"used","confidence":0.977,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":175,"end":254,"text":"The client''s transfer id goes in the same transaction under a unique constraint"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":237,"end":254,"text":"unique constraint"}}],"ways":[{"point":"one-transaction","id":"together","says":"In one transaction","evidence":[{"start":188,"end":228,"text":"transfer id goes in the same transaction"}]},{"point":"lock-order","id":"by-id","says":"Both lock the accounts in the order of their ids","evidence":[{"start":165,"end":173,"text":"id order"}]},{"point":"transfer-id","id":"client-id","says":"By the client’s id, stored as unique with the transfer","evidence":[{"start":179,"end":199,"text":"client''s transfer id"}]},{"point":"database-suffices","id":"database","says":"The database alone","evidence":[{"start":17,"end":36,"text":"no distributed lock"}]}],"hasLock":false},"corrections":{"guarded-debit":true},"ways":{"guarded-debit":"covers"},"probes":[{"point":"guarded-debit","question":"Ann has 41. Then 8 transfers of 20 from her reach different servers at once. How many of them move money?","given":2,"right":2,"why":"Each debit sees the balance that the one before it left, and 1 is not enough."},{"point":"one-transaction","question":"Ann has 90 and sends 10 at a time. After 4 finished, the server dies between the next debit and its credit. What is Ann’s balance before any retry?","given":50,"right":50,"why":"The unfinished transfer never committed, so its debit is undone."},{"point":"transfer-id","question":"Ann pays one shop for 5 identical coffees, one by one, and then for 3 teas. 2 replies get lost, so her phone sends those requests again. How often does money move?","given":8,"right":8,"why":"Each purchase has its own id, and a retry repeats it."}]},"followUps":[],"rounds":[{"source":"heard","design":{"lock":"none","leaseSeconds":null,"renews":false,"check":"conditional","said":"The debit is a conditional update, and I check the row count"},"text":"","threat":null}],"cards":[],"untaught":["one-transaction","lock-order","transfer-id","limit-waiting"],"seed":851288917,"moveIds":["8d59fdb8-9cb9-4b76-bda5-94cabfb811ff","d771bdf5-bff2-4972-a57f-2c446736ab83","9462fed8-53ec-42f7-910e-68af046fb696","87de3fdb-cde0-4249-9913-1d991aaf246f"]}',0);
INSERT INTO Attempt VALUES('d78b1aa3-5e27-4c7f-9cd8-167a52cbb11d','e1d79a1d-083d-462a-a575-a6f49ed3cc03','booking','{"useCase":"selling each seat once","lock":"redis","reason":"it spares the database a crowd","ttl":30,"heartbeat":10,"fencing":"not-needed","notes":"","cost":null,"check":"","outage":null}','For selling each seat once, two at once would […]. To refuse the second one, […]. I’d use a Redis lock because it spares the database a crowd. The lock would have a TTL of 30 seconds, with a heartbeat every 10 seconds. If renewal fails, the holder stops working. I need no fencing token because the seats table refuses a late write by itself. If the lock service is down, we […].',10,'[]','2026-12-29T23:47:20.361+00:00','{"version":0,"stage":"attack","level":"senior","seed":0,"answer":{"text":"For selling each seat once, two at once would […]. To refuse the second one, […]. I’d use a Redis lock because it spares the database a crowd. The lock would have a TTL of 30 seconds, with a heartbeat every 10 seconds. If renewal fails, the holder stops working. I need no fencing token because the seats table refuses a late write by itself. If the lock service is down, we […].","hearing":{"score":0.159,"points":[{"id":"lock-optional","sure":false,"evidence":[{"start":111,"end":141,"text":"it spares the database a crowd"}]}],"mistakes":[],"tooLittle":false,"risks":{"no-lock-first":-2.4,"conditional-update":-2.4,"unique-constraint":-2.4,"expiring-hold":-2.4,"payment-order":-2.4,"lock-optional":2.25},"claims":[{"idea":"efficiency-lock","stance":"used","confidence":0.412,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":111,"end":141,"text":"it spares the database a crowd"}}],"ways":[],"hasLock":true},"corrections":{},"notes":[{"id":"redis-for-correctness","severity":"wrong","lesson":"redis#first-ask-what-it-is-for","finding":"A duplicate does harm here, and a plain Redis lock can have two holders.","why":"Replication is asynchronous, so a failover can lose the lock. A holder can also pause for longer than the TTL. Use Redis to save work, and protect the data with another check.","evidence":[{"start":90,"end":102,"text":"a Redis lock"}]},{"id":"lease-alone","severity":"wrong","lesson":"fencing#what-the-resource-must-do","finding":"You say that fencing is not needed, but not which check in the resource replaces it.","why":"Even a lock based on consensus cannot stop an old holder from writing. In a Jepsen test, clients that used etcd locks lost acknowledged updates, although etcd’s key-value operations were correct.","evidence":[{"start":270,"end":286,"text":"no fencing token"}]},{"id":"cost-blank","severity":"weak","lesson":"redis#first-ask-what-it-is-for","finding":"You do not say what two at once would mean.","why":"Start there. Wasted work needs only a simple lock, but a wrong result needs a check in the store.","evidence":[{"start":46,"end":49,"text":"[…]"}]},{"id":"check-blank","severity":"weak","lesson":"seat-14a#the-fix-check-and-write-in-one-step","finding":"You do not start with how the store refuses the second one.","why":"Say it before you name a lock. The check protects the data even when the lock fails.","evidence":[{"start":77,"end":80,"text":"[…]"}]},{"id":"outage-blank","severity":"weak","lesson":"scale#what-if-the-lock-service-is-down","finding":"You do not say what happens when the lock service is down.","why":"Continue if the lock only saves work. Otherwise, stop and wait.","evidence":[{"start":375,"end":378,"text":"[…]"}]},{"id":"lock-by-reflex","severity":"weak","lesson":"seat-14a#would-a-lock-work","finding":"You chose a lock, although one conditional UPDATE lets the seats table refuse the second buyer.","why":"Start with the check in the resource, because it protects the data. You can then add a lock to save work.","evidence":[{"start":90,"end":102,"text":"a Redis lock"}]},{"id":"failover-unsaid","severity":"weak","lesson":"redlock#one-lock-granted-twice","finding":"You do not say what happens to the lock when Redis fails over.","why":"Replication is asynchronous: the promoted replica may not have the key, and then a second client gets the lock. Say what that costs here.","evidence":[{"start":111,"end":141,"text":"it spares the database a crowd"}]}],"picks":{}},"followUps":[],"rounds":[{"source":"chosen","design":{"lock":"redis","leaseSeconds":30,"renews":true,"renewSeconds":10,"check":"conditional","said":null},"text":"","threat":null}],"cards":[],"untaught":["lock-optional"]}',2);
INSERT INTO Attempt VALUES('04acb280-adc0-49d6-91d4-e4fc3718d791','3553ce49-d105-442d-ba45-103755c6cea9','transfer','{}','One database, so no distributed lock. Debit and credit go in one transaction. I debit with a conditional update, and look at the row count. I update the accounts in id order. The client''s transfer id goes in the same transaction under a unique constraint.',0,'[0,1,2,3,4]','2026-12-29T23:48:11.449+00:00','{"version":0,"stage":"design","level":"senior","answer":{"text":"One database, so no distributed lock. Debit and credit go in one transaction. I debit with a conditional update, and look at the row count. I update the accounts in id order. The client''s transfer id goes in the same transaction under a unique constraint.","hearing":{"score":0.807,"points":[{"id":"one-transaction","sure":true,"evidence":[{"start":38,"end":76,"text":"Debit and credit go in one transaction"}]},{"id":"guarded-debit","sure":true,"evidence":[{"start":78,"end":138,"text":"I debit with a conditional update, and look at the row count"}]},{"id":"lock-order","sure":true,"evidence":[{"start":140,"end":173,"text":"I update the accounts in id order"}]},{"id":"transfer-id","sure":true,"evidence":[{"start":175,"end":254,"text":"The client''s transfer id goes in the same transaction under a unique constraint"}]},{"id":"database-suffices","sure":true,"evidence":[{"start":0,"end":36,"text":"One database, so no distributed lock"}]}],"mistakes":[],"tooLittle":false,"risks":{"one-transaction":0.15,"guarded-debit":-0.17,"lock-order":-1.16,"transfer-id":0.51,"database-suffices":-1.23,"limit-waiting":-2.4},"claims":[{"idea":"no-lock-needed","stance":"used","confidence":0.992,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":36,"text":"One database, so no distributed lock"}},{"idea":"distributed-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":14,"end":36,"text":"so no distributed lock"}},{"idea":"any-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":14,"end":36,"text":"so no distributed lock"}},{"idea":"one-transaction","stance":"used","confidence":0.849,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":38,"end":76,"text":"Debit and credit go in one transaction"}},{"idea":"lock-scope","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":38,"end":76,"text":"Debit and credit go in one transaction"}},{"idea":"conditional-write","stance":"used","confidence":0.99,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":78,"end":138,"text":"I debit with a conditional update, and look at the row count"}},{"idea":"conditional-write","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":78,"end":111,"text":"I debit with a conditional update"}},{"idea":"lock-order","stance":"used","confidence":0.963,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":140,"end":173,"text":"I update the accounts in id order"}},{"idea":"idempotency-key","stance":"used","confidence":0.981,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":175,"end":254,"text":"The client''s transfer id goes in the same transaction under a unique constraint"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":237,"end":254,"text":"unique constraint"}}],"ways":[{"point":"one-transaction","id":"together","says":"In one transaction","evidence":[{"start":188,"end":228,"text":"transfer id goes in the same transaction"}]},{"point":"lock-order","id":"by-id","says":"Both lock the accounts in the order of their ids","evidence":[{"start":165,"end":173,"text":"id order"}]},{"point":"transfer-id","id":"client-id","says":"By the client’s id, stored as unique with the transfer","evidence":[{"start":179,"end":199,"text":"client''s transfer id"}]},{"point":"database-suffices","id":"database","says":"The database alone","evidence":[{"start":17,"end":36,"text":"no distributed lock"}]}],"hasLock":false},"corrections":{}},"followUps":[],"rounds":[],"cards":null,"untaught":["one-transaction","guarded-debit","lock-order","transfer-id","database-suffices","limit-waiting"],"seed":1306481650}',0);
CREATE TABLE IF NOT EXISTS "LessonRead" (
    "userId" TEXT NOT NULL,
    "slug" TEXT NOT NULL,
    "at" DATETIME NOT NULL, "level" TEXT,

    PRIMARY KEY ("userId", "slug"),
    CONSTRAINT "LessonRead_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO LessonRead VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','seat-14a','2026-12-28T23:46:22.239+00:00','senior');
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
INSERT INTO "Plan" VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','2027-01-11',25,'senior','[]','America/New_York','2026-12-28T23:46:07.712+00:00',NULL,'2026-12-28',NULL);
INSERT INTO "Plan" VALUES('3553ce49-d105-442d-ba45-103755c6cea9','2027-01-11',25,'senior','[]','America/New_York','2026-12-29T23:48:00.506+00:00',NULL,'2026-12-29',NULL);
CREATE TABLE IF NOT EXISTS "Evening" (
    "userId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "steps" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,

    PRIMARY KEY ("userId", "date"),
    CONSTRAINT "Evening_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Evening VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','2026-12-28','[{"minutes":10,"outcome":"done","kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout","taking-the-money","one-fact-changes","check-yourself"],"firstTry":"Look whether 14A is free, then sell it. Größe 錠"},{"minutes":9,"kind":"answer","question":"booking","outcome":"done"}]','2026-12-28T23:46:10.965+00:00','2026-12-28T23:46:44.987+00:00');
INSERT INTO Evening VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','2026-12-29','[{"minutes":3,"outcome":"done","kind":"cards","cards":["seat-14a-race","seat-14a-conditional-update","seat-14a-constraint","seat-14a-mutex","answer-template-empty-blanks","seat-14a-expired-hold","seat-14a-checkout-order","practice-booking-no-lock-first","practice-booking-conditional-update","practice-booking-expiring-hold"]},{"minutes":13,"kind":"lesson","slug":"sql","passages":["intro","a-transaction-is-not-enough","lock-the-row","where-a-row-lock-does-nothing","two-rows-two-orders","optimistic-or-pessimistic-locking","which-of-the-two","what-a-transaction-sees","when-the-phone-retries","one-fact-changes","check-yourself"],"firstTry":"Lock both wallets, then move the money."},{"minutes":5,"kind":"exercise","exercise":"meeting-room"}]','2026-12-29T23:47:39.158+00:00',NULL);
INSERT INTO Evening VALUES('3553ce49-d105-442d-ba45-103755c6cea9','2026-12-29','[{"kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout","taking-the-money","one-fact-changes","check-yourself"],"minutes":10},{"kind":"answer","question":"booking","minutes":9}]','2026-12-29T23:48:02.738+00:00',NULL);
CREATE TABLE IF NOT EXISTS "RuleChange" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "since" DATETIME NOT NULL
);
INSERT INTO RuleChange VALUES('elapsed-days','2026-12-29T23:45:19.326+00:00');
INSERT INTO RuleChange VALUES('same-day','2026-12-29T23:45:19.348+00:00');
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
INSERT INTO ExerciseWork VALUES('e1d79a1d-083d-462a-a575-a6f49ed3cc03','wallet-transfer',1,'2026-12-29T23:47:27.737+00:00','2026-12-29T23:47:32.118+00:00',NULL,NULL);
CREATE TABLE IF NOT EXISTS "Throttle" (
    "key" TEXT NOT NULL PRIMARY KEY,
    "tries" TEXT NOT NULL,
    "until" DATETIME NOT NULL
);
INSERT INTO Throttle VALUES('PxV2to5-uGHMVZEJpHZg_IJEsWLs97lS19iGd7QU9Lk','[1798588080445]','2026-12-30T00:48:00.445+00:00');
INSERT INTO Throttle VALUES('CvSxxw_mPL4GKxJarG5TV8zyOniX6l6UYeOtWOp4GFA','[1798501611014]','2026-12-29T00:46:51.014+00:00');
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
COMMIT;
