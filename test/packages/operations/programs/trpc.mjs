// Serves procedures of tRPC, and sends the requests of the file in the first argument.

import { once } from 'node:events';
import { initTRPC, TRPCError } from '@trpc/server';
import { createHTTPServer } from '@trpc/server/adapters/standalone';
import { z } from 'zod';
import shop from './shop.cjs';

const { Query, Mutation } = shop.createResolvers(Error);
const t = initTRPC.create();
const named = t.procedure.input(z.strictObject({ name: z.string() }));
const router = t.router({
  items: { list: t.procedure.query(Query.items), add: named.mutation(({ input }) => Mutation.addItem(null, input)) },
  badge: t.procedure.query(() => Query.badge(null, {})),
  account: named.mutation(({ input }) => {
    throw new TRPCError({ code: 'NOT_FOUND', message: `no account has the name ${input.name}` });
  }),
  page: t.procedure.query(() => router.createCaller({}).badge()),
});

const server = createHTTPServer({ router }).listen(0, '127.0.0.1');
await once(server, 'listening');
await shop.sendRequests(`http://127.0.0.1:${server.address().port}`);
server.close();
