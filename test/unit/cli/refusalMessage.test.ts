// The message of a search that stops for lack of consent.

import { expect, it } from 'vitest';
import { refusalMessage } from '../../../src/cli/refusalMessage.ts';

it('masks a secret in the name of an action, and says how to complete the option', () => {
  const message = refusalMessage([{ kind: 'file', name: '/run/ghp_4xk2m9q7w1z8' }], 'explore');
  expect(message).not.toContain('4xk2m9q7w1z8');
  expect(message).toMatch(/add --allow .\/run\/\*\*\*., with the secret in place of \*\*\*$/);
});
