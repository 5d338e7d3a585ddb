// A pending promise is a flag, also if its check awaits it, or if the function has awaited something else before it starts the work.
async function download() {
  await null;
  throw new Error('The server is down');
}

let loading = null;
async function load() {
  if (loading) return await loading;
  loading = download(); // finds: flag-left-set: loading was set here and never reset, …
  await loading;
  loading = null;
}

let syncing = null;
async function sync() {
  if (syncing) return syncing;
  await null;
  syncing = download(); // finds: flag-left-set: syncing was set here and never reset, …
  await syncing;
  syncing = null;
}

let holder = null;
async function hold(name) {
  if (holder) return await 'taken';
  holder = name; // finds: flag-left-set: holder was set here and never reset, …
  await download();
  holder = null;
}

for (let round = 0; round < 3; round++) await Promise.allSettled([load(), sync(), hold('first')]);
