// What the text of a call, such as `this.dbPool.acquire`, says about the kind of lock.

/** `this db pool acquire` */
function wordsOf(call: string): string {
  return call.replace(/[^A-Za-z]+|(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase();
}

/** Admits one holder at a time. */
export function namesMutex(call: string): boolean {
  return /\b(?:locks?|mutex(?:es)?|exclusive|synchronized)\b/.test(wordsOf(call)) && !namesSharedLock(call);
}

/** Can admit several holders. */
export function namesSharedLock(call: string): boolean {
  return /\b(?:pool|sem|sema|semaphore|permits?|slots?|limit|limiter|queue|conn|connection|read|shared)\b/.test(wordsOf(call));
}
