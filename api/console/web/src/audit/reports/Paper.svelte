<!-- The report for the data protection authority, or the one for the public, as the node writes it. -->
<script lang="ts">
  import { answer, api, Form, Input, keepTyped, Sending, t } from '../../office/kit'
  import { save } from '../log/save'
  import { makePrinter, showPage } from './pages'

  let { kind }: { kind: 'privacy' | 'public' } = $props()
  const fields = $derived(kind === 'privacy' ? (['controller', 'contact', 'authorisation', 'processors'] as const) : (['contact'] as const))
  const typed = keepTyped('reports', () => ({ controller: '', contact: '', authorisation: '', processors: '' }))
  const sending = new Sending()
  const print = makePrinter()
  let page = $state('')

  /** Has the page written with what is typed now, and then does something with it. */
  async function write(use?: (html: string) => void) {
    const query = Object.fromEntries(fields.map((field) => [field, typed[field] || undefined]))
    page = (await sending.run(query, (_, signal) => {
      const request = { params: { query }, parseAs: 'text', signal } as const
      return answer(kind === 'privacy' ? api.GET('/v1/inventory/report', request) : api.GET('/v1/statistics/report', request))
    })) ?? ''
    if (page) use?.(page)
  }
  const download = (html: string) => save(new Blob([html], { type: 'text/html' }), `vigie-${kind}.html`)
  void write()
</script>

<div class="beside-main">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" role="region" aria-label={t(`paper.${kind}`)} tabindex="0"><div {@attach (host) => showPage(host, page)}></div></div>
  <section class="panel">
    <p>{t('paper.help')}</p>
    <Form {sending} go={t('paper.go')} submit={() => write()}>
      {#each fields as field (field)}<Input label={t(`paper.${field}`)} at="/{field}" bind:value={typed[field]} maxlength={300} />{/each}
      {#snippet buttons()}
        <button type="button" disabled={sending.busy} onclick={() => write(download)}>{t('backup.fetch')}</button>
        <button type="button" disabled={sending.busy} onclick={() => write(print)}>{t('print')}</button>
      {/snippet}
    </Form>
  </section>
</div>
