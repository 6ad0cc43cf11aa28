-- CreateTable
CREATE TABLE "ExerciseWork" (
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
