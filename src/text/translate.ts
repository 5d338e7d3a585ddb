// Translates texts to the display language. As in `vscode.l10n`, the English text is the key.

import { setAudience } from '../model/texts/audience.ts';
import type { TextValue, TranslatableText } from '../model/texts/translatableText.ts';
import { formatBytes, formatCount, formatDuration } from './format.ts';
import { setNumberFormat } from './numberFormat.ts';

/** Translations by English text. */
export type Translations = Readonly<Record<string, string>>;

/** The editor's sentence for each English text that names an option of the command line. */
export type EditorWording = Readonly<Record<string, string>>;

let translations: Translations = {};
let wording: EditorWording = {};

/**
 * Sets the display language for texts and numbers. Texts without a translation stay English. Call it before the first text is
 * translated, because the language must not change afterwards.
 *
 * @param language - a BCP 47 tag
 * @param inEditor - set if the texts are shown in the editor
 */
export function setLocale(texts: Translations, language: string, inEditor?: EditorWording): void {
  translations = texts;
  wording = inEditor ?? {};
  setAudience(inEditor === undefined ? 'terminal' : 'editor');
  setNumberFormat(language);
}

/** Marks a text for translation that is translated later, such as a constant created before the language is known. */
export function translatable<Text extends string>(english: Text): Text {
  return english;
}

/** Translates a text and replaces the placeholders `{0}`, `{1}` … */
export function t(english: string, ...parts: readonly string[]): string {
  const text = Object.hasOwn(wording, english) ? wording[english]! : english;
  return (translations[text] ?? text).replaceAll(/\{(\d)\}/g, (placeholder, index) => parts[Number(index)] ?? placeholder);
}

/** Translates a text and formats its values. */
export function translateText({ english, values }: TranslatableText): string {
  return t(english, ...values.map(formatValue));
}

function formatValue(value: TextValue): string {
  if (typeof value === 'string') return value;
  if ('ns' in value) return formatDuration(value.ns);
  if ('bytes' in value) return formatBytes(value.bytes);
  return 'count' in value ? formatCount(value.count) : translateText(value);
}

/** Formats a count with its translated noun: `1 task`, `1,318 tasks`. */
export function translateCount(count: number, one: string, many: string): string {
  return `${formatCount(count)} ${t(count === 1 ? one : many)}`;
}
