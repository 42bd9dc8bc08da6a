<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import { colon, country, moment } from '../lib/words.svelte'
  import Shown from '../office/parts/Shown.svelte'
  import { Reading } from '../office/read.svelte'
  import { t } from '../office/words'

  /** Which partner countries have an entry, or were told to delete it; it is read when it is opened, and anew after a change. */
  let { id, revision }: { id: string; revision: number } = $props()
  const holders = new Reading<Schemas['EntryHolderList']>((consistency) => answer(api.GET('/v1/entries/{entry}/holders', { params: { path: { entry: id }, query: { consistency } } })))
  let open = $state(false)
  $effect(() => {
    void revision
    if (open) void holders.look()
  })
</script>

<details bind:open>
  <summary>{t('holders.title')}</summary>
  <Shown of={holders}>
    {#snippet children(list)}
      <ul>
        {#each list.items as h (h.partner)}
          <li><strong>{country(h.partner)}</strong>{colon()}{t(`holders.${h.state}`, { revision: h.revision, at: moment(h.told_at) })}</li>
        {:else}<li>{t('holders.none')}</li>{/each}
      </ul>
    {/snippet}
  </Shown>
</details>
