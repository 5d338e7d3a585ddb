// Writes the hashes of the texts with which native programs word their errors: `node scripts/fixedTexts.mjs PROGRAM…`.
// The README of src/tracer/features/errors lists the programs.

import { readFileSync, writeFileSync } from 'node:fs';
import { isPhrase, TextParts } from '../src/tracer/features/errors/literals/textParts.ts';

const output = 'src/tracer/features/errors/literals/fixedTexts.bin';
/** A string of C, between two zeros. */
const cString = /(?<=\0)[ -~\r\n]{4,300}(?=\0)/g;
/** Two words, or a word beside a placeholder. */
const prose = /[a-z]{2}[:,.]? ["'(]?[a-z%]|^[A-Z]{2,} [A-Za-z]{2,} [a-z]/;
/** The conditions of assertions, signatures, the text of `--help`, and other source code. */
const code = /::|->|[=!]=|&&|\|\||\) [<>]|[;{]$|^\s|^--|\b(?:const|void|unsigned|struct)\b/;

/** @type {(path: string) => string[]} */
function messagesIn(path) {
  const texts = readFileSync(path, 'latin1').match(cString) ?? [];
  return texts.filter((text) => prose.test(text) && !code.test(text));
}

/** Redis starts an error with `-`, and puts `ERR` before one that has no code. @type {(text: string) => string} */
function withoutReplySign(text) {
  return text.replace(/^-(?=[A-Z])/, '');
}

const parts = new TextParts();
// The compiler of MongoDB has cut this one into pieces of machine code.
parts.addLiteral('E11000 duplicate key error collection: %s index: %s dup key: %s');
for (const path of process.argv.slice(2)) {
  const messages = messagesIn(path);
  for (const text of messages) parts.addLiteral(withoutReplySign(text).replaceAll('\\', '\\\\'), isPhrase);
  console.log(`${path}: ${messages.length} texts`);
}
const { slots } = parts.hashes;
writeFileSync(output, slots);
console.log(`${output}: ${slots.filter((value, at) => at % 2 === 1 && value !== 0).length} hashes in ${slots.byteLength} bytes`);
