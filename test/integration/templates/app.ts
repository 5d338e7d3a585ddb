// Checks the picture of a template's `app/`, after an edit that a user might make.

import { execFile } from 'node:child_process';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished } from 'vitest';
import { pointCode } from '../../../src/analysis/nodes/nodeGraph.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { arrangeTrace, textOfPoint } from '../../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../../src/layout/diagram/diagram.ts';
import { listArrowEnds } from '../../support/arrowEnds.ts';

interface Picture {
  readonly edit?: readonly [file: string, from: string, to: string];
  /** How many lines of the Mermaid diagram match each pattern. */
  readonly lines: readonly (readonly [RegExp, number])[];
  /** Some of `listArrowEnds`. */
  readonly ends: readonly RegExp[];
  /** The mark at which the Messages view opens, and the first commit after it. */
  readonly firstMarks?: RegExp;
}

export const appPictures: Readonly<Record<string, Picture>> = {
  raft: {
    ends: [/client sent POST .* @ main.ts: /, /client received 200 .* @ main.ts: /, / @ machine.ts: apply\(/, /sent heartbeat/],
    firstMarks: /^entry \d+ appended,entry \d+ committed$/,
    lines: [
      [/ as (client|server [abc])$/, 4],
      [/peers\.ts|requestVoteReply|stateHash/, 0],
    ],
  },
  rpc: {
    ends: [
      /sent addNote to .* @ main.ts: .*buy tea/,
      /received addNote from .* @ server.ts: addNote/,
      /sent search: item .* @ server.ts: .*yield/,
      /received getNote: result .* @ main.ts: .*getNote/,
    ],
    edit: ['main.ts', "nameNode('client');", ''],
    lines: [
      [/participant/, 2],
      [/ as (main \d+|server)$/, 2],
      [/: addNote$/, 2],
      [/: search.*item$/, 2],
    ],
  },
  actors: {
    ends: [/sent add .* @ main.ts: .*tell/, /received add .* @ actors.ts: .*addUp/],
    edit: ['actors.ts', 'message.reply(total);', 'if (total === 0) process.exit(3);\nmessage.reply(total);'],
    lines: [
      [/: crashed$/, 1],
      [/: exit code 3$/, 1],
      [/has ended/, 0],
      [/: restarted$/, 2],
    ],
  },
  fetch: {
    ends: [/sent POST .* @ main.ts: .*fetchWithProgress/, /received 429 .* @ main.ts: .*fetchWithProgress/],
    lines: [
      [/: POST \/orders\/search/, 5],
      [/>>.*: .*429/, 1],
    ],
  },
};

export async function checkAppPicture({ edit, lines, ends, firstMarks }: Picture, project: string, commandLine: string): Promise<void> {
  const run = (...args: readonly string[]) => promisify(execFile)(process.execPath, [commandLine, ...args], { cwd: project });
  const copy = join(project, 'edited');
  cpSync(join(project, 'app'), copy, { recursive: true });
  if (edit !== undefined) {
    const [file, from, to] = edit;
    writeFileSync(join(copy, file), readFileSync(join(copy, file), 'utf8').replace(from, to));
  }
  onTestFinished(() => rmSync(copy, { recursive: true }));
  await run('run', '--quiet', '--out', 'app.ctrace', 'edited/main.ts');
  const { stdout } = await run('export', 'app.ctrace', '--format', 'mermaid', '-o', '-');
  const found = lines.map(([pattern]) => [pattern, stdout.split('\n').filter((line) => pattern.test(line)).length]);
  expect(found, stdout).toEqual(lines);
  const { trace } = loadTrace(join(project, 'app.ctrace'));
  const opened = listArrowEnds(trace).join('\n');
  for (const end of ends) expect(opened).toMatch(end);
  expect(opened).not.toContain('@ annotations.ts');
  if (firstMarks === undefined) return;

  const { graph, x, diagram } = arrangeTrace(trace, defaultDiagramOptions);
  const marks = [...graph.points.kind.keys()].filter((point) => graph.points.kind[point] === pointCode.mark && x[point] >= diagram.startX);
  const texts = marks.map((point) => textOfPoint(graph, point));
  // On a busy machine, an election can come between the two.
  expect([texts[0], texts.find((text) => text.endsWith('committed'))].join()).toMatch(firstMarks);
}
