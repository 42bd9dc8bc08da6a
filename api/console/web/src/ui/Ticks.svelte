<!-- One box to tick for each value. The ticked ones keep the order of the boxes. -->
<script lang="ts" generics="T extends string">
  let { all, name, ticked = $bindable() }: { all: readonly T[]; name: (one: T) => string; ticked: T[] } = $props()

  function setTick(one: T, isOn: boolean) {
    ticked = all.filter((value) => (value === one ? isOn : ticked.includes(value)))
  }
</script>

{#each all as one (one)}
  <label class="check">
    <input type="checkbox" value={one} bind:checked={() => ticked.includes(one), (isOn) => setTick(one, isOn)} />
    {name(one)}
  </label>
{/each}
