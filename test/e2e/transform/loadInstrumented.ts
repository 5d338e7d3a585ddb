// A module loader that instruments every file in test/fixtures/transform, with probes that only check their calls.

import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'esbuild';
import { runtimeGlobal } from '../../../src/model/contract/launch.ts';
import { applyEdits } from '../../../src/model/source/edits.ts';
import { disposalProbes } from '../../../src/tracer/features/probes/disposalProbes.ts';
import { transform } from '../../../src/transform/transform.ts';

const open = new Set<number>();
let tasks = 0;
const same = (_task: number, value: unknown): unknown => value;
const second = (_task: number, _site: number, value: unknown): unknown => value;
const enter = (): number => {
  open.add(++tasks);
  return tasks;
};
const runtime = {
  m: 1,
  U: disposalProbes,
  e: enter,
  b: enter,
  x: (task: number): void => {
    if (!open.delete(task)) throw new Error(`task ${task} ended twice`);
  },
  c: (task: number): void => {
    if (!open.has(task)) throw new Error(`task ${task} failed after its end`);
  },
  s: second,
  w: second,
  f: second,
  r: same,
  q: same,
  y: same,
  t: same,
  j: same,
  I: (site: number) => site,
  J: same,
  Z: (): number => 0,
  L: second,
  E: second,
  F: same,
  R: same,
  k: same,
  N: (): number => 1,
  W: same,
  C: same,
  p: (_site: number, _mode: number, members: unknown): unknown => members,
  a: (promise: unknown): unknown => promise,
  l: second,
  loops: { start: () => ({ round() {}, end() {} }), timer: (...values: readonly unknown[]) => values.at(-1) },
};
Object.defineProperty(globalThis, runtimeGlobal, { value: runtime });

registerHooks({
  load(url, context, nextLoad) {
    if (!/test\/fixtures\/transform\/[^/]*$/.test(url)) return nextLoad(url, context);
    const fileName = fileURLToPath(url);
    const isJsx = fileName.endsWith('x');
    const options = { loader: 'tsx', jsxFactory: 'h', jsxFragment: 'Fragment' } as const;
    const loaded = isJsx
      ? { format: 'module', source: transformSync(readFileSync(fileName), options).code, shortCircuit: true }
      : nextLoad(url, context);
    const source = typeof loaded.source === 'string' ? loaded.source : new TextDecoder().decode(loaded.source as Uint8Array);
    const format = /^(module|commonjs)/.exec(loaded.format ?? '')?.[0] as 'module' | 'commonjs' | undefined;
    const transformed = transform({ source, fileName, format: format ?? 'unambiguous', typescript: /\.[cm]?ts$/.test(fileName) });
    return { ...loaded, source: transformed === null ? source : applyEdits(source, transformed.edits, 1) };
  },
});
