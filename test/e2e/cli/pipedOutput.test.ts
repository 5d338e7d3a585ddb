// What a child writes to a pipe of its traced parent is data, unless the parent prints it.

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { eventsOfKind } from '../../../src/analysis/eventsOfKind.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { outputCodes } from '../../../src/model/codes.ts';
import { threadOfEvent } from '../../../src/model/trace/threadEvents.ts';
import { lazily } from '../support/inTurn.ts';
import { recordSource } from '../support/record.ts';

const program = `import { execFileSync, execSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
const { execPath, argv: [, file, role] } = process;
const say = (word) => [role, 'says', word].join(' ');
if (role === 'outer') spawnSync(execPath, [file, 'inner'], { stdio: 'inherit' });
else if (role) {
  console.log(say('first'));
  process.stdout.write(say('second') + '\\n');
  console.error(say('aside'));
} else {
  execFileSync(execPath, [file, 'outer'], { stdio: ['ignore', 'pipe', 'ignore'] });
  const [first] = String(execFileSync(execPath, [file, 'quoted'], { stdio: 'pipe' })).split('\\n');
  console.log('[child]', first);
  const child = spawn(execPath, [file, 'piped'], { stdio: ['ignore', 'pipe', 'ignore'] });
  child.stdout.pipe(process.stdout);
  await once(child, 'close');
  execSync('"' + execPath + '" "' + file + '" shell | cat');
}`;

describe.runIf(process.platform !== 'win32')('the lines of a child', () => {
  const recorded = lazily(async () => (await recordSource('parent.mjs', program)).trace);

  /** `line: text` for the output of the children with this role. */
  async function outputOf(role) {
    const { trace } = loadTrace(await recorded());
    const { events, sources, strings, threads } = trace;
    const isOfChild = (event) => threads[threadOfEvent(trace, event)].creator >= 0;
    const lines = [...eventsOfKind(trace, 'mark')].filter((event) => outputCodes.has(events.detail[event]) && isOfChild(event));
    return lines
      .map((event) => `${sources.line[events.source[event]]}: ${strings[events.name[event]]}`)
      .filter((line) => line.includes(role));
  }

  it('are not in the trace if its parent reads them, or a process further up', async () => {
    const bytes = readFileSync(await recorded(), 'latin1');
    expect(bytes.match(/(?:quoted|inner) says (?:first|second|aside)/g).toSorted()).toEqual(['inner says aside', 'quoted says first']);
  });

  it('keep their source lines if the parent passes them on, also after a prefix', async () => {
    expect(await outputOf('piped')).toEqual(['7: piped says first', '8: piped says second', '9: piped says aside']);
    expect(await outputOf('quoted')).toEqual(['7: quoted says first']);
  });

  it('are output in the pipe of a shell', async () => {
    expect((await outputOf('shell')).slice(0, 2)).toEqual(['7: shell says first', '8: shell says second']);
  });
});
