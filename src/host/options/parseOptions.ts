// Parses command-line arguments into options and positional arguments.

import { parseArgs } from 'node:util';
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

const shortNames: Readonly<Record<string, { readonly short: string }>> = { out: { short: 'o' }, help: { short: 'h' } };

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
  for (const token of tokensOf(args, kinds)) {
    if (token.kind === 'option-terminator') return result(args.slice(token.index + 1), true);
    if (token.kind === 'positional') {
      if (stopAtPositional) return result(args.slice(token.index), false);
      positionals.push(token.value);
      continue;
    }
    const { name } = token;
    const kind = Object.hasOwn(kinds, name) ? kinds[name] : undefined;
    if (kind === undefined) throw new UsageError(unknownOption(args[token.index]!, kinds));
    if (kind === 'flag') {
      if (token.value !== undefined) throw new UsageError(`--${name} takes no value, found ${JSON.stringify(token.value)}`);
      flags.add(name);
      continue;
    }
    const value = requireValue(token, args[token.index]!);
    if (values.has(name) && kind === 'value') throw new UsageError(`--${name} is given twice`);
    if (kind === 'list') lists.set(name, [...(lists.get(name) ?? []), value]);
    else values.set(name, values.has(name) ? `${values.get(name)},${value}` : value);
  }
  return result([], false);
}

type Token = NonNullable<ReturnType<typeof parseArgs>['tokens']>[number];

/** Not strict, because the arguments of the traced program may follow. */
function tokensOf(args: readonly string[], kinds: OptionKinds): readonly Token[] {
  const options = Object.entries(kinds).map(([name, kind]) => [
    name,
    { type: kind === 'flag' ? 'boolean' : 'string', ...shortNames[name] },
  ]);
  return parseArgs({ args: [...args], options: Object.fromEntries(options), strict: false, tokens: true }).tokens;
}

/** A negative number and a single `-` are values. Anything else that starts with a dash needs `=`. */
function requireValue({ name, rawName, value, inlineValue }: Extract<Token, { kind: 'option' }>, argument: string): string {
  if (value === undefined || value === '') throw new UsageError(`--${name} needs a value`);
  if (!inlineValue && /^-[^\d.]/.test(value))
    throw new UsageError(`--${name} needs a value, but the option ${value} follows it. If that is the value, write --${name}=${value}`);
  // Otherwise, `-out` would name the file `ut`.
  if (inlineValue && !rawName.startsWith('--'))
    throw new UsageError(`unknown option ${argument}; write ${rawName} VALUE or --${name}=VALUE`);
  return value;
}

function unknownOption(argument: string, kinds: OptionKinds): string {
  const given = argument.split('=', 1)[0]!;
  const near = suggest(given.replace(/^--/, ''), Object.keys(kinds));
  return `unknown option ${given}${near === null ? '' : `; did you mean --${near}?`}`;
}
