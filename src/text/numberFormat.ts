// Decimal and grouping separators of the display language.

interface Separators {
  readonly decimal: string;
  readonly group: string;
}

const english: Separators = { decimal: '.', group: ',' };

let locale = 'en';
/** Null until the first number is formatted, because `Intl.NumberFormat` takes milliseconds to load a language. */
let cached: Separators | null = english;

/** Sets the language for all following numbers. `language` is a BCP 47 tag; an unknown one means English. */
export function setNumberFormat(language: string): void {
  locale = language;
  cached = /^en\b/i.test(language) ? english : null;
}

function separators(): Separators {
  cached ??= separatorsOf(locale);
  return cached;
}

function separatorsOf(language: string): Separators {
  try {
    const parts = new Intl.NumberFormat(language).formatToParts(1_234_567.8);
    const separatorOf = (type: 'decimal' | 'group'): string => parts.find((part) => part.type === type)?.value ?? english[type];
    return { decimal: separatorOf('decimal'), group: separatorOf('group') };
  } catch {
    // `language` is not a valid tag.
    return english;
  }
}

/** Formats a number with exactly `decimals` decimals, without grouping: `1.24`. */
export function fixed(value: number, decimals: number): string {
  return value.toFixed(decimals).replace('.', separators().decimal);
}

/** Formats a number with at most `maxDecimals` decimals, without trailing zeros: `0.5`. */
export function rounded(value: number, maxDecimals: number): string {
  return String(Number(value.toFixed(maxDecimals))).replace('.', separators().decimal);
}

/** Inserts grouping separators: `1,318`. */
export function grouped(digits: string): string {
  return digits.replace(/\B(?=(\d{3})+$)/g, separators().group);
}
