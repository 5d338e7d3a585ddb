// The Lua scripts that described libraries define for their queues, so that a command of Redis can say whose script it runs.

const { getBuiltinModule } = process;

/** An argument of a command is read at least up to this length. */
const comparedBytes = 1024;

const sources = new Set<string>();
/** By the SHA-1 of a script, and by its start with its length: the name of its library. */
const libraries = new Map<string, string>();

export function defineQueueScript(library: string, source: unknown): void {
  if (typeof source !== 'string' || sources.has(source)) return;
  sources.add(source);
  const bytes = Buffer.from(source);
  const digest = getBuiltinModule('node:crypto').createHash('sha1').update(bytes).digest('hex');
  libraries.set(keyOf(digest, digest.length), library);
  libraries.set(keyOf(bytes.toString('latin1'), bytes.length), library);
}

export function hasQueueScripts(): boolean {
  return libraries.size > 0;
}

/** `argument`: the first one of `EVAL` or `EVALSHA`, in Latin-1 and perhaps cut. `length`: in bytes. */
export function libraryOfScript(argument: string, length: number): string | undefined {
  return libraries.get(keyOf(argument, length));
}

function keyOf(text: string, length: number): string {
  return `${length} ${text.slice(0, comparedBytes)}`;
}
