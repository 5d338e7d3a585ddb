// A field, a key, a counter, a pending promise and a synchronous guard stay set. The other flags are reset, or belong to other objects.

const fail = () => Promise.reject(new Error('failed'));

class Poller {
  #state = 'idle';
  async poll(work) {
    if (this.#state !== 'idle') return;
    this.#state = 'polling'; // finds: flag-left-set: this.#state was set here and never reset, because of an error that was caught at shapes.mjs:13. …
    try {
      await work();
      this.#state = 'idle';
    } catch {}
  }
}

const loading = new Set();
function load(id, work) {
  if (loading.has(id)) return;
  loading.add(id); // finds: flag-left-set: loading was set here and never reset, because of an error that was caught at shapes.mjs:23. …
  return work()
    .then(() => loading.delete(id))
    .catch(() => {});
}

let active = 0;
async function send(isEmpty) {
  if (active >= 1) return;
  active++; // finds: flag-left-set: active was set here and never reset, because of the return at shapes.mjs:30. …
  if (isEmpty) return;
  await null;
  active--;
}

let pending = null;
async function refresh() {
  if (pending) return pending;
  pending = fail(); // finds: flag-left-set: pending was set here and never reset, because of an error at shapes.mjs:39. …
  await pending;
  pending = null;
}

let flushing = false;
function flush(text) {
  if (flushing) return;
  flushing = true; // finds: flag-left-set: flushing was set here and never reset, because of an error. …
  JSON.parse(text);
  flushing = false;
}

let saving = false;
async function save() {
  if (saving) return;
  saving = true;
  try {
    await fail();
  } finally {
    saving = false;
  }
}

let copying = false;
async function copy() {
  if (copying) return;
  copying = true;
  await fail();
  copying = false;
}

const [broken, healthy] = [new Poller(), new Poller()];
for (let round = 0; round < 3; round++) {
  await broken.poll(fail);
  await healthy.poll(() => {});
  await load(1, fail);
  await load(2, async () => {});
  await send(true);
  await refresh().catch(() => {});
  await (async () => flush('{'))().catch(() => {});
  await save().catch(() => {});
  await copy().catch(() => (copying = false));
}
