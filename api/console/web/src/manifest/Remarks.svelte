<script lang="ts">
  import { advice, Line, word } from '../shell/kit'
  import type { Traveller } from './travellers'

  // What could not be read of a traveller, and what the node noticed about their document.
  let { traveller }: { traveller: Traveller } = $props()
  const remarks = $derived([
    ...traveller.warnings.map((warning) => advice(warning.advice)),
    ...(traveller.cues ?? []).map((cue) => word('cue', cue.code, cue.reason)),
  ])
</script>

{#each remarks as remark, i (i)}<Line tone="warn">{remark}</Line>{/each}
