// Refuses the programs, addons and APIs of Node.js whose actions the guard can't see, unless the user has allowed them.

import { basename, delimiter, join, resolve } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import { type GuardContract, type Refusal, refusalsFileName } from '../../model/schedule/consent.ts';
import { unseenProgramsOf } from '../../model/schedule/unseenPrograms.ts';
import { intercept } from '../../tracer/base/patch.ts';
import { canCreateSockets, nameOfAddon } from '../../tracer/sources/addonFiles.ts';
import { watchUnknownApis } from '../builtIns.ts';
import type { Spawned } from '../children/passOn.ts';
import { commandOf, environmentOf } from '../children/passOn.ts';
import { watchAddonDatabases, watchDatabases } from '../files/databases.ts';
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

  /** It also applies before user code runs, because Node.js loads the static imports of a file first. */
  guardUnknownApis(internals: Internals): void {
    watchUnknownApis(internals, (name) => this.#requireApi(name));
  }

  guardDatabases(internals: Internals): void {
    const listener = { onUnknown: (name: string) => this.#requireApi(name) };
    watchDatabases(internals, listener);
    watchAddonDatabases(listener);
  }

  #requireApi(name: string): void {
    if (this.#isAllowed(name)) return this.#logLimit('unknownApi', name);

    this.#logRefusal({ kind: 'api', name });
    const message = `Trace Concurrency can't guard what the program does through ${name}. To use it, add --allow ${name}`;
    throw Object.assign(new Error(message), { code: 'ERR_ACCESS_DENIED' });
  }

  #isAllowed(name: string): boolean {
    return this.#guard === undefined || this.#guard.programs.includes(name);
  }
}

function findUnseenPrograms(spawned: Spawned, lookup: FileLookup): readonly string[] {
  const { PATH = '/usr/bin:/bin', NODE_OPTIONS: nodeOptions } = environmentOf(spawned);
  const startOf = (program: string): string | undefined => {
    const folders = program === basename(program) ? PATH.split(delimiter) : [''];
    const paths = folders.map((folder) => resolve(String(spawned.cwd ?? ''), folder, program));
    const path = paths.find((each) => lookup.inodeOf(each)?.type === 'file');
    return path && lookup.startOf(path);
  };
  return unseenProgramsOf(commandOf(spawned), {
    nodeOptions,
    nodePath: process.execPath,
    isWindows: process.platform === 'win32',
    startOf,
  });
}
