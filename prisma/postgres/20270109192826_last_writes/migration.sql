-- CreateTable
CREATE TABLE "LastWrite" (
    "ownerId" TEXT COLLATE "C" NOT NULL,
    "topic" TEXT COLLATE "C" NOT NULL,
    "mark" TEXT COLLATE "C" NOT NULL,
    "tab" TEXT COLLATE "C",
    "markBefore" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "LastWrite_pkey" PRIMARY KEY ("ownerId","topic")
);

-- CreateIndex
CREATE INDEX "ReviewLog_notPassed_idx" ON "ReviewLog"("userId", "cardId", "at", "kind") WHERE (coalesce(grade, 1) = 1);

-- AddForeignKey
ALTER TABLE "LastWrite" ADD CONSTRAINT "LastWrite_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User"("id") ON DELETE CASCADE ON UPDATE CASCADE;
