<script lang="ts">
  import Differences from '../office/parts/Differences.svelte'
  import { differences, type Said } from '../person/told'
  import { type Schemas, word } from '../shell/kit'
  import { t } from './words'

  let { changes }: { changes: Schemas['FieldChange'][] } = $props()
</script>

<div>
  {#each changes as { field, before, after } (field)}
    {const found = $derived(differences({ [field]: before } as unknown as Said, { [field]: after } as unknown as Said))}
    {#if field === 'faces'}<p>{t('changed.faces')}</p>
    {:else if found.length}<Differences of={found} />
    {:else}<p>{word('column', field)}</p>{/if}
  {/each}
</div>

<style>
  div :global {
    dl { margin: .3rem 0; overflow-wrap: anywhere; }
    dt, ins { font-weight: 600; }
    dd { margin-inline-start: 1rem; }
    del, ins { display: block; text-decoration: none; }
    .note, .line { display: inline; margin: 0; padding: 0; background: none; }
    del .line { text-decoration: line-through; }
    .line + .line::before { content: ' · '; }
  }
</style>
