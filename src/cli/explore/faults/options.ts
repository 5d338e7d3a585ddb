// Reads the options of `explore --faults` and `explore --step`.

import { relative } from 'node:path';
import { expectationForms, keyOfField, parseExpectation, parseTypedExpectation } from '../../../explore/cluster/expectations.ts';
import type { CheckedInvariant } from '../../../explore/cluster/judge.ts';
import type { CommandRequest } from '../../../host/explore/slots.ts';
import { lifelineOf } from '../../../host/launch/lifeline.ts';
import type { OptionKinds, ParsedOptions } from '../../../host/options/parseOptions.ts';
import { readChosenFields, readIncludedPaths } from '../../../host/options/readRecording.ts';
import { UsageError } from '../../../host/options/usageError.ts';
import { type ChosenFields, canChoose } from '../../../model/contract/chosenFields.ts';
import { type FailureKind, type FaultKind, failureKinds, faultKinds } from '../../../model/kinds/faultKinds.ts';
import { defaultDurationMs, type RunRules } from '../../../model/schedule/faults.ts';
import { forAudience } from '../../../model/texts/audience.ts';
import { suggest } from '../../../model/texts/suggest.ts';
import { isAuto } from '../../../model/trace/survey.ts';
import { invariantsOption } from '../../arguments/invariantsOption.ts';
import { exitCodes } from '../../exitCodes.ts';
import { findNodes } from '../../findNodes.ts';
import { readMs } from '../optionValues.ts';

export const clusterOptions: OptionKinds = {
  faults: 'values',
  start: 'list',
  invariants: 'value',
  expect: 'list',
  'node-state': 'values',
  instances: 'values',
  include: 'list',
  'message-fields': 'values',
  'name-field': 'value',
  duration: 'value',
};

/** What judges a run, as a schedule stores it. */
export interface Checks {
  /** The path of the file; null if there is none. */
  readonly invariants: string | null;
  readonly expectations: readonly string[];
  readonly fields: ChosenFields;
  /** The paths of `--include`, from the folder of the command. */
  readonly included?: readonly string[] | undefined;
}

/** A node that never returns is no fault that ends. */
const usualKinds = faultKinds.filter((kind) => kind !== 'kill');
const maxDurationMs = 3_600_000;

/** @throws UsageError */
export function readKinds({ values }: ParsedOptions): {
  readonly kinds: readonly FaultKind[];
  readonly losesInner: boolean;
  readonly repeatsInner: boolean;
} {
  const names = readNames('faults', values.get('faults') ?? 'all', ['all', 'reorder', ...faultKinds]);
  const kinds = [...new Set(names.flatMap((name) => (name === 'all' ? usualKinds : name === 'reorder' ? 'delay' : name)))];
  return { kinds, losesInner: names.includes('lose'), repeatsInner: names.includes('repeat') };
}

/** @throws UsageError */
export function readRules(parsed: ParsedOptions): RunRules {
  const failOn = readFailOn(parsed).filter((name) => name !== 'doubt');
  if (String(failOn) === 'invariant' && !parsed.values.has('invariants') && !parsed.lists?.has('expect'))
    throw new UsageError('--fail-on invariant needs --expect or --invariants');
  const durationMs = readMs(parsed, 'duration') ?? defaultDurationMs;
  if (durationMs > maxDurationMs) throw new UsageError(`--duration: expected at most an hour, found ${parsed.values.get('duration')}`);
  return { durationMs, isEnding: false, failOn: failOn.length === 0 ? failureKinds : failOn };
}

/** A doubt is no failure of a run: it only changes the exit code. @throws UsageError */
export function readFailOn({ values }: ParsedOptions): readonly (FailureKind | 'doubt')[] {
  const text = values.get('fail-on');
  return text === undefined ? [] : readNames('fail-on', text, [...failureKinds, 'doubt']);
}

/** @throws UsageError */
export function readChecks(parsed: ParsedOptions): Checks {
  const included = parsed.lists?.get('include');
  const checks = {
    invariants: parsed.values.get('invariants') ?? null,
    expectations: parsed.lists?.get('expect') ?? [],
    fields: readChosenFields(parsed),
    ...(included && { included: readIncludedPaths(included).map((path) => relative('.', path)) }),
  };
  for (const text of checks.expectations) expectationOf(text, parseTypedExpectation);
  const { stateFields = [] } = followingExpected(checks, new Set()).fields;
  if (!canChoose('stateFields', stateFields))
    throw new UsageError(
      forAudience({
        terminal: '--expect and --node-state name too many variables',
        editor: 'The invariants and the states name too many variables',
      }),
    );
  return checks;
}

/** Reads the checks, and finds the nodes of `--instances auto`. If the user cancels that, sets the exit code and returns null. */
export async function prepareChecks(parsed: ParsedOptions, command: CommandRequest): Promise<Checks | null> {
  const checks = await withFoundNodes(readChecks(parsed), command);
  if (checks === null) process.exitCode = exitCodes.canceled;
  return checks;
}

/** Replaces `--instances auto`, so that a schedule has the names. Resolves to null if the user stops the search for them. */
async function withFoundNodes(checks: Checks, command: CommandRequest): Promise<Checks | null> {
  const { instances, ...fields } = checks.fields;
  if (instances === undefined || !isAuto(instances)) return checks;
  const request = { instances, includedPaths: readIncludedPaths(checks.included ?? []), lifeline: lifelineOf(command.signal) };
  const found = await findNodes({ ...command, ...request });
  if (!found) return found === null ? null : checks;
  if (found.chosen === undefined) return { ...checks, fields };
  const included = [...(checks.included ?? []), ...found.chosen.include];
  return { ...checks, fields: { ...fields, instances: found.chosen.instances }, ...(included.length > 0 && { included }) };
}

/** Adds the variables of `--expect` to those of `--node-state`, except for those that the program publishes. @throws UsageError */
export function followingExpected(checks: Checks, published: ReadonlySet<string>): Checks {
  const expected = checks.expectations.flatMap((text) => expectationOf(text).fields).filter((name) => !published.has(name));
  const wanted = [...(checks.fields.stateFields ?? []), ...expected];
  const stateFields = wanted.filter((name, at) => wanted.findIndex((other) => keyOfField(other) === keyOfField(name)) === at);
  return stateFields.length === 0 ? checks : { ...checks, fields: { ...checks.fields, stateFields } };
}

/** Runs the user's file. @throws UsageError */
export function loadChecks({ invariants, expectations }: Checks): readonly CheckedInvariant[] {
  return [...invariantsOption(invariants ?? undefined), ...expectations.map((text) => expectationOf(text))];
}

function expectationOf(text: string, parse: typeof parseExpectation = parseExpectation): NonNullable<ReturnType<typeof parseExpectation>> {
  const expectation = parse(text);
  if (expectation !== null) return expectation;
  throw new UsageError(
    forAudience({
      terminal: `--expect: expected a form such as ${expectationForms.map((form) => `"${form}"`).join(', ')}, found ${JSON.stringify(text)}. Put a value with spaces or other signs in quotes`,
      editor: `The invariant is not valid: expected a form such as ${expectationForms.map((form) => `"${form}"`).join(', ')}, found ${JSON.stringify(text)}. Put a value with spaces or other signs in quotes`,
    }),
  );
}

function readNames<Name extends string>(option: string, text: string, known: readonly Name[]): readonly Name[] {
  return text.split(',').map((given) => {
    const name = known.find((each) => each === given.trim());
    if (name !== undefined) return name;
    const near = suggest(given, known);
    throw new UsageError(
      `--${option}: expected ${known.join(', ')}, found ${JSON.stringify(given)}${near === null ? '' : `; did you mean ${near}?`}`,
    );
  });
}
