// Records a program for a coding agent: with a time limit, without input, and with the end of its output captured.

import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { HostError } from '../../host/errors.ts';
import { Consent } from '../../host/explore/consent.ts';
import { takeLifeline, withTimeLimit } from '../../host/launch/lifeline.ts';
import { type RunRequest, runTraced } from '../../host/launch/runTraced.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { learnSecretsOfOutput } from '../../host/traces/programSecrets.ts';
import { maskSecrets } from '../../model/texts/secrets.ts';
import { defaultTimeoutSeconds, type ToolInputs } from '../../protocol/agentTools.ts';
import { findNodes } from '../findNodes.ts';
import type { Installation } from '../installation.ts';
import { visible } from '../output/markdownText.ts';
import { fitList, shorten } from '../output/tokenBudget.ts';

export interface ToolOptions extends Omit<RunRequest, 'kind' | 'command' | 'cwd' | 'environment'> {
  readonly installation: Installation;
  readonly tracesFolder: string;
  readonly ignoredRules: readonly string[];
  /** The values of `--allow` with which the user has started the tools. */
  readonly allowed: readonly string[];
}

interface Recording {
  readonly path: string;
  readonly isTimedOut: boolean;
  readonly stillRunning: readonly number[];
  /** What `--instances auto` has done and chosen. */
  readonly notes: readonly string[];
  /** A Markdown code block; empty if the program wrote nothing. */
  readonly output: string;
}

const keptCharacters = 1 << 16;
const maxOutputTokens = 2000;
const maxLineTokens = 300;

/** @throws HostError if the program can't be started, or left no trace */
export async function recordProgram(input: ToolInputs['record'], options: ToolOptions): Promise<Recording> {
  const { timeoutSeconds = defaultTimeoutSeconds } = input;
  const command = commandOf(input);
  const [caller, notes] = [await takeLifeline(process.env), [] as string[]];
  const guarding = { scheduler: options.installation.scheduler, isInPlace: false, consent: consentOf(options) };
  const found = await findNodes({ ...options, ...command, ...guarding, lifeline: caller }, (note) => notes.push(note));
  if (found === null) throw new UsageError('the search for nodes was canceled');
  const lifeline = withTimeLimit(caller, timeoutSeconds * 1000);
  let output = '';
  const openLines = { stdout: '', stderr: '' };
  learnSecretsOfOutput(command);
  const { trace, failure, stillRunning, maskReported } = await runTraced({
    takesHeapSnapshot: true,
    ...options,
    ...command,
    ...found?.options,
    ...variablesOf(input, options),
    ...(input.deep && { isDeep: true }),
    lifeline,
    reportsSecrets: true,
    // Only whole lines are joined. A secret that the other stream has interrupted could not be masked.
    onOutput: (text, stream) => {
      const pending = openLines[stream] + text;
      const end = pending.lastIndexOf('\n') + 1;
      openLines[stream] = pending.slice(end).slice(-keptCharacters);
      output = (output + pending.slice(0, end)).slice(-keptCharacters);
    },
  });
  output += `${openLines.stdout}\n${openLines.stderr}`;
  if (trace === null) throw new HostError('OUTPUT_UNWRITABLE', failure!);
  return { path: trace, isTimedOut: lifeline.isTimedOut(), stillRunning, notes, output: outputBlock(maskReported?.(output) ?? output) };
}

/** An agent can't consent: nothing is asked, and its reset command allows nothing. */
export function consentOf({ allowed }: ToolOptions): Consent {
  return new Consent({ allowed });
}

/** @throws HostError if the folder does not exist */
export function commandOf({
  command,
  cwd = '.',
}: ToolInputs['record']): Pick<RunRequest, 'kind' | 'command' | 'cwd' | 'environment' | 'node'> {
  if (!statSync(cwd, { throwIfNoEntry: false })?.isDirectory()) throw new HostError('INPUT_MISSING', `${cwd}: expected a folder`);
  const kind = /\.[cm]?[jt]sx?$/.test(command[0]) ? 'program' : 'command';
  return { kind, command, cwd: resolve(cwd), environment: process.env, node: process.execPath };
}

/** @throws UsageError if the user's options rule values out. An agent can't override them */
export function variablesOf({ variables, variablesIn, deep }: ToolInputs['record'], options: ToolOptions): Pick<RunRequest, 'variablesIn'> {
  if (!variables && !deep && variablesIn === undefined) return { variablesIn: options.variablesIn };
  if (options.recordsOutput === false || options.recordsNames === false)
    throw new UsageError("variables: values can't be recorded, because the tools were started with --no-output or --no-names");
  return { variablesIn: variablesIn ?? options.variablesIn ?? [] };
}

/** Indented instead of fenced, so that no output can end the block. */
export function outputBlock(output: string): string {
  const lines = maskSecrets(stripVTControlCharacters(output))
    .replaceAll('\t', '  ')
    .split(/[\r\n]/);
  const lastFirst = lines.filter((line) => line.trim() !== '').reverse();
  const format = (line: string): string => `    ${shorten(line, maxLineTokens, visible)}`;
  const kept = fitList(lastFirst, maxOutputTokens, format, () => '    …');
  return kept === '' ? '' : `\n${kept.split('\n').reverse().join('\n')}`;
}
