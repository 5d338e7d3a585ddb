// The file from which a search of all orders continues.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { identifySearch, readSearchState, type SearchIdentity, saveSearch } from '../../../src/host/explore/savedSearch.ts';
import type { CommandRequest } from '../../../src/host/explore/slots.ts';
import { makeFolder } from '../cli/commandLine.ts';

function identify(cwd: string, environment: NodeJS.ProcessEnv = {}): SearchIdentity {
  const request = { kind: 'command', command: [process.execPath], cwd, environment, scheduler: process.execPath };
  return identifySearch(request as unknown as CommandRequest, 0, 0);
}

it('replaces an earlier state, but no other file', () => {
  const cwd = makeFolder({ 'mine.search.json': '{"version":1}' });
  const path = join(cwd, 'a.search.json');
  saveSearch(path, identify(cwd), 'first');
  saveSearch(path, identify(cwd), 'second');
  expect(readSearchState(path, identify(cwd))).toBe('second');
  expect(() => saveSearch(join(cwd, 'mine.search.json'), identify(cwd), '')).toThrow('expected a new file or an earlier search');
});

it('names the variables that have changed, and stores no value', () => {
  const cwd = makeFolder();
  const path = join(cwd, 'a.search.json');
  saveSearch(path, identify(cwd, { CHANGED: '1', KEPT: 'private text', REMOVED: '1' }), '');
  const later = identify(cwd, { ADDED: '1', CHANGED: '2', KEPT: 'private text' });
  expect(() => readSearchState(path, later)).toThrow('an environment variable has changed (ADDED, CHANGED, REMOVED)');
  expect(readFileSync(path, 'utf8')).not.toContain('private text');
});
