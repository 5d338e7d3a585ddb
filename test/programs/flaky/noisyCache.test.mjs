// A cache is filled after its invalidation, amid harmless differences in this test and in others.
import assert from 'node:assert';
import { readFile } from 'node:fs/promises';
import { latencyMs, sleep, test } from './support/harness.mjs';

async function loadFixture() {
  await sleep(Math.random() * 20);
  await readFile(new URL(import.meta.url));
  await sleep(Math.random() * 20);
}
const loadFixtures = () => Promise.all(Array.from({ length: 20 }, loadFixture));
let cached = null;
async function fill() {
  await sleep(latencyMs); // cause
  cached = 'old';
}
async function update() {
  await sleep(200); // cause
  cached = null;
}
setInterval(() => {}, 7).unref();
test('loads the fixtures', loadFixtures);
test('drops the old value', async () => {
  await loadFixtures();
  await Promise.all([fill(), update(), loadFixtures()]);
  await loadFixtures();
  assert.equal(cached, null);
});
