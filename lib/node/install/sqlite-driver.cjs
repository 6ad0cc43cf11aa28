// The version of better-sqlite3 that suits this Node. In the bundles, every import of `better-sqlite3` leads here.
const { chooseDriver } = require('./choose-driver.cjs');

try {
  module.exports = require(chooseDriver());
} catch (error) {
  // npm leaves out an optional package that it cannot build. Commands that need no SQLite still work.
  module.exports = class {
    constructor() {
      throw error;
    }
  };
}
