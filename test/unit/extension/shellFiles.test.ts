// Startup files of shells that overwrite NODE_OPTIONS.

import { expect, it } from 'vitest';
import { findOverwrittenOptions } from '../../../src/extension/terminalRecording/shellFiles.ts';
import { makeFolder } from '../cli/commandLine.ts';

const findLine = (line: string): number | undefined => findOverwrittenOptions(makeFolder({ '.zshrc': `cd\n${line}\n` }))?.line;

it.each([
  'export NODE_OPTIONS=--a',
  ' NODE_OPTIONS="--a --b" # why',
  'unset NODE_OPTIONS',
  'set -gx NODE_OPTIONS --a',
  '$env:NODE_OPTIONS = "--a"',
])('the line %s is reported', (line) => expect(findLine(line)).toBe(1));

it.each(['export NODE_OPTIONS="$NODE_OPTIONS --a"', '# export NODE_OPTIONS=--a', 'NODE_OPTIONS=--a node x'])(
  'the line %s is not reported',
  (line) => expect(findLine(line)).toBeUndefined(),
);
