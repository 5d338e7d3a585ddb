// `finally` blocks that declare a call finished too early, and flags that are about something else.
import { setImmediate as load } from 'node:timers/promises';

const state = { isBusy: false, inFlight: 0, isBatching: false };

async function submit(isPrepared) {
  state.isBusy = true;
  try {
    if (isPrepared) return load(); // finds: not-awaited: load() is returned without await…
    const form = await load();
    return load(form);
  } finally {
    state.isBusy = false;
  }
}

async function count() {
  state.inFlight++;
  try {
    return load(); // finds: not-awaited: load() is returned without await…
  } finally {
    state.inFlight--;
  }
}

async function batch() {
  state.isBatching = true;
  try {
    return load();
  } finally {
    state.isBatching = false;
  }
}

await Promise.all([submit(true), submit(false), count(), batch()]);
