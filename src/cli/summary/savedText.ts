// Prints a line for each trace that a trigger saves while `run` or `attach` records.

import type { SaveListener } from '../../host/flight/flightRecorder.ts';
import { describeTrigger } from '../../text/describeTrigger.ts';
import { showPath } from '../terminal/style.ts';
import { printNotice } from '../terminal/warnings.ts';

export function printSaves(isQuiet: boolean): SaveListener {
  return {
    onFailure: printNotice,
    onSaved: (trace, trigger) => void (isQuiet || printNotice(`${describeTrigger(trigger)}: ${showPath(trace)}`)),
  };
}
