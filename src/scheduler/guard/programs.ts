// Refuses the programs and addons whose actions the guard can't see, unless the user has allowed them.

import { join } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import { type GuardContract, type Refusal, refusalsFileName } from '../../model/schedule/consent.ts';
import { intercept } from '../../tracer/base/patch.ts';
import { canCreateSockets, nameOfAddon } from '../../tracer/sources/addonFiles.ts';
import type { Spawned } from '../children/passOn.ts';
import { findUnseenPrograms } from '../children/unseenPrograms.ts';
import { FileLookup } from '../files/fileLookup.ts';
import type { Internals } from '../internals.ts';
import { type LogLimit, openLimitLog } from '../limitLog.ts';
import { openSharedLog } from '../sharedLog.ts';

/** Create it before the functions for files are replaced. */
export class ProgramGuard {
  readonly #guard: GuardContract | undefined;
  readonly #lookup: FileLookup;
  readonly #logLimit: LogLimit;
  readonly #logRefusal: (refusal: Refusal) => void;

  /** Without `guard`, it refuses nothing, and only logs the programs. */
  constructor(internals: Internals, folder: string, guard: GuardContract | undefined) {
    this.#guard = guard;
    this.#lookup = new FileLookup(internals);
    this.#logLimit = openLimitLog(internals, folder);
    this.#logRefusal = openSharedLog(internals, join(folder, refusalsFileName));
  }

  mayStart(spawned: Spawned): boolean {
    const names = findUnseenPrograms(spawned, this.#lookup);
    const refused = names.filter((name) => !this.#isAllowed(name));
    for (const name of refused) this.#logRefusal({ kind: 'program', name });
    if (refused.length > 0) return false;

    for (const name of names) this.#logLimit('unseenProgram', name);
    return true;
  }

  /** @param hasUserCode - whether the thread has loaded user code. Earlier addons belong to a loader or a test runner. */
  guardAddons(hasUserCode: () => boolean): void {
    intercept(process, 'dlopen', (load, self, args) => {
      const path = String(args[1]);
      const name = nameOfAddon(path);
      const mayLoad = !hasUserCode() || this.#isAllowed(name) || !attempt(() => canCreateSockets(path));
      if (mayLoad) return Reflect.apply(load, self, args);

      this.#logRefusal({ kind: 'addon', name });
      const message = `Trace Concurrency can't guard the connections of the addon ${name}. To load it, add --allow ${name}`;
      throw Object.assign(new Error(message), { code: 'ERR_DLOPEN_DISABLED' });
    });
  }

  #isAllowed(name: string): boolean {
    return this.#guard === undefined || this.#guard.programs.includes(name);
  }
}
