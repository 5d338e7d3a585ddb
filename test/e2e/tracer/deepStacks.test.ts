// The tracer reads the top of a stack first, and the rest only if it needs that.

import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { recordedThingsOf } from '../../../src/analysis/things/recordedThings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

const layered = `const { Readable } = require('node:stream');
module.exports = function open(layers) { return layers === 0 ? new Readable() : open(layers - 1); };`;
const main = `const open = require('layered');
const near = open(0);
const far = open(40);
setImmediate(() => [near, far]);`;

it("finds the user's line of a stream, also below many frames of a package", async () => {
  const cwd = realpathSync(makeFolder());
  mkdirSync(join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'node_modules/layered.js'), layered);
  writeFileSync(join(cwd, 'main.cjs'), main);
  const { trace } = await record(['main.cjs'], { node: process.execPath, cwd });
  expect(recordedThingsOf(loadTrace(trace).trace).map(({ location }) => location?.line)).toEqual([2, 3]);
});
