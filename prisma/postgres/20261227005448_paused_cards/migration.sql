-- DropIndex
DROP INDEX "CardState_userId_due_idx";

-- AlterTable
ALTER TABLE "User" ADD COLUMN     "movesTo" TEXT COLLATE "C";

-- AlterTable
ALTER TABLE "CardState" ADD COLUMN     "paused" BOOLEAN NOT NULL DEFAULT false;

-- CreateIndex
CREATE INDEX "CardState_queue_idx" ON "CardState"("userId", "aside", "due", "cardId", "version");

-- CreateIndex
CREATE INDEX "OwnCard_userId_createdAt_id_idx" ON "OwnCard"("userId", "createdAt", "id");
