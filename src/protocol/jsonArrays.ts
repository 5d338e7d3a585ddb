// Writes answers as JSON text, including their typed arrays and the numbers that JSON lacks.

import { packNumbers, unpackNumbers } from './jsonNumbers.ts';

const arrayTypes = { Float32Array, Float64Array, Int32Array, Uint32Array, Uint16Array, Uint8Array };

interface PackedArray {
  readonly $array: keyof typeof arrayTypes;
  readonly bytes: string;
}

/** @param encode - turns bytes into text, such as base64 */
export function stringifyAnswers(answers: unknown, encode: (bytes: Uint8Array) => string): string {
  return JSON.stringify(packNumbers(answers), (_, value: unknown) => {
    if (!ArrayBuffer.isView(value)) return value;
    return { $array: value.constructor.name, bytes: encode(new Uint8Array(value.buffer, value.byteOffset, value.byteLength)) };
  });
}

/** Reverses {@link stringifyAnswers}. @throws if the text is damaged */
export function parseAnswers(json: string, decode: (text: string) => Uint8Array<ArrayBuffer>): unknown {
  const revive = (_: string, value: PackedArray | null): unknown =>
    value?.$array === undefined ? value : new arrayTypes[value.$array](decode(value.bytes).buffer);
  return unpackNumbers(JSON.parse(json, revive));
}
