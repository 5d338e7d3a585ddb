// A timer calls an async function, so nothing handles its error.
async function refresh(): Promise<void> {
  throw new Error('offline'); // finds: unhandled-rejection: Unhandled rejection in refresh: Error: offline
}

setTimeout(refresh, 5);
