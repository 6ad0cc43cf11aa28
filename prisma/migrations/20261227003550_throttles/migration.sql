-- CreateTable
CREATE TABLE "Throttle" (
    "key" TEXT NOT NULL PRIMARY KEY,
    "tries" TEXT NOT NULL,
    "until" DATETIME NOT NULL
);
