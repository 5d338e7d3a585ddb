// What a schedule keeps of an error. A message can quote any secret, so only the class of the error and a checksum are saved.

import { hashText } from '../model/schedule/random.ts';
import type { ScheduleFile } from '../model/schedule/scheduleFile.ts';
import { mask } from '../model/texts/secrets.ts';

/** What the schedule of a test has in place of a failure if its run has passed. */
export const noFailure: ScheduleFile['failure'] = { error: '', signature: '' };

/** What a schedule has as the error of a run with a deadlock. */
export const savedDeadlock = 'Deadlock';

/** What a schedule has as the error of a run whose calls never settled. */
export const savedNeverSettled = 'Calls never settled';

export function checksumOf(text: string): string {
  return `#${hashText(text).toString(36)}`;
}

/** The schedules of earlier releases have the text itself. */
export function isSavedAs(saved: string, text: string): boolean {
  return saved === text || saved === checksumOf(text);
}

/** `TypeError: ***`. Returns null if the line does not start with the class of an error. */
export function withoutMessage(line: string): string | null {
  const name = /^(?:Uncaught )?\w*(?:Error|Exception)(?=:| \[|$)/.exec(line)?.[0];
  return name === undefined ? null : `${name}: ${mask}`;
}
