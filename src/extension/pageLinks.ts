// The links and texts of a webview that has no script.

import type { CommandId } from './commandTable.ts';

/** No number of a link is used twice, so a click in a page that was just replaced does nothing. */
export class PageLinks {
  /** The only command that the page needs to be allowed. */
  readonly command: string;
  readonly #actions = new Map<number, () => unknown>();
  #count = 0;

  /** The handler of the command must call {@link follow}. */
  constructor(id: CommandId) {
    this.command = `traceConcurrency.${id}`;
  }

  /** Returns the URI that runs the action. */
  add(action: () => unknown): string {
    const number = this.#count++;
    this.#actions.set(number, action);
    return `command:${this.command}?${encodeURIComponent(JSON.stringify([number]))}`;
  }

  async follow(number: number): Promise<void> {
    await this.#actions.get(number)?.();
  }

  clear(): void {
    this.#actions.clear();
  }
}

export function escapeHtml(text: string): string {
  return text.replaceAll(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);
}
