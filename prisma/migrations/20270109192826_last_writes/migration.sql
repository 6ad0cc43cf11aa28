-- CreateTable
CREATE TABLE "LastWrite" (
    "ownerId" TEXT NOT NULL,
    "topic" TEXT NOT NULL,
    "mark" TEXT NOT NULL,
    "tab" TEXT,
    "markBefore" TEXT NOT NULL,

    PRIMARY KEY ("ownerId", "topic"),
    CONSTRAINT "LastWrite_ownerId_fkey" FOREIGN KEY ("ownerId") REFERENCES "User" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);

-- CreateIndex
CREATE INDEX "ReviewLog_notPassed_idx" ON "ReviewLog"("userId", "cardId", "at", "kind") WHERE coalesce(grade, 1) = 1;
