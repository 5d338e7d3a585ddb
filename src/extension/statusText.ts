// Fits a text of a program into the status bar.

/** Returns one line of at most `maxLength` characters, in which nothing is taken for an icon. */
export function statusText(text: string, maxLength: number): string {
  const short = text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text;
  return short.replaceAll(/\s+/g, ' ').replaceAll('$(', '\\$(');
}
