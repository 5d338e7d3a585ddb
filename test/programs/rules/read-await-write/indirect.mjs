// Writes in a helper, a setter, a middleware and SQL, and fields that belong to one call.
import { setImmediate as pause } from 'node:timers/promises';

class Client {
  async refresh() {
    this.token = await pause({});
  }
  async request() {
    if (!this.token) await this.refresh(); // finds: read-await-write: Several concurrent calls passed the check of this.token…
  }
  async send(to) {
    this.recipient = to; // finds: read-await-write: A call set this.recipient…
    this.parts = []; // finds: read-await-write: A call set this.parts…
    await pause();
    this.parts.push(this.recipient);
  }
  show(hits) {
    this.hits = hits;
  }
  async search(id) {
    const hits = await (id === 1 ? pause(id) : id);
    this.show(hits); // finds: message-race: …in this.hits.
  }
}

let currentUser;
function authenticate(request, next) {
  currentUser = request.user; // finds: read-await-write: A call set currentUser…
  return next();
}
async function greet() {
  await pause();
  console.log(currentUser);
}

const query = (text) => pause(text.includes('stock') ? [{ count: 1 }] : []);
async function buy(id) {
  const [item] = await query('SELECT count FROM stock WHERE id = $1', [id]);
  await query('UPDATE stock SET count = $1 WHERE id = $2', [item.count - 1, id]); // finds: read-await-write: Updates can be lost…
  const rows = await query('SELECT * FROM orders WHERE item = ?', [id]);
  if (rows.length > 0) return;
  await query('INSERT INTO orders (item) VALUES (?)', [id]); // finds: read-await-write: Several concurrent calls passed…
}

const client = new Client();
await Promise.all([1, 2].flatMap((id) => [client.request(), client.send(id), client.search(id), authenticate({ user: id }, greet), buy(7)]));
