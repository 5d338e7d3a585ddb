// The assertion has found a wrong result, which a catch handler would only hide.
import assert from 'node:assert';

async function check(): Promise<void> {
  await null;
  assert.equal(1 + 1, 3); // finds: unhandled-rejection: Unhandled rejection in check: AssertionError: …
}

void check();
