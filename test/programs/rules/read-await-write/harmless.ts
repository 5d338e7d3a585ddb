// No finding: a counter, a shared list, checks that still hold, the end of a search, and the write of a callee.
import { setImmediate as pause } from 'node:timers/promises';

const state = { active: 0, circuit: 'closed', isFound: false };
const lists = new Map<string, number[]>([['all', []]]);
const sessions = new Map([['ada', 0]]);

async function count() {
  if (state.active > 5) return;
  state.active++;
  await pause();
  state.active--;
}

async function append(item: number) {
  const list = lists.get('all')!;
  list.push(await pause(item));
  lists.set('all', list);
}

async function touch(time: number) {
  if (!sessions.has('ada') || state.circuit === 'open') return;
  await pause();
  sessions.set('ada', time);
  state.circuit = 'closed';
}

async function search() {
  if (state.isFound) return;
  if (await pause(true)) state.isFound = true;
}

let folder = '/';
async function enter() {
  await pause();
  folder = '/home';
}
async function restore() {
  const before = folder;
  await enter();
  folder = before;
}

await Promise.all([restore(), ...[count, append, touch, search].flatMap((run) => [run(1), run(2)])]);
