import fastify from 'fastify';
import { loadItem } from './src/items.ts';

const app = fastify();
app.get('/items/:name', async (request) => loadItem(request.params.name));
await app.listen({ port: process.env.PORT, host: '127.0.0.1' });
