// The options and command line arguments for the recording settings.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { choicesOfSettings, choose, recordingOf } from '../../../src/extension/choices.ts';
import { recordingOptions } from '../../../src/model/contract/runOptions.ts';

const recordingFor = (values: Readonly<Record<string, unknown>>, ...flags: readonly string[]) =>
  recordingOf([...choicesOfSettings((name) => values[name]), ...flags.flatMap((flag) => choose(flag))]);
const all = { level: 'watch', keep: '1.5m', limit: '500 MB', rate: '200k', startPaused: true, recordOutput: false, recordArguments: true };
const fields = { nameField: 'step', valueFields: ['term', ' granted', 'term'], stateFields: ['Node.role'] };

describe('recordingOf', () => {
  it('returns no arguments when nothing is set', () => {
    expect(recordingFor({})).toMatchObject({ args: [], invalid: [] });
  });

  it('returns an option for each setting', () => {
    const args = [
      '--level',
      'watch',
      '--keep',
      '1.5m',
      '--limit',
      '500 MB',
      '--rate',
      '200k',
      '--paused',
      '--no-output',
      '--record-arguments',
    ];
    expect(recordingFor(all)).toMatchObject({ args, invalid: [] });
  });

  it('reports invalid limits and returns options for the valid ones', () => {
    expect(recordingFor({ keep: '30', limit: '0MB', rate: '5' })).toMatchObject({ args: ['--rate', '5'], invalid: ['keep', 'limit'] });
    expect(recordingFor({ keep: '--out', rate: 'many' })).toMatchObject({ args: [], invalid: ['keep', 'rate'] });
  });

  it('returns the options for chosen fields, except invalid ones', () => {
    expect(recordingFor(fields).args).toEqual(['--name-field', 'step', '--message-fields', 'term,granted', '--node-state', 'Node.role']);
    expect(recordingFor({ nameField: 'a,b', valueFields: ['--out'], stateFields: ['role'] })).toMatchObject({
      args: ['--node-state', 'role'],
      invalid: ['name-field', 'message-fields'],
    });
  });

  it('has the same as values, for a run without the command line', () => {
    expect(recordingFor({ ...fields, keep: '2s', heapSnapshot: false }).options).toMatchObject({
      valueFields: ['term', 'granted'],
      limits: { keepNs: 2e9 },
      takesHeapSnapshot: false,
    });
  });

  it('limits variables to the files of the setting, which alone records none', () => {
    const settings = { variablesIn: ['src/{a,b}.ts', ' '] };
    expect([recordingFor(settings).args, recordingFor(settings, 'variables').args]).toEqual([
      [],
      ['--variables', '--variables-in', 'src/{a,b}.ts'],
    ]);
  });

  it.each([
    [{ level: 'watch' }, 'level'],
    [{ recordNames: false }, 'no-names'],
    [{ recordOutput: false }, 'no-output'],
  ])('leaves out what %j rules out', (settings, obstacle) => {
    const { ruledOut, invalid, args } = recordingFor({ ...settings, instances: ['Peer'] }, 'variables');
    expect([Object.fromEntries(ruledOut), invalid, args[0]]).toEqual([{ instances: obstacle, variables: obstacle }, [], `--${obstacle}`]);
    expect(args.join()).not.toMatch(/instances|variables/);
  });
});

it('package.json has the setting of each option, with its type and a default that adds no option', () => {
  const { contributes } = JSON.parse(readFileSync(join(import.meta.dirname, '../../../package.json'), 'utf8'));
  const declared = Object.assign({}, ...contributes.configuration.map(({ properties }: { properties: object }) => properties));
  for (const { setting, value, several } of Object.values(recordingOptions).filter((option) => option.setting !== undefined))
    expect(declared[`traceConcurrency.${setting}`]?.type, setting).toBe(value === undefined ? 'boolean' : several ? 'array' : 'string');
  expect(choicesOfSettings((name) => declared[`traceConcurrency.${name}`].default)).toEqual([]);
});
