// The pages of the rules, which the build writes to dist/rules, and their index in the manual, which `npm run docs` updates.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Coverage } from '../../src/analysis/coverage.ts';
import { rules } from '../../src/analysis/rules/allRules.ts';

const root = join(import.meta.dirname, '../..');
const ruleNames = rules.map(({ name }) => name);

const needsTexts: Readonly<Record<Coverage, string>> = {
  'level full': 'level `full`',
  'no gaps': 'no gaps',
  'all records': 'level `full`, no gaps',
  'whole life': 'no gaps until the end',
};

// unit/analysis/ruleCorpus checks that each program has the findings that its comments announce.
it.each(ruleNames)('the page of %s has a finding only in its wrong program, and links only to rules that exist', (name) => {
  const page = readFileSync(join(root, `dist/rules/${name}.md`), 'utf8');
  expect(page.split('\n## Corrected\n').map((part) => part.includes('// ↑ '))).toEqual([true, false]);
  const linked = Array.from(page.matchAll(/\]\((?!\.\.\/\.\.\/docs\/)([^)]*)\.md[^)]*\)/g), ([, target]) => target);
  expect(ruleNames).toEqual(expect.arrayContaining(linked));
});

it('the index lists all rules in their order', async () => {
  const file = join(root, 'docs/reference/rules.md');
  const rows = rules.map(({ name, question, severity, needs }) => {
    return `| \`${name}\` | ${question} | ${severity} | ${needs === undefined ? '' : needsTexts[needs]} |\n`;
  });
  await expect(readFileSync(file, 'utf8').replace(/(?:^\| `.*\n)+/m, rows.join(''))).toMatchFileSnapshot(file);
});
