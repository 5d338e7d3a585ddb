// Instruments a user file that a test runner or a dev server has compiled and evaluates itself, without Node's module loader.

import { isAbsolute, normalize } from 'node:path';
import { fileURLToPath } from 'node:url';
import { runtimeGlobal } from '../../../model/contract/launch.ts';
import type { SourceFormat } from '../../../model/source/edits.ts';
import { getsProbes } from '../deepPackages.ts';
import type { InstrumentRequest } from '../instrument.ts';

/**
 * Never throws. `source` and `scriptName` come from the program, unchecked.
 * @param context - that of `node:vm` in which the source will run, if that is known already
 * @returns undefined if the source is not user code, or must run without probes
 */
export type InstrumentEvaluated = (source: unknown, scriptName: unknown, format: SourceFormat, context?: unknown) => string | undefined;

interface Wrapper {
  readonly open: RegExp;
  readonly close: string;
  readonly format: SourceFormat;
}

/** The functions that tools put around a module. Source maps refer to the text inside. */
const wrappers: Readonly<Record<string, Wrapper>> = {
  vitest: { open: /^'use strict';async \([\w$,]*\)=>\{\{/, close: '\n}}', format: 'module' },
  jiti: { open: /^\(function \([\w$, ]*, jitiESMResolve\) \{ /, close: '\n});', format: 'commonjs' },
  asyncJiti: { open: /^\(async function \([\w$, ]*, jitiESMResolve\) \{ /, close: '\n});', format: 'module' },
  jest29: { open: /^\(\{"Object\.<anonymous>":function\([\w$,]*\)\{/, close: '\n}});', format: 'commonjs' },
};

/** Instruments the module inside a known wrapper. Other scripts stay unchanged, because they may be meant to run in isolation. */
export function instrumentWrapped(script: unknown, scriptName: unknown, instrument: InstrumentEvaluated): string | undefined {
  if (typeof script !== 'string') return undefined;
  for (const { open, close, format } of Object.values(wrappers)) {
    const start = script.endsWith(close) ? open.exec(script)?.[0] : undefined;
    if (start === undefined) continue;
    const code = instrument(script.slice(start.length, -close.length), scriptName, format);
    return code === undefined ? undefined : start + code + close;
  }
  return undefined;
}

/**
 * @returns undefined unless the script is named after a file outside `node_modules`. Any extension counts, such as `.vue`.
 * @throws TypeError if the name is an invalid file URL
 */
export function toRequest(source: unknown, scriptName: unknown, format: SourceFormat): InstrumentRequest | undefined {
  if (typeof source !== 'string' || typeof scriptName !== 'string' || !getsProbes(scriptName)) return undefined;
  const path = scriptName.startsWith('file:') ? fileURLToPath(scriptName) : normalize(scriptName.replace(/\?.*/, ''));
  if (!isAbsolute(path) || source.includes(runtimeGlobal)) return undefined;
  return { source, path, url: scriptName, format, typescript: false };
}
