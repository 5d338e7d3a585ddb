import { Controller, Get, Module, Param } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { loadItem } from './items.js';

@Controller('items')
class ItemsController {
  @Get(':name')
  async find(@Param('name') name: string) {
    return loadItem(name);
  }
}

@Module({ controllers: [ItemsController] })
class AppModule {}

const app = await NestFactory.create(AppModule);
await app.listen(process.env.PORT, '127.0.0.1');
