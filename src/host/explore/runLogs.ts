// The folder of a scheduled run: writes what the scheduler needs, and reads what it has logged.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { entryOf } from '../../model/entryOf.ts';
import type { Choice } from '../../model/schedule/choices.ts';
import {
  contractFileName,
  divergedFileName,
  endlessFileName,
  type LogLine,
  logExtension,
  replayFileName,
  type SchedulerContract,
  schedulerFailureFileName,
} from '../../model/schedule/contract.ts';
import type { Obstacle } from '../../model/schedule/keptRunner.ts';
import type { OperationSite, Origin, ScheduleStep, ThreadSchedule, Touch, Turn, WaitingLines } from '../../model/schedule/schedule.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { HostError, reportAsUnwritable } from '../errors.ts';
import { createFolders } from '../files/createFolders.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** What the logs of all threads add to. */
interface RunFacts {
  readonly touches: Map<string, Touch[]>;
  readonly uncontrolled: Set<string>;
  /** By thread. */
  readonly waitingLines: Map<string, WaitingLines>;
  readonly choices: Choice[];
  readonly notUnderstood: string[];
  isInTool?: true;
  livelockAt?: string;
  codePath?: number;
  isWarm?: true;
  waitsOnlyForExit?: true;
  obstacle?: Obstacle;
}

/** Replaces the folder. `recorded`: the threads to replay. @throws the Node.js system error */
export function prepareLogs(folder: string, contract: SchedulerContract, recorded: readonly ThreadSchedule[]): void {
  removeOwn(folder);
  createFolders(folder);
  writeFileSync(join(folder, contractFileName), JSON.stringify(contract));
  for (const thread of recorded) writeFileSync(join(folder, replayFileName(thread.name)), JSON.stringify(thread));
}

/** @throws HostError NODE_NOT_USABLE if the scheduler has failed in a thread, so that the run says nothing about the program */
export function rejectSchedulerFailure(folder: string): void {
  const file = join(folder, schedulerFailureFileName);
  if (existsSync(file)) throw new HostError('NODE_NOT_USABLE', readFileSync(file, 'utf8'));
}

/** The threads are sorted by name. @throws HostError NODE_NOT_USABLE if a thread could not be scheduled, or OUTPUT_UNWRITABLE */
export function readLogs(
  folder: string,
  recordsNames = true,
): RunFacts & { readonly threads: ThreadSchedule[]; readonly isEndless: boolean; readonly hasLeftSchedule: boolean } {
  rejectSchedulerFailure(folder);
  // A thread can't report that a full disk has cut its log, so this write fails in its place.
  reportAsUnwritable(folder, () => writeFileSync(join(folder, 'space'), ' '));
  const logs = readdirSync(folder).filter((name) => name.endsWith(logExtension));
  const facts: RunFacts = { touches: new Map(), uncontrolled: new Set(), waitingLines: new Map(), choices: [], notUnderstood: [] };
  const threads = logs
    .sort()
    .map((name) => parseLog(basename(name, logExtension), readFileSync(join(folder, name), 'utf8'), facts, recordsNames));
  const isEndless = existsSync(join(folder, endlessFileName));
  const hasLeftSchedule = existsSync(join(folder, divergedFileName));
  return { threads: withoutUnusedTurns(threads), ...facts, isEndless, hasLeftSchedule };
}

/** Returns what the threads of a run have appended to this file so far. */
export function readSharedLog<Entry>(path: string): readonly Entry[] {
  const lines = valueOrNull(() => readFileSync(path, 'utf8').split('\n')) ?? [];
  // A process can be killed in the middle of a line.
  return lines.map((line) => valueOrNull(() => JSON.parse(line) as Entry)).filter((entry) => entry !== null);
}

function parseLog(name: string, text: string, facts: RunFacts, recordsNames: boolean): ThreadSchedule {
  const { touches, uncontrolled, waitingLines, choices } = facts;
  const thread = {
    name,
    epochMs: 0,
    sites: {} as Record<string, OperationSite>,
    origins: {} as Record<string, Origin>,
    steps: [] as ScheduleStep[],
    delays: {} as Record<string, number>,
  };
  const turns: Record<string, Turn> = {};
  const sendingSteps: string[] = [];
  let holdsUserBuffers = false;
  let sleepsAnyTime = false;
  // Without the last line, which is empty or incomplete.
  for (const json of text.split('\n').slice(0, -1)) {
    const line = JSON.parse(json) as LogLine;
    if (line[0] === 'start') thread.epochMs = line[1];
    else if (line[0] === 'site') thread.sites[line[1]] = line[2];
    else if (line[0] === 'touch') entryOf(touches, `${name} ${line[1]}`, () => []).push(line[2]);
    else if (line[0] === 'origin') thread.origins[line[1]] = line[2];
    else if (line[0] === 'delay') thread.delays[line[1]] = line[2];
    else if (line[0] === 'sent') sendingSteps.push(line[1]);
    else if (line[0] === 'userBuffer') holdsUserBuffers = true;
    else if (line[0] === 'inTool') facts.isInTool = true;
    else if (line[0] === 'livelock') facts.livelockAt = line[1];
    else if (line[0] === 'path') facts.codePath = line[1];
    else if (line[0] === 'warm') facts.isWarm = true;
    else if (line[0] === 'waitsOnlyForExit') facts.waitsOnlyForExit = true;
    else if (line[0] === 'obstacle') facts.obstacle = line[1];
    else if (line[0] === 'uncontrolled') uncontrolled.add(line[1]);
    else if (line[0] === 'waiting') waitingLines.set(name, line[1]);
    else if (line[0] === 'choosing') sleepsAnyTime = true;
    else if (line[0] === 'choice') choices.push(line[1]);
    else if (line[0] === 'footprint') choices.push({ ...choices.pop()!, footprint: line[1] });
    else if (line[0] === 'notUnderstood') facts.notUnderstood.push(line[1]);
    else if (line[0] === 'command') {
      turns[line[1]] = line[2];
      thread.origins[line[1]] = { command: recordsNames ? line[3] : { ...line[3], name: 'command' } };
    } else thread.steps.push(line[1]);
  }
  return {
    ...thread,
    ...(holdsUserBuffers && { holdsUserBuffers }),
    ...(sleepsAnyTime && { sleepsAnyTime }),
    ...(Object.keys(turns).length > 0 && { turns }),
    ...(sendingSteps.length > 0 && { sendingSteps }),
  };
}

/** Numbers the turns anew, because a replay would wait for one that was reserved in vain. */
function withoutUnusedTurns(threads: readonly ThreadSchedule[]): ThreadSchedule[] {
  const used = threads.flatMap(({ turns = {} }) => Object.values(turns)).sort((a, b) => a.number - b.number);
  const numbers = new Map(used.map(({ number }, at) => [number, at + 1]));
  const renumber = ({ number, unanswered, ...rest }: Turn): Turn => ({
    ...rest,
    number: numbers.get(number)!,
    unanswered: unanswered.flatMap((earlier) => numbers.get(earlier) ?? []),
  });
  return threads.map((thread) => {
    if (thread.turns === undefined) return thread;
    return { ...thread, turns: Object.fromEntries(Object.entries(thread.turns).map(([id, turn]) => [id, renumber(turn)])) };
  });
}
