// The pages in docs/findings are generated from the rules and their examples. `npm run docs` updates them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Rule } from '../../src/analysis/findings/rule.ts';
import { rules } from '../../src/analysis/rules/allRules.ts';
import { ignoreComment } from '../../src/model/source/ignoreComments.ts';
import { corpus, corpusFolder } from '../support/ruleCorpus.ts';

const folder = join(import.meta.dirname, '../../docs/findings');

function thresholdsOf({ thresholds = {} }: Rule): string {
  const rows = Object.values(thresholds).map(({ text, meaning }) => `| ${text} | ${meaning} |\n`);
  return rows.length === 0 ? '' : `## Thresholds\n\n| value | meaning |\n|---|---|\n${rows.join('')}\n`;
}

function pageOf(rule: Rule): string {
  const { name, question, help, severity } = rule;
  const example = readFileSync(join(corpusFolder, corpus.find((program) => program.startsWith(`${name}/example.`))!), 'utf8');
  return `# ${name}

${question} Severity: ${severity === 'information' ? '' : 'up to '}${severity}.

${help}

## Example

\`\`\`ts
${example.replaceAll(/^( *)(.*?) *\/\/ finds: [a-z-]+: (.*)$/gm, '$1$2\n$1// ↑ $3').replaceAll(/^ *console\.log\('stop me'\);\n/gm, '')}\`\`\`

${thresholdsOf(rule)}To [silence](README.md#silence-a-finding) a finding, add \`// ${ignoreComment} ${name}\` above its line.
`;
}

it.each(rules)('the page of $name is up to date', async (rule) => {
  await expect(pageOf(rule)).toMatchFileSnapshot(join(folder, `${rule.name}.md`));
});

it('the overview lists all rules in their order', async () => {
  const file = join(folder, 'README.md');
  const rows = rules.map(({ name, question }) => `| [${name}](${name}.md) | ${question} |\n`).join('');
  await expect(readFileSync(file, 'utf8').replace(/(?:^\| \[.*\n)+/m, rows)).toMatchFileSnapshot(file);
});
