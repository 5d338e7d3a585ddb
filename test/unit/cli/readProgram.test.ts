// Whether the words after the options are a program for Node.js or a command.

import { expect, it, onTestFinished } from 'vitest';
import { readProgram } from '../../../src/cli/arguments/readProgram.ts';
import { makeFolder } from './commandLine.ts';

it('beside a file node.js, "node" is that program unless a script follows it', () => {
  const before = process.cwd();
  process.chdir(makeFolder({ 'node.js': '', 'main.js': '' }));
  onTestFinished(() => process.chdir(before));
  const kindOf = (...positionals) => readProgram({ positionals, values: new Map(), flags: new Set(), hasSeparator: false }).kind;
  expect([kindOf('node', 'main.js'), kindOf('node', '3')]).toEqual(['command', 'program']);
});
