// The kinds of steps. Single constants in a file without imports, because the bundler then writes their values into the probes.

export const enter = 0;
export const resume = 1;
export const resumeYield = 2;
export const suspend = 3;
/** The task awaits the call that has just returned. */
export const suspendOnCall = 4;
export const throwing = 5;
/** The result of the task may be a promise. */
export const returnPromise = 6;
export const exit = 7;
export const turnEnd = 8;
