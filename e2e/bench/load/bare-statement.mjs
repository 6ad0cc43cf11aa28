// The least that a save can cost: Node's own server and one prepared statement, written to the disk as the site writes.
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import Sqlite from 'better-sqlite3';

const db = new Sqlite(process.env.FILE);
db.exec('PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; CREATE TABLE Log (id TEXT PRIMARY KEY, at INTEGER)');
const insert = db.prepare('INSERT INTO Log VALUES (?, ?)');

createServer((request, response) => {
  request.resume().on('end', () => {
    // `/alone` repeats the statement, so that the cost of the request vanishes beside it.
    const times = request.url === '/alone' ? 100 : 1;
    for (let time = 0; time < times; time += 1) insert.run(randomUUID(), Date.now());
    response.end('saved');
  });
}).listen(Number(process.env.PORT), '127.0.0.1', () => console.log('Ready'));
