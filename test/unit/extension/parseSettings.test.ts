// Settings with missing or invalid values.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseSettings } from '../../../src/extension/parseSettings.ts';

const manifest = JSON.parse(readFileSync(join(import.meta.dirname, '../../../package.json'), 'utf8')) as {
  readonly contributes: {
    readonly configuration: readonly { readonly properties: Readonly<Record<string, { readonly default?: unknown }>> }[];
  };
};
const defaults = Object.fromEntries(manifest.contributes.configuration.flatMap(({ properties }) => Object.entries(properties)));

describe('parseSettings', () => {
  it('uses the defaults of package.json if no setting has a value', () => {
    expect(parseSettings(() => undefined)).toEqual(parseSettings((name) => defaults[`traceConcurrency.${name}`]?.default));
  });

  it.each(['many', '10', -1, null, [7]])('keeps the default number of traces if keepRuns is %j', (keepRuns) => {
    expect(parseSettings((name) => (name === 'keepRuns' ? keepRuns : undefined)).keepRuns).toBe(50);
  });

  it('keeps all traces if keepRuns is 0', () => {
    expect(parseSettings((name) => (name === 'keepRuns' ? 0 : undefined)).keepRuns).toBe(0);
  });
});
