// Building blocks for validating messages, files and settings, typed so that the compiler reports a field or parameter without a check.
//
// A check is a type guard that can also say what is wrong. For `shape({ steps: listOf(isNumber) })` and `{ steps: [1, 'x'] }`,
// `problemOf` returns: steps.1: expected a number, found "x"

type Explain = (invalid: unknown, path: string) => string;

export interface Check<Value> {
  (value: unknown): value is Value;
  readonly explain?: Explain;
}

/** One check for each field of an object or element of a tuple. */
export type Checks<Values> = { readonly [Key in keyof Values]-?: Check<Values[Key]> };

/** For each method of an interface, the checks of its parameters. */
export type ParameterChecks<Methods> = {
  readonly [Name in keyof Methods]: Methods[Name] extends (...parameters: infer Values) => unknown ? Checks<Values> : never;
};

export const isBoolean: Check<boolean> = is('true or false', (value) => typeof value === 'boolean');
export const isNumber: Check<number> = is('a number', Number.isFinite);
export const isPositive: Check<number> = is('a positive number', (value) => isNumber(value) && value > 0);
export const isIndex: Check<number> = integer(0);
export const isText: Check<string> = is('a string', (value) => typeof value === 'string');
export const isFilledText: Check<string> = is('a non-empty string', (value) => isText(value) && value !== '');
export const isList: Check<readonly unknown[]> = is('an array', Array.isArray);
export const isRecord: Check<Record<string, unknown>> = is(
  'an object',
  (value) => typeof value === 'object' && value !== null && !isList(value),
);

/** What was expected and where; null if the value is valid. The path of a whole file is empty. */
export function problemOf(check: Check<unknown>, value: unknown, path: string): string | null {
  return check(value) ? null : explain(check, value, path);
}

export function describeMismatch(path: string, expected: string, found: unknown): string {
  return `${path || 'the file'}: expected ${expected}, found ${JSON.stringify(found)?.slice(0, 60) ?? 'nothing'}`;
}

export function is<Value>(expected: string, test: (value: unknown) => boolean): Check<Value> {
  return createCheck(test, (value, path) => describeMismatch(path, expected, value));
}

export function integer(min: number, max: number = Infinity): Check<number> {
  return is(`an integer from ${min} to ${max}`, (value) => isNumber(value) && Number.isSafeInteger(value) && value >= min && value <= max);
}

export function text(maxLength: number = Infinity): Check<string> {
  return (value): value is string => isText(value) && value.length <= maxLength;
}

export function oneOf<Value>(values: readonly Value[]): Check<Value> {
  return is(values.join(', '), (value) => values.some((allowed) => allowed === value));
}

export function nullOr<Value>(check: Check<Value>): Check<Value | null> {
  return createCheck((value) => value === null || check(value), explain.bind(null, check));
}

export function optional<Value>(check: Check<Value>): Check<Value | undefined> {
  return createCheck((value) => value === undefined || check(value), explain.bind(null, check));
}

/** For a value that has one of several forms. */
export function byForm(choose: (value: unknown) => Check<unknown>): Check<unknown> {
  return createCheck(
    (value) => choose(value)(value),
    (value, path) => explain(choose(value), value, path),
  );
}

export function listOf<Item>(check: Check<Item>, maxLength: number = Infinity): Check<readonly Item[]> {
  const test = (value: unknown): boolean => isList(value) && value.length <= maxLength && value.every(check);
  return createCheck(test, explainItems(isList, check));
}

export function recordOf<Item>(check: Check<Item>): Check<Readonly<Record<string, Item>>> {
  return createCheck((value) => isRecord(value) && Object.values(value).every(check), explainItems(isRecord, check));
}

/** Accepts an object that has at least these fields. */
export function shape<Value>(fields: Checks<Value>): Check<Value> {
  const checks = Object.entries<Check<unknown>>(fields);
  return createCheck(
    (value) => isRecord(value) && checks.every(([name, check]) => check(value[name])),
    explainParts(isRecord, () => checks),
  );
}

function createCheck<Value>(test: (value: unknown) => boolean, explain: Explain): Check<Value> {
  return Object.assign((value: unknown): value is Value => test(value), { explain });
}

function explain(check: Check<unknown>, value: unknown, path: string): string {
  return check.explain?.(value, path) ?? describeMismatch(path, 'another value', value);
}

function explainItems(isWhole: Check<object>, check: Check<unknown>): Explain {
  return explainParts(isWhole, (whole) => Object.keys(whole).map((name) => [name, check]));
}

/** Names the first part that is invalid. */
function explainParts(isWhole: Check<object>, partsOf: (whole: object) => readonly [string, Check<unknown>][]): Explain {
  return (value, path) => {
    if (!isWhole(value)) return explain(isWhole, value, path);
    for (const [name, check] of partsOf(value)) {
      const problem = problemOf(check, Reflect.get(value, name), path === '' ? name : `${path}.${name}`);
      if (problem !== null) return problem;
    }
    return describeMismatch(path, 'fewer entries', value);
  };
}
