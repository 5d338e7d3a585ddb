// No finding: a helper that shares its work, a value whose newest version counts, and safe SQL.
import { setImmediate as pause } from 'node:timers/promises';

class Client {
  async refresh() {
    this.refreshing ??= pause('token');
    this.token = await this.refreshing;
  }
  async request() {
    if (!this.token) await this.refresh();
  }
  async update(text) {
    this.text = text;
    await pause();
    console.log(this.text);
  }
}

const query = () => pause([{ replies: 1 }]);
async function reply(id) {
  const rows = await query('SELECT * FROM posts WHERE id = ?', [id]);
  if (rows.length === 0) return;
  await query('INSERT INTO posts (parent) VALUES (?)', [id]);
  await query('UPDATE posts SET replies = replies + ? WHERE id = ?', [1, id]);
}

const client = new Client();
await Promise.all([1, 2].flatMap((id) => [client.request(), client.update(id), reply(7)]));
