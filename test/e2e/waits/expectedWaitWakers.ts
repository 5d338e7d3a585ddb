// Expected wakers of the waits in test/programs/synchronization/waits.ts. A wait is identified by a part of its source line.

/** `wokenBy`: one waker for each time the wait is reached; `|` separates alternatives. */
export const expectedWaitWakers: readonly (readonly [line: string, wokenBy: readonly string[]])[] = [
  ['await Promise.all([slow(), 1, quick()])', ['slow']],
  ['await Promise.race([slow(), quick()])', ['quick']],
  ['await Promise.any([fails(), slow()])', ['slow']],
  ['await Promise.allSettled(new Set([quick(), fails()]))', ['fails']],
  ['await Promise.all([quick(), fails(), slow()]).catch', ['fails']],
  ['await returnsBoth()', ['returnsBoth']],
  ['await Promise.race([Promise.all([quick(), slow()]), sleep(10)])', ['timer of combines']],
  ['await this.acquire(); // exclusive', ['wants']],
  ['await body();', ['quick']],
  ['await semaphore.acquire(); // free', ['itself']],
  ['await semaphore.acquire(); // held', ['holds']],
  // The anonymous function that calls the limited one.
  ['await result; // of the limit', ['(async …)()', '(async …)()', '(async …)()']],
  ['await Promise.all([limit(quick), limit(slow)])', ['(async …)()']],
  ['await limit(quick)', ['(async …)()']],
  ['await deferred.promise', ['resolves']],
  ['await gate.promise; // first', ['arrivesLast']],
  ['await gate.promise; // last', ['itself']],
  ['await lock; // thenable', ['opens']],
  // The task that processes the queue calls the first callback and starts the timer of the second one.
  ['jobs.push(done)); // job', ['pumps']],
  ['); // later job', ['timer of pumps']],
  ['await take(); // item', ['produces']],
  ['await take(); // second item', ['produces']],
  ['no(signal.reason))).catch(quietly); // hears', ['aborts']],
  ['await sleep(10_000, null, { signal })', ['aborts']],
  ["await once(new EventEmitter(), 'never', { signal })", ['aborts']],
  ['await fetch(url, { signal })', ['aborts']],
  ['await sleep(60); // before the abort', ['timer of aborts']],
  ['await all; // aborted', ['aborted']],
  ["await once(AbortSignal.timeout(5), 'abort')", ['timer of timesOut']],
  ["await once(target, 'ping')", ['emits']],
  ["for await (const [n] of on(emitter, 'ping'))", ['emits', 'emits', 'itself']],
  ["await once(sink, 'drain')", ['timer of writes']],
  ["await pipeline(Readable.from(['one', 'two']), slowSink())", ['process.nextTick of pipes']],
  ['for await (const chunk of source) void chunk', ['process.nextTick of feeds', 'end of stream of reads']],
  ['await reader.read(); // first', ['feedsWeb']],
  ['await reader.read(); // rest', ['itself']],
  // Node 22 creates the promise earlier.
  ['await writer.ready; // ready', ['itself|readsWeb']],
  ['await writer.ready; // held back', ['readsWeb']],
];

/** Waits whose waker may be unknown: web streams resolve promises inside Node, where the tracer can't observe it. */
export const unobservableWaits: readonly string[] = ['await writer.ready; // held back'];

/** Expected members of each wait for several promises: the function that created each promise, `value` or `promise`. */
export const expectedCombinations: readonly (readonly [line: string, mode: string, members: readonly string[]])[] = [
  ['await Promise.all([slow(), 1, quick()])', 'all', ['slow', 'value', 'quick']],
  ['await Promise.race([slow(), quick()])', 'race', ['slow', 'quick']],
  ['await Promise.any([fails(), slow()])', 'any', ['fails', 'slow']],
  ['await Promise.allSettled(new Set([quick(), fails()]))', 'allSettled', ['quick', 'fails']],
  ['await Promise.race([Promise.all([quick(), slow()]), sleep(10)])', 'race', ['promise', 'promise']],
  ['await Promise.all([limit(quick), limit(slow)])', 'all', ['Promise', 'Promise']],
];
