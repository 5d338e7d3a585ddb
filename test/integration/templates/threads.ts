// Checks the trace of the lab on threads: one blocking call stalls all tasks of N:1, and only the caller in 1:1 and M:N.

import { type EventLine, happensBefore, require } from './trace.ts';

interface LaneLine {
  readonly type: 'lane';
  readonly id: string;
  readonly name: string;
}

const stepCount = 3;

/** Takes the parsed NDJSON export of the traced example. Throws an Error that names the first property that does not hold. */
export function check(lines: readonly object[]): void {
  const all = lines as readonly (LaneLine | EventLine)[];
  const names = new Map(all.filter((line) => line.type === 'lane').map(({ id, name }) => [id, name]));
  const marks = all.filter((line) => line.type === 'event').filter(({ kind }) => kind === 'mark');
  require(!lines.some(
    (line) => 'mark' in line && /^node/.test(String(line.mark)),
  ), 'no annotation makes the run open in the Messages view');
  const result = marks.find(({ name }) => name.includes('Other tasks that finished'));
  for (const [model, threadCount] of Object.entries({ 'N:1': 1, '1:1': 3, 'M:N': 2 })) {
    const own = marks.filter(({ thread }) => names.get(thread)?.startsWith(model)).sort((a, b) => a.timeNs - b.timeNs);
    require(new Set(own.map(({ thread }) => thread)).size === threadCount, `${model} uses ${threadCount} threads`);
    require(own.every((mark) => result !== undefined && happensBefore(mark, result)), `all steps of ${model} happen before the result`);
    for (const task of [0, 1, 2]) {
      require(own.filter(({ name }) => name === `task ${task} runs`).length === stepCount, `${model} runs each step of task ${task} once`);
    }
    checkBlockingCall(model, own);
  }
}

function checkBlockingCall(model: string, marks: readonly EventLine[]): void {
  const names = marks.map(({ name }) => name);
  const [start, end] = [names.indexOf('task 0 blocks'), names.indexOf('task 0 resumes')];
  require(start >= 0 && end > start, `task 0 of ${model} blocks and resumes`);
  const stalled = new Set(names.slice(end + 1));
  if (model === 'N:1') {
    require(new Set(marks.map(({ task }) => task)).size === 3, 'N:1 has three tasks on its thread');
    require(end === start + 1 && stalled.size === 3, 'the blocking call stalls all tasks of N:1');
  } else require(stalled.size === 1 && stalled.has('task 0 runs'), `the blocking call stalls only its caller in ${model}`);
}
