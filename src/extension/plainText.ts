// Keeps a text from becoming a link in a notification.

/** A notification would turn `[text](command:id)` into a link. */
export function plainText(text: string): string {
  return text.replaceAll('](', '] (');
}
