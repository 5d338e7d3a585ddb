// Options of Node.js for the command line, so that a test does not inherit time limits that a slow machine can reach.
// The programs that the command line starts don't get them.

import { launchVariable } from '../../../src/model/contract/launch.ts';
import { testTimeoutMs } from '../../support/timeouts.ts';

export const preload = (source: string): string => `--import=data:text/javascript,${encodeURIComponent(source)}`;

/** Makes the deadlines twenty times as long: for a server to listen, an inspector to open, a survey and a grace period. */
export const longDeadlines: string = preload('const now = performance.now.bind(performance); performance.now = () => now() / 20;');

/** A survey looks at its program regularly, and stops it if nothing has changed. With this option, the program runs to its end. */
export const rareLooks: string = preload('const repeat = setInterval; setInterval = (look, ms) => repeat(look, ms * 20);');

/** Lets the tracer delay a stop for as long as its heap snapshot takes. */
export const longStopDelay: string = preload(`const { prototype } = process.getBuiltinModule('child_process').ChildProcess;
const { spawn } = prototype;
prototype.spawn = function (options) {
  const envPairs = options.envPairs.map((pair) => pair.replace(/^${launchVariable}={/, '$&"thresholds":{"stopDelayMs":${testTimeoutMs}},'));
  return spawn.call(this, { ...options, envPairs });
};`);
