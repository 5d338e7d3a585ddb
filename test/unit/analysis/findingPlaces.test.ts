// What is done to the findings of all rules: their place is moved to user code, and the advice of a consequence points to its cause.

import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/analysis/findings/finding.ts';
import { withAdviceOfCause } from '../../../src/analysis/rules/consequences.ts';
import { atUserLine } from '../../../src/analysis/rules/userLine.ts';
import { translatableText } from '../../../src/model/texts/translatableText.ts';
import { translateText } from '../../../src/text/translate.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const trace = traceFromText('A: enter(f) await(f) enter(g) await(g) exit');
const at = (file: string) => ({ file, line: 7, column: 1 });
const [own, inPackage] = [at('/app/orders.ts'), at('/app/node_modules/pool/index.js')];
const text = (value: string) => translatableText('Uncaught error: {0}', value);

function finding(rule: string, wait: number, changes: Partial<Finding> = {}): Finding {
  const evidence = [{ kind: 'wait', index: wait }] as const;
  const rest = { message: text('Timeout'), suggestion: null, related: [] };
  return { id: rule, rule, severity: 'error', name: 'f', location: own, count: 1, evidence, ...rest, ...changes };
}

describe('atUserLine', () => {
  it('swaps a place in a package with the first related place in user code', () => {
    const related = [at('node:events'), own].map((location) => ({ location, message: text('') }));
    const moved = atUserLine(trace, finding('deadlock', 0, { location: inPackage, related }));
    expect(moved.location).toEqual(own);
    expect(moved.related.map(({ location }) => location.file)).toEqual([inPackage.file, 'node:events']);
  });

  it('gives no place if no line of the user is known', () => {
    expect(atUserLine(trace, finding('deadlock', 0, { location: inPackage, evidence: [] })).location).toBeNull();
  });
});

describe('withAdviceOfCause', () => {
  const adviceOfLast = (...findings: Finding[]) => {
    const { suggestion } = withAdviceOfCause(trace, findings).at(-1)!;
    return suggestion && translateText(suggestion);
  };

  it('points from a timeout to a hang only if that began earlier', () => {
    expect(adviceOfLast(finding('deadlock', 0), finding('uncaught-exception', 1))).toContain('orders.ts:7');
    expect(adviceOfLast(finding('deadlock', 1), finding('uncaught-exception', 0))).toContain('what the operation was waiting for');
  });

  it('keeps the advice of other errors', () => {
    expect(adviceOfLast(finding('deadlock', 0), finding('uncaught-exception', 1, { message: text('TypeError') }))).toBeNull();
  });
});
