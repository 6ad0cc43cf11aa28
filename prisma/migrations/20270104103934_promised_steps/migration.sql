-- AlterTable
ALTER TABLE "Plan" ADD COLUMN "promised" TEXT;
