// What `find` says if no trace has the trace id.

import { expect, it } from 'vitest';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

it('says that a request may be missing because its server was under load', async () => {
  const { stdout, stderr, code } = await runCliHere(makeFolder(), 'find', 'da487adfe0246bc7a6460938cca73d15', '.');
  expect([stdout, code]).toEqual(['', 1]);
  expect(stderr).toContain('It is missing while a request is open, and for most fast requests under load. Traces searched: 0');
});
