// Parses command-line arguments into options and positional arguments.

import type { OptionTable } from '../../model/contract/runOptions.ts';
import { suggest } from '../../model/texts/suggest.ts';
import { UsageError } from './usageError.ts';

/** A `flag` has no value; a `value` is the next argument or follows `=`. `values` may be repeated, and are joined by commas. Those of a `list` stay apart. */
export type OptionKinds = Readonly<Record<string, 'flag' | 'value' | 'values' | 'list'>>;

export function kindsOf(table: OptionTable): OptionKinds {
  return Object.fromEntries(
    Object.entries(table).map(([name, { value, several }]) => [name, value === undefined ? 'flag' : several === 'list' ? 'list' : 'value']),
  );
}

export interface ParsedOptions {
  readonly flags: ReadonlySet<string>;
  readonly values: ReadonlyMap<string, string>;
  /** Absent if no such option was given. */
  readonly lists?: ReadonlyMap<string, readonly string[]>;
  /** In order, without the `--` before them. */
  readonly positionals: readonly string[];
  /** Whether `--` came before the positional arguments. */
  readonly hasSeparator: boolean;
}

const shortNames: Readonly<Record<string, string>> = { '-o': '--out', '-h': '--help' };

/**
 * `kinds`: options by name, without dashes. With `stopAtPositional`, everything from the first positional argument on is returned unparsed.
 * @throws UsageError for an option that is unknown, given twice, or without its value
 */
export function parseOptions(args: readonly string[], kinds: OptionKinds, stopAtPositional: boolean): ParsedOptions {
  const flags = new Set<string>();
  const values = new Map<string, string>();
  const lists = new Map<string, readonly string[]>();
  const positionals: string[] = [];
  const result = (rest: readonly string[], hasSeparator: boolean): ParsedOptions => ({
    flags,
    values,
    ...(lists.size > 0 && { lists }),
    positionals: [...positionals, ...rest],
    hasSeparator,
  });
  for (let at = 0; at < args.length; at++) {
    const argument = args[at]!;
    if (argument === '--') return result(args.slice(at + 1), true);
    if (!argument.startsWith('-') || argument === '-') {
      if (stopAtPositional) return result(args.slice(at), false);
      positionals.push(argument);
      continue;
    }
    const [name, attached] = splitOption(argument);
    const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined;
    if (kind === undefined) throw new UsageError(unknownOption(argument, kinds));
    if (kind === 'flag') {
      if (attached !== undefined) throw new UsageError(`--${name} takes no value, found ${JSON.stringify(attached)}`);
      flags.add(name);
    } else {
      const value = attached ?? args[++at];
      if (value === undefined || value === '') throw new UsageError(`--${name} needs a value`);
      if (values.has(name) && kind === 'value') throw new UsageError(`--${name} is given twice`);
      if (kind === 'list') lists.set(name, [...(lists.get(name) ?? []), value]);
      else values.set(name, values.has(name) ? `${values.get(name)},${value}` : value);
    }
  }
  return result([], false);
}

/** `--out=F` → `out` and `F`; `-o` → `out`. */
function splitOption(argument: string): [name: string, attached: string | undefined] {
  const equals = argument.indexOf('=');
  const name = equals < 0 ? argument : argument.slice(0, equals);
  return [(shortNames[name] ?? name).replace(/^--/, ''), equals < 0 ? undefined : argument.slice(equals + 1)];
}

function unknownOption(argument: string, kinds: OptionKinds): string {
  const near = suggest(splitOption(argument)[0], Object.keys(kinds));
  return `unknown option ${argument.split('=', 1)[0]}${near === null ? '' : `; did you mean --${near}?`}`;
}
