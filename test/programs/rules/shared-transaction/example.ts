// Two bookings use one client at the same time, so the rollback of one undoes the other.
import { connectToDatabase } from '../../locks/services.ts';

const client = await connectToDatabase();

async function book(isPaid: boolean): Promise<void> {
  await client.query('BEGIN'); // finds: shared-transaction: book sent Postgres BEGIN on a connection that was in the transaction of another call of book (example.ts:7), so neither is atomic.
  await client.query('INSERT INTO seats DEFAULT VALUES');
  await client.query(isPaid ? 'COMMIT' : 'ROLLBACK');
}

await Promise.all([book(false), book(true)]);
