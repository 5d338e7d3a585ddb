// Knows what the code of a simulated thread spells. It asks Node.js for the loaded modules, so a tracer makes no difference.

import { Module } from 'node:module';
import { basename, dirname } from 'node:path';
import type { Spelling } from '../../tracer/features/messages/names/nameTexts.ts';
import { ProgramSource } from '../../tracer/features/messages/names/programSource.ts';
import { SourceWords } from '../../tracer/features/messages/names/sourceWords.ts';
import type { Internals } from '../internals.ts';

interface EsmLoader {
  getOrInitializeCascadedLoader(): { readonly loadCache: ReadonlyMap<string, unknown> };
}

const planned = new SourceWords();
const evaluated: string[] = [];
let source: ProgramSource | undefined;
let esmLoader: EsmLoader | undefined;
let listed = '';

export const spelling: Spelling = {
  spells: (text) => planned.has(text) || (source !== undefined && (source.spells(text) || (addNewModules(source) && source.spells(text)))),
  // Only the list of fields in a trace needs this.
  userSpells: () => false,
};

/**
 * @param plannedNames - the names to which the plan ties faults. They count as spelled, because a stored schedule can have a name that
 * an earlier release took from data.
 */
export function followLoadedCode(internals: Internals, plannedNames: readonly string[]): void {
  // This bundle has no `__dirname` if a tracer has loaded it.
  source = new ProgramSource(dirname(requiredFiles().find((path) => basename(path) === 'scheduler.cjs') ?? ''));
  esmLoader = internals.module('internal/modules/esm/loader') as unknown as EsmLoader;
  // The other names are lines, such as `server.js:12`.
  for (const name of plannedNames) if (!/\.[cm]?[jt]sx?:\d+$/.test(name)) planned.add(`"${name}"`);
}

/** For a file that a tool, such as a test runner, evaluates itself. */
export function addEvaluatedFile(path: string): void {
  evaluated.push(path);
}

/** Returns false if there are as many as before. */
function addNewModules(to: ProgramSource): boolean {
  const imported = esmLoader?.getOrInitializeCascadedLoader().loadCache;
  const required = requiredFiles();
  const counts = `${imported?.size} ${required.length}`;
  if (counts === listed && evaluated.length === 0) return false;
  listed = counts;
  for (const name of [...(imported?.keys() ?? []), ...required, ...evaluated.splice(0)]) to.addModule(name);
  return true;
}

function requiredFiles(): readonly string[] {
  return Object.keys(Reflect.get(Module, '_cache') as object);
}
