<!-- Boxes to tick under one legend. -->
<script lang="ts" generics="T extends string">
  let { legend, all, name, ticked = $bindable() }: { legend: string; all: readonly T[]; name: (one: T) => string; ticked: T[] } = $props()
</script>

<fieldset>
  <legend>{legend}</legend>
  {#each all as one (one)}<label class="check"><input type="checkbox" value={one} bind:group={ticked} /> {name(one)}</label>{/each}
</fieldset>
