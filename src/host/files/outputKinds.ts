// Keeps an option such as `--out` from replacing a file of another kind, as it would in `run --out app.js input.txt`.

import { statSync } from 'node:fs';
import { containerMagic } from '../../model/stored/container.ts';
import { isOwn } from '../../ownFiles/ownFiles.ts';
import { openSource } from './fileBytes.ts';

type OutputKind = 'trace' | 'schedule' | 'web page';

const outputKinds: Readonly<Record<OutputKind, { readonly name: RegExp; readonly start: RegExp }>> = {
  trace: { name: /\.ctrace$/, start: new RegExp(`^${containerMagic}`) },
  schedule: { name: /\.schedule\.json$/, start: /^\s*\{\s*"version":\s*\d+,\s*"runId":/ },
  'web page': { name: /\.html?$/i, start: /^<!doctype html>.*<title>Trace Concurrency/s },
};

/** Enough of a file to tell its kind. */
export const startBytes = 1024;
const sourceName = /\.[cm]?[jt]sx?$/i;

/** Accepts an existing file if it is empty, or if its name or its content is of this kind. @throws Error otherwise */
export function checkSameKind(path: string, kind: OutputKind): void {
  const [{ name, start }, status] = [outputKinds[kind], statSync(path, { throwIfNoEntry: false })];
  if (status?.isFile() !== true || status.size === 0 || name.test(path)) return;
  if (!start.test(new TextDecoder().decode(openSource(path).read(0, startBytes))))
    throw new Error(`expected a new file or a ${kind}, found another file; choose another name, or delete it first`);
}

/**
 * The rule for every file that the product writes, by the first bytes of the new content. The formats of other tools have no fixed name or
 * start, so they may replace anything but source code. @throws like {@link checkSameKind}
 */
export function checkMayReplace(path: string, newStart: string): void {
  if (!statSync(path, { throwIfNoEntry: false })?.size || isOwn(path)) return;
  const kind = (Object.keys(outputKinds) as OutputKind[]).find((each) => outputKinds[each].start.test(newStart));
  if (kind !== undefined) checkSameKind(path, kind);
  else if (sourceName.test(path))
    throw new Error('expected a new file or an export, found source code; choose another name, or delete it first');
}
