// Validates the values of the extension's settings. Missing or invalid values get their defaults.

import { isIndex, isNumber, isRecord, isText } from '../model/checks.ts';
import { tracesFolderName } from '../model/contract/launch.ts';
import { defaultRuns } from '../model/schedule/report.ts';
import { type Choice, choicesOfSettings } from './choices.ts';

export interface Settings {
  /** Path to the Node.js executable; empty if not set. */
  readonly node: string;
  readonly arguments: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** Relative to the workspace folder, or absolute. */
  readonly tracesFolder: string;
  /** Whether to record debug sessions whose configuration does not decide it. */
  readonly recordDebugSessions: boolean;
  /** Maximum number of traces to keep; 0 keeps all. */
  readonly keepRuns: number;
  readonly openTimeline: 'whileRunning' | 'afterwards' | 'never';
  /** When findings appear in the Problems panel. */
  readonly findings: 'whileRunning' | 'afterwards' | 'never';
  /** Rules whose findings the Problems panel hides. */
  readonly ignoredRules: readonly string[];
  /** What runs record. The values are as the user has written them, so they may be invalid. */
  readonly choices: readonly Choice[];
  /** The file with the invariants, relative to the workspace folder; empty if not set. */
  readonly invariants: string;
  /** The number of schedules that a search for a failure tries. */
  readonly exploreRuns: number;
  /** Whether these schedules run in the project's folder instead of in copies. */
  readonly exploreInPlace: boolean;
  /** Empty for none. */
  readonly exploreReset: string;
}

const defaultKeepRuns = 50;

/** @param getValue - returns the value of a setting from `settings.json`, which can have any type */
export function parseSettings(getValue: (name: string) => unknown): Settings {
  const text = (name: string): string => asText(getValue(name)).trim();
  return {
    node: text('node'),
    arguments: asTexts(getValue('arguments')),
    environment: asEnvironment(getValue('environment')),
    tracesFolder: text('tracesFolder') || tracesFolderName,
    recordDebugSessions: getValue('recordDebugSessions') === true,
    keepRuns: asCount(getValue('keepRuns')) ?? defaultKeepRuns,
    openTimeline: asMoment(getValue('openTimeline')),
    findings: asMoment(getValue('findings')),
    ignoredRules: asTexts(getValue('ignoredRules')),
    choices: choicesOfSettings(getValue),
    invariants: text('invariants'),
    exploreRuns: asCount(getValue('explore.runs')) || defaultRuns,
    exploreInPlace: getValue('explore.inPlace') === true,
    exploreReset: asText(getValue('explore.reset')).trim(),
  };
}

function asText(value: unknown): string {
  return isText(value) ? value : '';
}

export function asTexts(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.map(String) : [];
}

/** A very large count stays valid: the default of `keepRuns` would delete traces that it keeps. */
export function asCount(value: unknown): number | undefined {
  return isNumber(value) && isIndex(Math.min(value, Number.MAX_SAFE_INTEGER)) ? value : undefined;
}

function asEnvironment(value: unknown): Readonly<Record<string, string>> {
  if (!isRecord(value)) return {};
  return Object.fromEntries(Object.entries(value).map(([name, text]) => [name, String(text)]));
}

function asMoment(value: unknown): Settings['openTimeline'] {
  return value === 'afterwards' || value === 'never' ? value : 'whileRunning';
}
