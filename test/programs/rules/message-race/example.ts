// The search for "c" takes longer than the later one for "cat".
import { setImmediate as pause } from 'node:timers/promises';

let shown = '';

async function search(query: string) {
  if (query.length < 3) await pause();
  return `hits for ${query}`;
}

async function onInput(query: string) {
  shown = await search(query); // finds: message-race: The late result of an older call overwrote the result of a newer call in shown.
}

await Promise.all([onInput('c'), onInput('cat')]);
console.log(shown);
