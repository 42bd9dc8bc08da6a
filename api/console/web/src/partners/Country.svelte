<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, type Schemas } from '../lib/api'
  import Shown from '../office/parts/Shown.svelte'
  import { Reading } from '../office/read.svelte'
  import { day, t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import Setup from './Setup.svelte'

  /** What partners know this country by. */
  let { changed }: { changed: () => Promise<void> } = $props()
  const country = new Reading<Schemas['CountryStatus']>((consistency) => answer(api.GET('/v1/country', { params: { query: { consistency } } })))
  onMount(() => country.look())
</script>

<section class="panel" aria-labelledby="country">
  <h2 id="country">{t('country.title')}</h2>
  <Shown of={country}>
    {#snippet children(c)}
      {#if !c.set_up}<Note>{t('country.absent')}</Note>
      {:else}
        <p class={c.certified ? 'fine' : 'problem'}>{#if c.certified}✓ {t('country.certified', { until: c.certified_until ? day(c.certified_until) : '–' })}{:else}▲ {t('country.uncertified')}{/if}</p>
        {#if c.fingerprint}<p>{t('country.fingerprint')} <strong class="id">{c.fingerprint}</strong></p>{/if}
        {#if c.card}<details><summary>{t('country.card')}</summary><pre class="id">{c.card}</pre></details>{/if}
      {/if}
      <Setup country={c} done={() => country.look().then(changed)} />
    {/snippet}
  </Shown>
</section>
