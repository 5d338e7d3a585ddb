// Finds the rule that an argument names.

import type { Rule } from '../../analysis/findings/rule.ts';
import { rules } from '../../analysis/rules/allRules.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { suggest } from '../../model/texts/suggest.ts';

/** @throws UsageError if there is none */
export function ruleNamed(name: string): Rule {
  const rule = rules.find((each) => each.name === name);
  if (rule !== undefined) return rule;
  const names = rules.map((each) => each.name);
  const near = suggest(name, names);
  throw new UsageError(
    `unknown rule ${JSON.stringify(name)}; ${near === null ? '"trace-concurrency explain" lists the rules' : `did you mean ${near}?`}`,
  );
}
