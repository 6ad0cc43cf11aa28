-- AlterTable
ALTER TABLE "QuizAnswer" ADD COLUMN     "round" TEXT COLLATE "C";
