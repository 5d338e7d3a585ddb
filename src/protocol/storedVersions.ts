// The versions of the data that views store. docs/reference/compatibility.md describes how they change.

import { isRecord } from '../model/checks.ts';

/** The newest layout that this build reads. Data of version 1 has no field `version`; later layouts must have it. */
export const storedVersions = { notes: 1, savedView: 8, sharedView: 8 } as const;

/** Whether a later release has stored this value, in a layout that this build would misread. */
export function isOfLaterVersion(value: unknown, kind: keyof typeof storedVersions): boolean {
  return isRecord(value) && typeof value.version === 'number' && value.version > storedVersions[kind];
}
