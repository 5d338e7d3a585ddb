// Promises that async hooks see init, then balanced before and after, then destroy, with the ids that the callback sees.
import assert from 'node:assert/strict';
import { createHook, executionAsyncId, executionAsyncResource, triggerAsyncId } from 'node:async_hooks';
import { stat } from 'node:fs';
import { check, inOrder } from './parts/checks.mjs';
import { operations } from './parts/operations.mjs';

const resources = new Map();
const stack = [];
const problems = [];
const problem = (text, id) => problems.push(`${text}: ${resources.get(id).type}`);

createHook({
  init: (id, type, trigger, resource) => resources.set(id, { type, trigger, resource }),
  before(id) {
    if (!resources.has(id)) return;
    if (resources.get(id).isDestroyed) problem('before after destroy', id);
    stack.push(id);
  },
  after(id) {
    if (resources.has(id) && stack.pop() !== id) problem('after without before', id);
  },
  destroy(id) {
    if (!resources.has(id)) return;
    if (resources.get(id).isDestroyed) problem('destroyed twice', id);
    resources.get(id).isDestroyed = true;
  },
}).enable();

process.on('exit', () => assert.deepEqual([problems, stack], [[], []]));

for (const [name, start] of Object.entries(operations)) {
  check(`${name} runs within its resource`, async () => {
    const observe = () => ({ id: executionAsyncId(), top: stack.at(-1), trigger: triggerAsyncId(), resource: executionAsyncResource() });
    const { id, top, trigger, resource } = await new Promise((resolve) => start(() => resolve(observe())));
    assert.equal(id, top);
    assert.equal(trigger, resources.get(id).trigger);
    assert.ok(resource === resources.get(id).resource);
  });
}

const step = inOrder('the trigger of a file request is the callback that made it', ['FSREQCALLBACK', true]);
setImmediate(() => {
  const parent = executionAsyncId();
  stat(import.meta.filename, () => {
    step(resources.get(executionAsyncId()).type);
    step(triggerAsyncId() === parent);
  });
});
