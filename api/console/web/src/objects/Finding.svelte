<script lang="ts">
  import { traveller } from '../desk/traveller.svelte'
  import Warnings from '../lead/Warnings.svelte'
  import { advice, Banner, country, date, type Schemas, session, Tag, to } from '../shell/kit'
  import Sighting from './Sighting.svelte'
  import { t } from './words'

  let { found }: { found: Schemas['ObjectFinding'] } = $props()
  const person = $derived([
    found.names[0]?.full ?? t('lead.nameless'), ...found.births.map((b) => date(b.date)), t(`category.${found.category}`),
  ])

  /** Opens the traveller's form. The last traveller's "no lead" must not pass for this person's, but an open lead is never dropped. */
  function checkUser() {
    if (traveller.answer?.lead.outcome === 'none' && !session.hasUntreatedLead()) traveller.clear()
    location.hash = to('search')
  }
</script>

<section>
  <Banner tone="warn">
    <strong>{t('objects.found')}</strong>
    <h2>{t(`object.${found.object.kind}`)} <bdi>{found.object.value}</bdi></h2>
    <Warnings warrants={[{ candidate: found }]} part="dangers" />
  </Banner>
  <div class="finding">
    <p>{advice(found.notice)}</p>
    {#if found.specimen}<Tag tone="warn">{t('card.specimen')}</Tag>{/if}
    <dl class="read">
      <div><dt>{t('objects.person')}</dt><dd><bdi>{person.filter(Boolean).join(' · ')}</bdi></dd></div>
      <div><dt>{t('owner')}</dt><dd>{country(found.origin.country)}, {found.origin.authority}</dd></div>
    </dl>
    <Warnings warrants={[{ candidate: found }]} part="rest" />
    {#if found.object.kind === 'boat'}<p class="hint">{t('objects.spelling')}</p>{/if}
    {#if found.limited}<p>{advice(found.limited.notice)}</p>{/if}
  </div>
  <p><button type="button" class="main" onclick={checkUser}>{t('objects.user')}</button></p>
  {#if found.receipt && session.may('verdicts.give')}<Sighting receipt={found.receipt} />{/if}
</section>
