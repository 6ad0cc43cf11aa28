// Fencepost has two versions of better-sqlite3. Version 13 brings its binaries, so it needs no install script, which
// npm 12 would block. But it crashes Node 20. Version 12 runs there, but can abort Node 24 when a statement is garbage
// collected: compiled for 24.23, it aborts 24.16.
const oldDriver = 'better-sqlite3';
const newDriver = 'better-sqlite3-13';

/** @type {(name: string) => boolean} */
function opensDatabase(name) {
  try {
    return !new (require(name))(':memory:').close().open;
  } catch {
    return false;
  }
}

/**
 * The name of the package to load.
 *
 * @param {{ node: string, napi?: string }} versions
 * @param {(name: string) => boolean} works
 */
function chooseDriver({ node, napi } = process.versions, works = opensDatabase) {
  if (Number.parseInt(node, 10) >= 24) return newDriver;
  // Its binaries need Node-API 10, and on Linux glibc 2.34.
  return Number(napi) >= 10 && works(newDriver) ? newDriver : oldDriver;
}

module.exports = { chooseDriver, newDriver, oldDriver, opensDatabase };
