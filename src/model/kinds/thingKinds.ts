// The kinds of things that calls wait on or share, and what can happen to one. The position of a name is its code, so only append.

export const thingKinds = ['stream', 'listeners', 'child', 'timer', 'file', 'lock', 'handles', 'generator', 'table'] as const;
/** `listeners`: those of one event of one emitter. `handles`: those from one line that can keep a thread running. */
export type ThingKind = (typeof thingKinds)[number];

export const thingSteps = [
  // States, of which the last one applies.
  'idle',
  'unread', // a stream has data, and no reader
  'paused', // a stream has data, and its reader has paused it
  'writing', // a stream has not completed a write
  'unended', // a stream was written to, and not ended
  'open', // a file is open, a timer is set, a lock is held, or handles keep their thread running
  'count', // the number of listeners has changed
  // Events.
  'listen',
  'handOver', // it was passed to a listener
  'write',
  'pipe',
  'unpipe',
  'read', // its first data went to a reader
  'end',
  'destroy',
  'endOfData',
  'finish',
  'error',
  'close',
  'start',
  'kill',
  'exit',
  'add', // a listener was added, which makes `amount` of them
  'fire',
  'clear',
  'request',
  'release',
  'yield',
] as const;
export type ThingStep = (typeof thingSteps)[number];

/** Of a piped stream. `busy`: it has not completed a read or a write. `held`: its output is full. */
export const stageStates = ['idle', 'busy', 'held'] as const;
export type StageState = (typeof stageStates)[number];

/** What a function in a `pipeline` is to the stream beside it. */
export const bridgeSides = ['reader', 'writer'] as const;
export type BridgeSide = (typeof bridgeSides)[number];

/** `replace`: it is truncated. `update`: it is written in place. `rename`: another file takes its name, or is copied to it. */
export const fileModes = ['read', 'replace', 'append', 'update', 'rename', 'remove', 'list'] as const;
export type FileMode = (typeof fileModes)[number];

/** False for removing and listing, which open no file and also apply to folders. */
export function opensFile(mode: string): boolean {
  return mode !== 'remove' && mode !== 'list';
}

/** What can still settle a promise. `object`: any other part of the heap. */
export const holderKinds = ['nothing', 'listener', 'timer', 'object', 'unknown'] as const;
export const snapshotOutcomes = ['taken', 'too large', 'failed'] as const;
