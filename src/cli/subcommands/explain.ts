// `trace-concurrency explain`: lists the rules, or describes one.

import type { Rule } from '../../analysis/findings/rule.ts';
import { rules } from '../../analysis/rules/allRules.ts';
import { ignoreComment } from '../../model/source/ignoreComments.ts';
import { ruleNamed } from '../arguments/ruleNamed.ts';
import { explainHelp } from '../help.ts';
import type { Subcommand } from '../subcommand.ts';
import { styleFor, wrap } from '../terminal/style.ts';

export const explainSubcommand: Subcommand = {
  help: explainHelp,
  options: {},
  run({ positionals }) {
    process.stdout.write(`${positionals.length === 0 ? listRules() : positionals.map(ruleNamed).map(describeRule).join('\n\n')}\n`);
  },
};

function listRules(): string {
  const width = Math.max(...rules.map(({ name }) => name.length));
  return rules.map(({ name, question }) => `${name.padEnd(width)}  ${question}`).join('\n');
}

function describeRule({ name, question, help }: Rule): string {
  const { colors, width } = styleFor(process.stdout);
  return [
    colors.heading(`${name}: ${question}`),
    ...help.split('\n\n').map((paragraph) => wrap(paragraph, width).join('\n')),
    `To silence a finding, add this comment above its line:\n// ${ignoreComment} ${name}`,
  ].join('\n\n');
}
