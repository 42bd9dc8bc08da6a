<!-- How freely faces are searched, and how well they tell people apart. -->
<script lang="ts">
  import { answer, api, Card, knowPeople, moment, Note, number, session, Shown, startReading, t, Table, who } from '../../office/kit'
  import Adopt from './Adopt.svelte'
  import { cohort, folds, group, ofHundred, oneIn } from './det'
  import Det from './Det.svelte'
  import Rules from './Rules.svelte'

  const calibration = startReading(() => answer(api.GET('/v1/calibration')))
  const mayDecide = session.may('calibration.decide')
  let adopting = $state(false)
  void knowPeople()
</script>

<Rules changed={() => calibration.look()} />
<Shown of={calibration}>
  {#snippet children({ report, state, version, history })}
    {const point = $derived(report.operating_point)}
    <div class="halves">
      {#if folds(report).length}<Det {report} />{/if}
      <Card title={t('calibration.title')}>
        <p>{t('calibration.point', { fpir: oneIn(point.target_fpir), n: number(point.gallery_size) })}</p>
        <p>{t('calibration.cohort', { cohort: cohort(report) })}</p>
        <Table label={t('calibration.group')} rows={folds(report)} key={(f) => f.group} none=""
          heads={[t('calibration.group'), t('calibration.persons'), t('calibration.false'), t('calibration.missed')]}>
          {#snippet row(f)}
            <th scope="row">{group(f.group)}</th>
            <td>{number(f.persons)}</td>
            <td>{oneIn(f.shared_fmr)}</td>
            <td>{t('figures.ofhundred', { n: ofHundred(f.shared_fnmr) })}</td>
          {/snippet}
        </Table>
        <p class="hint">{t('calibration.help')}</p>
        <Note tone={state === 'current' ? 'good' : 'warn'}>{t(`calibration.${state}`, { version })}</Note>
        <Table label={t('calibration.history')} heads={[t('audit.time'), t('cluster.version'), t('reason')]} rows={history}
          key={(h) => h.number} none="">
          {#snippet row(h)}
            <th scope="row">{moment(h.at)}</th>
            <td><code class="id">{h.version}</code></td>
            <td>{#if h.shipped}{t('calibration.shipped')}{:else}<bdi>{h.reason}</bdi> <span class="note">{who(h.by)}</span>{/if}</td>
          {/snippet}
        </Table>
        {#if mayDecide}<button type="button" onclick={() => (adopting = true)}>{t('calibration.adopt')}</button>{/if}
      </Card>
    </div>
    {#if adopting}<Adopt previous={version} done={() => calibration.look()} close={() => (adopting = false)} />{/if}
  {/snippet}
</Shown>
