// A user in a module-level variable, a buffer that is emptied too late, and a record in a repository.
import { setImmediate as pause } from 'node:timers/promises';

let currentUser = '';
function audit() {
  console.log(currentUser);
}
async function handle(user: string) {
  currentUser = user; // finds: read-await-write: A call set currentUser, waited, and then read a value that another call had set.
  await pause();
  audit();
}

let lines = ['first'];
function log(line: string) {
  lines.push(line);
}
async function flush() {
  await pause(lines.join());
  lines = []; // finds: read-await-write: Items can be lost: they were added to lines…
}

const posts = { findById: (id: number) => pause({ id, likes: 0 }), save: (post: object) => pause(post) };
async function like(id: number) {
  const post = await posts.findById(id);
  post.likes++;
  await posts.save(post); // finds: read-await-write: …between posts.findById(…) and this write.
}

await Promise.all([handle('ada'), handle('bob'), flush(), log('second'), like(1), like(1)]);
