// Chooses a color for each function that is the same in every run and on every machine.

import type { Trace } from '../model/trace.ts';

export const hueCount = 6;

/**
 * The hue of a function, 0–5: an FNV-1a hash of its file and name.
 * @param cwd - the working directory of the run. Files below it are hashed relative to it, so that another checkout has the same colors.
 */
function hueOf(file: string, name: string, cwd: string): number {
  const relative = cwd !== '' && file.startsWith(cwd) ? file.slice(cwd.length) : file;
  return hash(`${relative.replaceAll('\\', '/')}\n${name}`) % hueCount;
}

function hash(text: string): number {
  let state = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) state = Math.imul(state ^ text.charCodeAt(i), 0x01000193);
  // The low bits of FNV-1a are poorly distributed for short texts.
  state ^= state >>> 15;
  return state >>> 0;
}

/**
 * The color of each lane. Lanes of the same function have the same color. Processes get different colors, as long as there are
 * enough, because the minimap shows them together.
 */
export function huesOf({ lanes, sources, strings, header }: Trace): Uint8Array {
  // Cached, because the same function can have a lane in every thread.
  const known = new Map<string, number>();
  const taken = new Set<number>();
  return Uint8Array.from(lanes, ({ kind, source, name }) => {
    const file = source > 0 ? strings[sources.file[source]] : '';
    const key = `${file}\n${name}`;
    const hue = known.get(key) ?? hueOf(file, name, header.cwd);
    known.set(key, hue);
    return kind === 'process' ? takeHue(hue, taken) : hue;
  });
}

/** Returns `wanted` or the next unused hue. Reuses hues when all are taken. */
function takeHue(wanted: number, taken: Set<number>): number {
  if (taken.size === hueCount) taken.clear();
  let hue = wanted;
  while (taken.has(hue)) hue = (hue + 1) % hueCount;
  taken.add(hue);
  return hue;
}
