// Converts lines, columns and paths between the debug adapter and its client, as the client has asked in `initialize`.

import { fileURLToPath, pathToFileURL } from 'node:url';
import type { DebugProtocol } from '@vscode/debugprotocol';

interface Position {
  readonly line?: number;
  readonly column?: number;
}

/** The adapter counts from 1, and uses paths. */
export class ClientFormat {
  readonly #lineOffset: number;
  readonly #columnOffset: number;
  readonly #usesUris: boolean;

  constructor({ linesStartAt1, columnsStartAt1, pathFormat }: Partial<DebugProtocol.InitializeRequestArguments> = {}) {
    this.#lineOffset = linesStartAt1 === false ? 1 : 0;
    this.#columnOffset = columnsStartAt1 === false ? 1 : 0;
    this.#usesUris = pathFormat === 'uri';
  }

  positionFromClient<Own extends Position>(position: Own): Own {
    return this.#shift(position, 1);
  }

  positionToClient<Own extends Position>(position: Own): Own {
    return this.#shift(position, -1);
  }

  pathFromClient(path: string): string {
    return this.#usesUris && path.startsWith('file:') ? fileURLToPath(path) : path;
  }

  pathToClient(path: string): string {
    return this.#usesUris ? pathToFileURL(path).href : path;
  }

  #shift<Own extends Position>(position: Own, sign: number): Own {
    const { line, column } = position;
    return {
      ...position,
      ...(line !== undefined && { line: line + sign * this.#lineOffset }),
      ...(column !== undefined && { column: column + sign * this.#columnOffset }),
    };
  }
}
