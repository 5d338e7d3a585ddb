// What the programs with known races share.
const assert = require('node:assert/strict');
const { once } = require('node:events');
const { mkdirSync, mkdtempSync, rmSync, writeFileSync } = require('node:fs');
const { get } = require('node:http');
const { tmpdir } = require('node:os');
const { dirname, join } = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');

// The packages are old, and their warnings would hide the result.
process.noDeprecation = true;

/** Fails with a message that starts with `Known race:`, so that this failure differs from any other. */
function assertNoRace(isCorrect, symptom) {
  assert.ok(isCorrect, `Known race: ${symptom}`);
}

/** Fails as a known race if `promise` rejects with the error code that the issue reports. */
function assertNoError(code, symptom, promise) {
  return promise.catch((error) => {
    assertNoRace(error.code !== code, symptom);
    throw error;
  });
}

/** Starts two independent jobs 30 ms apart, like requests of two users. Usually the first one has finished by then. */
function startApart(first, second) {
  return Promise.all([first(), sleep(30).then(second)]);
}

/** Creates a temporary folder with these files, and returns a function that resolves paths in it. */
function folderWith(files = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'race-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return (name) => join(folder, name);
}

/** Returns the URL of the server. */
async function listen(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${server.address().port}`;
}

/** Returns the response as soon as its headers have arrived. */
async function request(url, options) {
  const [response] = await once(get(url, { agent: false, ...options }), 'response');
  return response;
}

module.exports = { assertNoError, assertNoRace, folderWith, listen, request, startApart };
