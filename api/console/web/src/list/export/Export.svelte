<script lang="ts">
  import { onDestroy } from 'svelte'
  import {
    answer, api, clearTyped, Fault, Form, Input, keepTyped, lang, Note, Progress, type Schemas, Sending, t, Unreachable,
  } from '../../office/kit'
  import { save } from '../../audit/log/save'

  type Request = Schemas['ListExport']
  type Props = { filters: Omit<Request, 'format' | 'reason'>; close: () => void; done: () => void }
  let { filters, close, done }: Props = $props()

  const formats: Request['format'][] = $derived(filters.review_sheet ? ['xlsx', 'csv'] : ['xlsx', 'csv', 'jsonl', 'ftm'])
  const sending = new Sending()
  onDestroy(() => sending.cancel())
  let format = $state<Request['format']>('xlsx')
  let photos = $state(false)
  let key = $state('')
  const typed = keepTyped('export', () => ({ reason: '' }))
  let written = $state('')
  let broken = $state(false)

  async function countEntries(asked: Props['filters']): Promise<number> {
    if (asked.entries) return asked.entries.length
    const query = { ...asked, review_sheet: undefined, own: true, sort: 'expires_at', limit: 1 }
    return (await answer(api.GET('/v1/entries', { params: { query } }))).total ?? 0
  }

  /**
   * Returns the whole file, or null if it broke off. A long list outlasts the usual time limit, and each try is announced,
   * so this request has no limit and is not repeated.
   */
  async function download(body: Request, signal: AbortSignal): Promise<Blob | null> {
    try {
      return await answer(api.POST('/v1/exports', { body, parseAs: 'blob', signal }))
    } catch (e) {
      if (e instanceof Unreachable) return null
      throw e
    }
  }

  async function writeFile() {
    written = ''
    const body: Request = { ...filters, format, photos, reason: typed.reason.trim(), ...(key.trim() && { encrypt_to: [key.trim()] }) }
    if (!body.review_sheet && (format === 'xlsx' || format === 'csv')) body.clerk_sheet = lang()
    const name = `vigie-${new Date().toISOString().slice(0, 10)}.${photos ? 'zip' : format}${body.encrypt_to ? '.age' : ''}`
    const file = await sending.run(body, (_, __, untimed) => download(body, untimed))
    broken = !file && !sending.problem
    if (!file) return
    save(file, (written = name))
    clearTyped(typed)
    done()
  }
</script>

<section class="panel" {@attach (panel) => panel.scrollIntoView({ block: 'nearest' })}>
  <h2>{t('export.title')}</h2>
  {#await countEntries(filters) then n}<p role="status"><strong>{t('export.count', { n })}</strong></p>{:catch e}<Fault of={e} />{/await}
  {#if !filters.review_sheet && Object.keys(filters).length}<Note>{t('export.filtered')}</Note>{/if}
  {#if !filters.review_sheet}<p>{t('export.help')} {t('export.ended')}</p>{/if}
  <Form {sending} go={t('export.go')} submit={writeFile} cancel={() => (clearTyped(typed), close())} label={t('export.title')}>
    <Input label={t('export.format')} at="/format" bind:value={format} options={formats.map((f) => [f, t(`export.format.${f}`)])} />
    {#if !filters.review_sheet}
      <label class="check"><input type="checkbox" bind:checked={photos} /> {t('export.photos')}</label>
      <Input label={t('export.key')} at="/encrypt_to/0" bind:value={key} maxlength={200} hint={t('export.key.hint')} />
    {/if}
    <Input label={t('export.reason')} at="/reason" bind:value={typed.reason} maxlength={300} />
  </Form>
  {#if sending.busy}<Progress text={t('export.title')} stop={() => sending.cancel()} />{/if}
  {#if written}<Note tone="good" role="status">{t('export.written', { name: written })}</Note>{/if}
  {#if broken && !sending.busy}<Note role="alert">{t('export.broken')}</Note>{/if}
</section>
