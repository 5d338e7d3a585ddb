// Converts between a text and its form within the quotes of a preview. See tracer/features/values/textPreviews.ts.

const controls: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v', 0: '\0' };

/** Also for a string literal of JavaScript, without its quotes. */
export function unescapePreview(escaped: string): string {
  return escaped.replaceAll(/\\(?:u([\da-fA-F]{4})|x([\da-fA-F]{2})|u\{([\da-fA-F]{1,5})\}|(.))/g, (_, unit, byte, point, sign) =>
    sign === undefined ? String.fromCodePoint(Number.parseInt(unit ?? byte ?? point, 16)) : (controls[sign] ?? sign),
  );
}
