// Records a program that makes many emitters, streams or handles.

import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../support/record.ts';

export async function traceOfCrowd(source) {
  const header = "const { PassThrough, Writable, EventEmitter } = { ...require('node:stream'), ...require('node:events') };";
  return loadTrace((await recordSource('app.cjs', `${header}\n${source}`, ['--level', 'full'])).trace).trace;
}
