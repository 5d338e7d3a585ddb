// Recognizes a failed assertion by the recorded class of its error, and advises on it.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Failure } from './findFailures.ts';

/** The class of `node:assert` and Chai, and Jest's `JestAssertionError`. Without output, the class is all of the text. */
const assertionClass = /^\w*AssertionError(?::|$)/;

export function isAssertion(error: string): boolean {
  return assertionClass.test(error);
}

/** Null for any other error. */
export function adviceForAssertion({ error }: Failure): TranslatableText | null {
  if (!isAssertion(error)) return null;
  return translatableText('A result is wrong. Find out where the checked value came from, for example in a run that records variables.');
}
