// Changes the flags of V8 in the process of the command line, and takes the changes back.

import { cachedDataVersionTag, setFlagsFromString } from 'node:v8';

/** For each setting: its flag, and the one that restores V8's default. */
const settings = {
  withoutTurbofan: { on: '--no-turbofan', off: '--turbofan' },
  collectEarly: { on: '--heap-growing-percent=30', off: '--heap-growing-percent=0' },
  keepNewSpace: { on: '--semi-space-growth-factor=1', off: '--semi-space-growth-factor=2' },
} as const;
type V8Setting = keyof typeof settings;

const changed = new Set<V8Setting>();

/** A flag holds for all threads of the process. */
export function changeV8(setting: V8Setting): void {
  const flags = cachedDataVersionTag();
  setFlagsFromString(settings[setting].on);
  // The user may have started Node.js with this flag.
  if (cachedDataVersionTag() !== flags) changed.add(setting);
}

/** Call this before saving the code cache. V8 rejects code that was saved with different flags. */
export function restoreV8(which: readonly V8Setting[] = [...changed]): void {
  for (const setting of which) if (changed.delete(setting)) setFlagsFromString(settings[setting].off);
}
