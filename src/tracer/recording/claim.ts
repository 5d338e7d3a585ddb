// Marks the point from which the running code works for a request or test.

import type { Recorder } from './recorder.ts';

/** `id`: that of its activity. At level `full`, the record of its start says the same, if it has one. */
export function claim(recorder: Recorder, id: number, hasStartRecord: boolean): void {
  if (recorder.sampler !== undefined) recorder.sampler.activity.enter(id);
  else if (!hasStartRecord) recorder.observe('claim', 0, { activity: id, claim: 'start' });
}
