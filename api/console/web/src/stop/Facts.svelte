<!-- Short facts side by side, each under its name. One without a value is left out. -->
<script lang="ts">
  let { of }: { of: [name: string, value: string | undefined][] } = $props()
</script>

<dl>
  {#each of as [name, value], i (i)}
    {#if value}<div><dt>{name}</dt><dd><bdi>{value}</bdi></dd></div>{/if}
  {/each}
</dl>

<style>
  dl { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(13rem, 45%), 1fr)); gap: var(--gap) 1rem; margin: var(--gap) 0; }
  dl { font-size: var(--text-small); line-height: 1.25; }
  dt { color: var(--soft); font-size: .8rem; }
  dd { margin: 0; overflow-wrap: anywhere; }
</style>
