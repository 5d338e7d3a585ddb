// How steps are stored. A file without imports, like stepKinds.ts.

/** A step has four numbers: its code, its task, its time and, if it starts a call, the id of its request or test. */
export const stride = 4;
export const taskAt = 1;
export const timeAt = 2;
export const activityAt = 3;

/** The code of a step has its kind in the lowest bits, then a bit that says whether the step before it was dropped, then its site. */
export const kindMask = 15;
export const followsDropped = 16;
export const siteShift = 5;

/** Bounds the memory. If half as many belong to calls in progress, all of these are recorded, however young they are. */
export const maxSteps = 4096;
