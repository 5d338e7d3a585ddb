// A lending library with Express, zod and Sequelize, on the Postgres at PGPORT. It prints its port, and ends after `GET /stop`.
import express from 'express';
import { DataTypes, Sequelize } from 'sequelize';
import { z } from 'zod';

const database = new Sequelize(`postgres://postgres@127.0.0.1:${process.env.PGPORT}/postgres`, { logging: false });
const columns = { title: DataTypes.TEXT, copies: DataTypes.INTEGER };
// Two variants run at a time, so each has its own table.
const Book = database.define('book', columns, { tableName: `books_${process.pid}`, timestamps: false });
await Book.sync({ force: true });

const bookSchema = z.object({ title: z.string().nonempty(), copies: z.int().positive() });
const loanSchema = z.object({ reader: z.string().nonempty() });
let loans = 0;

async function addBook(request, response) {
  const { data, error } = bookSchema.safeParse(request.body);
  if (error === undefined) response.status(201).json(await Book.create(data));
  else response.status(422).json({ invalid: error.issues.map((issue) => issue.path.join('.')) });
}

async function listBooks(_request, response) {
  response.json(await Book.findAll({ order: [['id', 'DESC']], limit: 10 }));
}

async function showBook(request, response) {
  const book = await Book.findByPk(request.params.id);
  if (book === null) response.sendStatus(404);
  else response.json(book);
}

async function lendBook(request, response) {
  const { reader } = loanSchema.parse(request.body);
  const book = await Book.findByPk(request.params.id);
  book.copies--;
  await book.save();
  loans++;
  response.json({ reader, book });
}

async function stop(_request, response) {
  await database.close();
  response.set('Connection', 'close').end();
  server.close();
}

const app = express();
app.use(express.json());
app.route('/books').get(listBooks).post(addBook);
app.get('/books/:id', showBook);
app.post('/books/:id/loans', lendBook);
app.get('/loans', (_request, response) => response.json({ loans }));
app.get('/stop', stop);
const server = app.listen(0, '127.0.0.1', () => console.log(String(server.address().port)));
// It must not outlive a benchmark that has failed.
setTimeout(() => process.exit(1), 900_000).unref();
