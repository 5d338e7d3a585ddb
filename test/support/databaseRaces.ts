// Compares the races and deadlocks of a trace with those that the comments of its programs announce.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { translateText } from '../../src/text/translate.ts';
import { recordCases, serviceFolder } from './serviceCases.ts';

export const sqlRaces = join(import.meta.dirname, '../programs/databases/sqlRaces.mjs');

function describe({ severity, message, isUnproven, suggestion }) {
  return isUnproven && suggestion === null ? 'overlap' : `${severity}: ${translateText(message)}`;
}

/** A comment can start with the names of the cases in which it counts. */
export function expectAnnounced(trace, files, name = '') {
  const announced = files.flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .flatMap((line, at) => {
        const [, cases, text] = /\/\/ ([\w ]*?)((?:error|warning|information): .*|overlap$)/.exec(line) ?? [];
        return text !== undefined && (cases === '' || cases.includes(name)) ? `${basename(file)}:${at + 1} ${text}` : [];
      }),
  );
  const found = collectFindings(trace)
    .filter(({ rule }) => rule === 'read-await-write' || rule === 'deadlock')
    .map((finding) => `${basename(finding.location.file)}:${finding.location.line} ${describe(finding)}`);
  assert.deepEqual(found.map((text) => announced.find((start) => text.startsWith(start)) ?? text).sort(), announced.sort());
}

/** `name`: a case of races.mjs. Returns its trace. */
export async function checkRaces(name, options) {
  const { trace } = await recordCases('races', [name], options);
  const isSql = name === 'postgres' || name === 'mysql';
  expectAnnounced(trace, [join(serviceFolder, 'races.mjs'), ...(isSql ? [sqlRaces] : [])], name);
  return trace;
}
