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
INSERT INTO _prisma_migrations VALUES('afdfc52e-6387-4f34-88f2-9ceab4c5f8dc','79a960a4505b95e1b9c3d29b7cb0940983f57c9c840ffeedee4e5d76d804965f','2026-12-30T09:35:16.940+00:00','20261123010111_first',NULL,NULL,'2026-12-30T09:35:16.937+00:00',1);
INSERT INTO _prisma_migrations VALUES('80e4cfe0-91ff-4c15-9601-3d5898c839aa','153b0a0662366218ca0bde3100e043a715b516ff7fcbae0f4aecab91b80f5758','2026-12-30T09:35:16.941+00:00','20261123073826_level_results',NULL,NULL,'2026-12-30T09:35:16.940+00:00',1);
INSERT INTO _prisma_migrations VALUES('d1498e47-0454-4028-8be4-115637208f8f','c9775ad0a9be4abcfdb72b12845a622e91be3f43038b9138b753191305afa52e','2026-12-30T09:35:16.941+00:00','20261123074204_predictions',NULL,NULL,'2026-12-30T09:35:16.941+00:00',1);
INSERT INTO _prisma_migrations VALUES('eb4192f9-5109-43f7-a386-618ba54e2d9b','b0225154389af94d7b7b00b4c24419fbc25052bd9efe682980c5cbc23a8b8158','2026-12-30T09:35:16.942+00:00','20261123150000_quiz_sureness',NULL,NULL,'2026-12-30T09:35:16.941+00:00',1);
INSERT INTO _prisma_migrations VALUES('c2d2e757-16b3-4064-b6ad-0aecb7080af9','a35584eb71f901e122b478f3fcf0c49794604c0d5d4f9c8a6970ff7795067ae4','2026-12-30T09:35:16.942+00:00','20261123210000_cards_aside',NULL,NULL,'2026-12-30T09:35:16.942+00:00',1);
INSERT INTO _prisma_migrations VALUES('42c231fc-4c3c-4691-b0ef-ab6d2cecedc7','ad732d0a83631965247ebbf260f638180060a8f87e9b3338415cf890ab0764e5','2026-12-30T09:35:16.943+00:00','20261218033620_plans_and_evenings',NULL,NULL,'2026-12-30T09:35:16.942+00:00',1);
INSERT INTO _prisma_migrations VALUES('a67dc123-622c-45e3-befd-c5851298a0ac','24280f9eb6f5679bef6cbbc6ea5ab3ef6b22753fcc2bf944add86071c184159e','2026-12-30T09:35:16.944+00:00','20261225065018_interviews',NULL,NULL,'2026-12-30T09:35:16.943+00:00',1);
INSERT INTO _prisma_migrations VALUES('604033e6-9e2a-4fa9-b5e4-1aefe08827b8','4fa6b9e32d06c42d77c2423772dbf79aabeb1dce2d67d6ac9732973bdc17068f','2026-12-30T09:35:16.946+00:00','20261225101902_own_cards_and_merging',NULL,NULL,'2026-12-30T09:35:16.944+00:00',1);
INSERT INTO _prisma_migrations VALUES('d9d2225c-df90-4eaa-af88-5903b0a8d662','b42c569504c491bd5afc43919c85214912223c0dbab55ffeefe10013e9cc94c4','2026-12-30T09:35:16.949+00:00','20261225183848_sessions_and_resets',NULL,NULL,'2026-12-30T09:35:16.946+00:00',1);
INSERT INTO _prisma_migrations VALUES('c6fe55ca-5509-4ca2-8e32-ffd76ef00055','d0ff2250184875496a143945e2b3a4fb38670808d727994ca546353754b1dee9','2026-12-30T09:35:16.949+00:00','20261226044038_drop_clock',NULL,NULL,'2026-12-30T09:35:16.949+00:00',1);
INSERT INTO _prisma_migrations VALUES('03753c91-feea-48fc-bf27-eee74bbd70a9','b488923196497465deb5b429a8ac62a79ad72ef4cc8beda498f07b124a7b2e7c','2026-12-30T09:35:16.952+00:00','20261226144414_plan_start_and_ending',NULL,NULL,'2026-12-30T09:35:16.949+00:00',1);
INSERT INTO _prisma_migrations VALUES('35118763-4c20-404b-9ceb-390811f47a1e','8dd303f062ef409460eb7e94c7928a6724d4b9d57accbdbe0c2b82b9d031dc86','2026-12-30T09:35:16.952+00:00','20261226200115_exercise_work',NULL,NULL,'2026-12-30T09:35:16.952+00:00',1);
INSERT INTO _prisma_migrations VALUES('edc4137c-1372-45df-af06-a97c197422d1','892dd2115c5382087af918aa1a95e663d126c34ee088c0fb1ced7632500cda9e','2026-12-30T09:35:16.952+00:00','20261227003550_throttles',NULL,NULL,'2026-12-30T09:35:16.952+00:00',1);
INSERT INTO _prisma_migrations VALUES('bc8121cd-e01e-4188-b92d-dd896629113d','6a26d0265af898543ac327c0a1d7c4f7d055d03a14d381173901782115de79c4','2026-12-30T09:35:16.954+00:00','20261227005448_paused_cards',NULL,NULL,'2026-12-30T09:35:16.952+00:00',1);
CREATE TABLE IF NOT EXISTS "User" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "email" TEXT,
    "name" TEXT,
    "passwordHash" TEXT,
    "createdAt" DATETIME NOT NULL DEFAULT CURRENT_TIMESTAMP
, "sessionVersion" INTEGER NOT NULL DEFAULT 0, "resetHash" TEXT, "resetUntil" DATETIME, "movesTo" TEXT);
INSERT INTO User VALUES('e7f36db5-f52d-46d4-bedc-3d4e370d966f',NULL,NULL,NULL,'2026-12-31T19:00:03.250+00:00',0,NULL,NULL,NULL);
INSERT INTO User VALUES('ef98696c-1471-49cd-beee-8fa97328e342',NULL,NULL,NULL,'2026-12-31T19:00:03.924+00:00',0,NULL,NULL,NULL);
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
INSERT INTO CardState VALUES('e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-booking-conditional-update',1,'2026-12-31T19:00:13.013+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-booking-expiring-hold',1,'2026-12-31T19:00:13.013+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-booking-no-lock-first',1,'2026-12-31T19:00:13.013+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-leader-split-brain',2,'2026-12-31T19:00:26.608+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-leader-step-down',1,'2026-12-31T19:00:26.608+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-leader-epoch-check',1,'2026-12-31T19:00:36.258+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-leader-lease-timing',1,'2026-12-31T19:00:36.258+00:00',0.0,0.0,0,0,0,0,0,NULL,0,NULL,0);
INSERT INTO CardState VALUES('ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-race',1,'2026-12-31T19:10:06.884+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-31T19:00:06.884+00:00',0,NULL,0);
INSERT INTO CardState VALUES('ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-conditional-update',1,'2026-12-31T19:10:07.925+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-31T19:00:07.925+00:00',0,NULL,0);
INSERT INTO CardState VALUES('ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-constraint',1,'2026-12-31T19:10:08.784+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-31T19:00:08.784+00:00',0,NULL,0);
INSERT INTO CardState VALUES('ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-mutex',1,'2026-12-31T19:10:09.499+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-31T19:00:09.499+00:00',0,NULL,0);
INSERT INTO CardState VALUES('ef98696c-1471-49cd-beee-8fa97328e342','answer-template-empty-blanks',1,'2026-12-31T19:10:09.782+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-31T19:00:09.782+00:00',0,NULL,0);
INSERT INTO CardState VALUES('ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-expired-hold',1,'2026-12-31T19:10:10.248+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-31T19:00:10.248+00:00',0,NULL,0);
INSERT INTO CardState VALUES('ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-checkout-order',1,'2026-12-31T19:10:10.817+00:00',2.3065000000000002167,2.118103969999999947,0,1,1,0,1,'2026-12-31T19:00:10.817+00:00',0,NULL,0);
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
INSERT INTO ReviewLog VALUES('c92ed8f3-ec9f-4666-875f-8593e63c61b5 practice-booking-conditional-update','e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-booking-conditional-update',1,'bring',NULL,NULL,'2026-12-31T19:00:13.013+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c92ed8f3-ec9f-4666-875f-8593e63c61b5 practice-booking-expiring-hold','e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-booking-expiring-hold',1,'bring',NULL,NULL,'2026-12-31T19:00:13.013+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('c92ed8f3-ec9f-4666-875f-8593e63c61b5 practice-booking-no-lock-first','e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-booking-no-lock-first',1,'bring',NULL,NULL,'2026-12-31T19:00:13.013+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('62caf764-032c-42c8-bd73-279dcc40336b practice-leader-split-brain','e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-leader-split-brain',1,'bring',NULL,NULL,'2026-12-31T19:00:26.608+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('62caf764-032c-42c8-bd73-279dcc40336b practice-leader-step-down','e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-leader-step-down',1,'bring',NULL,NULL,'2026-12-31T19:00:26.608+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('dbd6afee-8a31-4976-8671-0cf17ef8a04a practice-leader-epoch-check','e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-leader-epoch-check',1,'bring',NULL,NULL,'2026-12-31T19:00:36.258+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('dbd6afee-8a31-4976-8671-0cf17ef8a04a practice-leader-lease-timing','e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-leader-lease-timing',1,'bring',NULL,NULL,'2026-12-31T19:00:36.258+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('dbd6afee-8a31-4976-8671-0cf17ef8a04a practice-leader-split-brain','e7f36db5-f52d-46d4-bedc-3d4e370d966f','practice-leader-split-brain',2,'bring',NULL,NULL,'2026-12-31T19:00:36.258+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('33d00923-a256-4b53-aaa6-eac1c60efd31','ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-race',1,'grade',3,NULL,'2026-12-31T19:00:06.884+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('31b24abb-9502-44fb-bb1f-bbe0413dd141','ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-conditional-update',1,'grade',3,NULL,'2026-12-31T19:00:07.925+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('f10120b1-6fae-4381-9e7a-6cd34a8afb00','ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-constraint',1,'grade',3,NULL,'2026-12-31T19:00:08.784+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('a0d8e037-7ff4-4d37-b7d0-51e3bbf8c051','ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-mutex',1,'grade',3,NULL,'2026-12-31T19:00:09.499+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('f7116fc5-7536-4453-bf86-20ad2d29e51c','ef98696c-1471-49cd-beee-8fa97328e342','answer-template-empty-blanks',1,'grade',3,NULL,'2026-12-31T19:00:09.782+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('633e464a-5dc9-4db1-85c9-0b369692e8f8','ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-expired-hold',1,'grade',3,NULL,'2026-12-31T19:00:10.248+00:00',NULL,NULL);
INSERT INTO ReviewLog VALUES('9c070785-4ba6-4486-a198-caedca8dd661','ef98696c-1471-49cd-beee-8fa97328e342','seat-14a-checkout-order',1,'grade',3,NULL,'2026-12-31T19:00:10.817+00:00',NULL,NULL);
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
INSERT INTO Attempt VALUES('c92ed8f3-ec9f-4666-875f-8593e63c61b5','e7f36db5-f52d-46d4-bedc-3d4e370d966f','booking','{}','I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat.',0,'[]','2026-12-31T19:00:03.260+00:00','{"format":2,"version":13,"stage":"end","followUps":[{"gap":"lock-alone","question":"Your server takes the lock, reads “free” and freezes until another server has sold the seat. What stops its write?","reply":{"text":"The write has its own condition.","hearing":{"score":0.212,"points":[{"id":"conditional-update","sure":true,"evidence":[{"start":0,"end":31,"text":"The write has its own condition"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"conditional-write","stance":"used","confidence":0.613,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":31,"text":"The write has its own condition"}}],"ways":[],"hasLock":false},"corrections":{}}},{"gap":"expiring-hold","question":"What if Ana’s payment arrives in minute eleven, just after Ben has picked the same seat?","reply":null}],"rounds":[],"cards":["no-lock-first","conditional-update","expiring-hold"],"level":"senior","answer":{"text":"I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat.","hearing":{"score":0.207,"points":[],"mistakes":[{"id":"lock-alone","sure":true,"evidence":[{"start":0,"end":94,"text":"I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat"}]}],"tooLittle":false,"claims":[{"idea":"lock-alone","stance":"used","confidence":0.934,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":94,"text":"I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat"}},{"idea":"redis-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with a TTL"}},{"idea":"any-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with a TTL"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with a TTL"}},{"idea":"lock-alone","stance":"used","confidence":0.5,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":94,"text":"I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat"}}],"ways":[],"hasLock":true},"corrections":{},"checks":{"no-lock-first":{"result":"missing","words":[]},"unique-constraint":{"result":"missing","words":[]},"expiring-hold":{"result":"missing","words":[]},"payment-order":{"result":"missing","words":[]}}},"untaught":[],"moveIds":["90426afa-21d9-4e99-8b0c-ba50114c8b6d","26262bad-fc70-4b44-a06b-c1f56ee0e700","fdcdc8f1-f5d9-4257-8aea-612cb275d365","aaf5e131-c2ea-4c71-9775-7c464f362c3f","50ec29b0-26b1-403a-a79c-e769d920397b","987b82b5-43f7-4651-b9d5-fef520216fe8","2b76bae5-2940-45c5-9b90-398ac706f95e","21f3ce03-c8b3-4071-b03c-205c761f8376","778960d9-8d54-4568-872b-7e4f25d52758","379a5905-5dee-47b0-af7f-9151c1d95a3d","d95e72ab-3319-46e0-a88c-a416a7463e9a","3372df81-6169-499b-9c2d-89947b5a4741","3e7673d4-14e4-48de-90f4-3ed1c094b77c"],"repair":{"text":"I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat. Größe 錠.","hearing":{"score":0.197,"points":[],"mistakes":[{"id":"lock-alone","sure":true,"evidence":[{"start":0,"end":94,"text":"I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat"}]}],"tooLittle":false,"claims":[{"idea":"lock-alone","stance":"used","confidence":0.953,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":94,"text":"I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat"}},{"idea":"redis-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with a TTL"}},{"idea":"any-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with a TTL"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":30,"text":"I take a Redis lock with a TTL"}},{"idea":"lock-alone","stance":"used","confidence":0.5,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":94,"text":"I take a Redis lock with a TTL, and the lock guarantees that only one server can sell the seat"}}],"ways":[],"hasLock":true},"corrections":{},"checks":{"no-lock-first":{"result":"missing","words":[]},"unique-constraint":{"result":"missing","words":[]},"expiring-hold":{"result":"missing","words":[]},"payment-order":{"result":"missing","words":[]},"conditional-update":{"result":"missing","words":[]}},"objections":{"lock-alone":"The unique ticket refuses it."}}}',1);
INSERT INTO Attempt VALUES('62caf764-032c-42c8-bd73-279dcc40336b','e7f36db5-f52d-46d4-bedc-3d4e370d966f','leader','{}','An etcd lease elects the leader. The store refuses lower epochs.',0,'[0,2]','2026-12-31T19:00:20.980+00:00','{"format":2,"version":8,"stage":"end","followUps":[{"gap":"split-brain","question":"Suppose your election has no bugs. How many nodes can be acting as coordinator at once?","reply":null},{"gap":"epoch-check","question":"What if the coordinator confirms that it leads, freezes for forty seconds, and then sends its write?","reply":null}],"rounds":[],"cards":["split-brain","step-down"],"level":"senior","answer":{"text":"An etcd lease elects the leader. The store refuses lower epochs.","hearing":{"score":0.35,"points":[{"id":"lease-timing","sure":true,"evidence":[{"start":0,"end":31,"text":"An etcd lease elects the leader"}]},{"id":"epoch-check","sure":true,"evidence":[{"start":33,"end":63,"text":"The store refuses lower epochs"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"lease","stance":"used","confidence":0.714,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":31,"text":"An etcd lease elects the leader"}},{"idea":"etcd-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":31,"text":"An etcd lease elects the leader"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":31,"text":"An etcd lease elects the leader"}},{"idea":"fencing-check","stance":"used","confidence":0.735,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":33,"end":63,"text":"The store refuses lower epochs"}},{"idea":"fencing-check","stance":"used","confidence":0.25,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":33,"end":63,"text":"The store refuses lower epochs"}},{"idea":"epoch","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":33,"end":63,"text":"The store refuses lower epochs"}}],"ways":[{"point":"epoch-check","id":"refuses-lower","says":"The metadata store rejects stale tokens, and each election gives a higher one.","evidence":[{"start":43,"end":63,"text":"refuses lower epochs"}]}],"hasLock":true},"corrections":{},"checks":{"lease-timing":{"result":"yes","words":["An etcd lease elects the leader."]},"split-brain":{"result":"missing","words":[]},"epoch-check":{"result":"yes","words":["The store refuses lower epochs."]},"step-down":{"result":"missing","words":[]}}},"untaught":[],"mock":{"setting":"one-owner","prompt":"Only one server at a time may own a piece of work. What would you build for that?","twin":"Had every team needed locks, the design would be a lock service that stores each grant on a majority, and hands out fencing tokens.","questions":[{"text":"How many regions are there?","reply":"One region, with three zones."}],"facts":[{"topic":"what","text":"One stream processor needs this, for the coordinator that assigns its partitions. An old coordinator woke up and kept assigning.","isDeciding":true,"found":"no"},{"topic":"harm","text":"Two owners write to the same store, and the old one overwrites newer work. That must never happen.","isDeciding":true,"found":"no"},{"topic":"duration","text":"An owner keeps its work for minutes, hours or longer. A takeover may take some seconds.","isDeciding":false,"found":"no"},{"topic":"store","text":"An owner writes to its team’s own store, where we can add a check. You may build on etcd, which we already run.","isDeciding":true,"found":"no"},{"topic":"regions","text":"One region, with three zones.","isDeciding":false,"found":"asked"},{"topic":"load","text":"A service has about six nodes, and an owner writes a few times a minute.","isDeciding":false,"found":"no"},{"topic":"failures","text":"Any server can crash or freeze for forty seconds, and the network can split. We deploy daily.","isDeciding":true,"found":"no","claimed":{"source":"question","text":"How many regions are there?"}}],"change":{"suppose":"Now suppose the coordinator writes to third-party software that accepts every write.","options":[{"title":"Cut the old leader off first, or wait out a lock-delay","why":"If the resource cannot refuse the old leader, you are only safe once that leader can no longer reach it. Waiting also helps, but only if no delay is longer than you assumed."}],"lesson":"sealing"},"wizardHref":"/wizard?guarded=role&harm=wrong&check=yes&run=etcd"},"moveIds":["e373cdb4-3ff1-45b6-b509-884e096f1cfa","9dbaeea8-a5b0-437e-917f-2fdd3a42589b","26893917-4e58-4dc7-afc9-d666a6e22eb8","ec781c28-0a51-4609-8c21-f0a4a5423517","cf92c0bd-4b93-4323-b08f-c10b3f32fadc","6637ab96-85de-4737-a575-fe1504ffdba2","7b014c93-f33b-4dc8-b29a-4c3a9e6f0eb1","5f94a642-14ef-4805-830a-2aa035450cac"],"repair":{"text":"An etcd lease elects the leader. The store refuses lower epochs.","hearing":{"score":0.35,"points":[{"id":"lease-timing","sure":true,"evidence":[{"start":0,"end":31,"text":"An etcd lease elects the leader"}]},{"id":"epoch-check","sure":true,"evidence":[{"start":33,"end":63,"text":"The store refuses lower epochs"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"lease","stance":"used","confidence":0.714,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":31,"text":"An etcd lease elects the leader"}},{"idea":"etcd-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":31,"text":"An etcd lease elects the leader"}},{"idea":"lease","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":31,"text":"An etcd lease elects the leader"}},{"idea":"fencing-check","stance":"used","confidence":0.735,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":33,"end":63,"text":"The store refuses lower epochs"}},{"idea":"fencing-check","stance":"used","confidence":0.25,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":33,"end":63,"text":"The store refuses lower epochs"}},{"idea":"epoch","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":33,"end":63,"text":"The store refuses lower epochs"}}],"ways":[{"point":"epoch-check","id":"refuses-lower","says":"The metadata store rejects stale tokens, and each election gives a higher one.","evidence":[{"start":43,"end":63,"text":"refuses lower epochs"}]}],"hasLock":true},"corrections":{},"checks":{"lease-timing":{"result":"yes","words":["An etcd lease elects the leader."]},"split-brain":{"result":"missing","words":[]},"epoch-check":{"result":"yes","words":["The store refuses lower epochs."]},"step-down":{"result":"missing","words":[]}}}}',0);
INSERT INTO Attempt VALUES('dbd6afee-8a31-4976-8671-0cf17ef8a04a','e7f36db5-f52d-46d4-bedc-3d4e370d966f','leader','{"level":"senior","choices":"lock=etcd&ttl=3600&heartbeat=3600&epoch-check=leader-compares&lease-timing=own-view&split-brain=clocks-only&epoch-first=seal&step-down=before-expiry"}','For electing one coordinator, I’d use an etcd lock because correctness matters more than speed. The lock would have a TTL of 1 h with heartbeat renewal every 1 h. For safety against GC pauses and clock drift, I’d use fencing tokens. The metadata store takes any write, since the leader has just checked its token. Another node takes over when it cannot reach the leader, and has the lowest id it can see. Two leaders at once are possible only if the nodes’ clocks disagree. A new leader shuts the old one out at the store, and only then reads. A leader that cannot renew stops before its lease can end, by its own monotonic clock.',5,'[4]','2026-12-31T19:00:36.258+00:00',NULL,5);
INSERT INTO Attempt VALUES('540ab694-3e68-401d-9478-7d31db99f5d0','e7f36db5-f52d-46d4-bedc-3d4e370d966f','transfer','{}','Debit and credit go in one transaction. I lock the lower id first.',0,'[]','2026-12-31T19:00:39.909+00:00','{"format":2,"version":2,"stage":"findings","followUps":[{"gap":"transfer-id","question":"The transfer commits, but Ann’s phone gets no reply and sends it again. What happens?","reply":null},{"gap":"guarded-debit","question":"What if Ann has 100, and pays two different shops 80 each in the same millisecond?","reply":null}],"rounds":[],"cards":null,"level":"senior","answer":{"text":"Debit and credit go in one transaction. I lock the lower id first.","hearing":{"score":0.367,"points":[{"id":"one-transaction","sure":true,"evidence":[{"start":0,"end":38,"text":"Debit and credit go in one transaction"}]},{"id":"lock-order","sure":true,"evidence":[{"start":40,"end":65,"text":"I lock the lower id first"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"one-transaction","stance":"used","confidence":0.805,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":38,"text":"Debit and credit go in one transaction"}},{"idea":"lock-scope","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":0,"end":38,"text":"Debit and credit go in one transaction"}},{"idea":"lock-order","stance":"used","confidence":0.738,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":40,"end":65,"text":"I lock the lower id first"}},{"idea":"any-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":40,"end":65,"text":"I lock the lower id first"}}],"ways":[{"point":"one-transaction","id":"together","says":"The debit and the credit are saved together, in one database transaction.","evidence":[{"start":0,"end":38,"text":"Debit and credit go in one transaction"}]},{"point":"lock-order","id":"by-id","says":"When two people pay each other at once, both transfers take the lower account id first.","evidence":[{"start":51,"end":59,"text":"lower id"}]}]},"corrections":{}},"untaught":[],"moveIds":["2c59a10e-0fd1-48bc-91b8-839c02cdb464","2f0a5cb9-cfc2-49ee-8d10-48213355a719"]}',NULL);
INSERT INTO Attempt VALUES('7ed87378-6b79-4ada-a721-914584afb76a','ef98696c-1471-49cd-beee-8fa97328e342','booking','{}','The database decides. Both servers write to the same database, so it can refuse the second buyer by itself. I don’t need a distributed lock or any new system. I use one update that takes the seat only if it is still free, and check how many rows changed. The second update changes no row, so that customer hears that the seat is taken. The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it. The row stores which order holds the seat and until when. After ten minutes, the next buyer can take it. I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again. I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation. Each payment call has its own id, an idempotency key, so a retry cannot charge twice.',0,'[0,1,2,3,4]','2026-12-31T19:00:12.529+00:00','{"format":2,"version":8,"stage":"end","followUps":[{"gap":"conditional-update","question":"Both servers see 14A as free. What stops the second one?","reply":null},{"gap":"expiring-hold","question":"What if Ana’s payment arrives in minute eleven, just after Ben has picked the same seat?","reply":null}],"rounds":[],"cards":[],"level":"senior","answer":{"text":"The database decides. Both servers write to the same database, so it can refuse the second buyer by itself. I don’t need a distributed lock or any new system. I use one update that takes the seat only if it is still free, and check how many rows changed. The second update changes no row, so that customer hears that the seat is taken. The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it. The row stores which order holds the seat and until when. After ten minutes, the next buyer can take it. I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again. I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation. Each payment call has its own id, an idempotency key, so a retry cannot charge twice.","hearing":{"score":0.872,"points":[{"id":"no-lock-first","sure":true,"evidence":[{"start":0,"end":106,"text":"The database decides. Both servers write to the same database, so it can refuse the second buyer by itself"}]},{"id":"conditional-update","sure":true,"evidence":[{"start":159,"end":253,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}]},{"id":"unique-constraint","sure":true,"evidence":[{"start":336,"end":472,"text":"The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it"}]},{"id":"expiring-hold","sure":true,"evidence":[{"start":579,"end":691,"text":"I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again"}]},{"id":"payment-order","sure":true,"evidence":[{"start":693,"end":813,"text":"I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"no-lock-needed","stance":"used","confidence":0.993,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":106,"text":"The database decides. Both servers write to the same database, so it can refuse the second buyer by itself"}},{"idea":"drop-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":108,"end":157,"text":"I don’t need a distributed lock or any new system"}},{"idea":"distributed-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":108,"end":157,"text":"I don’t need a distributed lock or any new system"}},{"idea":"any-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":108,"end":157,"text":"I don’t need a distributed lock or any new system"}},{"idea":"conditional-write","stance":"used","confidence":0.988,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":159,"end":253,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":196,"end":220,"text":"only if it is still free"}},{"idea":"unique-key","stance":"used","confidence":0.992,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":336,"end":472,"text":"The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":false,"about":["seat"],"amounts":[],"evidence":{"start":336,"end":396,"text":"The tickets table has a unique constraint on flight and seat"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":336,"end":396,"text":"The tickets table has a unique constraint on flight and seat"}},{"idea":"expiring-hold","stance":"used","confidence":0.993,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":579,"end":691,"text":"I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again"}},{"idea":"lease","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":629,"end":657,"text":"and the hold has not expired"}},{"idea":"retry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":659,"end":691,"text":"so the late customer picks again"}},{"idea":"payment-order","stance":"used","confidence":0.993,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":693,"end":813,"text":"I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation"}},{"idea":"idempotency-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":849,"end":867,"text":"an idempotency key"}}],"ways":[{"point":"no-lock-first","id":"database","says":"A buyer has the seat once the shared database has accepted the write.","evidence":[{"start":259,"end":287,"text":"second update changes no row"}]},{"point":"conditional-update","id":"if-free","says":"To take the seat, I update it only if it is still free, and check that a row changed.","evidence":[{"start":169,"end":220,"text":"update that takes the seat only if it is still free"}]},{"point":"unique-constraint","id":"flight-and-seat","says":"As a safety net, tickets are unique on flight and seat.","evidence":[{"start":360,"end":396,"text":"unique constraint on flight and seat"}]},{"point":"expiring-hold","id":"stored","says":"While the customer pays, I keep a ten-minute hold, and confirm only if it is still theirs.","evidence":[{"start":581,"end":619,"text":"confirm only if this order still holds"}]},{"point":"payment-order","id":"authorise","says":"For the money, I authorise, confirm the seat and capture, with the same ids on a retry.","evidence":[{"start":695,"end":754,"text":"authorise the card, confirm the seat, and only then capture"}]}],"hasLock":false},"corrections":{},"checks":{"no-lock-first":{"result":"yes","words":["The database decides.","Both servers write to the same database, so it can refuse the second buyer by itself."]},"conditional-update":{"result":"yes","words":["I use one update that takes the seat only if it is still free, and check how many rows changed."]},"unique-constraint":{"result":"yes","words":["The tickets table has a unique constraint on flight and seat.","A second ticket for the same seat fails to insert, whichever code sends it."]},"expiring-hold":{"result":"yes","words":["I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again."]},"payment-order":{"result":"yes","words":["I authorise the card, confirm the seat, and only then capture the money.","If the seat is gone, I cancel the authorisation."]}}},"untaught":["lock-optional"],"moveIds":["470dd948-2e23-47f7-a451-f14bde88e5b7","b72e4da4-f0ee-4ec6-941a-7e4056326b75","984fa5ef-3fb5-4014-bca5-7adc14cd9c32","d2f3239d-7706-478e-be34-480d3d6e7218","7970dd8f-d887-48a6-b1f3-5cc9093aca61","a7c5c229-c9da-43f2-9b5a-e28618540a27","76ba0664-9c78-4e67-9052-baad957e09a8","173a72d9-e229-4433-bb2d-b62c11190fd4"],"repair":{"text":"The database decides. Both servers write to the same database, so it can refuse the second buyer by itself. I don’t need a distributed lock or any new system. I use one update that takes the seat only if it is still free, and check how many rows changed. The second update changes no row, so that customer hears that the seat is taken. The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it. The row stores which order holds the seat and until when. After ten minutes, the next buyer can take it. I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again. I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation. Each payment call has its own id, an idempotency key, so a retry cannot charge twice.","hearing":{"score":0.872,"points":[{"id":"no-lock-first","sure":true,"evidence":[{"start":0,"end":106,"text":"The database decides. Both servers write to the same database, so it can refuse the second buyer by itself"}]},{"id":"conditional-update","sure":true,"evidence":[{"start":159,"end":253,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}]},{"id":"unique-constraint","sure":true,"evidence":[{"start":336,"end":472,"text":"The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it"}]},{"id":"expiring-hold","sure":true,"evidence":[{"start":579,"end":691,"text":"I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again"}]},{"id":"payment-order","sure":true,"evidence":[{"start":693,"end":813,"text":"I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation"}]}],"mistakes":[],"tooLittle":false,"claims":[{"idea":"no-lock-needed","stance":"used","confidence":0.993,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":0,"end":106,"text":"The database decides. Both servers write to the same database, so it can refuse the second buyer by itself"}},{"idea":"drop-lock","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":108,"end":157,"text":"I don’t need a distributed lock or any new system"}},{"idea":"distributed-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":108,"end":157,"text":"I don’t need a distributed lock or any new system"}},{"idea":"any-lock","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":108,"end":157,"text":"I don’t need a distributed lock or any new system"}},{"idea":"conditional-write","stance":"used","confidence":0.988,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":159,"end":253,"text":"I use one update that takes the seat only if it is still free, and check how many rows changed"}},{"idea":"own-value","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":196,"end":220,"text":"only if it is still free"}},{"idea":"unique-key","stance":"used","confidence":0.992,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":336,"end":472,"text":"The tickets table has a unique constraint on flight and seat. A second ticket for the same seat fails to insert, whichever code sends it"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":false,"about":["seat"],"amounts":[],"evidence":{"start":336,"end":396,"text":"The tickets table has a unique constraint on flight and seat"}},{"idea":"unique-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":336,"end":396,"text":"The tickets table has a unique constraint on flight and seat"}},{"idea":"expiring-hold","stance":"used","confidence":0.993,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":579,"end":691,"text":"I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again"}},{"idea":"lease","stance":"rejected","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":629,"end":657,"text":"and the hold has not expired"}},{"idea":"retry","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":659,"end":691,"text":"so the late customer picks again"}},{"idea":"payment-order","stance":"used","confidence":0.993,"isNamed":false,"about":[],"amounts":[],"evidence":{"start":693,"end":813,"text":"I authorise the card, confirm the seat, and only then capture the money. If the seat is gone, I cancel the authorisation"}},{"idea":"idempotency-key","stance":"used","confidence":0,"isNamed":true,"about":[],"amounts":[],"evidence":{"start":849,"end":867,"text":"an idempotency key"}}],"ways":[{"point":"no-lock-first","id":"database","says":"A buyer has the seat once the shared database has accepted the write.","evidence":[{"start":259,"end":287,"text":"second update changes no row"}]},{"point":"conditional-update","id":"if-free","says":"To take the seat, I update it only if it is still free, and check that a row changed.","evidence":[{"start":169,"end":220,"text":"update that takes the seat only if it is still free"}]},{"point":"unique-constraint","id":"flight-and-seat","says":"As a safety net, tickets are unique on flight and seat.","evidence":[{"start":360,"end":396,"text":"unique constraint on flight and seat"}]},{"point":"expiring-hold","id":"stored","says":"While the customer pays, I keep a ten-minute hold, and confirm only if it is still theirs.","evidence":[{"start":581,"end":619,"text":"confirm only if this order still holds"}]},{"point":"payment-order","id":"authorise","says":"For the money, I authorise, confirm the seat and capture, with the same ids on a retry.","evidence":[{"start":695,"end":754,"text":"authorise the card, confirm the seat, and only then capture"}]}],"hasLock":false},"corrections":{},"checks":{"no-lock-first":{"result":"yes","words":["The database decides.","Both servers write to the same database, so it can refuse the second buyer by itself."]},"conditional-update":{"result":"yes","words":["I use one update that takes the seat only if it is still free, and check how many rows changed."]},"unique-constraint":{"result":"yes","words":["The tickets table has a unique constraint on flight and seat.","A second ticket for the same seat fails to insert, whichever code sends it."]},"expiring-hold":{"result":"yes","words":["I confirm only if this order still holds the seat and the hold has not expired, so the late customer picks again."]},"payment-order":{"result":"yes","words":["I authorise the card, confirm the seat, and only then capture the money.","If the seat is gone, I cancel the authorisation."]}}}}',0);
CREATE TABLE IF NOT EXISTS "LessonRead" (
    "userId" TEXT NOT NULL,
    "slug" TEXT NOT NULL,
    "at" DATETIME NOT NULL, "level" TEXT,

    PRIMARY KEY ("userId", "slug"),
    CONSTRAINT "LessonRead_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO LessonRead VALUES('ef98696c-1471-49cd-beee-8fa97328e342','seat-14a','2026-12-31T19:00:11.701+00:00','senior');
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
INSERT INTO "Plan" VALUES('ef98696c-1471-49cd-beee-8fa97328e342','2027-01-21',25,'senior','[]','Europe/Berlin','2026-12-31T19:00:03.939+00:00',NULL,'2026-12-31',NULL);
CREATE TABLE IF NOT EXISTS "Evening" (
    "userId" TEXT NOT NULL,
    "date" TEXT NOT NULL,
    "steps" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,

    PRIMARY KEY ("userId", "date"),
    CONSTRAINT "Evening_userId_fkey" FOREIGN KEY ("userId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
INSERT INTO Evening VALUES('ef98696c-1471-49cd-beee-8fa97328e342','2026-12-31','[{"kind":"lesson","slug":"seat-14a","passages":["intro","the-race-in-four-steps","the-fix-check-and-write-in-one-step","when-there-is-no-row-yet","would-a-lock-work","holding-a-seat-during-checkout","taking-the-money","one-fact-changes","check-yourself"],"minutes":10,"outcome":"done"},{"minutes":7,"kind":"answer","question":"booking","outcome":"done"},{"kind":"lesson","slug":"sql","passages":["intro","a-transaction-is-not-enough","lock-the-row","where-a-row-lock-does-nothing","two-rows-two-orders","optimistic-or-pessimistic-locking","which-of-the-two","what-a-transaction-sees","when-the-phone-retries","one-fact-changes","check-yourself"],"minutes":13},{"kind":"answer","question":"transfer","minutes":7}]','2026-12-31T19:00:04.862+00:00',NULL);
CREATE TABLE IF NOT EXISTS "RuleChange" (
    "name" TEXT NOT NULL PRIMARY KEY,
    "since" DATETIME NOT NULL
);
INSERT INTO RuleChange VALUES('elapsed-days','2026-12-30T09:35:16.943+00:00');
INSERT INTO RuleChange VALUES('same-day','2026-12-30T09:35:16.946+00:00');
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
INSERT INTO Throttle VALUES('5auUXbvzNwPTUScxY4VmvacPRHiOHtbFDFsGu7BjpeM','[1798743603213]','2026-12-31T20:00:03.213+00:00');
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
