// Each call needs the result of the one before.
import { setTimeout as sleep } from 'node:timers/promises';

const fetchPage = (cursor: number) => sleep(30, cursor + 1);

const first = await fetchPage(0);
let cursor = await fetchPage(first);
for (const offset of [1, 2, 3]) cursor = await fetchPage(cursor + offset);
