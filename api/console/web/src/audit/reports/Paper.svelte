<!-- The report for the data protection authority, or the one for the public, as the node writes it. -->
<script lang="ts">
  import { answer, api, Form, Input, Sending, t } from '../../office/kit'
  import { save } from '../log/save'
  import { makePrinter, showPage } from './pages'

  let { kind }: { kind: 'privacy' | 'public' } = $props()
  const fields = $derived(kind === 'privacy' ? (['controller', 'contact', 'authorisation', 'processors'] as const) : (['contact'] as const))
  const typed = $state({ controller: '', contact: '', authorisation: '', processors: '' })
  const sending = new Sending()
  const print = makePrinter()
  let page = $state('')

  async function write() {
    const query = Object.fromEntries(fields.map((field) => [field, typed[field] || undefined]))
    page = (await sending.run(query, (_, signal) => {
      const request = { params: { query }, parseAs: 'text', signal } as const
      return answer(kind === 'privacy' ? api.GET('/v1/inventory/report', request) : api.GET('/v1/statistics/report', request))
    })) ?? ''
  }
  void write()
</script>

<div class="beside-main">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll" role="region" aria-label={t(`paper.${kind}`)} tabindex="0"><div {@attach (host) => showPage(host, page)}></div></div>
  <section class="panel">
    <p>{t('paper.help')}</p>
    <Form {sending} go={t('paper.go')} submit={write}>
      {#each fields as field (field)}<Input label={t(`paper.${field}`)} at="/{field}" bind:value={typed[field]} maxlength={300} />{/each}
    </Form>
    {#if page}
      <div class="does">
        <button type="button" onclick={() => save(new Blob([page], { type: 'text/html' }), `vigie-${kind}.html`)}>{t('paper.save')}</button>
        <button type="button" onclick={() => print(page)}>{t('paper.print')}</button>
      </div>
    {/if}
  </section>
</div>
