// Checks that the names of each release still exist, and that the deprecated ones are documented.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { exploreSubcommand } from '../../../src/cli/subcommands/explore.ts';
import { runSubcommand } from '../../../src/cli/subcommands/run.ts';
import { whySubcommand } from '../../../src/cli/subcommands/why.ts';
import { summaryJson } from '../../../src/cli/summary/summaryJson.ts';
import { recordingOf } from '../../../src/extension/choices.ts';
import { parseSettings } from '../../../src/extension/parseSettings.ts';
import { parseOptions } from '../../../src/host/options/parseOptions.ts';
import { readRecordingOptions, recordingKinds } from '../../../src/host/options/readRecording.ts';
import { deprecatedNames } from '../../../src/model/deprecatedNames.ts';
import { readJson, releases, releasesFolder } from '../../support/releases.ts';

const root = join(import.meta.dirname, '../../..');

interface Package {
  readonly bin: object;
  readonly exports: object;
  readonly contributes: {
    readonly commands: readonly { readonly command: string }[];
    readonly configuration: { readonly properties: object } | readonly { readonly properties: object }[];
    readonly languageModelTools: readonly { readonly name: string }[];
  };
}

describe('deprecated names', () => {
  it('work as options', () => {
    const parsed = parseOptions(['--level', 'light', '--recording=buffered'], recordingKinds, true);
    expect(readRecordingOptions(parsed)).toMatchObject({ level: 'watch', writeMode: 'buffered' });
  });

  it.each([
    [runSubcommand, '--values a --state=b', { 'message-fields': 'a', 'node-state': 'b' }],
    [exploreSubcommand, '--values a --state b --node-state c', { 'message-fields': 'a', 'node-state': 'b,c' }],
    [whySubcommand, '--value 7', { match: '7' }],
  ])('work for fields, states and the text that is searched: %$', ({ options }, args, values) => {
    expect(Object.fromEntries(parseOptions(args.split(' '), options, false).values)).toEqual(values);
  });

  it('work as a setting', () => {
    expect(recordingOf(parseSettings((name) => (name === 'level' ? 'light' : undefined)).choices).options.level).toBe('watch');
  });

  it('are in the warnings of a summary, and the current fields stay as they are', () => {
    const warnings = [{ maxQueued: 3 }, { maxBusy: 4 }];
    const remarks = [
      { maxQueued: 3, mostQueued: 3 },
      { maxBusy: 4, mostBusy: 4 },
    ];
    expect(JSON.parse(summaryJson({ machine: { warnings } }))).toEqual({ machine: { warnings, remarks } });
  });

  it('are each in a row of docs/reference/compatibility.md, with the current name', () => {
    const rows = readFileSync(join(root, 'docs/reference/compatibility.md'), 'utf8').split('\n');
    const { summaryFields, ...others } = deprecatedNames;
    const pairs = [...Object.values(summaryFields), ...Object.values(others)].flatMap((names) => Object.entries(names));
    const isDocumented = ([name, current]: readonly string[]): boolean =>
      rows.some((row) => new RegExp(`\\| \`(--)?${name}\` \\| \`(--)?${current}\` \\|`).test(row));
    expect(pairs.filter((pair) => !isDocumented(pair))).toEqual([]);
  });
});

describe('package.json', () => {
  it.each(releases)('has the commands, settings and exports of %s', (release) => {
    const { bin, exports, contributes } = readJson<Package>(root, 'package.json');
    const names = [
      ...[bin, exports, ...[contributes.configuration].flat().map(({ properties }) => properties)].flatMap((each) => Object.keys(each)),
      ...contributes.commands.map(({ command }) => command),
      ...contributes.languageModelTools.map(({ name }) => name),
    ];
    expect(names).toEqual(expect.arrayContaining(readJson<string[]>(releasesFolder, release, 'packageNames.json')));
  });
});
