<!-- Takes the key of the backups from the cluster, which forgets it only once the saved file has been read back. -->
<script lang="ts">
  import { save } from '../audit/log/save'
  import { answer, api, Fault, Row, type Schemas, Sending, t } from '../office/kit'

  let { changed }: { changed: () => unknown } = $props()
  const sending = new Sending()
  let key = $state.raw<Schemas['BackupKey']>()

  async function download() {
    key = await sending.run('take', (_, signal) => answer(api.GET('/v1/backup-key', { signal })))
    if (key) save(new Blob([key.file]), 'backup.key')
  }

  async function confirm({ currentTarget: input }: { currentTarget: HTMLInputElement }) {
    const saved = await input.files?.[0]?.slice(0, 4096).text()
    input.value = ''
    if (!key || saved !== key.file) {
      sending.problem = t('backup.key.other')
      return
    }
    const body = { recipient: key.recipient, opened: false }
    if (await sending.run('confirm', (_, signal) => answer(api.POST('/v1/backup-key', { body, signal })))) changed()
  }
</script>

<Row tone="warn" title={t('backup.key')} note={t(key ? 'backup.key.next' : 'backup.key.help')}>
  {#if key}
    <label class="button main"><input type="file" class="unseen" onchange={confirm} />{t('backup.key.choose')}</label>
  {:else}
    <button type="button" class="main" disabled={sending.busy} onclick={download}>{t('backup.key.take')}</button>
  {/if}
</Row>
{#if sending.problem}<li><Fault of={sending.problem} /></li>{/if}
