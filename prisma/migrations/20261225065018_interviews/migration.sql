-- AlterTable
ALTER TABLE "Attempt" ADD COLUMN "interview" TEXT;
ALTER TABLE "Attempt" ADD COLUMN "mistakes" INTEGER;
