<script lang="ts">
  // Only a demonstration shows examples, so no real post downloads them.
  let { search }: { search: () => void } = $props()
</script>

{#await import('../examples/Examples.svelte') then examples}<examples.default {search} />{:catch}<!-- The link is down. -->{/await}
