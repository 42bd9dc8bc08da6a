<!-- The cluster's own backups, for an administrator: the last one, its key, and the files that each place has now. -->
<script lang="ts">
  import { untrack } from 'svelte'
  import { Act, age, answer, api, join, moment, Note, Reading, Row, type Schemas, Shown, t, to } from '../office/kit'
  import BackupFile from './BackupFile.svelte'
  import BackupKey from './BackupKey.svelte'
  import Command from './Command.svelte'
  import Facts from './Facts.svelte'
  import { keepFresh } from './state'

  const backups = new Reading(() => answer(api.GET('/v1/backups')))
  keepFresh(backups, 3_000)
  // Listing connects to the destination, so it is repeated only when the files may have changed.
  const listing = new Reading(() => answer(api.GET('/v1/backups', { params: { query: { places: true } } })))
  const version = $derived(backups.value && [backups.value.last?.name, backups.value.sent, backups.value.to].join())
  $effect(() => {
    if (version) void untrack(() => listing.look())
  })
  const changed = () => backups.look()

  const namePlace = ({ node }: Schemas['BackupPlace']) => node ?? t('backup.to')

  /** Returns each backup once, the newest first, with the places that have it. */
  function listFiles(places: Schemas['BackupPlace'][]) {
    const files = places.flatMap((place) => place.files)
    const findHolders = (name: string) => places.filter((place) => place.files.some((file) => file.name === name)).map(namePlace)
    return files.filter(({ name }, at) => files.findIndex((file) => file.name === name) === at)
      .sort((a, b) => b.taken_at.localeCompare(a.taken_at))
      .map((file) => ({ file, holders: findHolders(file.name).join(', ') }))
  }
</script>

<Shown of={backups}>
  {#snippet children(state)}
    {#if state.failure}<Note tone="danger">{t('backup.failed')} <bdi lang="en">{state.failure}</bdi></Note>{/if}
    {#if state.pending}<p role="status">{t('backup.pending')}</p>{/if}
    <Facts of={[
      [t('backup.to'), state.to ? join(state.to, state.last && t(state.sent ? 'backup.sent' : 'backup.unsent')) : t('backup.nowhere')],
      [t('backup.keep'), age(state.keep_s * 1000)],
      [t('backup.opened'), state.opened_at ? moment(state.opened_at) : t('backup.unopened')],
    ]} />
    <ul class="rows">
      {#if state.holds_key}<BackupKey {changed} />{/if}
      <Row title={t('backup.settings')} note={t('backup.settings.help')} href={to('accounts', 'settings/backup')} />
      <Act look="row" title={t('backup.now')} label={t('backup.now.go')} help={t('backup.now.help')} done={changed}
        send={({ signal }) => answer(api.POST('/v1/backups', { signal }))} />
      <Command of="verify" text="vigie backup verify vigie.backup --identity backup.key" />
      {#each state.last && !state.holds_key ? state.recipients : [] as recipient (recipient)}
        <Act look="row" title={t('backup.tried', { key: recipient.slice(-6) })} label={t('backup.tried.go')} help={t('backup.tried.help')}
          send={({ signal }) => answer(api.POST('/v1/backup-key', { body: { recipient, opened: true }, signal }))} done={changed} />
      {/each}
      <Command of="restore"
        text="vigie-run restore vigie.backup --config /etc/vigie/vigie.yaml --identity backup.key --reason '{t('command.restore')}'" />
    </ul>
  {/snippet}
</Shown>
<h3>{t('backup.files')}</h3>
<Shown of={listing}>
  {#snippet children({ places = [] })}
    <ul class="rows" aria-label={t('backup.files')}>
      {#each places.filter(({ problem }) => problem) as place (place.node)}
        <Row tone="warn" title={t('backup.unknown', { place: namePlace(place) })} note={place.problem} />
      {/each}
      {#each listFiles(places) as { file, holders } (file.name)}
        <BackupFile {file} {holders} />
      {:else}
        <Row title={t('backup.none')} />
      {/each}
    </ul>
  {/snippet}
</Shown>

<style>
  ul.rows, h3 { margin-top: var(--pad); }
</style>
