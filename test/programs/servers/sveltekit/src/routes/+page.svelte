<script>
  const { data } = $props();
</script>

<main>{data.name}</main>
