<!-- One backup, with the places that have it. -->
<script lang="ts">
  import { save } from '../audit/log/save'
  import { answer, api, Fault, join, moment, Row, type Schemas, Sending, size, t } from '../office/kit'

  let { file, holders }: { file: Schemas['BackupFile']; holders: string } = $props()
  /** The browser holds the whole file before it saves it, so a larger one is left to the command. */
  const maxBytes = 1e9
  const sending = new Sending()

  async function download() {
    const params = { path: { backup: file.name } }
    // The request gets no signal, since a download may outlast the time that a write is given.
    const content = await sending.run(file.name, () => answer(api.GET('/v1/backups/{backup}', { params, parseAs: 'blob' })))
    if (content) save(content, file.name)
  }
</script>

<Row title={moment(file.taken_at)} note={join(size(file.bytes), holders, file.incomplete && t('backup.incomplete'))}>
  {#if file.bytes > maxBytes}
    <code>vigie backup fetch {file.name}</code>
  {:else}
    <button type="button" class="quiet" aria-label="{t('backup.fetch')} · {file.name}" disabled={sending.busy} onclick={download}>
      {t('backup.fetch')}
    </button>
  {/if}
</Row>
{#if sending.problem}<li><Fault of={sending.problem} /></li>{/if}
