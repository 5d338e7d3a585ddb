// Parsing of command-line options and suggestions for misspelled ones.

import { describe, expect, it } from 'vitest';
import { parseOptions } from '../../../src/host/options/parseOptions.ts';
import { suggest } from '../../../src/model/texts/suggest.ts';

const kinds = { out: 'value', html: 'value', json: 'flag' } as const;

describe('parseOptions', () => {
  it('stops at the first positional argument when a program follows', () => {
    const parsed = parseOptions(['--json', '--out', 'x', 'app.ts', '--json', '--out'], kinds, true);
    expect(parsed.positionals).toEqual(['app.ts', '--json', '--out']);
    expect([...parsed.flags, ...parsed.values]).toEqual(['json', ['out', 'x']]);
    expect(parsed.hasSeparator).toBe(false);
  });

  it('stops at -- and removes it', () => {
    expect(parseOptions(['--json', '--', 'npm', '--', 'test'], kinds, true)).toMatchObject({
      positionals: ['npm', '--', 'test'],
      hasSeparator: true,
    });
  });

  it('accepts options after positional arguments when no program follows', () => {
    expect(parseOptions(['f.ctrace', '-o', 'x', '--json'], kinds, false)).toMatchObject({
      positionals: ['f.ctrace'],
      flags: new Set(['json']),
    });
  });

  it('accepts values after a space or an equals sign, and - as a value', () => {
    expect(parseOptions(['--out=a=b'], kinds, true).values.get('out')).toBe('a=b');
    expect(parseOptions(['-o', '-'], kinds, true).values.get('out')).toBe('-');
  });

  it.each([
    [['--outt', 'x'], 'unknown option --outt; did you mean --out?'],
    [['--constructor'], 'unknown option --constructor'],
    [['--out'], '--out needs a value'],
    [['--out', '--json', 'app.mjs'], '--out needs a value, but the option --json follows it. If that is the value, write --out=--json'],
    [['-out', 'a'], 'unknown option -out; write -o VALUE or --out=VALUE'],
    [['--out='], '--out needs a value'],
    [['--json=yes'], '--json takes no value, found "yes"'],
    [['--out', 'a', '--out', 'b'], '--out is given twice'],
  ])('rejects %j', (args, message) => {
    expect(() => parseOptions(args, kinds, true)).toThrow(message);
  });
});

describe('suggest', () => {
  it('corrects typing errors, but not other words', () => {
    expect(['rnu', 'exprot', 'inf', 'import', 'x'].map((name) => suggest(name, ['run', 'info', 'export']))).toEqual([
      'run',
      'export',
      'info',
      null,
      null,
    ]);
  });
});
