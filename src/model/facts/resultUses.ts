// What the source of an async function does with the result of a call. It shows whether a write to a database has relied on a read.
//
//     const [item] = await db.query(…);      position 2
//     if (item.stock < 1) return;            position 3      compared, from 3 to the end, with the field stock
//     await db.query(…, [item.stock - 1]);   position 4      computed, at 4, with the field stock
//
// The n-th `await` of a function has the position 2n, and the code after it 2n + 1. Lines would not survive a compiler.

/**
 * A call gets the value: `copied` as it is, `merged` into an object, or `computed` with.
 * A condition lets code run: if it is `matched` by an equal value, `compared` by size, or `tested` in any other way.
 */
const useKinds = ['copied', 'merged', 'computed', 'matched', 'compared', 'tested'] as const;
export type UseKind = (typeof useKinds)[number];

/** As the first position: the function returns the value. */
export const toCaller = 0;
/** As the last position. A condition that throws also decides about the code of the callers. */
export const endOfFunction = 998;
export const endOfCallers = 999;

export interface ResultUse {
  readonly kind: UseKind;
  /** The positions of the code that gets the value, or that the condition decides about. */
  readonly first: number;
  readonly last: number;
  /** The names on the way from the result to the value. */
  readonly fields: readonly string[];
  /** Empty for the result of the `await` itself. Otherwise the last name of a synchronous call, so many lines above the `await`. */
  readonly callee: string;
  readonly linesAbove: number;
  /**
   * Set if only one thing matters about the value: whether it is zero, as in `count > 0` or `!count`. It is true if the code runs, or the
   * returned value is truthy, for zero.
   */
  readonly isForZero?: boolean | undefined;
  /** Set if a condition decides about only some of the synchronous writes at its positions. */
  readonly isVague?: boolean | undefined;
}

export function isCondition({ kind }: Pick<ResultUse, 'kind'>): boolean {
  return kind === 'matched' || kind === 'compared' || kind === 'tested';
}

/** The last of the fields of a condition for which a callback has picked among the items: `*sku` for `rows.some((row) => row.sku === sku)`. */
export function encodeSearch(names: readonly string[]): string {
  return `*${names.join('|')}`;
}

/** The fields that such a callback reads; undefined for any other use. */
export function searchedFieldsOf({ fields }: Pick<ResultUse, 'fields'>): readonly string[] | undefined {
  const last = fields.at(-1);
  return last?.startsWith('*') ? last.slice(1).split('|') : undefined;
}

export function encodeUses(uses: readonly ResultUse[]): string {
  const texts = uses.map((use) => [
    useKinds.indexOf(use.kind),
    use.first,
    use.last,
    use.fields.join('.'),
    use.callee,
    use.linesAbove || '',
    use.isForZero === undefined ? '' : Number(use.isForZero),
    use.isVague ? 1 : '',
  ]);
  return [...new Set(texts.map((words) => words.join(' ').trimEnd()))].join();
}

export function decodeUses(text: string): readonly ResultUse[] {
  return text.split(',').flatMap((each) => {
    const [code, first, last, fields, callee = '', linesAbove = 0, isForZero, isVague] = each.split(' ');
    const kind = useKinds[Number(code)];
    if (kind === undefined || last === undefined) return [];
    return {
      kind,
      first: Number(first),
      last: Number(last),
      fields: fields ? fields.split('.') : [],
      callee,
      linesAbove: Number(linesAbove),
      isForZero: isForZero ? isForZero === '1' : undefined,
      isVague: isVague === '1',
    };
  });
}
