// Shortens a text without cutting a number, whose first digits would read as another value.

const numbers = /\d+(?:[.,]\d+)*(?:\s(?:[nµm]?s|min)\b)?/g;

/** The first `length` UTF-16 code units, or fewer if they end within a number such as `150`, `1,024.5` or `46.6 ms`. */
export function startOfText(text: string, length: number): string {
  const firstUnfinished = [...text.matchAll(numbers)].find(({ 0: number, index }) => index + number.length > length);
  const end = Math.min(length, firstUnfinished?.index ?? length);
  return text.slice(0, Math.max(0, end)).toWellFormed();
}
