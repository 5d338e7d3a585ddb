// Shortens a text without cutting a number, whose first digits would read as another value.

/** The first `length` UTF-16 code units, or fewer if they end within a number such as `150` or `1,024.5`. */
export function startOfText(text: string, length: number): string {
  const start = text.slice(0, Math.max(0, length)).toWellFormed();
  const isWithinNumber = /\d[.,]?$/.test(start) && /^[.,]?\d/.test(text.slice(length));
  return isWithinNumber ? start.replace(/\d[\d.,]*$/, '') : start;
}
