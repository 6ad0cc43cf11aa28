// Tells by its name whether all processes can share a value in the lock's key. An unknown setting counts as shared,
// because the verdict names it as a condition, and that is true whatever the setting holds.

/** What platforms and people call a machine, a process or a moment. */
const ownWords = `host hostname computer computername machine server node nodename pod podname container dyno instance
  replica worker process thread pid ppid pm pm2 alloc invocation stream vcap ip addr address port index ordinal rank
  task user username home pwd uid uuid guid random date day today time timestamp now`.split(/\s+/);

/** `name` is an environment variable or a stub. A stub that is no setting may compute anything, such as the date. */
export function isSharedSetting(name: string): boolean {
  const isSetting = /env|config|setting/i.test(name) ? !name.endsWith('()') : /\b[A-Z][A-Z\d_]+$/.test(name);
  const isPrefix = /(prefix|namespace)\W*$/i.test(name);
  // The last word decides in `NODE_ENV`, `POD_NAMESPACE` and `WORKER_LOCK_PREFIX`.
  if (isSetting && (isPrefix || /env(ironment)?\W*$/i.test(name))) return true;
  const words = name.replace(/^process\.env\./, '').split(/[\W_]+|(?<=[a-z])(?=[A-Z])/);
  return (isSetting || isPrefix) && !words.some((word) => ownWords.includes(word.toLowerCase()));
}
