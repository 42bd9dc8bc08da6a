<script lang="ts">
  import type { Schemas } from '../api'
  import Warnings from '../parts/Warnings.svelte'
  import { advice, country, date } from '../words.svelte'
  import { t } from './words'

  let { found }: { found: Schemas['ObjectFinding'] } = $props()
  const person = $derived([found.names[0]?.full, ...found.births.map((b) => date(b.date)), t(`category.${found.category}`)])
</script>

<section>
  <h2>{t(`object.${found.object.kind}`)} <bdi>{found.object.value}</bdi></h2>
  {#if found.specimen}<p><span class="mark">{t('card.specimen')}</span></p>{/if}
  <p class="caveats"><strong>{advice(found.notice)}</strong></p>
  <dl class="read">
    <div><dt>{t('objects.person')}</dt><dd><bdi>{person.filter(Boolean).join(' · ')}</bdi></dd></div>
    <div><dt>{t('objects.owner')}</dt><dd>{country(found.origin.country)}, {found.origin.authority}</dd></div>
  </dl>
  <Warnings candidate={found} />
  {#if found.limited}<p>{advice(found.limited.notice)}</p>{/if}
</section>
