// An early return skips the end of the transaction, so the next call commits its changes too.
import { connectToDatabase } from '../../locks/services.ts';

const client = await connectToDatabase();

async function book(isPaid: boolean): Promise<void> {
  await client.query('BEGIN'); // finds: transaction-left-open: book returned without ending the Postgres transaction from example.ts:7, so later commands on its connection ran inside of it.
  await client.query('INSERT INTO seats DEFAULT VALUES');
  if (!isPaid) return;
  await client.query('COMMIT');
}

await book(false);
await book(true);
