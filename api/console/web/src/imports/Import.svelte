<!-- The steps of an import, one at a time. -->
<script lang="ts" module>
  import { Upload } from './upload.svelte'

  // An import goes on while another screen is open, and ends with the session.
  let uploads = $state.raw<Record<string, Upload>>({})
  export function wipeUploads() {
    for (const upload of Object.values(uploads)) upload.cancel()
    uploads = {}
  }
</script>

<script lang="ts">
  import { FileSpreadsheet } from 'lucide'
  import { begin, Empty, Fault, Note, t } from '../office/kit'
  import ColumnsStep from './ColumnsStep.svelte'
  import Earlier from './Earlier.svelte'
  import { explain } from './findings'
  import type { Kind } from './kinds'
  import RunStep from './RunStep.svelte'
  import Stages from './Stages.svelte'

  let { kind }: { kind: Kind } = $props()
  const upload = $derived(uploads[kind.name])
  const stage = $derived(upload?.run ? (upload.run.hasBegun ? 'result' : 'plan') : upload?.reading ? 'columns' : 'file')
  // Whoever leaves a step reads on at the top of the next.
  let before = ''
  $effect(() => {
    if (before && before !== stage) begin()
    before = stage
  })

  function chooseFile({ currentTarget: input }: { currentTarget: HTMLInputElement }) {
    const file = input.files?.[0]
    input.value = ''
    if (!file) return
    upload?.cancel()
    const chosen = new Upload(kind, file)
    uploads = { ...uploads, [kind.name]: chosen }
    void chosen.read()
  }

  function forgetFile() {
    upload?.cancel()
    uploads = Object.fromEntries(Object.entries(uploads).filter(([name]) => name !== kind.name))
  }
</script>

<Stages stages={['file', 'columns', 'plan', 'result']} {stage} file={upload?.file.name} />
{#if upload?.run}<RunStep {upload} run={upload.run} {forgetFile} />
{:else if upload?.reading}<ColumnsStep {upload} reading={upload.reading} {forgetFile} />
{:else}
  <Earlier {kind}>
    <div class="panel">
      <Empty icon={FileSpreadsheet}>
        <p>{t('import.help')} {kind.name === 'entries' ? t('import.help.entries') : ''}</p>
        <label class="button main"><input type="file" class="unseen" onchange={chooseFile} />{t('file.choose')}</label>
        <p role="status">{upload?.sending.busy ? t(upload.sending.state === 'waiting' ? 'send.waiting' : 'read.busy') : ''}</p>
      </Empty>
      {#if upload?.refusal}<Note role="alert">{explain(upload.refusal)}</Note>{/if}
      <Fault of={upload?.sending.problem} />
    </div>
  </Earlier>
{/if}
