<script lang="ts">
  import { answer, api, type Schemas } from '../../api'
  import { to } from '../../route.svelte'
  import { session } from '../../session.svelte'
  import { country, date, word } from '../../words.svelte'
  import '../office.css'
  import Fault from '../parts/Fault.svelte'
  import Form from '../parts/Form.svelte'
  import Input from '../parts/Input.svelte'
  import Shown from '../parts/Shown.svelte'
  import Table from '../parts/Table.svelte'
  import { Reading } from '../read.svelte'
  import { Sending } from '../send.svelte'
  import { day, t } from '../words'
  import { statuses } from './kind'
  import Report from './Report.svelte'
  import { editing, ReportDraft } from './report.svelte'

  type List = Schemas['ReportList']
  let status = $state('')
  let issuer = $state('')
  const form = new Sending()
  const more = new Sending()
  const query = () => ({ limit: 50, ...(status && { status: status as Schemas['ReportStatus'] }), ...(issuer.trim() && { issuer: issuer.trim().toUpperCase() }) })
  const list = new Reading<List>((consistency) => answer(api.GET('/v1/documents', { params: { query: { ...query(), consistency } } })))
  void list.look()

  const edit = (report: Schemas['Report'] | null) => (editing.draft = new ReportDraft(report))

  let warnings = $state.raw<Schemas['Warning'][]>([])
  function showWritten(found: Schemas['Warning'][] = []) {
    warnings = found
    return list.look()
  }

  async function further(from: List) {
    const asked = { ...query(), cursor: from.next! }
    const got = await more.run(asked, (_, signal) => answer(api.GET('/v1/documents', { params: { query: asked }, signal })))
    if (got && list.value === from) list.value = { ...got, items: [...from.items, ...got.items] } // else another list is shown by now
  }
</script>

<header class="top">
  <h1>{t('documents.title')}</h1>
  {#if session.may('documents.write')}
    <div class="does"><a class="button" href={to('documents', 'import')}>{t('import.title')}</a><button type="button" class="main" onclick={() => edit(null)}>{t('report.add')}</button></div>
  {/if}
</header>
<p>{t('documents.help')}</p>
{#each warnings as one (one.code)}<p class="problem" role="alert">▲ {word('warning', one.code, one.detail)}</p>{/each}
<section class="panel">
  <Form sending={form} go={t('entries.list')} submit={() => list.look()} label={t('documents.title')}>
    <div class="grid">
      <Input label={t('document.state')} at="/status" bind:value={status} options={[['', t('all')], ...statuses.map((s) => [s, t(`report.${s}`)] as const)]} />
      <Input label={t('document.issuer')} at="/issuer" bind:value={issuer} maxlength={3} hint={issuer.length === 3 ? country(issuer.toUpperCase()) : t('countries.hint')} />
    </div>
  </Form>
</section>
<Shown of={list}>
  {#snippet children(l)}
    <Table label={t('documents.title')} heads={[t('document.number'), t('document.type'), t('document.state'), t('report.reported'), t('entry.reference'), t('entry.expires'), t('actions')]} rows={l.items} key={(r) => r.id} none={t('documents.none')}>
      {#snippet row(r)}
        <th scope="row">{r.number}{r.number_to ? ` – ${r.number_to}` : ''}<span class="note">{country(r.issuer)}</span></th>
        <td>{t(`document.${r.type}`)}</td>
        <td><span class="tag" class:withdrawn={!r.counts}>{r.withdrawn ? t('status.withdrawn') : r.counts ? t(`report.${r.status}`) : t('status.expired')}</span></td>
        <td>{date(r.reported)}</td>
        <td><bdi>{r.reference}</bdi></td>
        <td>{day(r.keep_until)}</td>
        <td class="act">{#if session.may('documents.write') && !r.withdrawn}<button type="button" class="quiet" aria-label={t('report.change.of', { number: r.number })} onclick={() => edit(r)}>{t('entry.edit')}</button>{/if}</td>
      {/snippet}
    </Table>
    {#if l.next}<button type="button" aria-disabled={more.busy} onclick={() => further(l)}>{t('more')}</button>{/if}
    <Fault of={more.problem} />
  {/snippet}
</Shown>
{#if editing.draft}{#key editing.draft}<Report of={editing.draft} done={showWritten} />{/key}{/if}
