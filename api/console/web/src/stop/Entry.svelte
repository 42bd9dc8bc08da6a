<script lang="ts">
  import { session } from '../account/session.svelte'
  import type { Schemas } from '../lib/api'
  import { advice, colon, country, t, wordBirths } from '../lib/words.svelte'
  import Icon from '../ui/Icon.svelte'
  import CaseFacts from './CaseFacts.svelte'
  import { t as more } from './words'

  // brief leaves out the caveats, the identity and the case, which a record shows elsewhere. An ended record orders nothing.
  let { entry: e, ended = false, brief = false }: { entry: Schemas['Entry']; ended?: boolean; brief?: boolean } = $props()
  const doubt = $derived(session.me?.stamp.clock_doubt)
  const births = $derived(wordBirths(e.births))
  const documents = $derived((e.documents ?? []).map((d) => [d.number, d.issuer && country(d.issuer)].filter(Boolean).join(', ')))
</script>

<section class="entry-read" aria-label={more('record.entry')}>
  <h3 class="name">{brief ? t('stop.listed', { name: '' }) : ''}<bdi>{e.names[0]?.full ?? t(`category.${e.category}`)}</bdi></h3>
  {#if e.limited}<p class="caveats"><Icon /> {advice(e.limited.notice)}</p>{/if}
  {#if !brief && e.names.length > 1}<p>{t('card.alias', { names: '' })}{#each e.names.slice(1) as n, i (i)}{i ? ' · ' : ''}<bdi>{n.full}</bdi>{/each}</p>{/if}
  {#if e.status !== 'active'}<p>{more('record.inactive')}</p>
  {:else if !ended && doubt && Date.parse(e.expires_at) <= Date.parse(doubt.machine)}<p><strong>{t('card.doubt')}</strong></p>
  {:else if !ended}
    <p>{t('card.action')}{colon()}<strong>{t(`action.${e.action}`)}</strong></p>
  {/if}
  {#if !brief && e.caveats?.length}
    <p class="caveats"><strong><Icon /> {more('card.caveats')}</strong> {e.caveats.join(' · ')}</p>
  {/if}
  {#if !brief}
    <dl class="read">
      {#if births.length}<div><dt>{t('zone.birth')}</dt><dd>{births.join(' ; ')}</dd></div>{/if}
      {#if e.nationalities?.length}<div><dt>{t('zone.nationality')}</dt><dd>{e.nationalities.map(country).join(', ')}</dd></div>{/if}
      {#if documents.length}<div><dt>{t('zone.number')}</dt><dd>{documents.join(' ; ')}</dd></div>{/if}
    </dl>
    <CaseFacts entry={e} />
  {/if}
</section>
