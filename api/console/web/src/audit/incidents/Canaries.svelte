<!-- Entries of persons who do not exist: whoever comes upon one was looking through the list. -->
<script lang="ts">
  import { Act, answer, api, Input, moment, Shown, startReading, t, Table } from '../../office/kit'

  type Call = { header: { 'Idempotency-Key': string }; signal: AbortSignal; reason: string }
  const list = startReading(() => answer(api.GET('/v1/canaries')))
  let entry = $state('')
  const mark = (id: string, drop: boolean) => ({ header, signal, reason }: Call) =>
    answer(api.POST('/v1/canaries', { params: { header }, body: { entry_id: id, reason, drop }, signal }))
</script>

<div class="top">
  <p>{t('canaries.help')}</p>
  <Act look="main" label={t('canary.add')} asksReason body={entry} prepare={() => (entry = '')} send={mark(entry.trim(), false)}
    done={() => list.look()}>
    <Input label={t('canary.entry')} at="/entry_id" bind:value={entry} maxlength={44} spellcheck="false" hint={t('canary.entry.hint')} />
  </Act>
</div>
<Shown of={list}>
  {#snippet children({ items })}
    <Table label={t('canaries.title')} heads={[t('entry.title'), t('reason'), t('audit.who'), t('audit.time'), t('actions')]} rows={items}
      key={(c) => c.entry_id} none={t('canaries.none')}>
      {#snippet row(c)}
        <th scope="row"><code class="id">{c.entry_id}</code></th>
        <td><bdi>{c.reason}</bdi></td>
        <td>{c.by_name ?? c.by}</td>
        <td>{moment(c.at)}</td>
        <td class="act"><Act look="quiet" label={t('canary.drop')} asksReason send={mark(c.entry_id, true)} done={() => list.look()} /></td>
      {/snippet}
    </Table>
  {/snippet}
</Shown>
