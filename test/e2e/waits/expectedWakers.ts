// Expected waker of each await in test/programs/wakers.ts. An await is identified by a part of its source line.

/** `wokenBy`: one waker for each time the await is reached; `|` separates alternatives. */
export const expectedWakers: readonly (readonly [line: string, wokenBy: readonly string[]])[] = [
  ['await new Promise<void>((go) => this.#queue.push(go))', ['first']],
  ['await mutex.acquire(); // free', ['Mutex.acquire']],
  ['await new Promise<void>((go) => setTimeout(go, 5))', ['timer of first']],
  ['await acquired; // held by first', ['Mutex.acquire']],
  ['await sleep(3);', ['timer of second']],
  // Node 22 and 24 wait until the file is closed.
  ["await fsp.readFile(process.argv[1]!, 'utf8')", ['fs of io|file close of io']],
  ["await new Promise<void>((go) => fs.stat('/', () => go()))", ['fs of io']],
  ['await Promise.all([first(), second(), sleep(1)])', ['second']],
  ["await Promise.race([sleep(3000, 'slow', { ref: false }), io()])", ['io']],
  ['await Promise.allSettled([rejects(), sleep(8)])', ['timer of aggregates']],
  ['await null; // rejects', ['itself', 'itself']],
  ['await sleep(2).then(() => 1)', ['timer of chain']],
  ['await forwards();', ['forwards']],
  ['await rejects();', ['rejects']],
  ['await foreign;', ['timer of thenable']],
  ["await once(events, 'go')", ['emits']],
  ['await sleep(4); // then emits', ['timer of emits']],
  ['await null; // after emitting', ['itself']],
  ['await sleep(1); // before 1', ['timer of generate']],
  ['await sleep(1); // before 2', ['timer of generate']],
  ['await values.next()', ['generate']],
  ['for await (const value of values)', ['generate', 'generate']],
  ['await sleep(3).then(() => sleep(2))', ['timer of nests']],
  ['await new Promise<void>((go) => {', ['then in nests of nests']],
  ['await new Promise<void>((go) => setImmediate(go))', ['setImmediate of queues']],
  ['await new Promise<void>((go) => process.nextTick(go))', ['process.nextTick of queues']],
  ['await new Promise<void>((go) => queueMicrotask(() => go()))', ['queueMicrotask(go) of queues']],
  ['await sleep(1); // finally', ['timer of finalizes']],
];
