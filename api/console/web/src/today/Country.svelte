<!-- The picture of the country: the centre's servers, and its links to the partners and the posts. -->
<script lang="ts">
  import { Building2, House } from 'lucide'
  import { isSameOffice } from '../office/services'
  import { age, Card, Chart, Empty, Icon, Note, type Schemas, t, to } from '../office/kit'
  import { hasTwoColumns } from '../ui/width.svelte'
  import { formatCount, listBars, measures } from './counts'
  import Tiles from './Tiles.svelte'
  import { bundleLinks, describeHome, type Unit } from './units'
  import Wires from './Wires.svelte'

  type Props = { status: Schemas['ClusterStatus']; day?: Schemas['Today']; servers: Unit[]; posts: Unit[]; partners: Unit[] }
  let { status, day, servers, posts, partners, knowsPosts }: Props & { knowsPosts: boolean } = $props()
  /** So many posts or partners have a link each in the picture. More share a box, and one link. */
  const mostApart = 3
  /** More posts than these leave no room for their day's figures, and then for more than the names of those with nothing to say. */
  const [mostWithFigures, mostWithContact] = [6, 15]
  const { home, last_backup: backup, stamp } = $derived(status)
  const isCutOff = $derived(home ? !home.linked : !stamp.connected)
  const backupState = $derived(backup ? t('today.backup.last', { age: age(backup.age_s * 1000) }) : t('backup.title'))
  const arePostsBoxed = $derived(posts.length > (hasTwoColumns() ? mostApart : 1))
  const arePartnersBoxed = $derived(partners.length > mostApart)
  const quiet = $derived(posts.length > mostWithContact ? posts.filter((unit) => !unit.state) : [])
</script>

{#snippet activity({ name }: Unit)}
  {const post = $derived(day?.posts.find((one) => isSameOffice(one.post ?? '', name)))}
  {#if day && post && posts.length <= mostWithFigures}
    <div class="activity">
      <dl>{#each measures as measure (measure)}<div><dt>{t(`today.${measure}`)}</dt><dd>{formatCount(post, measure)}</dd></div>{/each}</dl>
      {#if !arePostsBoxed}<Chart title={name} bars={listBars(day, post, 'searches')} height={150} unknown={t('today.unknown')} />{/if}
    </div>
  {/if}
{/snippet}

<Card title={t('today.country')}>
  {#snippet aside()}<a class="hint" href={to('nodes', 'backup')}>{backupState}</a>{/snippet}
  {#if isCutOff}<Note>{t('today.cut')}</Note>{:else if home}<p class="hint">{t('today.at_home')}</p>{/if}
  <div class="above" style:--centre={arePartnersBoxed || !hasTwoColumns() ? '1fr' : '2fr'}>
    <section class="box" aria-label={t('today.centre')}>
      <h3><Icon of={House} /> {t('today.centre')}</h3>
      <Tiles units={home ? [describeHome(status)] : servers} look="medium" />
    </section>
    <Wires units={arePartnersBoxed ? bundleLinks(partners) : partners} />
    <section class={{ box: arePartnersBoxed }} aria-label={t('nav.partners')}>
      <Tiles units={partners} look={arePartnersBoxed ? 'medium' : 'column'} />
      {#if !partners.length}<p class="hint">{t('today.partners.none')}</p>{/if}
    </section>
  </div>
  <Wires units={arePostsBoxed ? bundleLinks(posts) : posts} isDown />
  <section class={['posts', { box: arePostsBoxed }]} aria-label={t('posts.title')}>
    {#if arePostsBoxed}
      <h3>{t('trouble.posts', { n: posts.length })}</h3>
      <Tiles units={posts.filter((unit) => !quiet.includes(unit))} look="large" more={activity} />
      <Tiles units={quiet} look="small" />
    {:else if posts.length}<Tiles units={posts} look="row" more={activity} />
    {:else if knowsPosts || home}<Empty icon={Building2}><p>{t('today.posts.none')}</p></Empty>{/if}
    {#if !knowsPosts && !home}<p class="hint">{t('today.posts.some')}</p>{/if}
  </section>
</Card>

<style>
  .above { display: grid; grid-template-columns: var(--centre) clamp(1rem, 5%, 3rem) 1fr; margin-top: var(--gap); }
  section { display: flex; flex-direction: column; justify-content: center; gap: .3rem; min-width: 0; }
  .box { padding: var(--gap); border: 1px solid var(--rule); border-radius: var(--radius-card); }
  .posts, section > :global(ul:last-of-type) { flex: 1 0 auto; }
  h3 { margin: 0; color: var(--ink); }
  .activity { flex: 1; display: grid; align-content: space-evenly; gap: var(--gap); padding: var(--gap) var(--pad); }
  dl { display: grid; grid-template-columns: repeat(auto-fit, minmax(max(5.5rem, 22%), 1fr)); gap: var(--gap); margin: 0; }
  dt { color: var(--soft); }
  dd { margin: 0; font-size: 1.1rem; font-weight: 600; }
</style>
