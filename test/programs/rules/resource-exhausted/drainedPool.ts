// A pool has connections left, but can't be drained because one was not released.
let borrowed = 0;
const pool = {
  acquire: () => Promise.resolve({ id: borrowed++ }),
  release: (_connection: object) => borrowed--,
  drain: () => new Promise<void>((resolve) => borrowed === 0 && resolve()),
};

async function find(id: number): Promise<void> {
  const connection = await pool.acquire(); // finds: resource-exhausted: find never released the resource from pool.acquire(), …
  if (id === 2) return;
  pool.release(connection);
}

await Promise.all([1, 2, 3].map(find));
await pool.drain();
