// What the terminal of a run shows, and when it opens.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../src/analysis/findings/finding.ts';
import { findingsText } from '../../../src/extension/runs/findingsText.ts';
import { readsInput } from '../../../src/extension/runs/readsInput.ts';
import { classifyOutput } from '../../../src/extension/runs/terminalOutput.ts';

const findingAt = (file: string | null, name = 'order'): Finding =>
  ({
    severity: 'error',
    rule: 'deadlock',
    message: { english: '{0} waits.', values: [name] },
    location: file === null ? null : { file, line: 9, column: 1 },
  }) as unknown as Finding;

describe('findingsText', () => {
  it('lists three findings with their lines, and counts the others', () => {
    const findings = ['/app/src/shop.ts', '/lib/lock.ts', null, '/app/a.ts', '/app/b.ts'].map((file) => findingAt(file));
    expect(stripVTControlCharacters(findingsText(findings, '/app')).split('\r\n')).toEqual([
      '',
      ...[join('src', 'shop.ts:9 '), '/lib/lock.ts:9 ', ''].flatMap((location) => ['error: order waits.', `  ${location}(deadlock)`]),
      '… and 2 more on the timeline',
    ]);
  });

  it('does not pass the control characters of a name to the terminal', () => {
    expect(findingsText([findingAt('/app/\u001b[2J.ts', 'a\u001b[2J')], '/app')).not.toContain('\u001b[2J');
  });
});

describe('readsInput', () => {
  it.for([
    ['for await (const chunk of process.stdin) {}', true],
    ["import { stdin as input } from 'node:process';", true],
    ["fs.readFileSync(0, 'utf8')", true],
    ["fs.readFileSync('/dev/stdin')", true],
    ["fs.readFileSync('0.txt')", false],
    ['first.stdout.pipe(second.stdin)', false],
  ] as const)('of %s is %s', ([source, expected], { onTestFinished }) => {
    const cwd = mkdtempSync(join(tmpdir(), 'input-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    writeFileSync(join(cwd, 'main.js'), source);
    expect(readsInput({ kind: 'program', args: ['main.js'], cwd })).toBe(expected);
  });
});

describe('classifyOutput', () => {
  it.for([
    ['\u001b[0m\u001b]0;a title\u0007\r\n', ['', false, false]],
    ['\r\n\u001b[32mshop on port 80\u001b[0m\r\n\r\n', ['shop on port 80', false, false]],
    ['one\r\ntwo\r\n', ['two', true, false]],
    ['done\r\nloading\u001b[1G\u001b[0K', ['done', false, false]],
    ['done\r\n⠙', ['done', false, false]],
    ['\u001b[1G\u001b[0J> \u001b[3G', ['>', false, true]],
    ['Your name? ', ['Your name?', false, true]],
  ] as const)('of %j is %j', ([data, [lastLine, hasSeveralLines, isUnfinished]]) => {
    expect(classifyOutput(data)).toEqual({ lastLine, hasSeveralLines, isUnfinished });
  });
});
