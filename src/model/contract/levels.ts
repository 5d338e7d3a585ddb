// The recording levels, and the closer look: a time in which a thread at level `watch` records in full detail.

/** `auto` records at `full`, and changes a thread to `watch` when that becomes expensive. See src/tracer/features/README.md. */
export const levelOptions = ['auto', 'full', 'watch'] as const;
export type LevelOption = (typeof levelOptions)[number];

export const defaultLevel: LevelOption = 'auto';

export function isLevelOption(value: unknown): value is LevelOption {
  return levelOptions.includes(value as LevelOption);
}

/** The detail of a trace. `mixed`: some threads or times are at `full`, others at `watch`. */
export type TraceLevel = Exclude<LevelOption, 'auto'> | 'mixed';

/** At level `watch`, a call is recorded if it outlives this time, and the times of calls can be this much too early. */
export const tickNs = 10e6;
/** The name of a span of level `watch` that has samples. One without a name has only the waits that outlast a turn of the event loop. */
export const sampledName = 'sampled';
/** Under heavy load, such a thread has also omitted most calls that were shorter than a tick. Its times are exact. */
export const throttledName = 'throttled';

/** Why a thread takes a closer look. The position is the code in files, so only append. */
export const lookReasons = ['on demand', 'stall', 'error', 'slow request'] as const;
export type LookReason = (typeof lookReasons)[number];

/** All threads take a closer look until the modification time of the file with this name in the run's folder. It has no contents. */
export const lookFileName = 'look';

/** Duration of a closer look that the user requests without giving one. */
export const defaultLookNs = 5e9;
