// `trace-concurrency explain`: lists the rules, or prints the page of one.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { rules } from '../../analysis/rules/allRules.ts';
import { ruleNamed } from '../arguments/ruleNamed.ts';
import { withoutLinks } from '../check/withoutLinks.ts';
import { explainHelp } from '../help.ts';
import type { Installation } from '../installation.ts';
import type { Subcommand } from '../subcommand.ts';
import { indent, styleFor, wrap } from '../terminal/style.ts';

export const explainSubcommand: Subcommand = {
  help: explainHelp,
  options: {},
  run({ positionals }, installation) {
    process.stdout.write(`${positionals.length === 0 ? listRules() : describeRules(positionals, installation)}\n`);
  },
};

function listRules(): string {
  const width = Math.max(...rules.map(({ name }) => name.length));
  return rules.map(({ name, question }) => `${name.padEnd(width)}  ${question}`).join('\n');
}

function describeRules(names: readonly string[], { rulePages, manual }: Installation): string {
  const pages = names.map(ruleNamed).map(({ name }) => readFileSync(join(rulePages, `${name}.md`), 'utf8'));
  return [...pages.map(formatPage), `Manual: ${manual}`].join('\n\n');
}

/** Colors the headings of a Markdown page, wraps its paragraphs, and indents its code. */
function formatPage(page: string): string {
  const { colors, width } = styleFor(process.stdout);
  const lines: string[] = [];
  let isCode = false;
  for (const line of page.trimEnd().split('\n')) {
    if (line.startsWith('```')) isCode = !isCode;
    else if (isCode) lines.push(`${indent}${line}`.trimEnd());
    else if (line.startsWith('#')) lines.push(colors.heading(line.replace(/^#+ /, '')));
    else lines.push(...wrap(withoutLinks(line), width));
  }
  return lines.join('\n');
}
