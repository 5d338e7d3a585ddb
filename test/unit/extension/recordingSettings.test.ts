// The options and command line arguments for the recording settings.

import { describe, expect, it } from 'vitest';
import { parseSettings, type Settings } from '../../../src/extension/parseSettings.ts';
import { type Recording, recordingOf, settingAgainstVariables, variableArguments } from '../../../src/extension/runs/recordingSettings.ts';
import { parseOptions } from '../../../src/host/options/parseOptions.ts';
import { readRecordingOptions, recordingKinds } from '../../../src/host/options/readRecording.ts';

const recordingFor = (values: Readonly<Record<string, unknown>>): Recording => recordingOf(parseSettings((name) => values[name]));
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
      invalid: ['nameField', 'valueFields'],
    });
  });

  it.each([
    {},
    { include: [import.meta.dirname, import.meta.filename] },
    all,
    fields,
    { ...fields, recordNames: false },
    { ...fields, ...all },
    { keep: '30', limit: '0MB', rate: '5' },
  ])('has the options that the command line reads from its arguments: %j', (values) => {
    const { args, options } = recordingFor(values);
    expect(readRecordingOptions(parseOptions(args, recordingKinds, false))).toEqual(options);
  });
});

describe('a run with variables', () => {
  const settingsOf = (values: Readonly<Record<string, unknown>>): Settings => parseSettings((name) => values[name]);

  it('is limited to the files of the setting', () => {
    expect(variableArguments(settingsOf({ variablesIn: ['src/{a,b}.ts', ' '] }))).toEqual([
      '--variables',
      '--variables-in',
      'src/{a,b}.ts',
    ]);
  });

  it('is ruled out by the settings that the command line refuses', () => {
    const cases = [{}, { level: 'watch' }, { recordNames: false }, { recordOutput: false }];
    expect(cases.map(settingsOf).map(settingAgainstVariables)).toEqual([null, 'level', 'recordNames', 'recordOutput']);
  });
});
