-- AlterTable
ALTER TABLE "Plan" ADD COLUMN "outcome" TEXT;
ALTER TABLE "Plan" ADD COLUMN "startedOn" TEXT;
ALTER TABLE "Plan" ADD COLUMN "stoppedAt" DATETIME;

-- AlterTable
ALTER TABLE "LessonRead" ADD COLUMN "level" TEXT;
