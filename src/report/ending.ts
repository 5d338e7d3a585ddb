// Classifies and names the exit status of a run.

import { isDetached, unknownSignal } from '../model/contract/launch.ts';
import type { TraceHeader } from '../model/trace/trace.ts';
import { t } from '../text/translate.ts';

/** `stopped`: by a signal that asks a program to end. `unknown`: it still runs, or its end was not recorded. */
type Ending = 'succeeded' | 'failed' | 'stopped' | 'detached' | 'unknown';

/** In a terminal, the unknown signal is usually that of Ctrl+C. */
const stopSignals: ReadonlySet<string> = new Set([unknownSignal, 'SIGINT', 'SIGTERM', 'SIGHUP']);

export function endingOf(ended: TraceHeader['ended']): Ending {
  if (ended === null) return 'unknown';
  if (isDetached(ended)) return 'detached';
  if (ended.signal !== null) return stopSignals.has(ended.signal) ? 'stopped' : 'failed';
  return ended.code === 0 ? 'succeeded' : 'failed';
}

export function hasEndedWell(ended: TraceHeader['ended']): boolean {
  return ['succeeded', 'detached'].includes(endingOf(ended));
}

/** `exit code 1` */
export function describeStatus({ code, signal }: NonNullable<TraceHeader['ended']>): string {
  if (signal === unknownSignal) return t('stopped by a signal');
  if (signal !== null) return stopSignals.has(signal) ? t('stopped by {0}', signal) : t('killed by {0}', signal);
  return code === null ? t('detached') : t('exit code {0}', String(code));
}
