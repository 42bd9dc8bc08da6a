<!-- One backup, with the places that have it. -->
<script lang="ts">
  import { save } from '../audit/log/save'
  import { answer, api, Fault, join, moment, Progress, Row, type Schemas, Sending, size, t } from '../office/kit'

  let { file, holders }: { file: Schemas['BackupFile']; holders: string } = $props()
  /** The browser holds the whole file before it saves it, so a larger one is left to the command. */
  const maxBytes = 1e9
  const sending = new Sending()

  async function download() {
    const params = { path: { backup: file.name } }
    const content = await sending.run(file.name, (_, __, untimed) =>
      answer(api.GET('/v1/backups/{backup}', { params, parseAs: 'blob', signal: untimed })))
    if (content) save(content, file.name)
  }
</script>

<Row title={moment(file.taken_at)} note={join(size(file.bytes), holders, file.incomplete && t('backup.incomplete'))}>
  {#if file.bytes > maxBytes}
    <code>vigie backup fetch {file.name}</code>
  {:else if sending.busy}<Progress text={t('backup.fetch')} stop={() => sending.cancel()} />
  {:else}<button type="button" class="quiet" aria-label="{t('backup.fetch')} · {file.name}" onclick={download}>{t('backup.fetch')}</button>
  {/if}
</Row>
{#if sending.problem}<li><Fault of={sending.problem} /></li>{/if}
