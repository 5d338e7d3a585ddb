import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { Catch, Controller, Get, InternalServerErrorException, Module, NotFoundException, UseFilters } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { requestAll, users } from './shared.mjs';

@Catch()
class Filter {
  catch(_exception, host) {
    host.switchToHttp().getResponse().status(500).send('sorry');
  }
}

const repository = { find: () => readFile('/missing') };

@Controller()
class Routes {
  @Get('sync')
  sync() {
    return users.get(1).email; // /sync: TypeError: Cannot read properties of undefined
  }

  @Get('async')
  async later() {
    await delay(1);
    throw new RangeError('out of stock'); // /async: RangeError: out of stock
  }

  @Get('package')
  find() {
    return repository.find(); // /package: Error: ENOENT
  }

  @Get('caught')
  async caught() {
    try {
      await readFile('/missing');
    } catch (cause) {
      throw new InternalServerErrorException('no file', { cause }); // /caught: InternalServerErrorException: no file
    }
  }

  @Get('own')
  @UseFilters(Filter)
  own() {
    throw new Error('for the filter'); // /own: Error: for the filter
  }

  @Get('client')
  client() {
    throw new NotFoundException(); // /client: none
  }
}

@Module({ controllers: [Routes] })
class App {}

const app = await NestFactory.create(App, { logger: false });
await requestAll(import.meta.filename, await app.listen(0, '127.0.0.1'));
