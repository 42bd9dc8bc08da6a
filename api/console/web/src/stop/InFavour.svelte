<!-- What speaks for a stopped traveller, such as another face. -->
<script lang="ts">
  import Evidence from '../lead/Evidence.svelte'
  import type { Schemas } from '../lib/api'

  let { lines = [] }: { lines?: Schemas['Advice'][] } = $props()
</script>

<Evidence persons={[{ entry_ids: [], lines: lines.map((text) => ({ side: 'against', text })) }]} />
