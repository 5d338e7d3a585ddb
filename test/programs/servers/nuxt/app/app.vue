<template>
  <main>{{ name }}</main>
</template>

<script setup>
import { loadItem } from '../src/items.ts';

async function loadHome() {
  return loadItem('home');
}
const { name } = await loadHome();
</script>
