-- CreateTable
CREATE TABLE "Clock" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "seenAt" DATETIME NOT NULL,
    "leapFrom" DATETIME,
    "leapTo" DATETIME
);

-- AlterTable
ALTER TABLE "User" ADD COLUMN "sessionVersion" INTEGER NOT NULL DEFAULT 0;
ALTER TABLE "User" ADD COLUMN "resetHash" TEXT;
ALTER TABLE "User" ADD COLUMN "resetUntil" DATETIME;

-- CreateIndex
CREATE UNIQUE INDEX "User_resetHash_key" ON "User"("resetHash");
