// The flaky test in test/programs/explore, and the story that explains it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

const read = (name: string): string => readFileSync(join(import.meta.dirname, '../programs/explore', name), 'utf8');

export const bankFiles: Readonly<Record<string, string>> = { 'bank.ts': read('bank.ts'), 'bank.test.ts': read('bank.test.ts') };

const [readLine, writeLine] = ['// read', '// write'].map(
  (marker) => bankFiles['bank.ts'].split('\n').findIndex((line) => line.endsWith(marker)) + 1,
);

export const bankStory: string = `It fails when readFile (bank.ts:${readLine}) reads the file before writeFile (bank.ts:${writeLine}) writes the file.`;
