// The pages in docs/findings are generated from the rules and their programs. `npm run docs` updates them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Coverage } from '../../src/analysis/coverage.ts';
import type { Rule } from '../../src/analysis/findings/rule.ts';
import { rules } from '../../src/analysis/rules/allRules.ts';
import { announcedIn, corpus, sourceOf } from '../support/ruleCorpus.ts';

const folder = join(import.meta.dirname, '../../docs/findings');

function thresholdsOf({ thresholds = {} }: Rule): string {
  const rows = Object.values(thresholds).map(({ text, meaning }) => `| ${text} | ${meaning} |\n`);
  return rows.length === 0 ? '' : `\n## Thresholds\n\n| value | meaning |\n|---|---|\n${rows.join('')}`;
}

const needsTexts: Readonly<Record<Coverage, string>> = {
  'level full': '[level `full`](../concepts/levels.md)',
  'no gaps': 'a recording without gaps',
  'all records': '[level `full`](../concepts/levels.md) and a recording without gaps',
  'whole life': 'a recording without gaps, up to the end',
};

/** `example` has the findings that its comments announce, and `corrected` has none: unit/analysis/ruleCorpus checks both. */
function programOf({ name }: Rule, kind: 'example' | 'corrected'): string {
  const program = corpus.find((each) => each.startsWith(`${name}/${kind}.`));
  if (program === undefined) throw new Error(`test/programs/rules/${name} needs a program ${kind}.ts`);
  expect(announcedIn(program).length > 0, `${program} announces a finding`).toBe(kind === 'example');
  return sourceOf(program)
    .replaceAll(/^( *)(.*?) *\/\/ finds: [a-z-]+: (.*)$/gm, '$1$2\n$1// ↑ $3')
    .replaceAll(/^ *console\.log\('stop me'\);\n/gm, '')
    .replaceAll(/'\.\.\/\.\.\/locks\/locks\.ts';/g, "'./locks.ts'; // stands for a library of locks")
    .replaceAll(/'\.\.\/\.\.\/locks\/services\.ts';/g, "'./services.ts'; // stands for your client");
}

/** Splits a program into its comments and imports at the top, and its other top-level statements, each with its line breaks. */
function partsOf(program: string): { readonly head: readonly string[]; readonly body: readonly string[] } {
  // A part goes on over template literals, and over the lines that are empty or indented, or start with a closing bracket.
  const parts = program.replaceAll(/^ *\/\/ ↑ .*\n/gm, '').match(/(?:`[^`]*`|.|\n(?=[\s})\]]))+\n/g) ?? [];
  const start = parts.findIndex((part) => !/^(\/\/|import )/.test(part));
  return { head: parts.slice(0, start), body: parts.slice(start) };
}

/** Leaves out the imports of the example, and the statements with which both programs start or end. */
function changedPartOf(example: string, corrected: string): string {
  const [before, after] = [partsOf(example), partsOf(corrected)];
  const isSame = (a: string, b = ''): boolean => a.trim() === b.trim();
  const start = after.body.findIndex((part, at) => !isSame(part, before.body[at]));
  const end = after.body.findLastIndex((part, at) => !isSame(part, before.body[at + before.body.length - after.body.length])) + 1;
  const head = after.head.filter((part) => !before.head.some((other) => isSame(part, other))).map((part) => `${part.trim()}\n`);
  const changed = `${after.body.slice(start, end).join('').trim()}\n`;
  return [...head, start > 0 ? '// …\n' : '', changed, end < after.body.length ? '// …\n' : ''].join('');
}

/** As in ESLint, the programs come before the details: the first two paragraphs of a help say what is wrong and what to do. */
function pageOf(rule: Rule): string {
  const { name, question, help, severity, needs } = rule;
  const paragraphs = help.split('\n\n');
  const details = paragraphs.slice(2);
  const example = programOf(rule, 'example');
  const needed = needs === undefined ? '' : ` The rule needs ${needsTexts[needs]}.`;
  return `# ${name}

${question} Severity: ${severity === 'information' ? '' : 'up to '}${severity}.${needed} [Silence it](README.md#silence-a-finding).

${paragraphs.slice(0, 2).join('\n\n')}

## Wrong

\`\`\`ts
${example}\`\`\`

## Corrected

\`\`\`ts
${changedPartOf(example, programOf(rule, 'corrected'))}\`\`\`
${details.length === 0 ? '' : `\n## Details\n\n${details.join('\n\n')}\n`}${thresholdsOf(rule)}`;
}

it.each(rules)('the page of $name is up to date', async (rule) => {
  await expect(pageOf(rule)).toMatchFileSnapshot(join(folder, `${rule.name}.md`));
});

it('the overview lists all rules in their order', async () => {
  const file = join(folder, 'README.md');
  const rows = rules.map(({ name, question }) => `| [${name}](${name}.md) | ${question} |\n`).join('');
  await expect(readFileSync(file, 'utf8').replace(/(?:^\| \[.*\n)+/m, rows)).toMatchFileSnapshot(file);
});
