// Prints what today's templates read from `raft.log` and `fetch.sqlite` in the current folder.
import { readFileSync } from 'node:fs';
import { Store as FetchStore } from '../../../src/templates/fetch/src/storage/store.ts';
import { DoneBits } from '../../../src/templates/fetch/src/storage/doneBits.ts';
import { Store as KeyValueStore } from '../../../src/templates/raft/src/kv/store.ts';
import { decodeLog } from '../../../src/templates/raft/src/storage/format.ts';

const { saved } = decodeLog('raft.log', readFileSync('raft.log'));
const keyValues = new KeyValueStore();
keyValues.restore(saved.snapshot.state);
for (const entry of saved.entries) if (entry.kind === 'command') keyValues.apply(entry.command);
const values = keyValues.read({ key: 'a', rangeEnd: 'z' }).results[0].keyValues.map(({ value }) => value);

const bodies = [...FetchStore.readBatches('fetch.sqlite')].flat().map(({ line, body }) => `${line} ${body}`);
const store = new FetchStore('fetch.sqlite');
const { pages } = store.beginRun(false);
const bits = new DoneBits((page) => pages.get(page));
const done = ['a', 'b', 'c'].map((name, index) => bits.has({ line: index + 1, url: `https://example.com/${name}` }));

const raft = { currentTerm: saved.currentTerm, votedFor: saved.votedFor, values };
console.log(JSON.stringify({ raft, fetch: { bodies, counts: store.counts(), done } }));
store.close();
