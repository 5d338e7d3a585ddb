// Raises Error.stackTraceLimit while the tracer's functions are on the stack, so that stack traces keep all frames of the program.

/** Number of nested calls in progress that run user code. */
let depth = 0;
/** The raised limit of the innermost call, and the limit that the program had set. */
let raisedTo = 0;
let limitOfProgram = 0;
/** Maximum by which the limit was raised while user code ran. */
let maxRaise = 0;

/**
 * Raises the limit by the one frame of a wrapper, which must pass the result to {@link lowerLimit}, also after an exception. Stacks can
 * then be too long, because not all of them include that frame: see {@link exceedsProgramLimit}.
 */
export function raiseLimit(): number {
  const limit = Error.stackTraceLimit;
  if (typeof limit !== 'number' || !(limit > 0) || !setLimit(limit + 1)) return 0;
  limitOfProgram = programLimit(limit);
  raisedTo = limit + 1;
  depth++;
  if (raisedTo - limitOfProgram > maxRaise) maxRaise = raisedTo - limitOfProgram;
  return limit;
}

export function lowerLimit(limit: number): void {
  if (limit === 0) return;
  depth--;
  raisedTo = limit;
  if (Error.stackTraceLimit === limit + 1) setLimit(limit);
}

/** Uses an assignment because `Reflect.set` is much slower: it takes a tenth of the time of a file write. @returns whether it succeeded */
function setLimit(limit: number): boolean {
  try {
    Error.stackTraceLimit = limit;
    return true;
  } catch {
    return false;
  }
}

/** @returns the limit that the program has set, given the current value of `Error.stackTraceLimit` */
export function programLimit(limit: number): number {
  return depth > 0 && limit === raisedTo ? limitOfProgram : limit;
}

/** Whether a stack trace with this number of frames exceeds the program's limit only because the limit was raised. */
export function exceedsProgramLimit(frames: number, limit: number): boolean {
  return frames > limit && frames <= limit + maxRaise;
}
