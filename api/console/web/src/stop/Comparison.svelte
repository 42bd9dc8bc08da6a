<!-- The traveller beside the listed person: both faces, one row for each thing compared, and all else that speaks for him. -->
<script lang="ts">
  import { Info, Phone } from 'lucide'
  import type { Snippet } from 'svelte'
  import ComparisonTable from '../lead/details/ComparisonTable.svelte'
  import Evidence from '../lead/Evidence.svelte'
  import { readFacts } from '../referral/facts'
  import type { Standing } from '../referral/standing'
  import { advice, country, Line, type Schemas } from '../shell/kit'
  import type { AttachedPhoto } from './attachment.svelte'
  import { convertRows, listUnshownEvidence, makeFaceRow, type Row } from './comparison'
  import Faces from './Faces.svelte'
  import { type Known, listOtherTravellers } from './others'
  import OtherTraveller from './OtherTraveller.svelte'
  import { listNotes } from './warnings'
  import { t } from './words'

  type Props = {
    record: Standing
    screen: 'second' | 'shift'
    /** Names the listed person or the reported document. */
    subject: string
    /** The stops that the reader knows of. */
    known?: Known[]
    evidence?: Schemas['PersonEvidence'][]
    rows: Row[]
    faces: Schemas['ListedPhoto'][]
    photos: AttachedPhoto[]
    receipt?: string
    rule?: Schemas['Adjudication']['rule']
    /** Once the traveller is decided on, the faces give room to the next step on a phone. */
    isDecided: boolean
    children: Snippet
  }
  let { record, screen, subject, known = [], evidence = [], rows, faces, photos, receipt, rule, isDecided, children }: Props = $props()
  const now = $derived(readFacts(record))
  const table = $derived([...makeFaceRow(record, evidence, faces.length > 0 && rows.length > 0), ...convertRows(rows)])
  const warrants = $derived(record.view?.warrants?.filter((warrant) => warrant.same_person).length ?? 0)
  const owner = $derived(now?.owner?.replace(/\(([A-Z]{3})\)$/, (_, code: string) => `(${country(code)})`))
  const origin = $derived([owner, warrants > 1 && t('card.warrants', { n: warrants })].filter(Boolean).join(' · '))
  // The order to call the owner names the contact itself, and nobody is called about another person.
  const contact = $derived(record.instruction?.order !== 'call_owner' && record.status !== 'not_same_person' && now?.contact)
</script>

<section class={['card traveller', { faceless: !faces.length && !photos.length, paired: faces.length, decided: isDecided }]}
  aria-label={t('record.sides')}>
  <header>
    <svelte:element this={screen === 'second' ? 'h3' : 'h2'} class="subject"><bdi>{subject}</bdi></svelte:element>
    {#if origin}<span class="hint">{origin}</span>{/if}
  </header>
  <div class="favour">
    {#each listOtherTravellers(record, evidence, known) as other, i (i)}<OtherTraveller {other} {screen} />{/each}
    {#each listNotes(record) as { text }, i (i)}<Line tone="warn">{advice(text)}</Line>{/each}
  </div>
  <div class="photos">
    {#if faces.length}
      <Faces {faces} {receipt} {photos} />
    {:else}
      {#each photos as photo (photo.url)}
        <figure class="alone">
          <img src={photo.url} alt="" />
          <figcaption>{t(photo.ofDocument ? 'papers.photo' : 'photo.title')}</figcaption>
        </figure>
      {/each}
    {/if}
  </div>
  <div class="table">
    {#if table.length}<ComparisonTable rows={table} />{/if}
    <Evidence persons={listUnshownEvidence(record, evidence, rows)} />
    {#if rule}<Line icon={Info}>{advice(rule.text)}</Line>{/if}
  </div>
  <div class="facts">
    {@render children()}
    {#if contact}<Line icon={Phone}>{t('card.contact', { contact: '' })}<b><bdi>{contact}</bdi></b></Line>{/if}
  </div>
</section>

<style>
  header { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 .6rem; margin-bottom: .3rem; line-height: 1.25; }
  header .subject { margin: 0; color: var(--ink); font-size: 1rem; letter-spacing: 0; overflow-wrap: anywhere; }
  section :global(.note) { margin: .3rem 0; }
  .favour, .facts, .table { font-size: var(--text-small); }
  .facts :global(.fact) { padding-inline: 0; }
  .alone { display: inline-block; max-width: 47%; margin: 0 var(--gap) 0 0; color: var(--soft); font-size: .8rem; }
  .alone img { display: block; max-width: 100%; max-height: 10rem; border-radius: var(--radius); }
  @media (max-width: 43.99rem) {
    section { padding: var(--gap); }
    header .subject { font-size: var(--text-small); }
    header .hint { font-size: .8rem; }
    .photos :global(.pair) { grid-template-columns: repeat(2, minmax(0, max(20vh, 7rem))); justify-content: center; }
    .decided .photos :global(.pair) { grid-template-columns: repeat(2, minmax(0, 7.6rem)); }
  }
  @media (min-width: 44rem) {
    section:where(:not(.faceless)) { display: grid; grid-template: auto auto auto 1fr / minmax(0, 5fr) minmax(0, 7fr); column-gap: 1rem; }
    header { grid-area: 1 / 1 / 2 / 3; }
    .paired { position: relative; }
    .paired header { min-height: 2.1rem; margin: 0; padding-inline-end: 12rem; }
    .photos { grid-area: 3 / 1; }
    .facts { grid-area: 4 / 1; }
    .table { grid-area: 3 / 2 / 5; }
    .table :global(table) { font-size: var(--text-small); }
    .favour { grid-area: 2 / 1 / 3 / 3; }
  }
  /* On a laptop each face is 280 px wide. The table follows below them, or stands beside them where it has the room. */
  @media (min-width: 60rem) {
    section.paired { display: block; }
    .paired .photos { width: 35.5rem; max-width: 100%; }
  }
  @media (min-width: 84rem) {
    section.paired { display: grid; grid-template-columns: 35.5rem minmax(0, 1fr); column-gap: .6rem; }
  }
  @media (min-width: 84rem) and (max-width: 99.99rem) {
    .paired .table :global(:is(th, td)) { padding-inline: .2rem; font-size: .8rem; }
    .paired .table :global(.result span) { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
  }
</style>
