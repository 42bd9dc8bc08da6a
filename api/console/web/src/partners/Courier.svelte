<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import { country } from '../lib/words.svelte'
  import { encoded } from '../office/bytes'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Sending } from '../office/send.svelte'
  import { number, t } from '../office/words'
  import Note from '../ui/Note.svelte'
  import { splitFile } from './container'
  import Export from './Export.svelte'

  /** Lists that travel as files, where there is no link between two countries. */
  let { partners, done }: { partners: Schemas['Partner'][]; done: () => Promise<void> } = $props()
  const sending = new Sending()
  let from = $state('')
  let file = $state.raw<File | null>(null)
  let taken = $state('')
  let isDamaged = $state(false)

  /** The partner whose files are to gain or to lose fields. */
  let switched = $state.raw<Schemas['Partner'] | null>(null)
  let version = $state('1')
  const versions = ['1', '2', '3', '4', '5', '6', '7', '8'] as const

  function askVersion(p: Schemas['Partner']) {
    version = String(p.sending?.body_version ?? 1)
    switched = p
  }

  async function switchVersion(p: Schemas['Partner']) {
    const body = { version: Number(version) }
    const got = await sending.run([p.country, body], (key, signal) => {
      const params = { path: { country: p.country }, header: { 'Idempotency-Key': key } }
      return answer(api.PUT('/v1/partners/{country}/body-version', { params, body, signal }))
    })
    if (got) void done()
    return !!got
  }

  async function take() {
    if (!file) return false
    const params = { path: { country: from } }
    const pieces = await splitFile(file)
    taken = ''
    isDamaged = !pieces
    if (!pieces) return false
    let entries = 0
    for (const [i, piece] of pieces.entries()) {
      const got = await sending.run([from, i], async (_, signal) =>
        answer(api.POST('/v1/partners/{country}/files', { params, body: { file: await encoded(piece) }, signal })),
      )
      if (!got) return false
      entries = got.entries
    }
    taken = t('courier.taken', { name: country(params.path.country), n: number(entries) })
    file = null
    void done()
    return true
  }
</script>

<details>
  <summary>{t('courier.title')}</summary>
  <section class="panel">
    <p>{t('courier.help')}</p>
    <ul class="plain">
      {#each partners as p (p.country)}
        <li>
          <strong>{country(p.country)}</strong>
          <button type="button" onclick={() => (from = p.country)}>{t('courier.read')}</button>
          <button type="button" class="quiet" onclick={() => askVersion(p)}>{t('courier.fields')}</button>
          <Export country={p.country} />
        </li>
      {/each}
    </ul>
    {#if taken}<Note tone="good" role="status">{taken}</Note>{/if}
  </section>
</details>
{#if from}
  <Ask title={t('courier.from', { name: country(from) })} go={t('courier.read')} {sending} submit={take} close={() => (from = '')}>
    <label class="button"><input type="file" class="unseen" onchange={(e) => (file = e.currentTarget.files?.[0] ?? null)} />{file?.name ?? t('import.choose')}</label>
    {#if isDamaged}<Note role="alert">{t('import.damaged')}</Note>{/if}
  </Ask>
{/if}
{#if switched}
  {@const p = switched}
  <Ask title={country(p.country)} go={t('edit.save')} {sending} submit={() => switchVersion(p)} close={() => (switched = null)}>
    <p>{t('courier.fields.help')}</p>
    <Input label={t('courier.fields')} at="/version" bind:value={version} options={versions.map((v) => [v, t(`courier.fields.${v}`)])} />
  </Ask>
{/if}
