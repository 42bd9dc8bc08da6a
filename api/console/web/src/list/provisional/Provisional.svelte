<!-- The entries that this node took while it was cut off. A person decides on each. -->
<script lang="ts">
  import { Act, answer, api, Head, knowPeople, moment, session, Shown, startReading, t, Table, to, who, wordBirths } from '../../office/kit'

  const list = startReading(() => answer(api.GET('/v1/provisional')))
  const heads = $derived((['column.names', 'person.birth', 'column.action', 'provisional.by', 'provisional.ends', 'actions'] as const)
    .map((key) => t(key)))
  void knowPeople()
</script>

<Head title={t('provisional.title')} back={[to('entries'), t('nav.entries')]} />
<p>{t('provisional.help', { name: session.me?.node_name ?? '' })}</p>
<Shown of={list}>
  {#snippet children({ items })}
    <Table label={t('provisional.title')} {heads} rows={items} key={(p) => p.entry.id} none={t('provisional.none')}>
      {#snippet row(p)}
        {const name = $derived(p.entry.names[0]?.full ?? t('lead.nameless'))}
        {const params = $derived({ path: { entry: p.entry.id } })}
        <th scope="row"><bdi>{name}</bdi></th>
        <td>{wordBirths(p.entry.births)[0] ?? '–'}</td>
        <td>{t(`action.${p.entry.action}`)}</td>
        <td>{who(p.written_by)}<span class="note">{moment(p.written_at)}</span></td>
        <td>{moment(p.ends_at)}{#if !p.matches}<span class="note">{t('provisional.over')}</span>{/if}</td>
        <td class="act">
          {#if session.may('entries.write')}
            <Act look="quiet" label={t('accept')} title={t('provisional.accept.of', { name })} help={t('provisional.accept.help')}
              send={({ signal }) => answer(api.POST('/v1/provisional/{entry}/accept', { params, signal }))} done={() => list.look()} />
          {/if}
          {#if session.may('provisional.write')}
            <Act look="quiet" label={t('provisional.discard')} title={t('provisional.discard.of', { name })} asksReason
              help={t('provisional.discard.help')} done={() => list.look()}
              send={({ reason, signal }) => answer(api.POST('/v1/provisional/{entry}/discard', { params, body: { reason }, signal }))} />
          {/if}
        </td>
      {/snippet}
    </Table>
  {/snippet}
</Shown>
