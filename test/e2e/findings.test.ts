// Findings in the programs of test/programs/findings: exactly those that are announced by `// finds:` comments.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Finding } from '../../src/analysis/finding.ts';
import { collectFindings } from '../../src/analysis/findings.ts';
import { loadTrace } from '../../src/host/loadTrace.ts';
import { nodes } from '../support/nodes.ts';
import { programs, runTraced } from './support/runs.ts';

const folder = join(programs, 'findings');

const isStall = (text: string): boolean => text.includes(': event-loop-blocked ');
const formatFinding = ({ rule, name, location }: Finding): string => `${location?.line}: ${rule} ${name}`;

/** Returns the findings that the comments of a program announce, for example `7: never-settled lock ×1`. */
function readExpectedFindings(program: string): readonly string[] {
  const lines = readFileSync(join(folder, program), 'utf8').split('\n');
  return lines.flatMap(
    (line, at) =>
      /\/\/ finds: (.*)$/
        .exec(line)
        ?.slice(1)
        .map((text) => `${at + 1}: ${text}`) ?? [],
  );
}

describe.each(nodes)('findings under Node $version', ({ path }) => {
  it.each(readdirSync(folder))('%s has exactly the findings that its comments announce', async (program) => {
    const { trace } = await runTraced([program], { node: path, cwd: folder });
    const findings = collectFindings(loadTrace(trace).trace);
    const expected = readExpectedFindings(program);
    // On a busy machine, there may be additional stalls.
    expect(findings.map(formatFinding)).toEqual(expect.arrayContaining(expected.filter(isStall)));
    const others = findings
      .filter(({ rule }) => rule !== 'event-loop-blocked' && rule !== 'slow-await')
      .map((finding) => `${formatFinding(finding)} ×${finding.count}`);
    expect(others.toSorted()).toEqual(expected.filter((text) => !isStall(text)).toSorted());
  });

  it.each(['full', 'light'])('a program that only waits has no finding at the level %s, whatever it waits for', async (level) => {
    const { trace, code } = await runTraced(['--level', level, 'waits.mjs'], { node: path, cwd: join(programs, 'waiting') });
    expect([code, collectFindings(loadTrace(trace).trace).map(formatFinding)]).toEqual([0, []]);
  });
});
