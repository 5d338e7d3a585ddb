// Defines the ends of channels in the records.

import { codeOf, type Transport, transports } from '../../../model/vocabulary.ts';
import type { Recorder } from '../../recording/recorder.ts';

/** The endpoints that move with a message that transfers no port. */
export const noPorts: readonly number[] = [];

export function defineEndpoint(recorder: Recorder, transport: Transport, key: string): number {
  return recorder.endpoint(codeOf(transports, transport), key);
}
