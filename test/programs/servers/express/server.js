import express from 'express';
import { loadItem } from './src/items.ts';

const items = express.Router();
items.get('/:name', async (request, response) => response.json(await loadItem(request.params.name)));
express().use('/items', items).listen(process.env.PORT, '127.0.0.1');
