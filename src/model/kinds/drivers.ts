// Drivers: the code that resumes a generator as a coroutine. A generator without one is a plain iterator. Only append to the list.

import { runtimeGlobal } from '../contract/launch.ts';

export const drivers = [
  'scheduler', // user code that runs each generator until it is done
  'steps', // user code that may stop after any step
  'library', // other code that answers each `yield`. It may drop a generator, as after a failure
  'promise', // a library that starts it within `new Promise`, as for `runPromise(main)`
] as const;
export type Driver = (typeof drivers)[number];

/** The start of the comment with which the transformer marks a call of `next`. It has the form of a probe, so it is hidden like one. */
export function driverMark(driver: Driver): string {
  return `${runtimeGlobal}.${drivers.indexOf(driver)}`;
}

export function isLibraryDriver(driver: Driver | undefined): boolean {
  return driver === 'library' || driver === 'promise';
}
