// Prints a line for each trace that a trigger saves while `run` or `attach` records.

import type { SaveListener } from '../../host/flight/flightRecorder.ts';
import { describeTrigger } from '../../text/describeTrigger.ts';
import { printable } from '../terminal/printable.ts';
import { showPath } from '../terminal/style.ts';

export function printSaves(isQuiet: boolean): SaveListener {
  const print = (text: string): void => void process.stderr.write(`trace-concurrency: ${printable(text)}\n`);
  return { onFailure: print, onSaved: (trace, trigger) => void (isQuiet || print(`${describeTrigger(trigger)}: ${showPath(trace)}`)) };
}
