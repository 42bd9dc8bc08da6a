<!-- Boxes to tick under one legend. -->
<script lang="ts" generics="T extends string">
  import Ticks from '../ui/Ticks.svelte'

  let { legend, all, name, ticked = $bindable() }: { legend: string; all: readonly T[]; name: (one: T) => string; ticked: T[] } = $props()
</script>

<fieldset>
  <legend>{legend}</legend>
  <div class="checks"><Ticks {all} {name} bind:ticked /></div>
</fieldset>
