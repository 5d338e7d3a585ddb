// A preload script that only installs the module loader, with probes that record nothing.

import { writeFileSync } from 'node:fs';
import * as threads from 'node:worker_threads';
import { runtimeGlobal } from '../../../../src/model/contract/launch.ts';
import { installLoading } from '../../../../src/tracer/loading/installLoading.ts';
import { moduleScope } from '../../../../src/tracer/loading/moduleScope.ts';

const folder = process.env['LOADING_TEST_FOLDER']!;
const report = process.env['LOADING_TEST_REPORT'];

const last = (...values: readonly unknown[]): unknown => values.at(-1);
const runtime = {
  m: 1,
  e: () => 2,
  b: () => 2,
  x: () => {},
  c: () => {},
  s: last,
  w: last,
  r: last,
  q: last,
  t: last,
  y: last,
  f: last,
  j: last,
  I: last,
  J: last,
  Z: () => 0,
  L: last,
  E: (_site: number, _step: number, error: unknown) => error,
  F: (_site: number, callback: unknown) => callback,
  R: last,
  k: last,
  loops: { start: () => ({ round() {}, end() {} }), timer: last },
  p: last,
  a: (promise: unknown) => promise,
};
Object.defineProperty(globalThis, runtimeGlobal, { value: Object.freeze(runtime) });

const notes: string[] = [];
const sources: { readonly path: string; readonly sites: readonly unknown[] }[] = [];
let nextSite = 1;
// Node 22 also runs preload scripts in the internal thread of its module loader.
if (!Reflect.get(threads, 'isInternalThread'))
  installLoading({
    bundles: folder,
    cache: folder,
    scope: moduleScope,
    defineSourceFile(path, sites) {
      sources.push({ path, sites });
      const first = nextSite;
      nextSite += sites.length;
      return first;
    },
    note: (text) => void notes.push(text),
    withoutRecording: (body) => body(),
    suppressRecording: () => () => {},
  });
if (report !== undefined && threads.isMainThread) {
  process.on('exit', () => {
    // If the program starts itself again, the outer process has no sources and must not overwrite the report.
    if (sources.length + notes.length > 0) writeFileSync(report, JSON.stringify({ notes, sources }));
  });
}
