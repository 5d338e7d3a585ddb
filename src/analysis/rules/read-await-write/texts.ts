// The sentences and severities of `read-await-write`, by what the call has done after its read.

import type { AccessKind } from '../../../model/kinds/accessKinds.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { Found } from '../../findings/rule.ts';

export type Texts = Pick<Found, 'severity' | 'message' | 'suggestion'>;

export const textsByKind: Partial<Record<AccessKind, (name: string) => Texts>> = {
  update: (name) => ({
    severity: 'error',
    message: translatableText('An update of {0} was lost: another call changed it between this call’s read and write.', name),
  }),
  storeUpdate: (name) => ({
    severity: 'warning',
    message: translatableText('Updates can be lost: another call wrote the same data between {0} and this write.', name),
  }),
  act: (name) => ({
    severity: 'warning',
    message: translatableText('Several concurrent calls passed the check of {0}, because it is updated only after an await.', name),
    suggestion: translatableText('Make the change before waiting, or hold a lock. In a cache, store the promise instead of its result.'),
  }),
  clear: (name) => ({
    severity: 'warning',
    message: translatableText('Items can be lost: they were added to {0} after it was read and before it was emptied.', name),
    suggestion: translatableText('Remove the items from the collection before the await.'),
  }),
  use: (name) => ({
    severity: 'warning',
    message: translatableText('A call set {0}, waited, and then read a value that another call had set.', name),
    suggestion: translatableText('Keep the value in a local variable or an AsyncLocalStorage.'),
  }),
};
