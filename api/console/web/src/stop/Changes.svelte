<script lang="ts">
  import type { Schemas } from '../lib/api'
  import { word } from '../lib/words.svelte'
  import { differences, type Said } from '../office/entries/told'
  import Differences from '../office/parts/Differences.svelte'
  import { t } from './words'

  let { changes }: { changes: Schemas['FieldChange'][] } = $props()
</script>

{#each changes as { field, before, after } (field)}
  {@const found = differences({ [field]: before } as unknown as Said, { [field]: after } as unknown as Said)}
  {#if field === 'faces'}<p>{t('changed.faces')}</p>
  {:else if found.length}<Differences of={found} />
  {:else}<p>{word('column', field)}</p>{/if}
{/each}
