<script lang="ts">
  import { onMount } from 'svelte'
  import { session } from '../../account/session.svelte'
  import { answer, api, type Schemas } from '../../lib/api'
  import { moment } from '../../lib/words.svelte'
  import Shown from '../../office/parts/Shown.svelte'
  import Table from '../../office/parts/Table.svelte'
  import { knowPeople, who } from '../../office/people.svelte'
  import { Reading } from '../../office/read.svelte'
  import { number, t } from '../../office/words'
  import Adopt from './Adopt.svelte'
  import { cohort, folds, group } from './det'
  import Det from './Det.svelte'

  type C = Schemas['Calibration']
  const calibration = new Reading<C>(() => answer(api.GET('/v1/calibration')))
  let adopting = $state(false)
  onMount(() => {
    void knowPeople()
    void calibration.look()
  })

  /** One of so many, as people say a small share. */
  const oneIn = (share: number) => (share > 0 ? t('figures.onein', { n: number(Math.round(1 / share)) }) : '–')
  /** Of a hundred, how many. */
  const ofHundred = (share: number) => t('figures.ofhundred', { n: number(Math.round(share * 1000) / 10) })
</script>

<h2>{t('calibration.title')}</h2>
<Shown of={calibration}>
  {#snippet children(c)}
    {@const point = c.report.operating_point}
    <section class="panel">
      <p>{t('calibration.point', { fpir: oneIn(point.target_fpir), n: number(point.gallery_size) })}</p>
      <p>{t('calibration.cohort', { cohort: cohort(c.report) })}</p>
      <p class={c.state === 'current' ? 'fine' : 'problem'}>{c.state === 'current' ? '✓' : '▲'} {t(`calibration.${c.state}`, { version: c.version })}</p>
      {#if session.may('calibration.decide')}<button type="button" onclick={() => (adopting = true)}>{t('calibration.adopt')}</button>{/if}
    </section>
    {#if folds(c.report).length}<Det report={c.report} />{/if}
    <h3>{t('calibration.groups')}</h3>
    <Table label={t('calibration.groups')} heads={[t('calibration.group'), t('calibration.persons'), t('calibration.false'), t('calibration.missed')]} rows={folds(c.report)} key={(f) => f.group} none={t('calibration.nogroups')}>
      {#snippet row(f)}
        <th scope="row">{group(f.group)}</th>
        <td>{number(f.persons)}</td>
        <td>{oneIn(f.shared_fmr)}</td>
        <td>{ofHundred(f.shared_fnmr)}</td>
      {/snippet}
    </Table>
    <p class="hint">{t('calibration.help')}</p>
    {#if c.history.length}
      <h3>{t('calibration.history')}</h3>
      <Table label={t('calibration.history')} heads={[t('audit.time'), t('cluster.version'), t('audit.who'), t('reason')]} rows={c.history} key={(h) => h.number} none="">
        {#snippet row(h)}<th scope="row">{moment(h.at)}</th><td>{h.version}</td><td>{h.shipped ? t('calibration.shipped') : who(h.by)}</td><td>{#if h.shipped}–{:else}<bdi>{h.reason}</bdi>{/if}</td>{/snippet}
      </Table>
    {/if}
    {#if adopting}<Adopt previous={c.version} done={() => calibration.look()} close={() => (adopting = false)} />{/if}
  {/snippet}
</Shown>
