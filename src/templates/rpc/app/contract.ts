// What the client can ask of the server.
// Start here: `npm run types` then shows what each side lacks.

import { z } from 'zod';
import type { Contract } from '../src/contract.ts';

export const contract = {
  addNote: { input: z.object({ text: z.string().max(1000) }), output: z.object({ id: z.int() }) },
  getNote: { input: z.object({ id: z.int() }), output: z.string(), idempotent: true },
  search: { input: z.object({ word: z.string() }), items: z.string() },
} satisfies Contract;
