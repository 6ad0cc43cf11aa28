-- DropTable
PRAGMA foreign_keys=off;
DROP TABLE "Clock";
PRAGMA foreign_keys=on;
