// Knows what the code of a simulated thread spells. It asks Node.js for the loaded modules, so a tracer makes no difference.

import { Module } from 'node:module';
import { basename, dirname } from 'node:path';
import type { Start } from '../../model/schedule/lockstep.ts';
import { isDigit, type Spelling } from '../../tracer/features/messages/names/nameTexts.ts';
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
let isByShape = false;

export const spelling: Spelling = {
  spells: (text, isPart) => (isByShape ? hasShapeOfName(text, isPart) : planned.has(text) || isInLoadedCode(text)),
  // Only the list of fields in a trace needs this.
  userSpells: () => false,
};

/** The names to which the plan ties faults count as spelled, because a stored schedule can have one that the code no longer spells. */
export function followLoadedCode(internals: Internals, { plannedNames, namesByShape }: Pick<Start, 'plannedNames' | 'namesByShape'>): void {
  isByShape = namesByShape;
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

function isInLoadedCode(text: string): boolean {
  return source !== undefined && (source.spells(text) || (addNewModules(source) && source.spells(text)));
}

/** The rule of release 7, for its schedules: a name has at most three digits, and a part of a path is short and has one number at most. */
function hasShapeOfName(text: string, isPart = false): boolean {
  const digits = [...text].map(isDigit);
  const numbers = digits.filter((is, at) => is && !digits[at - 1]).length;
  return digits.filter(Boolean).length <= 3 && (!isPart || (text.length <= 24 && numbers < 2));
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
